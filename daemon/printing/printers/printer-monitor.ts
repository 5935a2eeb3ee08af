// Printers of this box: the driver for each address, their last known state, and regular polling.
import type { Accounting } from "../../accounting.ts";
import { defined } from "../../domain/defined.ts";
import type { CountingProfile } from "../../domain/evidence.ts";
import type { BoxId, PrinterName, ReservationId } from "../../domain/ids.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { PaperLevel } from "../../domain/paper-level.ts";
import {
  type Capabilities,
  deviceOf,
  type Printer,
  type SnmpReader,
  type Supply,
} from "../../domain/printing.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { authorityOf } from "../../ipp-protocol/client.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import { Fault, isFault, type PrinterTrouble } from "../../runtime/faults.ts";
import type { Log } from "../../runtime/log.ts";
import { type Random, uuidv7 } from "../../runtime/random.ts";
import { calibrate } from "./calibration.ts";
import type { Delivery } from "../jobs/delivery.ts";
import type { PageCounts } from "./page-counts.ts";
import type { PrinterDevice, Progress } from "./drivers/contract.ts";
import { type DeviceDeps, openPrinter } from "./drivers/registry.ts";
import { isHostBased } from "./drivers/usb.ts";
import { type SnmpUser, userOf } from "./snmp/user.ts";

export interface PrinterCondition {
  readonly name: PrinterName;
  readonly state: "idle" | "processing" | "stopped" | "unreachable" | "unknown";
  readonly reasons: readonly string[];
  /** Supplies as the printer last reported them; absent: never. */
  readonly supplies?: readonly Supply[];
  /** Paper in its trays, likewise. */
  readonly paperLevels?: readonly PaperLevel[];
  /** Reason why its SNMP agent does not answer the box. */
  readonly snmp?: PrinterTrouble;
}

export interface PrinterMonitorParts extends DeviceDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly random: Random;
  readonly log: Log;
  readonly box: BoxId;
  /** Records what a printer's own counter shows between jobs. */
  readonly pages?: Pick<PageCounts, "note">;
  /** Opens what a printer's record keeps of its SNMP user. */
  readonly unseal?: Secrets["unseal"];
  /** Wraps each printer's driver. */
  readonly wrap?: (device: PrinterDevice, name: PrinterName) => PrinterDevice;
}

/** Time limit for a printer that may be asleep: a Canon needs 18 s for its first answer. */
const wakeMs = 25_000;
/** Time limit for a printer that did not answer last time. That question has woken it, if it only slept. */
const probeMs = 5_000;
/** Three pages, both sides, twice, on the slowest printer still in use. */
const calibrateMs = 3 * 60_000;
/** Interval for asking capabilities again: they change with a module or the firmware, and jobs are priced by them. */
const probeAgainMs = 60 * 60_000;
/** Printers asked at once: a school's printers answer in a second, a dead one holds a place for {@link probeMs}. */
const askedAtOnce = 4;

/** Opens the driver of each printer, polls it, and tells followers when its condition changes. */
export class PrinterMonitor {
  readonly #parts: PrinterMonitorParts;
  readonly #devices = new Map<
    PrinterName,
    { readonly uri: string; readonly snmp: SnmpReader | undefined; readonly device: PrinterDevice }
  >();
  readonly #conditions = new Map<PrinterName, PrinterCondition>();
  readonly #followers = new Set<() => void>();
  /** Time at which each printer was last asked for its capabilities since the start (monotonic ms). */
  readonly #probedAt = new Map<PrinterName, number>();
  readonly #closing = new AbortController();

  constructor(parts: PrinterMonitorParts) {
    this.#parts = parts;
  }

  /** Ends the questions that are under way, so that a box that stops does not wait for sleeping printers. */
  close(): void {
    this.#closing.abort();
  }

