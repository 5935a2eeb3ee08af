// Scans of a box that has none.
import type { Scanning } from "../../daemon/features/scans/start-scans.ts";
import type { ScanId } from "../../daemon/domain/ids.ts";
import { refuse } from "../../daemon/domain/refusal.ts";

const none = (id: ScanId) => Promise.resolve(refuse("no-such-thing", { kind: "scan", name: id }));

export const noScans: Scanning = {
  all: () => [],
  targets: () => ["portal"],
  assign: none,
  remove: async () => undefined,
  personal: {
    list: async () => ({ scans: [], unclaimed: [] }),
    act: (_, id) => none(id),
    read: (_, id) => none(id),
  },
  trial: async () => ({ problem: "folder-off", told: "" }),
  take: async () => refuse("spool-full"),
  terminal: {
    of: () => undefined,
    start: () => undefined,
    stop: () => undefined,
    answer: async () => undefined,
  },
  usersAt: () => [],
  signedIn: () => undefined,
  scannerAt: async () => undefined,
  ftpAddress: () => undefined,
};
