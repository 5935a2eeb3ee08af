// Shared helpers of the inspection tests: inspect a generated document, wait for a condition, examine
// processes.
import { createReadStream, readdirSync, readFileSync, readlinkSync, statSync } from "node:fs";
import type { DocumentFacts } from "#domain/jobs/document.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Inspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import type { Fixture } from "#test/fixtures/make.ts";

export const quietLog = createLog({ level: "error" });

export function inspectFixture(
  inspection: Inspection,
  made: Fixture,
  signal?: AbortSignal,
): Promise<DocumentFacts | Refusal> {
  return inspection.inspect(made.format, () => createReadStream(made.path), statSync(made.path).size, signal);
}

/** Polls every few milliseconds until `poll` returns a value. Only the test's own timeout stops it. */
export async function eventually<T>(poll: () => T | undefined | false): Promise<T> {
  for (;;) {
    const answer = poll();
    if (answer !== undefined && answer !== false) return answer;
    await systemClock.sleep(10);
  }
}

/**
 * Lists a process and its descendants with their command lines. An inspector may run below the sandbox's
 * wrapper processes.
 */
export function listProcessTree(pid: number): { pid: number; command: string }[] {
  const parents = new Map<number, number[]>();
  const commands = new Map<number, string>();
  for (const entry of readdirSync("/proc").filter((name) => /^\d+$/.test(name))) {
    try {
      const stat = readFileSync(`/proc/${entry}/stat`, "latin1");
      const parent = Number(stat.slice(stat.lastIndexOf(")") + 4).split(" ")[0]);
      parents.set(parent, [...(parents.get(parent) ?? []), Number(entry)]);
      commands.set(Number(entry), readFileSync(`/proc/${entry}/cmdline`, "latin1").replaceAll("\0", " "));
    } catch {
      // the process has exited meanwhile
    }
  }
  const family = [pid];
  for (const member of family) family.push(...(parents.get(member) ?? []));
  return family.map((member) => ({ pid: member, command: commands.get(member) ?? "" }));
}

/** Lists the files that a process has open. */
export function openFilesOf(pid: number): string[] {
  try {
    return readdirSync(`/proc/${pid}/fd`).flatMap((fd) => {
      try {
        return [readlinkSync(`/proc/${pid}/fd/${fd}`)];
      } catch {
        return [];
      }
    });
  } catch {
    return [];
  }
}

export const isRunning = (pid: number): boolean => {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
    return stat.slice(stat.lastIndexOf(")") + 2)[0] !== "Z";
  } catch {
    return false;
  }
};
