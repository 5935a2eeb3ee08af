// Monitors this box's printers: opens the driver for each, polls them regularly, and keeps their last known
// state.

import type { Accounting } from "#accounting.ts";
import { isSamePrinterHost } from "#domain/access/secret-destination.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId, PrinterName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { type DeviceIdentity, identityOf, type SeenDevice } from "#domain/printers/device-identity.ts";
import type { MeterValues } from "#domain/printers/meter-reading.ts";
import type { PaperLevel } from "#domain/printers/paper-level.ts";
import type { Capabilities } from "#domain/printers/printer-capabilities.ts";
import { asAnnounced } from "#domain/printers/printer-habits.ts";
import type { Supply } from "#domain/printers/printer-supply.ts";
import { deviceOf, type Printer, type PrinterLogin, type SnmpReader } from "#domain/printers/printing.ts";
import { isPrinterWorking } from "#domain/printers/state-reasons.ts";
import { badInput, isRefusal, type Refusal } from "#domain/refusal.ts";
import { authorityOf } from "#ipp-protocol/connection.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { isFault, type PrinterTrouble, printerFault } from "#runtime/faults.ts";
import type { Log } from "#runtime/logs/log.ts";
import type { Random } from "#runtime/random.ts";
import { createReplacedFault, DeviceWatch, isOtherModel } from "./device-watch.ts";
import type { PrinterDevice, Progress } from "./drivers/driver-interface.ts";
import { trustWithoutPinning } from "./drivers/ipp/certificate-pinning.ts";
import { type DeviceDeps, openPrinter } from "./drivers/registry.ts";
import { isHostBased } from "./drivers/usb/usb.ts";
import { HabitBook } from "./habit-book.ts";
import type { PageCounts } from "./hourly-counter-log.ts";
import { publicCommunity } from "./snmp/connection.ts";
import { decryptSnmpUser, type SnmpUser } from "./snmp/user.ts";

export interface PrinterCondition {
  readonly name: PrinterName;
  readonly state: "idle" | "processing" | "stopped" | "unreachable" | "unknown";
  readonly reasons: readonly string[];
  /** The supplies as last reported; absent if the printer has never reported any. */
  readonly supplies?: readonly Supply[];
  /** The paper levels as last reported; absent if the printer has never reported any. */
  readonly paperLevels?: readonly PaperLevel[];
  /** Why the printer's SNMP agent refuses the box, if it does. */
  readonly snmp?: PrinterTrouble;
}

export interface PrinterMonitorDeps extends DeviceDeps {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly random: Random;
  readonly log: Log;
  readonly box: BoxId;
  /** Records what a printer's own counter shows between jobs. */
  readonly pages?: Pick<PageCounts, "note" | "forget">;
  /** Decrypts the passwords stored in a printer's record. */
  readonly decrypt?: Secrets["decrypt"];
  /** Wraps each printer's driver. */
  readonly wrap?: (device: PrinterDevice, name: PrinterName) => PrinterDevice;
}

/** What the box has learnt about the printer at `uri` since the box started. Times are monotonic ms. */
interface Readings {
  readonly uri: string | undefined;
  condition: PrinterCondition;
  /** When the printer first failed to answer, if it still does not. */
  silentSince?: number | undefined;
  /** When its capabilities were last fetched. */
  probedAt?: number | undefined;
  /** Whether its last status had counters. */
  isMetered?: boolean;
}

/** Timeout for a printer that may be asleep: a Canon needs 18 s for its first response. */
const wakeTimeoutMs = 25_000;
/**
 * Timeout for a printer that did not respond to the previous poll. It can be short: if the printer was only
 * asleep, the previous poll has woken it.
 */
const unreachableTimeoutMs = 5_000;
/**
 * How often capabilities are refreshed. They change with hardware options or firmware, and prices depend on
 * them.
 */
const capabilitiesTtlMs = 60 * 60_000;
/**
 * How many printers are polled at once. A working printer responds within a second. An unreachable one
 * occupies one of these places for {@link unreachableTimeoutMs}.
 */
const maxConcurrentPolls = 4;
/** A user waits for this answer. A printer that is slower is checked when the document is sent. */
const identityTimeoutMs = 500;

