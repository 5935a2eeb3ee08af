// Connects card readers, keypads and payment devices to the box's terminals. Card reads and key presses go to
// the terminal's session. Each device's condition goes to the status page. Commands for simulated devices go
// through those devices' drivers.
import { isDeepStrictEqual } from "node:util";
import type { Accounting } from "#accounting.ts";
import { type Config, readEnvironment } from "#config/index.ts";
import type { Core } from "#core.ts";
import {
  type CardFormProblem,
  type DeviceKind,
  type Devices,
  type DevicesParts,
  type DeviceCondition as DriverCondition,
  type DropReason,
  findCardFormProblem,
  findCardForms,
  startDevices,
  type UnusedDevice,
} from "#devices/index.ts";
import { defined } from "#domain/defined.ts";
import type { TerminalName } from "#domain/ids.ts";
import type { CardForm } from "#domain/printers/reader-profile.ts";
import { badInput, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { PaymentDevices } from "#features/tills/index.ts";
import type { Log } from "#runtime/logs/log.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import { type DeviceConfig, planTerminals, type TerminalPlan } from "#terminals/device-plan.ts";
import type { TerminalKey } from "#terminals/states-and-timeouts.ts";
import { toTerminalKey } from "#terminals/terminal.ts";
import type { Touch } from "#terminals/touch.ts";
import { toHexId, writePickedKeyboards } from "./picked-keyboards.ts";
import { type FoundReader, listenForCard, planCandidates } from "./reader-search.ts";
import type { RunningTerminals } from "./running-terminals.ts";
import type { DeviceCondition, PluggedInDevice, TerminalDevice, Terminals } from "./terminal-access.ts";
import { followLines } from "./terminal-displays.ts";

/**
 * The most key presses that one request can send to a terminal's keypad: enough for a sign-in code and a menu
 * choice.
 */
const maxKeys = 64;

/** A screen calls its box every five seconds, and counts as gone after it has missed three calls. */
const screenGoneMs = 20_000;

export interface BoxDevicesParts extends Pick<Core, "data" | "clock" | "log"> {
  readonly config: DeviceConfig & Pick<Config, "language">;
  readonly accounting: Pick<Accounting, "query" | "follow">;
  readonly running: RunningTerminals;
  /** The network addresses at which the box must not connect to a card reader. */
  readonly closed: NonNullable<DevicesParts["closed"]>;
  readonly payments: Pick<
    PaymentDevices,
    | "cash"
    | "cardTerminal"
    | "vending"
    | "dispenser"
    | "dispenserAway"
    | "troubleOf"
    | "cardRead"
    | "keepOnly"
  >;
}

export class BoxDevices implements Terminals {
  readonly #parts: BoxDevicesParts;
  readonly #devices: Devices;
  readonly #unfollow: () => void;
  #planned: TerminalPlan;
  #renewing: Promise<void> = Promise.resolve();
  /**
   * When each device last sent input, changed its condition or read something invalid, since the box started.
   */
  readonly #activity = new Map<
    string,
    Pick<TerminalDevice, "changedAt" | "heardAt" | "droppedAt" | "droppedAs">
  >();
  readonly #enqueueSearch = createSerialQueue();
  #search = new AbortController();
  /** The devices to which a search for a reader is listening. */
  #candidates: readonly PluggedInDevice[] = [];
  readonly #screenSeenAt = new Map<TerminalName, number>();
  readonly #waiters = new TextWaiters();
  /**
   * The API requests that are waiting for a reader's raw text, in order to learn how that reader formats card
   * numbers.
   */
  readonly #learners = new TextWaiters();

  constructor(parts: BoxDevicesParts) {
    this.#parts = parts;
    const { accounting, closed, clock, log } = parts;
    this.#planned = planTerminals(parts.config, accounting.query({ name: "reader-profiles" }));
    this.#unfollow = accounting.follow((fact) => {
      if (fact.kind === "config") void this.renew();
    });
    this.#devices = startDevices({
      plan: this.#planned.plan,
      timers: clock,
      closed,
      pcscSocket: readEnvironment().pcscSocket,
      events: {
        text: (device, text) => this.#learners.take(this.#terminalOf(device), text),
        card: (device, number) => {
          this.#recordActivity(device, "heardAt");
          return this.#routeCard(device, number);
        },
        key: (device, key) => {
          this.#recordActivity(device, "heardAt");
          return this.#sendToSession(device, (handle) => handle.key(key));
        },
        lines: (device, show) => {
          const terminal = this.#terminalOf(device);
          return terminal === undefined ? () => undefined : followLines(parts, terminal, show);
        },
        payments: {
          cash: (device) => parts.payments.cash(device, this.#terminalOrNameOf(device)),
          cardTerminal: (device) => parts.payments.cardTerminal(device, this.#terminalOrNameOf(device)),
          vending: (device) => parts.payments.vending(device, this.#terminalOrNameOf(device)),
          dispenser: (device) => parts.payments.dispenser(device, this.#terminalOrNameOf(device)),
        },
        dropped: (device, reason) => this.#handleDroppedRead(device, reason),
        changed: (condition) => {
          this.#recordActivity(condition.name, "changedAt");
          if (condition.state !== "ready") parts.payments.dispenserAway(condition.name);
          logCondition(log, condition);
        },
      },
    });
    void this.renew();
  }

  /** Applies changed settings and reader profiles. Unchanged devices keep running. */
  renew(): Promise<void> {
    const { config, data, accounting, log } = this.#parts;
    this.#renewing = this.#renewing
      .then(async () => {
        this.#planned = planTerminals(config, accounting.query({ name: "reader-profiles" }));
        const { plan } = this.#planned;
        const devices = [...plan.devices, ...planCandidates(this.#candidates).devices];
        await writePickedKeyboards(data, { ...plan, devices });
        await this.#parts.payments.keepOnly(new Set(this.#planned.terminals.keys()));
        await this.#devices.change(this.#planned.plan);
      })
      .catch((error: unknown) => log.error("devices were not changed", { error }));
    return this.#renewing;
  }

  conditions(): readonly DeviceCondition[] {
    const withoutProfile = this.#planned.withoutProfile.map(
      ({ name, profile }): DeviceCondition => ({
        name,
        kind: "reader",
        state: "failed",
        fault: "profile-missing",
        problem: profile,
      }),
    );
    return [
      ...this.#devices.conditions().map((condition) => this.#conditionOf(condition)),
      ...withoutProfile,
    ];
  }

  devices(terminal: TerminalName): readonly TerminalDevice[] {
    return this.conditions()
      .filter(({ name }) => this.#terminalOf(name) === terminal)
      .map((condition) => ({
        ...condition,
        ...this.#activity.get(condition.name),
        ...defined({ profile: this.#planned.profiles.get(condition.name) }),
      }));
  }

  noteScreen(terminal: TerminalName): void {
    this.#screenSeenAt.set(terminal, this.#parts.clock.monotonic());
  }

  listScreensOpen(): readonly TerminalName[] {
    const { accounting, clock } = this.#parts;
    return [...this.#screenSeenAt]
      .flatMap(([terminal, at]) => (clock.monotonic() - at < screenGoneMs ? terminal : []))
      .filter((terminal) => accounting.query({ name: "screens", terminal }).length > 0);
  }

  screen(...args: Parameters<Terminals["screen"]>): ReturnType<Terminals["screen"]> {
    return this.#parts.running.screen(...args);
  }

  handle(terminal: TerminalName): ReturnType<Terminals["handle"]> {
    return this.#parts.running.handle(terminal);
  }

  view(terminal: TerminalName): ReturnType<Terminals["view"]> {
    return this.#parts.running.view(terminal);
  }

  follow(terminal: TerminalName, changed: () => void): ReturnType<Terminals["follow"]> {
    return this.handle(terminal) && this.#parts.running.follow(terminal, changed);
  }

  nextCard(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined> {
    return this.#waiters.next(terminal, signal);
  }

  nextText(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined> {
    return this.#learners.next(terminal, signal);
  }

  formsOf(text: string, isKnown: (number: string) => boolean): readonly CardForm[] {
    return findCardForms(text, isKnown).map((form) => defined(form));
  }

  formProblem(form: CardForm): CardFormProblem | undefined {
    return findCardFormProblem(form);
  }

  async card(terminal: TerminalName, number: string): Promise<Refusal | undefined> {
    const reader = this.#findSimulated(terminal, "reader");
    if ("refused" in reader) return reader;
    const dropped = await reader.swipe(number);
    return dropped === undefined ? undefined : badInput("number", "card");
  }

  async insert(terminal: TerminalName, cents: number): Promise<Refusal | undefined> {
    const slot = this.#findSimulated(terminal, "cash");
    if ("refused" in slot) return slot;
    return (await slot.insert(cents)) ? undefined : refuse("coin-refused");
  }

  giveBack(terminal: TerminalName): Refusal | undefined {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return notFound("terminal", terminal);
    handle.giveBack();
    return undefined;
  }

  async keys(terminal: TerminalName, keys: string): Promise<Refusal | undefined> {
    const keypad = this.#findSimulated(terminal, "keypad");
    return "refused" in keypad ? keypad : pressKeys(keys, (key) => keypad.press(key));
  }

  cards(terminal: TerminalName): number {
    return this.#parts.running.handle(terminal)?.cards() ?? 0;
  }

  async press(terminal: TerminalName, keys: string, cards?: number): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    return handle ? pressKeys(keys, (key) => handle.key(key, cards)) : notFound("terminal", terminal);
  }

  async signIn(terminal: TerminalName, login: string, secret: string): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return notFound("terminal", terminal);
    await handle.login(login, secret);
    return undefined;
  }

  async unlock(terminal: TerminalName, secret: string): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return notFound("terminal", terminal);
    await handle.secret(secret);
    return undefined;
  }

  async touch(terminal: TerminalName, touch: Touch, cards?: number): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return notFound("terminal", terminal);
    await handle.touch(touch, cards);
    return undefined;
  }

  async searchActivity(terminal: TerminalName, search: string): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return notFound("terminal", terminal);
    await handle.search(search);
    return undefined;
  }

  async read(terminal: TerminalName, message: string): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return notFound("terminal", terminal);
    await handle.read(message);
    return undefined;
  }

  simulated(terminal: TerminalName, kind: DeviceKind = "reader"): boolean {
    return !("refused" in this.#findSimulated(terminal, kind));
  }

  async unused(): ReturnType<Terminals["unused"]> {
    return (await this.#devices.unused()).map(toPluggedInDevice);
  }

  findReader(candidates: readonly PluggedInDevice[], signal: AbortSignal): Promise<FoundReader | undefined> {
    const { clock: timers, closed } = this.#parts;
    this.#search.abort();
    this.#search = new AbortController();
    const ended = AbortSignal.any([signal, this.#search.signal]);
    return this.#enqueueSearch(async () => {
      this.#candidates = candidates;
      await this.renew();
      try {
        return await listenForCard(
          candidates,
          { timers, closed, pcscSocket: readEnvironment().pcscSocket },
          ended,
        );
      } finally {
        this.#candidates = [];
        await this.renew();
      }
    });
  }

  async surveyCoinLine(adapter: PluggedInDevice): ReturnType<Terminals["surveyCoinLine"]> {
    const unused = await this.#devices.unused();
    const found = unused.find((each) => isDeepStrictEqual(toPluggedInDevice(each), adapter));
    if (!found) return undefined;
    return this.#devices.surveyCoinLine(found).catch((error: unknown) => {
      this.#parts.log.warn("a serial line could not be searched for coin devices", { error });
      return undefined;
    });
  }

  async close(): Promise<void> {
    this.#unfollow();
    this.#search.abort();
    await this.#enqueueSearch(async () => undefined);
    await this.#renewing;
    await this.#devices.close();
  }

  /**
   * Reports a payment device as failed if it is connected but cannot work, such as a dispenser with no cards
   * left.
   */
  #conditionOf(condition: DriverCondition): DeviceCondition {
    const trouble = condition.state === "ready" ? this.#parts.payments.troubleOf(condition.name) : undefined;
    return trouble === undefined
      ? toDeviceCondition(condition)
      : { ...toDeviceCondition(condition), state: "failed", ...trouble };
  }

  #recordActivity(device: string, field: "changedAt" | "heardAt"): void {
    this.#activity.set(device, { ...this.#activity.get(device), [field]: this.#parts.clock.now() });
  }

  /**
   * Records that a card reader's input was rejected. A user who presents a phone or the wrong kind of card is
   * shown a message. Input that is merely noise gets no message.
   */
  #handleDroppedRead(device: string, reason: DropReason): void {
    const { log, clock } = this.#parts;
    this.#activity.set(device, { ...this.#activity.get(device), droppedAt: clock.now(), droppedAs: reason });
    (reason === "payment-card" ? log.info : log.debug)("what was read is no card of ours", {
      device,
      why: reason,
    });
    if (reason === "random-number" || reason === "no-number")
      void this.#sendToSession(device, async (handle) => handle.refuseCard(refuse(`card-${reason}`)));
  }

  /**
   * Decides who gets a card that was just read. A card sale in progress at the terminal comes first, then an
   * API request that is waiting for a card. Otherwise the card goes to the terminal's session.
   */
  #routeCard(device: string, number: string): Promise<void> {
    const terminal = this.#terminalOrNameOf(device);
    if (this.#parts.payments.cardRead(terminal, device.slice(terminal.length + 1), number))
      return Promise.resolve();
    if (this.#waiters.take(terminal, number)) return Promise.resolve();
    return this.#sendToSession(device, (handle) => handle.card(number));
  }

  /**
   * Returns a device's terminal. Every configured device has one, so the fallback only satisfies the type.
   */
  #terminalOrNameOf(device: string): TerminalName {
    return this.#terminalOf(device) ?? (device as TerminalName);
  }

  #terminalOf(device: string): TerminalName | undefined {
    return this.#planned.terminals.get(device);
  }

  #findSimulated(terminal: TerminalName, kind: DeviceKind) {
    if (!this.#parts.running.handle(terminal)) return notFound("terminal", terminal);
    for (const { name, driver } of this.#planned.plan.devices) {
      const controls =
        this.#terminalOf(name) === terminal && driver.kind === kind ? this.#devices.hand(name) : undefined;
      if (controls) return controls;
    }
    return refuse("no-such-thing", {
      kind: "device",
      name: kind === "cash" ? "simulated-coins" : `simulated-${kind}`,
      settings: "devices: { simulated: true }",
    });
  }

  /**
   * Passes a device's input to the session of the terminal that the device belongs to. A terminal has no
   * session until its printers have been added, and until then the input is ignored.
   */
  async #sendToSession(
    device: string,
    send: (handle: NonNullable<ReturnType<RunningTerminals["handle"]>>) => Promise<void>,
  ): Promise<void> {
    const terminal = this.#terminalOf(device);
    const handle = terminal === undefined ? undefined : this.#parts.running.handle(terminal);
    if (!handle) return this.#parts.log.debug("no terminal listens to this device yet", { device });
    await send(handle).catch((error: unknown) =>
      this.#parts.log.error("the terminal broke", { device, error }),
    );
  }
}

