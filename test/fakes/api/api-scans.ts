// A stub scan service that has no scans.

import type { ScanId } from "#domain/ids.ts";
import { refuse } from "#domain/refusal.ts";
import type { Scanning } from "#features/scans/start-scans.ts";

const refuseUnknownScan = (id: ScanId) =>
  Promise.resolve(refuse("no-such-thing", { kind: "scan", name: id }));

export const noScans: Scanning = {
  canRecognize: false,
  clouds: {
    nextcloudAccessOf: () => undefined,
    trial: async () => refuse("scan-not-delivered", { detail: "cloud-away" }),
  },
  amend: async () => undefined,
  all: () => [],
  storedBytes: () => 0,
  targets: () => ["portal"],
  assign: refuseUnknownScan,
  remove: async () => undefined,
  personal: {
    list: async () => ({ scans: [], unclaimed: [], mayWaitAtDesk: false }),
    act: (_, id) => refuseUnknownScan(id),
    read: (_, id) => refuseUnknownScan(id),
  },
  trial: async () => ({ problem: "folder-off", response: "" }),
  take: async () => refuse("spool-full"),
  terminal: {
    of: () => undefined,
    start: () => undefined,
    stop: () => undefined,
    answer: async () => undefined,
  },
  evidence: { judge: () => ({ doubt: "nobody" }), signInsOf: () => [] },
  mailed: { take: async () => "later", partsOf: () => [] },
  signedIn: () => undefined,
  scannerAt: async () => undefined,
  ftpAddress: () => undefined,
};