  #timeout(ms: number): AbortSignal {
    return AbortSignal.any([this.#parts.clock.timeout(ms), this.#closing.signal]);
  }

  /** Throws Fault printer-failed for a printer that is not set up. */
  addressOf(name: PrinterName): string {
    const printer = this.#parts.accounting.query({ name: "printer", printer: name });
    if (!printer) throw new Fault("printer-failed", `printer ${name} is not set up`, { retry: "never" });
    return printer.uri;
  }

  /** The one at its address, or at the one it had. Throws Fault printer-failed where there is none, or no driver takes it. */
  deviceFor(name: PrinterName, uri = this.addressOf(name)): PrinterDevice {
    const known = this.#devices.get(name);
    const snmp = this.#parts.accounting.query({ name: "printer", printer: name })?.snmp;
    if (known?.uri === uri && known.snmp?.keys === snmp?.keys && known.snmp?.user === snmp?.user)
      return known.device;
    const driver = openPrinter(uri, this.#depsFor(snmp));
    if (isRefusal(driver))
      throw new Fault("printer-failed", `no driver takes the address of ${name}`, { retry: "never" });
    const device = this.#parts.wrap?.(driver, name) ?? driver;
    this.#devices.set(name, { uri, snmp, device });
    return device;
  }

  /** SNMP users of this site: a new printer may know them, too. */
  readers(): readonly SnmpUser[] {
    const { accounting, snmp } = this.#parts;
    const own = accounting.query({ name: "printers" }).flatMap((printer) => this.#userOf(printer.snmp) ?? []);
    const all = [...(snmp?.user ? [snmp.user] : []), ...own];
    return [...new Map(all.map((user) => [JSON.stringify(user), user])).values()];
  }

  #userOf(reader: SnmpReader | undefined): SnmpUser | undefined {
    return reader && userOf(reader, this.#parts.unseal ?? (() => undefined));
  }

  #depsFor(reader: SnmpReader | undefined): DeviceDeps {
    const { snmp } = this.#parts;
    const user = this.#userOf(reader);
    return snmp && user ? { ...this.#parts, snmp: { ...snmp, user, isOwnUser: true } } : this.#parts;
  }

  /** Refuses an address that no driver takes, or whose USB printer cannot be used, before it is stored. */
  refuses(uri: string): Refusal | undefined {
    const device = openPrinter(uri, this.#parts);
    if (isRefusal(device)) return device;
    return isHostBased(uri, this.#parts.usb)
      ? refuse("bad-input", { field: "uri", detail: "needs-driver" })
      : undefined;
  }

  /** Probes after the operator set the printer: the certificate that it shows now is trusted, also when it was replaced. */
  async probeAnew(name: PrinterName): Promise<Capabilities | Refusal> {
    const authority = authorityOf(this.addressOf(name));
    if (authority !== undefined) await this.#parts.trust.forget(authority);
    // An agent that refused is left alone for a while; after a change of its settings it is asked at once.
    if (this.condition(name).snmp !== undefined) this.#devices.delete(name);
    return this.probe(name, wakeMs);
  }

  /** Asks what it can do and writes that down. Throws Fault printer-failed. */
  async probe(name: PrinterName, limitMs: number = this.#limitFor(name)): Promise<Capabilities | Refusal> {
    // Each answer has its own time: a copier that needs three seconds for one is not off.
    const inTime = (): AbortSignal => this.#timeout(limitMs);
    try {
      const told = await this.deviceFor(name).capabilities(inTime());
      await this.#look(name, inTime());
      const before = this.#parts.accounting.query({ name: "printer", printer: name })?.capabilities;
      // One that is silent now, asleep or busy with another's job, can what it said before.
      const capabilities = told.askedAt === 0 && before ? before : told;
      const refused = await this.#report({ printer: name, capabilities }, !sameAs(before, capabilities));
      this.#probedAt.set(name, this.#parts.clock.monotonic());
      return refused ?? capabilities;
    } catch (error) {
      if (!this.#closing.signal.aborted) this.#stands(unreachable(name, error));
      throw error;
    }
  }

  #limitFor(name: PrinterName): number {
    return this.condition(name).state === "unreachable" ? probeMs : wakeMs;
  }

  /** Prints the calibration pages while the printer is left alone. */
  async calibrate(
    name: PrinterName,
    delivery: Pick<Delivery, "runExclusive">,
  ): Promise<CountingProfile | Refusal> {
    const { clock, random } = this.#parts;
    const signal = clock.timeout(calibrateMs);
    const reference = (): ReservationId => `calibration.${uuidv7(clock.now(), random)}` as ReservationId;
    const refused = (reason: string): Refusal => refuse("printer-not-calibrated", { name, reason });
    const result = await delivery
      .runExclusive(name, signal, (device) =>
        calibrate({ device, clock, reference }, { progress: () => {}, signal }),
      )
      .catch((error: unknown) => {
        if (!isFault(error) || error.trouble === undefined) throw error;
        this.#parts.log.warn("printer not calibrated", { printer: name, error });
        return refused(error.trouble);
      });
    if (isRefusal(result)) return result;
    if (result.lacks)
      return refused(result.lacks.includes("document-format") ? "calibration-no-pdf" : "printer-cannot");
    if (result.why === "nothing-counted" || result.why === "passes-on")
      return (await this.#report({ printer: name, countsNothing: true }, true)) ?? "none";
    if (!result.profile) return refused(`calibration-${result.why ?? "not-finished"}`);
    return (await this.#report({ printer: name, evidence: result.profile }, true)) ?? result.profile;
  }

  conditions(): readonly PrinterCondition[] {
    return this.#parts.accounting.query({ name: "printers" }).map(({ name }) => this.condition(name));
  }

  condition(name: PrinterName): PrinterCondition {
    return this.#conditions.get(name) ?? { name, state: "unknown", reasons: [] };
  }

  /** Calls `changed` whenever a printer is not as it was; the answer stops it. */
  follow(changed: () => void): () => void {
    this.#followers.add(changed);
    return () => this.#followers.delete(changed);
  }

  /** A job's news, and silence, say nothing of its toner: what was heard of that stays. */
  #stands(told: PrinterCondition): void {
    const before = this.condition(told.name);
    const now = { ...defined({ supplies: before.supplies, paperLevels: before.paperLevels }), ...told };
    this.#conditions.set(told.name, now);
    const sameSupplies =
      JSON.stringify([now.supplies, now.paperLevels, now.snmp]) ===
      JSON.stringify([before.supplies, before.paperLevels, before.snmp]);
    if (now.state === before.state && now.reasons.join() === before.reasons.join() && sameSupplies) return;
    for (const changed of this.#followers) changed();
  }

  /** A job knows sooner how its printer is than the next round does; at its end the printer is asked. */
  heard(name: PrinterName, progress: Progress | undefined): void {
    if (progress === undefined) void this.pollNow(name);
    else if (progress.state === "stopped")
      this.#stands({ name, state: "stopped", reasons: progress.reasons ?? [] });
    else if (progress.state !== "waiting") this.#stands({ name, state: "processing", reasons: [] });
  }

  /** Asks one printer how it is, now. */
  async pollNow(name: PrinterName): Promise<void> {
    // A job may end after the box has stopped and closed its store.
    if (this.#closing.signal.aborted) return;
    const printer = this.#parts.accounting.query({ name: "printer", printer: name });
    if (printer) await this.#visit(printer);
  }

  /** Polls printers that had stopped when they were last asked: a person may be repairing them. */
  async pollStopped(): Promise<void> {
    for (const { name, state } of this.conditions()) if (state === "stopped") await this.pollNow(name);
  }

  /** One round: every printer's state, and what it can do where that is not known or was asked long ago. A silent printer is noted, not waited for. */
  async pollAll(): Promise<void> {
    const printers = [...this.#parts.accounting.query({ name: "printers" })].values();
    const asker = async (): Promise<void> => {
      for (const printer of printers) if (!this.#closing.signal.aborted) await this.#visit(printer);
    };
    await Promise.all(Array.from({ length: askedAtOnce }, asker));
  }

  async #visit({ name, capabilities }: Printer): Promise<void> {
    try {
      const probedAt = this.#probedAt.get(name) ?? Number.NEGATIVE_INFINITY;
      if (capabilities && this.#parts.clock.monotonic() - probedAt < probeAgainMs)
        await this.#look(name, this.#timeout(this.#limitFor(name)));
      else await this.probe(name);
    } catch (error) {
      if (this.#closing.signal.aborted) return;
      if (this.#conditions.get(name)?.state !== "unreachable")
        this.#parts.log.warn("printer does not answer", { printer: name, error });
      this.#stands(unreachable(name, error));
    }
  }

  async #look(name: PrinterName, signal: AbortSignal): Promise<void> {
    const { lifeCount, mediaReady, loaded, ...told } = await this.deviceFor(name).status(signal);
    this.#stands({ name, ...told });
    const known = this.#parts.accounting.query({ name: "printer", printer: name })?.capabilities;
    // Other paper is loaded: the next round asks for the capabilities.
    if (mediaReady && known?.mediaReady && mediaReady.join() !== known.mediaReady.join())
      this.#probedAt.delete(name);
    if (loaded && known?.loaded && JSON.stringify(loaded) !== JSON.stringify(known.loaded))
      this.#probedAt.delete(name);
    if (lifeCount) this.#parts.pages?.note(deviceOf({ uri: this.addressOf(name) }), lifeCount);
  }

  /** Reports to the state only what is new: polling must not grow the store. */
  async #report(
    told: { printer: PrinterName; capabilities?: Capabilities } & Pick<Printer, "evidence" | "countsNothing">,
    changed: boolean,
  ): Promise<Refusal | undefined> {
    if (!changed) return undefined;
    const by: Actor = { kind: "box", name: this.#parts.box };
    const outcome = await this.#parts.accounting.execute({ name: "report-printer", by, ...told });
    return isRefusal(outcome) ? outcome : undefined;
  }
}

/** The condition of a printer that did not answer, with what it did instead, where that is known. */
const unreachable = (name: PrinterName, error: unknown): PrinterCondition => ({
  name,
  state: "unreachable",
  reasons:
    isFault(error) && error.trouble !== undefined && error.trouble !== "printer-unreachable"
      ? [error.trouble]
      : [],
});

const sameAs = (before: Capabilities | undefined, now: Capabilities): boolean =>
  before !== undefined &&
  JSON.stringify({ ...before, askedAt: 0 }) === JSON.stringify({ ...now, askedAt: 0 });
