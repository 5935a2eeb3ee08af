// Adds a printer's SNMP agent to its driver: reports what the driver cannot tell, and never contradicts it.
import { defined } from "../../../domain/defined.ts";
import type { Evidence } from "../../../domain/evidence.ts";
import { countRange, paperOf } from "../../../domain/life-count.ts";
import type { LifeCount } from "../../../domain/printing.ts";
import type { JobWatcher, PrinterDevice, PrinterStatus, PrintOrder } from "../drivers/contract.ts";
import { Agent, type AgentDeps } from "./agent.ts";
import { isCounted, LifeCountEvidence } from "./page-evidence.ts";
import type { SnmpCondition } from "./reader.ts";
import { ForeignPageDetector } from "./foreign-pages.ts";

export interface SnmpCompanion {
  readonly host: string;
  /** The driver reports why the printer has stopped; otherwise the agent does. */
  readonly tellsState: boolean;
}

/** Wraps a device, so that SNMP completes its status and counts the pages that it does not. */
export function besideSnmp(
  device: PrinterDevice,
  { host, tellsState }: SnmpCompanion,
  deps: AgentDeps,
): PrinterDevice {
  const pages = new Pages(device, new Agent(host, deps), deps);
  const completed = async (told: PrinterStatus, signal: AbortSignal): Promise<PrinterStatus> => {
    const { supplies = [] } = told;
    if (supplies.length > 0) {
      const { count, ...levels } = (await pages.agent.complement({ ...told, supplies }, signal)) ?? {};
      return { ...told, ...levels, ...pages.between(count) };
    }
    const heard = await pages.agent.condition(told, signal);
    return heard === undefined
      ? told
      : { ...complete(told, heard, tellsState), ...pages.between(heard.count) };
  };
  return {
    async capabilities(signal) {
      const able = await device.capabilities(signal);
      const makeModel = able.makeModel === "" ? (await pages.agent.moment())?.model : undefined;
      return makeModel === undefined ? able : { ...able, makeModel };
    },
    async status(signal) {
      const told = await device.status(signal);
      const full = await completed(told, signal);
      const { refusal } = pages.agent;
      // A printer that reports its toner by its driver need not answer SNMP as well.
      const isMissed = refusal !== undefined && (refusal !== "snmp-locked" || !full.supplies?.length);
      return isMissed ? { ...full, snmp: refusal } : full;
    },
    print: (order, following) => pages.print(order, following),
    recall: (reference, handle, following) => device.recall(reference, handle, following),
  };
}

function complete(
  told: PrinterStatus,
  { state, reasons, supplies, paperLevels }: SnmpCondition,
  tellsState: boolean,
): PrinterStatus {
  const isSure = tellsState || told.state !== "idle" || told.reasons.length > 0;
  return { ...(isSure ? told : { state, reasons }), supplies, ...defined({ paperLevels }) };
}

/** Follows the life count around the jobs of this box. */
class Pages {
  readonly #device: PrinterDevice;
  readonly agent: Agent;
  readonly #lifeCount: LifeCountEvidence;
  readonly #foreignPages: ForeignPageDetector;
  #printing = 0;
  /** The driver heard a number of its own last time. */
  #driverCounts = false;
  /** Count that did not move through a whole job of ours; while it stays there, no job waits for it again. */
  #stuckAt: number | undefined;

  constructor(device: PrinterDevice, agent: Agent, deps: AgentDeps) {
    this.#device = device;
    this.agent = agent;
    this.#lifeCount = new LifeCountEvidence(agent, deps.clock);
    this.#foreignPages = new ForeignPageDetector(deps.clock);
  }

  /** A count that was read between the jobs of this box. */
  between(lifeCount: LifeCount | undefined): Pick<PrinterStatus, "lifeCount"> {
    if (lifeCount === undefined || this.#printing > 0) return {};
    this.#foreignPages.recordCount(lifeCount);
    return { lifeCount };
  }

  async print(order: PrintOrder, following: JobWatcher): Promise<Evidence> {
    let before: LifeCount | undefined;
    const started = async (handle: string): Promise<void> => {
      [before] = await Promise.all([this.#before(following.signal), following.started(handle)]);
    };
    this.#printing++;
    try {
      const evidence = await this.#device.print(order, { ...following, started });
      if (!evidence.sent) return evidence;
      this.#foreignPages.printed(countRange(paperOf(order.expected)).max);
      this.#driverCounts = isCounted(evidence);
      if (this.#driverCounts || before === undefined) return evidence;
      const full = await this.#lifeCount.addPages(evidence, {
        ...following,
        before,
        expected: order.expected,
      });
      this.#stuckAt = full === evidence ? before.count : undefined;
      return full;
    } finally {
      this.#printing--;
    }
  }

  /** Reads the life count before a job; undefined also where it would prove nothing: it is stuck, or others print there, too. */
  async #before(signal: AbortSignal): Promise<LifeCount | undefined> {
    const count = this.#driverCounts ? undefined : await this.agent.count(signal);
    if (count === undefined) return undefined;
    const wereNone = this.#foreignPages.none;
    return this.#foreignPages.recordCount(count) === 0 && wereNone && count.count !== this.#stuckAt
      ? count
      : undefined;
  }
}
