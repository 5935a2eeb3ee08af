// Copiers that this box counts: one point for each, set up anew where its record changes.
import { join } from "node:path";
import { type IoModule, openIoModule } from "../../../devices/index.ts";
import type { Accounting } from "../../accounting.ts";
import type { Copier } from "../../domain/copier.ts";
import type { BoxId, CopierName, JobId, PrinterName, TerminalName, UserId } from "../../domain/ids.ts";
import type { Job } from "../../domain/job.ts";
import { deviceOf } from "../../domain/printing.ts";
import type { Guard } from "../../runtime/outgoing/guard.ts";
import type { SnmpDeps } from "../../printing/printers/snmp/line.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import type { Random } from "../../runtime/random.ts";
import {
  CopierPoint,
  type CopierPointParts,
  type CopierVisitHandle,
  type CopierVisitor,
} from "./copier-point.ts";
import type { Maker } from "./makers/contract.ts";
import { makerNamed } from "./makers/registry.ts";
import { coinBoxMeter } from "./meters/coin-box.ts";
import type { CopierMeter } from "./meters/contract.ts";
import { reportingMeter } from "./meters/reporting.ts";
import { type CopierPanel, simulatedMeter } from "./meters/simulated.ts";
import { proposeMaker, snmpMeter } from "./meters/snmp.ts";
import { CopierFile } from "./record.ts";

export interface CopiersParts {
  readonly data: string;
  readonly accounting: Pick<Accounting, "query" | "execute" | "follow">;
  readonly box: BoxId;
  readonly titleOf: CopierPointParts["titleOf"];
  readonly nextNumber: () => Promise<number>;
  readonly snmp: SnmpDeps;
  readonly guard: Guard;
  /** Addresses that begin with `simulated:` are copiers of the demonstration. */
  readonly simulated: boolean;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
}

interface RunningCopier {
  /** Record that it was set up for. */
  readonly set: string;
  readonly copier: Copier;
  readonly point: CopierPoint;
  readonly panel?: CopierPanel;
  readonly module?: IoModule;
}

/** A user who is signed in at a terminal, with their visit at each copier beside it. */
interface TerminalVisit {
  readonly terminal: TerminalName;
  readonly visitor: CopierVisitor;
  readonly handles: Map<CopierName, CopierVisitHandle>;
  activity?: string;
}

/** The copiers that this box counts. */
export class Copiers {
  readonly #parts: CopiersParts;
  readonly #running = new Map<CopierName, RunningCopier>();
  /** Copiers that end what they are at: until then nothing else reads or writes their files. */
  readonly #stopping = new Map<CopierName, Promise<void>>();
  /** Printers of the jobs that are being printed. */
  readonly #printing = new Map<JobId, PrinterName>();
  /** Copiers of other boxes, beside whose terminals a user signed in at this one. */
  readonly #missed = new Set<CopierName>();
  /** Visits go on at a copier that is set up anew. */
  readonly #visits = new Set<TerminalVisit>();
  #isClosed = false;
  readonly #unfollow: () => void;

