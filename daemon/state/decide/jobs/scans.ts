// Decides the scan settings: the scanners and where their scans go.
import { isName, type UserId } from "#domain/ids.ts";
import {
  isHomePath,
  isScanPath,
  maxScanners,
  type ScanFolder,
  type Scanning,
} from "#domain/jobs/scans/scan.ts";
import {
  type CloudFolder,
  defaultScanPreferences,
  isCloudServerAllowed,
  type ScanChoices,
} from "#domain/jobs/scans/scan-preferences.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { findOpenUser } from "../users.ts";

export interface ScanCommands {
  /** Replaces all scanners and scan destinations at once. */
  "set-scanning": { input: { scanning: Omit<Scanning, "version"> } & SeenVersion; answer: Scanning };
  /** Changes what a person wants done with their scans. What is omitted stays unchanged. */
  "set-scan-preferences": {
    input: { user: UserId; choices?: Partial<ScanChoices>; cloud?: CloudFolder | "none" };
    answer: Done;
  };
}

export const scanCommands: CommandTable<ScanCommands> = {
  "set-scanning": { decide: setScanning, ...usualRules.operator("queues.change") },
  "set-scan-preferences": { decide: setScanPreferences, ...usualRules.person("administrator") },
};

type Command<N extends keyof ScanCommands> = CommandOf<ScanCommands, N>;

function checkFolder({ path, servers = [] }: ScanFolder): Refusal | undefined {
  if (!isScanPath(path)) return badInput("path", "share");
  if (!isHomePath(path)) return undefined;
  return servers.length === 0 ? badInput("servers", "home-servers") : undefined;
}

function setScanning(command: Command<"set-scanning">, view: View): Scanning | Refusal {
  const before = view.get(keys.scanning);
  if (isStale(command, before)) return refuse("changed-meanwhile");
  const { scanning } = command;
  if (scanning.scanners.length > maxScanners) return badInput("scanners", "too-many", { n: maxScanners });
  const unusable = scanning.folder && checkFolder(scanning.folder);
  if (unusable) return unusable;
  for (const { name, terminal } of scanning.scanners) {
    if (!isName(name)) return badInput("scanner", "name");
    if (terminal !== undefined && !view.get(keys.terminal(terminal))) return notFound("terminal", terminal);
  }
  // A command without a folder removes it, and the file server's password with it.
  const { folder: _folder, ...kept }: Partial<Scanning> = before ?? {};
  const after: Scanning = { ...kept, ...scanning, version: nextVersion(before) };
  view.put(keys.scanning, after);
  appendAuditRow(view, command, "scans set", after.to, `${after.scanners.length}`);
  return after;
}

function setScanPreferences(
  { user: id, choices, cloud }: Command<"set-scan-preferences">,
  view: View,
): Done | Refusal {
  const user = findOpenUser(view, id);
  if ("refused" in user) return user;
  if (
    cloud !== "none" &&
    cloud?.kind === "webdav" &&
    !isCloudServerAllowed(view.get(keys.scanning) ?? {}, cloud.url)
  )
    return refuse("scan-not-delivered", { detail: "cloud-server" });
  const { cloud: before, ...kept } = view.get(keys.scanPreferences(id)) ?? defaultScanPreferences;
  const after = cloud === "none" ? undefined : (cloud ?? before);
  view.put(keys.scanPreferences(id), { ...kept, ...choices, ...(after && { cloud: after }) });
  return done;
}