/**
 * Lets an API request wait for the next raw text from a terminal's card reader. A newer request for the same
 * terminal replaces an older one.
 */
class TextWaiters {
  readonly #waiters = new Map<TerminalName, (text: string | undefined) => void>();

  next(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined> {
    this.#waiters.get(terminal)?.(undefined);
    return new Promise((resolve) => {
      const end = (text: string | undefined): void => {
        if (this.#waiters.get(terminal) === end) this.#waiters.delete(terminal);
        signal.removeEventListener("abort", onAbort);
        resolve(text);
      };
      const onAbort = (): void => end(undefined);
      this.#waiters.set(terminal, end);
      signal.addEventListener("abort", onAbort, { once: true });
      if (signal.aborted) onAbort();
    });
  }

  /**
   * Passes the text read from a card to the API request that waits for a card at this terminal. Returns false
   * if no request waits.
   */
  take(terminal: TerminalName | undefined, text: string): boolean {
    const end = terminal === undefined ? undefined : this.#waiters.get(terminal);
    end?.(text);
    return end !== undefined;
  }
}

async function pressKeys(keys: string, press: (key: TerminalKey) => unknown): Promise<Refusal | undefined> {
  if (keys.length > maxKeys) return badInput("keys", "too-long", { n: maxKeys });
  for (const letter of keys) {
    const key = toTerminalKey(letter);
    if (!key) return badInput("keys", "keys");
    await press(key);
  }
  return undefined;
}

const toPluggedInDevice = ({ driver, known, could, port, found }: UnusedDevice): PluggedInDevice => ({
  driver: driver.name,
  kind: driver.kind,
  vendorId: toHexId(found.vendorId),
  productId: toHexId(found.productId),
  ...defined({ serialNumber: found.serialNumber, name: found.name, port }),
  ...(known ? { known } : { could: could.map(({ name, kind }) => ({ driver: name, kind })) }),
});

const toDeviceCondition = ({ name, kind, state, fault }: DriverCondition): DeviceCondition => ({
  name,
  kind,
  state,
  ...(fault && { fault: fault.code, problem: fault.detail }),
  ...(fault?.debianPackage !== undefined && { debianPackage: fault.debianPackage }),
});

function logCondition(log: Log, { name: device, state, fault }: DriverCondition): void {
  const facts = { device, ...(fault && { fault: fault.code, detail: fault.detail }) };
  if (state === "ready") log.info("device ready", facts);
  else if (state === "absent") log.warn("device not connected", facts);
  else log.error("device does not work", { ...facts, error: fault?.cause });
}
