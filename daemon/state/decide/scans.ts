// Scanners, and where their scans go, as the operator sets them up.
import { isName } from "../../domain/ids.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { folderPath, mostScanners, type Scanning } from "../../domain/scan.ts";
import { keys } from "../keys.ts";
import type { SeenVersion } from "../seen-version.ts";
import type { View } from "../view.ts";
import { audit } from "./audit.ts";
import type { CommandOf, CommandTable } from "./command-table.ts";
import { isStale, nextVersion } from "./versions.ts";

export interface ScanCommands {
  /** Sets scanners and destinations, as a whole. */
  "set-scanning": { input: { scanning: Omit<Scanning, "version"> } & SeenVersion; answer: Scanning };
}

export const scanCommands: CommandTable<ScanCommands> = {
  "set-scanning": {
    decide: setScanning,
    level: 2,
    observer: "administrator",
    permission: "queues.change",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof ScanCommands> = CommandOf<ScanCommands, N>;

function setScanning(command: Command<"set-scanning">, view: View): Scanning | Refusal {
  const before = view.get(keys.scanning);
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const { scanning } = command;
  if (scanning.scanners.length > mostScanners)
    return refuse("bad-input", { field: "scanners", detail: "too-many", n: mostScanners });
  if (scanning.folder && !folderPath.test(scanning.folder.path))
    return refuse("bad-input", { field: "path", detail: "share" });
  for (const { name, terminal } of scanning.scanners) {
    if (!isName(name)) return refuse("bad-input", { field: "scanner", detail: "name" });
    if (terminal !== undefined && !view.get(keys.terminal(terminal)))
      return refuse("no-such-thing", { kind: "terminal", name: terminal });
  }
  const after: Scanning = { ...before, ...scanning, version: nextVersion(before) };
  view.put(keys.scanning, after);
  audit(view, command, "scans set", after.to, `${after.scanners.length}`);
  return after;
}