  constructor(parts: CopiersParts) {
    this.#parts = parts;
    this.#sync();
    this.#unfollow = parts.accounting.follow((fact) => {
      if (fact.kind === "config") this.#sync();
      else if (fact.kind === "job") this.#jobChanged(fact.job, fact.ended);
    });
  }

  /** Opens the copier beside a terminal for who signed in there. undefined: there is none that this box counts. */
  visit(terminal: TerminalName, visitor: CopierVisitor): CopierVisitHandle | undefined {
    for (const copier of this.#elsewhere()) if (copier.terminal === terminal) this.#missed.add(copier.name);
    const { accounting, box } = this.#parts;
    const isCounted = accounting
      .query({ name: "copiers" })
      .some((copier) => copier.box === box && isOpenedAt(copier, terminal));
    if (!isCounted) return undefined;
    const visit: TerminalVisit = { terminal, visitor, handles: new Map() };
    this.#visits.add(visit);
    for (const running of this.#running.values()) open(running, visit);
    return {
      copyFor: (activity) => {
        visit.activity = activity;
        for (const handle of visit.handles.values()) handle.copyFor(activity);
      },
      end: () => {
        this.#visits.delete(visit);
        for (const handle of visit.handles.values()) handle.end();
      },
    };
  }

  /** Says whether a copier beside a terminal opens only once this person has chosen an activity. */
  asksActivity(terminal: TerminalName, user: UserId): boolean {
    const { accounting } = this.#parts;
    return this.#beside(terminal).some(
      ({ copier }) => accounting.query({ name: "copier-terms", copier: copier.name, user })?.asksActivity,
    );
  }

  /** Copiers that a sign-in at this box did not reach, because another box counts them. */
  missed(): readonly Copier[] {
    return this.#elsewhere().filter(({ name }) => this.#missed.has(name));
  }

  #elsewhere(): readonly Copier[] {
    const { accounting, box } = this.#parts;
    return accounting
      .query({ name: "copiers" })
      .filter((copier) => copier.box !== box && ["counters", "coin-box"].includes(copier.interface));
  }

  /** Tells each copier of a print that begins or ends at the same machine. */
  #jobChanged(job: Job, hasEnded: boolean): void {
    const now = job.reservation === undefined ? undefined : job.printer;
    const printer = now ?? this.#printing.get(job.id);
    if (printer === undefined) return;
    if (now === undefined || hasEnded) this.#printing.delete(job.id);
    else this.#printing.set(job.id, now);
    for (const { copier, point } of this.#running.values())
      if (isSameMachine(this.#parts.accounting, copier, printer)) point.notePrint();
  }

  #beside(terminal: TerminalName): readonly RunningCopier[] {
    return [...this.#running.values()].filter(({ copier }) => isOpenedAt(copier, terminal));
  }

  /** undefined: this box does not count it. */
  point(name: CopierName): CopierPoint | undefined {
    return this.#running.get(name)?.point;
  }

  /** The same, once it runs as it is set up now. */
  async running(name: CopierName): Promise<CopierPoint | undefined> {
    await this.#stopping.get(name);
    return this.point(name);
  }

  /** Panel of a simulated copier beside a terminal. */
  panel(terminal: TerminalName): CopierPanel | undefined {
    return [...this.#running.values()].find(({ copier, panel }) => copier.terminal === terminal && panel)
      ?.panel;
  }

  /** Profile for the machine at an address. Rejects with a Fault where it does not answer. */
  propose(address: string, signal: AbortSignal): Promise<Maker> {
    return proposeMaker(address, this.#parts.snmp, signal);
  }

  async close(): Promise<void> {
    this.#unfollow();
    this.#isClosed = true;
    await Promise.all([...this.#stopping.values(), ...[...this.#running.values()].map(stop)]);
  }

  #sync(): void {
    const { accounting, box } = this.#parts;
    const wanted = new Map(
      accounting
        .query({ name: "copiers" })
        .filter((copier) => copier.box === box && copier.interface !== "none")
        .map((copier) => [copier.name, copier]),
    );
    for (const [name, running] of this.#running) {
      if (setupOf(wanted.get(name)) === running.set) continue;
      this.#running.delete(name);
      for (const { handles } of this.#visits) handles.delete(name);
      this.#stopping.set(name, this.#end(name, running, wanted.has(name)));
    }
    for (const copier of wanted.values())
      if (!this.#running.has(copier.name) && !this.#stopping.has(copier.name)) this.#start(copier);
  }

  /** Stops a copier, and starts it again as it is set up by then. */
  async #end(name: CopierName, running: RunningCopier, stays: boolean): Promise<void> {
    await stop(running);
    if (!stays) await running.point.bookRest().catch(() => undefined);
    this.#stopping.delete(name);
    if (!this.#isClosed) this.#sync();
  }

  #start(copier: Copier): void {
    const { data, accounting, box, log } = this.#parts;
    const file = CopierFile.open(join(data, "copiers", `${copier.name}.json`));
    const { meter, ...devices } = this.#meterOf(copier, file);
    const point = new CopierPoint({
      ...this.#parts,
      copier,
      meter,
      file,
      log: log.child("copiers"),
      by: { kind: "box", name: box },
      isPrinting: () =>
        accounting
          .query({ name: "reservations" })
          .some(({ printer }) => isSameMachine(accounting, copier, printer)),
    });
    const running = { set: setupOf(copier), copier, point, ...devices };
    this.#running.set(copier.name, running);
    for (const visit of this.#visits) open(running, visit);
  }

  #meterOf(
    copier: Copier,
    file: CopierFile,
  ): { readonly meter: CopierMeter } & Pick<RunningCopier, "panel" | "module"> {
    const { guard, simulated } = this.#parts;
    if (simulated && copier.address.startsWith("simulated:")) {
      const meter = simulatedMeter(file.record.look?.counts);
      return { meter, panel: meter };
    }
    // This copier's counters are read from files.
    if (copier.interface === "codes") return { meter: { lateMs: 0, lookMs: 1_000, read: async () => ({}) } };
    if (copier.interface !== "coin-box") return { meter: this.#snmpMeterOf(copier) };
    const module = openIoModule(copier.module ?? copier.address, (port) => guard.at(port));
    return { meter: coinBoxMeter(module, copier.profile), module };
  }

  #snmpMeterOf(copier: Copier): CopierMeter {
    const { snmp, accounting, box, clock, log } = this.#parts;
    return reportingMeter(snmpMeter(copier.address, makerNamed(copier.profile), snmp, copier.ignoreScans), {
      copier,
      accounting,
      by: { kind: "box", name: box },
      proposeMaker: (signal) => this.propose(copier.address, signal),
      clock,
      log: log.child("copiers"),
    });
  }
}

/** Describes what the operator has set up. A report of its counters does not start a copier anew. */
const setupOf = (copier: Copier | undefined): string => JSON.stringify({ ...copier, found: undefined });

const isOpenedAt = (copier: Copier, terminal: TerminalName): boolean =>
  copier.terminal === terminal && (copier.interface === "counters" || copier.interface === "coin-box");

function open(
  { copier, point }: RunningCopier,
  { terminal, visitor, handles, activity }: TerminalVisit,
): void {
  if (!isOpenedAt(copier, terminal)) return;
  const handle = point.visit(visitor);
  handles.set(copier.name, handle);
  if (activity !== undefined) handle.copyFor(activity);
}

async function stop({ point, module }: RunningCopier): Promise<void> {
  await point.close();
  module?.close();
}

/** Says whether a printer is the copier's machine: the one that it names, or any other at its address. */
function isSameMachine(accounting: Pick<Accounting, "query">, copier: Copier, name: PrinterName): boolean {
  if (name === copier.printer) return true;
  const printer = accounting.query({ name: "printer", printer: name });
  return printer !== undefined && deviceOf(printer) === copier.address.toLowerCase();
}