/** Opens the driver of each printer, polls it, and notifies listeners when its condition changes. */
export class PrinterMonitor {
  readonly #deps: PrinterMonitorDeps;
  readonly habits: HabitBook;
  /** `settings` is a text of all that the driver was opened with. */
  readonly #devices = new Map<PrinterName, { readonly settings: string; readonly device: PrinterDevice }>();
  readonly #readings = new Map<PrinterName, Readings>();
  readonly #listeners = new Set<() => void>();
  readonly #closing = new AbortController();
  readonly #watch: DeviceWatch;
  readonly #verifying = new Map<PrinterName, Promise<void>>();

  constructor(deps: PrinterMonitorDeps) {
    this.#deps = deps;
    this.#watch = new DeviceWatch(deps);
    this.habits = new HabitBook(deps);
  }

  /** Aborts the requests in progress, so that shutdown does not wait for sleeping printers. */
  close(): void {
    this.#closing.abort();
  }

  #timeout(ms: number): AbortSignal {
    return AbortSignal.any([this.#deps.clock.timeout(ms), this.#closing.signal]);
  }

  /** The printer's URI. Throws Fault printer-failed if the printer is not set up. */
  addressOf(name: PrinterName): string {
    const printer = this.#deps.accounting.query({ name: "printer", printer: name });
    if (!printer) throw printerFault(`printer ${name} is not set up`, "never");
    return printer.uri;
  }

  /**
   * Returns the driver for the printer's current URI, or for an earlier one. Throws Fault printer-failed if
   * the printer is not set up or no driver supports the URI.
   */
  deviceFor(name: PrinterName, uri = this.addressOf(name)): PrinterDevice {
    const known = this.#devices.get(name);
    const { snmp, format, login } = this.#deps.accounting.query({ name: "printer", printer: name }) ?? {};
    const settings = JSON.stringify([uri, snmp?.keys, snmp?.user, format, login]);
    if (known?.settings === settings) return known.device;
    const driver = openPrinter(uri, {
      ...this.#depsFor(name, snmp),
      habits: this.habits.at(name, uri),
      ...defined({ format, login: this.#decryptLogin(name, uri, login) }),
    });
    if (isRefusal(driver)) throw printerFault(`no driver takes the address of ${name}`, "never");
    const device = this.#deps.wrap?.(driver, name) ?? driver;
    this.#devices.set(name, { settings, device });
    return device;
  }

  /** A password goes only to the address for which it was typed. */
  #decryptLogin(name: PrinterName, uri: string, login: PrinterLogin | undefined): DeviceDeps["login"] {
    if (!login || !isSamePrinterHost(uri, this.addressOf(name))) return undefined;
    const password = this.#deps.decrypt?.(login.sealed);
    return password === undefined ? undefined : { user: login.user, password };
  }

  #userOf(reader: SnmpReader | undefined): SnmpUser | undefined {
    return reader && decryptSnmpUser(reader, this.#deps.decrypt ?? (() => undefined));
  }

  #depsFor(printer: PrinterName, reader: SnmpReader | undefined): DeviceDeps {
    const { snmp, accounting } = this.#deps;
    if (!snmp) return this.#deps;
    const user = this.#userOf(reader);
    const isKnownBySnmp = (): boolean =>
      accounting.query({ name: "printer", printer })?.identity?.snmpSerial !== undefined;
    return { ...this.#deps, snmp: { ...snmp, isKnownBySnmp, ...(user ? { user, isOwnUser: true } : {}) } };
  }

  /**
   * Checks a URI before it is stored. Refuses it if no driver supports it, or its USB printer needs a vendor
   * driver.
   */
  refuses(uri: string): Refusal | undefined {
    const device = openPrinter(uri, this.#deps);
    if (isRefusal(device)) return device;
    return isHostBased(uri, this.#deps.usb) ? badInput("uri", "needs-driver") : undefined;
  }

  /**
   * Probes a printer after an operator has configured it, trusting its current certificate even if that has
   * changed.
   */
  async probeAndTrust(name: PrinterName): Promise<Capabilities | Refusal> {
    const authority = authorityOf(this.addressOf(name));
    if (authority !== undefined) await this.#deps.trust.forget(authority);
    // Drop the cached driver, so that an SNMP agent that refused us is retried at once with the new settings.
    // A raw port that has ignored its first query is asked again too.
    const isUnanswered =
      this.#deps.accounting.query({ name: "printer", printer: name })?.capabilities?.askedAt === 0;
    const { snmp, state } = this.#seen(name);
    if (snmp !== undefined || (isUnanswered && state !== "processing")) this.#devices.delete(name);
    return this.probe(name, wakeTimeoutMs);
  }

  /** Fetches the printer's capabilities and records them. Throws Fault printer-failed. */
  async probe(name: PrinterName, limitMs: number = this.#timeoutFor(name)): Promise<Capabilities | Refusal> {
    // Give each request its own timeout, because a copier can need three seconds for each.
    const newTimeout = (): AbortSignal => this.#timeout(limitMs);
    try {
      const fetched = await this.deviceFor(name).capabilities(newTimeout());
      await this.#fetchStatus(name, newTimeout());
      const stored = this.#deps.accounting.query({ name: "printer", printer: name })?.capabilities;
      const before = stored && asAnnounced(stored);
      // A printer that reported nothing (asleep or busy) keeps the capabilities that it last reported.
      // What was only assumed of its colour is assumed anew.
      const capabilities =
        fetched.askedAt === 0 && before && !isColorReassumed(before, fetched) ? before : fetched;
      if (isOtherModel(before, capabilities))
        this.#deps.pages?.forget(deviceOf({ uri: this.addressOf(name) }));
      const refusal = await this.#report(
        { printer: name, capabilities },
        !isSameCapabilities(before, capabilities),
      );
      this.#readingsOf(name).probedAt = this.#deps.clock.monotonic();
      return refusal ?? capabilities;
    } catch (error) {
      if (!this.#closing.signal.aborted) this.#setCondition(unreachableCondition(name, error));
      throw error;
    }
  }

  /** Asks which device answers at any address, without a printer's secrets and without pinning a certificate. */
  async identify(uri: string): Promise<DeviceIdentity | undefined> {
    const { snmp, accounting } = this.#deps;
    const host = deviceOf({ uri });
    const isSetUp = accounting.query({ name: "printers" }).some((printer) => deviceOf(printer) === host);
    // Any device can announce itself, so only the printers' networks vouch for one that nobody has set up.
    const isStranger = snmp && !isSetUp && !snmp.access.networks?.length;
    const limited = isStranger && {
      snmp: { access: { ...snmp.access, community: publicCommunity }, random: snmp.random },
    };
    const device = openPrinter(uri, { ...this.#deps, ...limited, trust: trustWithoutPinning });
    if (isRefusal(device)) return undefined;
    try {
      const signal = this.#timeout(unreachableTimeoutMs);
      return identityOf(await device.identify?.(signal)) ?? identityOf((await device.status(signal)).device);
    } catch (error) {
      if (isFault(error)) return undefined;
      throw error;
    }
  }

  /** Asks which device answers before a price is fixed, and fetches the capabilities of another model. */
  verify(name: PrinterName): Promise<void> {
    // Releases at one printer share the question, and so keep their order.
    const running =
      this.#verifying.get(name) ?? this.#verify(name).finally(() => this.#verifying.delete(name));
    this.#verifying.set(name, running);
    return running;
  }

  async #verify(name: PrinterName): Promise<void> {
    const printer = this.#deps.accounting.query({ name: "printer", printer: name });
    // Some printers take no second connection while they print.
    if (!printer || this.#seen(name).state === "processing") return;
    try {
      const seen = await this.deviceFor(name).identify?.(this.#timeout(identityTimeoutMs));
      this.#watch.check(name, printer.uri, seen);
      if (isOtherModel(printer.capabilities, seen)) await this.probe(name, unreachableTimeoutMs);
    } catch (error) {
      if (!isFault(error)) throw error;
      if (this.#watch.isReplaced(name)) this.#setCondition(unreachableCondition(name, createReplacedFault()));
    }
  }

  /** Returns the check of {@link PrintOrder.checkDevice} for a job that has just been priced. */
  expectDevice(name: PrinterName): (seen: SeenDevice) => void {
    const priced = this.#deps.accounting.query({ name: "printer", printer: name })?.capabilities;
    return (seen) => {
      this.#watch.check(name, this.addressOf(name), seen);
      if (!isOtherModel(priced, seen)) return;
      this.#readingsOf(name).probedAt = undefined;
      throw createReplacedFault();
    };
  }

  #timeoutFor(name: PrinterName): number {
    return this.#seen(name).state === "unreachable" ? unreachableTimeoutMs : wakeTimeoutMs;
  }

  conditions(): readonly PrinterCondition[] {
    return this.#deps.accounting.query({ name: "printers" }).map(({ name }) => this.condition(name));
  }

  /** A printer that is out of service counts as paused, whatever it reports. */
  condition(name: PrinterName): PrinterCondition {
    const isOut = this.#deps.accounting.query({ name: "printer", printer: name })?.outOfService;
    return isOut ? { ...this.#seen(name), state: "stopped", reasons: ["paused"] } : this.#seen(name);
  }

  /** Says since when a printer has not answered (monotonic ms). One that never has counts as silent for ever. */
  silentSince(name: PrinterName): number | undefined {
    const hasAnswered = this.#deps.accounting.query({ name: "printer", printer: name })?.capabilities;
    return hasAnswered ? this.#readingsOf(name).silentSince : Number.NEGATIVE_INFINITY;
  }

  #seen(name: PrinterName): PrinterCondition {
    return this.#readingsOf(name).condition;
  }

  /** Starts afresh when the name leads to another address, so that a successor shows nothing of the old printer. */
  #readingsOf(name: PrinterName): Readings {
    const uri = this.#deps.accounting.query({ name: "printer", printer: name })?.uri;
    const known = this.#readings.get(name);
    if (known && known.uri === uri) return known;
    const fresh: Readings = { uri, condition: { name, state: "unknown", reasons: [] } };
    if (uri !== undefined) this.#readings.set(name, fresh);
    return fresh;
  }

  /** Calls `listener` whenever a printer's condition changes. Returns a function that unsubscribes. */
  follow(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Updates what is known about a printer's state. If the update has no supply or paper levels, the previous
   * levels are kept. Updates that come from a job's progress or from a timed-out poll have none.
   */
  #setCondition(update: PrinterCondition): void {
    const readings = this.#readingsOf(update.name);
    const before = readings.condition;
    const merged = { ...defined({ supplies: before.supplies, paperLevels: before.paperLevels }), ...update };
    const isSilent = merged.state === "unreachable" && merged.reasons.length === 0;
    readings.condition = merged;
    readings.silentSince = isSilent ? (readings.silentSince ?? this.#deps.clock.monotonic()) : undefined;
    const sameSupplies =
      JSON.stringify([merged.supplies, merged.paperLevels, merged.snmp]) ===
      JSON.stringify([before.supplies, before.paperLevels, before.snmp]);
    if (merged.state === before.state && merged.reasons.join() === before.reasons.join() && sameSupplies)
      return;
    for (const listener of this.#listeners) listener();
  }

  /**
   * Updates a printer's condition from a job's progress, which is fresher than the next poll. When the job
   * ends, polls the printer.
   */
  recordProgress(name: PrinterName, progress: Progress | undefined): void {
    if (progress === undefined) void this.pollNow(name);
    // A printer that is busy, or holds one job back, has not stopped.
    else if (isPrinterWorking(progress.reasons ?? [])) return;
    else if (progress.state === "stopped")
      this.#setCondition({ name, state: "stopped", reasons: progress.reasons ?? [] });
    else if (progress.state !== "waiting") this.#setCondition({ name, state: "processing", reasons: [] });
  }

  /** Fetches the counters of a printer that is known to tell them over IPP. Undefined if it does not answer. */
  async readMeter(name: PrinterName, signal: AbortSignal): Promise<MeterValues | undefined> {
    if (!this.#readingsOf(name).isMetered || this.#seen(name).state === "unreachable") return undefined;
    try {
      const { meter, supplies = [] } = await this.deviceFor(name).status(signal);
      return meter && { ...meter, supplies };
    } catch (error) {
      if (isFault(error)) return undefined;
      throw error;
    }
  }

  /** Polls one printer now. */
  async pollNow(name: PrinterName): Promise<void> {
    // A job may end after the box has stopped and closed its store.
    if (this.#closing.signal.aborted) return;
    const printer = this.#deps.accounting.query({ name: "printer", printer: name });
    if (printer) await this.#pollPrinter(printer);
  }

  /** Polls the printers that were stopped at the last poll, because someone may be fixing them. */
  async pollStopped(): Promise<void> {
    for (const { name, state } of this.conditions()) if (state === "stopped") await this.pollNow(name);
  }

  /**
   * Polls every printer's state, and its capabilities if they are unknown or stale. A printer that does not
   * respond is marked unreachable.
   */
  async pollAll(): Promise<void> {
    const printers = [...this.#deps.accounting.query({ name: "printers" })].values();
    const worker = async (): Promise<void> => {
      for (const printer of printers) if (!this.#closing.signal.aborted) await this.#pollPrinter(printer);
    };
    await Promise.all(Array.from({ length: maxConcurrentPolls }, worker));
  }

  async #pollPrinter({ name, capabilities }: Printer): Promise<void> {
    try {
      const probedAt = this.#readingsOf(name).probedAt ?? Number.NEGATIVE_INFINITY;
      const isFresh = capabilities && this.#deps.clock.monotonic() - probedAt < capabilitiesTtlMs;
      const seen = isFresh ? await this.#fetchStatus(name, this.#timeout(this.#timeoutFor(name))) : undefined;
      if (!isFresh || isOtherModel(capabilities, seen)) await this.probe(name);
    } catch (error) {
      if (this.#closing.signal.aborted) return;
      if (this.#seen(name).state !== "unreachable")
        this.#deps.log.warn("printer could not be polled", { printer: name, error });
      this.#setCondition(unreachableCondition(name, error));
    }
  }

  async #fetchStatus(name: PrinterName, signal: AbortSignal): Promise<SeenDevice | undefined> {
    const uri = this.addressOf(name);
    const { lifeCount, meter, mediaReady, loaded, device, ...status } =
      await this.deviceFor(name).status(signal);
    this.#watch.check(name, uri, device);
    this.#setCondition({ name, ...status });
    this.#readingsOf(name).isMetered = meter !== undefined;
    const known = this.#deps.accounting.query({ name: "printer", printer: name })?.capabilities;
    // If the loaded paper has changed, refresh the capabilities at the next poll.
    if (mediaReady && known?.mediaReady && mediaReady.join() !== known.mediaReady.join())
      this.#readingsOf(name).probedAt = undefined;
    if (loaded && known?.loaded && JSON.stringify(loaded) !== JSON.stringify(known.loaded))
      this.#readingsOf(name).probedAt = undefined;
    if (lifeCount) this.#deps.pages?.note(deviceOf({ uri }), lifeCount);
    await this.#watch.record(name);
    await this.habits.save(name);
    return device;
  }

  /** Writes to the replicated state only if something changed, so that polling does not grow the store. */
  async #report(
    report: { printer: PrinterName; capabilities: Capabilities },
    changed: boolean,
  ): Promise<Refusal | undefined> {
    if (!changed) return undefined;
    const by: Actor = { kind: "box", name: this.#deps.box };
    const outcome = await this.#deps.accounting.execute({ name: "report-printer", by, ...report });
    return isRefusal(outcome) ? outcome : undefined;
  }
}

/** The condition of a printer whose poll failed, with the specific problem if it is known. */
const unreachableCondition = (name: PrinterName, error: unknown): PrinterCondition => ({
  name,
  state: isFault(error) && error.trouble === "printer-busy" ? "processing" : "unreachable",
  reasons:
    isFault(error) && error.trouble !== undefined && error.trouble !== "printer-unreachable"
      ? [error.trouble]
      : [],
});

const isSameCapabilities = (before: Capabilities | undefined, current: Capabilities): boolean =>
  before !== undefined &&
  JSON.stringify({ ...before, askedAt: 0 }) === JSON.stringify({ ...current, askedAt: 0 });

const isColorReassumed = (before: Capabilities, now: Capabilities): boolean =>
  before.askedAt === 0 && before.colorUnknown !== now.colorUnknown;
