// Keeps, for a device's recording, how its SNMP counters moved during its last trial of each kind. A trial
// that failed is kept too, because it shows the counters that the box should have read.

import { createHash } from "node:crypto";
import { dirname, join } from "node:path";
import { z } from "zod";
import { defined } from "#domain/defined.ts";
import { trialParts } from "#domain/printers/copier.ts";
import type { AccessParts } from "#printing/printers/snmp/accesses.ts";
import type { TrialWatcher, WatchedTrial } from "#printing/printers/trial-watcher.ts";
import { makeDirectory, replaceFile } from "#runtime/files.ts";
import { readDispensableFile } from "#runtime/formats/json-file.ts";
import type { Log } from "#runtime/logs/log.ts";
import { type SnmpTarget, type SnmpWalk, walkDevice } from "./snmp-walk.ts";

const kinds = ["calibration", ...trialParts] as const;

export const loggedTrial = z.object({
  part: z.enum(kinds),
  at: z.int(),
  made: z.int().optional(),
  counted: z.int().optional(),
  sheets: z.int().optional(),
  failure: z.string().optional(),
  /** Each number that changed, before and after, by its OID. */
  moved: z.record(z.string(), z.tuple([z.number(), z.number()])),
  /** Why `moved` may lack some. */
  unanswered: z.string().optional(),
});
export type LoggedTrial = z.output<typeof loggedTrial>;

interface TrialLogParts extends AccessParts {
  readonly data: string;
  readonly log: Log;
}

export const hashAddress = (address: string): string =>
  createHash("sha256").update(address).digest("hex").slice(0, 16);

const walkTimeoutMs = 15_000;
const headStartMs = 1_000;

/** A device is known by its address, a printer's URI or a copier's host, so a new address has no trials. */
export class TrialLog implements TrialWatcher {
  readonly #parts: TrialLogParts;
  readonly #closing = new AbortController();
  #written: Promise<unknown> = Promise.resolve();

  constructor(parts: TrialLogParts) {
    this.#parts = parts;
  }

  begin(address: string, target: SnmpTarget): WatchedTrial {
    const { clock, log } = this.#parts;
    const warn = (error: unknown) => log.warn("a trial's counters were not kept", { error });
    const first = this.#walk(target);
    const headStart = new Promise<void>((resolve) => clock.after(headStartMs, resolve));
    return {
      ready: Promise.race([first.catch(warn), headStart]),
      end: (outcome) => {
        const walks = first.then(async (before) =>
          compareWalks(before, before.values.size > 0 ? await this.#walk(target) : before),
        );
        const trial = { ...outcome, at: clock.now() };
        this.#written = Promise.all([walks, this.#written])
          .then(([counters]) => this.#write(address, { ...trial, ...counters }))
          .catch(warn);
      },
    };
  }

  /** A file that cannot be read counts as a trial that was never made. */
  async list(address: string): Promise<LoggedTrial[]> {
    await this.#written;
    const trials = kinds.map((part) =>
      readDispensableFile(this.#pathOf(address, part), loggedTrial, this.#parts.log),
    );
    return (await Promise.all(trials)).flatMap((trial) => trial ?? []);
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#written;
  }

  async #walk(target: SnmpTarget): Promise<SnmpWalk> {
    if (target.host === "") return { values: new Map(), skipped: new Map(), trouble: "not-set-up" };
    const signal = AbortSignal.any([this.#closing.signal, this.#parts.clock.timeout(walkTimeoutMs)]);
    return walkDevice(this.#parts, target, signal);
  }

  async #write(address: string, trial: LoggedTrial): Promise<void> {
    const path = this.#pathOf(address, trial.part);
    await makeDirectory(dirname(path));
    await replaceFile(path, JSON.stringify(trial));
  }

  #pathOf(address: string, part: LoggedTrial["part"]): string {
    return join(this.#parts.data, "device-trials", `${hashAddress(address)}-${part}.json`);
  }
}

function compareWalks(before: SnmpWalk, after: SnmpWalk): Pick<LoggedTrial, "moved" | "unanswered"> {
  const moved: LoggedTrial["moved"] = {};
  for (const [oid, now] of after.values) {
    const earlier = before.values.get(oid);
    if (typeof now === "number" && typeof earlier === "number" && now !== earlier)
      moved[oid] = [earlier, now];
  }
  return { moved, ...defined({ unanswered: before.trouble ?? after.trouble }) };
}
