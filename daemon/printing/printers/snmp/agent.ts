// Access to one printer's SNMP agent: asked within limits, and left alone for a while once it was silent.
import type { LifeCount } from "../../../domain/printing.ts";
import { isFault, type PrinterTrouble } from "../../../runtime/faults.ts";
import type { Clock } from "../../../runtime/clock.ts";
import { type SnmpDeps, SnmpLine } from "./line.ts";
import {
  type Levels,
  readComplement,
  readCondition,
  readCounters,
  readMoment,
  type SnmpComplement,
  type SnmpCondition,
  type SnmpMoment,
} from "./reader.ts";
import { SnmpSession } from "./session.ts";
import type { SnmpUser } from "./user.ts";

/** Time limit for the state: the caller waits for the driver, and for this no longer than that. */
const conditionMs = 2_500;
/** Time limit for the count, while a user waits at the printer for their first page. */
const countMs = 500;
/** Most printers without SNMP never get it; one that was asleep has its toner shown within the five minutes promised. */
const silentForMs = 3 * 60_000;

export interface AgentDeps extends SnmpDeps {
  /** Absent: by the community. */
  readonly user?: SnmpUser;
  /** The user belongs to this printer: answers by community, which any machine could send, are not accepted for it. */
  readonly isOwnUser?: true;
}

/** The SNMP agent at one host, asked as a user of version 3 or by the community. */
export class Agent {
  readonly #host: string;
  readonly #clock: Clock;
  /** Each way to speak to it, the one that may answer first. */
  #ways: readonly SnmpDeps[];
  #hasTold = false;
  #silentUntil = Number.NEGATIVE_INFINITY;
  #refusal: PrinterTrouble | undefined;

  constructor(host: string, deps: AgentDeps) {
    this.#host = host;
    this.#clock = deps.clock;
    const asUser = deps.user ? [{ ...deps, session: new SnmpSession(deps.user, deps) }] : [];
    this.#ways = deps.user && deps.isOwnUser ? asUser : [...asUser, deps];
  }

  /** Reason why it refused the last question, where it gave one. */
  get refusal(): PrinterTrouble | undefined {
    return this.#refusal;
  }

  /** undefined, as in the next two: it does not answer, or not as a printer does. */
  condition(known: Pick<Levels, "paperLevels">, signal: AbortSignal): Promise<SnmpCondition | undefined> {
    return this.#ask((line) => readCondition(line, known), conditionMs, signal);
  }

  /** State and counters of the printer. */
  moment(): Promise<SnmpMoment | undefined> {
    return this.#ask(readMoment, conditionMs);
  }

  count(signal: AbortSignal): Promise<LifeCount | undefined> {
    return this.#ask(readCounters, countMs, signal);
  }

  /** Life count with its colours, and the levels that the driver lacks, when no user waits. */
  complement(known: Levels, signal: AbortSignal): Promise<SnmpComplement | undefined> {
    return this.#ask((line) => readComplement(line, known), conditionMs, signal);
  }

  async #ask<T>(
    read: (line: SnmpLine) => Promise<T | undefined>,
    limitMs: number,
    signal?: AbortSignal,
  ): Promise<T | undefined> {
    if (this.#clock.monotonic() < this.#silentUntil) return undefined;
    const limit = this.#clock.timeout(limitMs);
    const over = signal ? AbortSignal.any([signal, limit]) : limit;
    const refusals: PrinterTrouble[] = [];
    for (const way of this.#ways) {
      const told = await SnmpLine.withConnection(this.#host, way, over, read).catch((error: unknown) => {
        if (isFault(error) && error.trouble?.startsWith("snmp-")) refusals.push(error.trouble);
        return undefined;
      });
      if (told !== undefined) {
        this.#ways = [way, ...this.#ways.filter((other) => other !== way)];
        this.#hasTold = true;
        this.#refusal = undefined;
        return told;
      }
      if (over.aborted) break;
    }
    if (signal?.aborted === true) return undefined;
    this.#silentUntil = this.#clock.monotonic() + silentForMs;
    this.#refusal = refusals.find((refusal) => refusal !== "snmp-locked") ?? refusals[0];
    // A way that is met with silence leaves the next one little time: an old print server is read at the second look.
    if (!this.#hasTold) this.#ways = this.#ways.toReversed();
    return undefined;
  }
}
