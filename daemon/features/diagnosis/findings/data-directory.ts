// Findings about the data directory. `quoin doctor` looks for them itself if the box does not run.
import { constants } from "node:fs";
import { access, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { tightRoomBytes } from "#printing/spool/spool-quota.ts";
import { readDiskSpace } from "../disk-space.ts";
import type { FindingFacts } from "./finding.ts";

/** Matches the name of a store file that was moved aside (quarantined). */
const quarantinePattern = /^quarantine-\d+$/;

/** `keepFreeBytes` is the setting by which the spool refuses documents, long before the store refuses money. */
export async function checkDataDirectory(data: string, keepFreeBytes: number): Promise<FindingFacts[]> {
  const stats = await stat(data).catch(() => undefined);
  if (!stats) return [];
  const findings: FindingFacts[] = [];
  if (!(await canAccess(data, constants.R_OK | constants.X_OK)))
    return [{ level: "needs", code: "data-unreadable", facts: { data } }];
  if (!(await canAccess(data, constants.W_OK)))
    findings.push({ level: "needs", code: "data-readonly", facts: { data } });
  for (const file of [data, join(data, "secrets"), join(data, "secrets", "api-token")]) {
    const mode = (await stat(file).catch(() => undefined))?.mode ?? 0;
    if ((mode & 0o077) !== 0) findings.push({ level: "needs", code: "data-open", facts: { file } });
  }
  const { free } = await readDiskSpace(data);
  const least = keepFreeBytes + tightRoomBytes;
  if (free < least)
    findings.push({
      level: "needs",
      code: "disk-low",
      facts: { free: Math.floor(free / 1e6), least: Math.ceil(least / 1e6), data },
    });
  for (const subdirectory of ["", "store"]) {
    for (const name of await listDirectory(join(data, subdirectory)))
      if (quarantinePattern.test(name))
        findings.push({
          level: "needs",
          code: "store-quarantined",
          facts: { file: join(data, subdirectory, name) },
        });
  }
  return findings;
}

const canAccess = (path: string, mode: number): Promise<boolean> =>
  access(path, mode).then(
    () => true,
    () => false,
  );

const listDirectory = (directory: string): Promise<string[]> => readdir(directory).catch(() => []);
