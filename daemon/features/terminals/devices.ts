// Connects readers and keypads with the box's terminals: cards and keys go to the session, conditions to the status page; simulated devices
// are moved by command, through their drivers.
import { type Config, readEnvironment } from "../../../config/index.ts";
import {
  type Condition,
  type DeviceKind,
  type Devices,
  type DevicesParts,
  type DropReason,
  formProblem,
  formsOf,
  startDevices,
} from "../../../devices/index.ts";
import type { Accounting } from "../../accounting.ts";
import type { PaymentDevices } from "../tills/index.ts";
import type { DeviceCondition, TerminalDevice, Terminals } from "./terminal-access.ts";
import { defined } from "../../domain/defined.ts";
import type { TerminalName } from "../../domain/ids.ts";
import type { CardForm } from "../../domain/reader-profile.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import type { TerminalKey } from "../../terminals/states.ts";
import { terminalKey } from "../../terminals/terminal.ts";
import { type DeviceConfig, planTerminals, type TerminalPlan } from "../../terminals/device-plan.ts";
import { writePickedKeyboards } from "./picked-keyboards.ts";
import { followLines } from "./terminal-displays.ts";
import type { RunningTerminals } from "./running-terminals.ts";

/** A command types a code and a choice, not a novel. */
const mostKeys = 64;

export interface BoxDevicesParts {
  readonly config: DeviceConfig & Pick<Config, "language">;
  readonly data: string;
  readonly accounting: Pick<Accounting, "query" | "follow">;
  readonly running: RunningTerminals;
  /** Addresses that no reader on the network has. */
  readonly closed: NonNullable<DevicesParts["closed"]>;
  readonly payments: Pick<
    PaymentDevices,
    "cash" | "cardTerminal" | "vending" | "dispenser" | "dispenserAway" | "troubleOf" | "cardRead"
  >;
  readonly clock: Clock;
  readonly log: Log;
}

export class BoxDevices implements Terminals {
  readonly #parts: BoxDevicesParts;
  readonly #devices: Devices;
  readonly #unfollow: () => void;
  #planned: TerminalPlan;
  #renewing: Promise<void> = Promise.resolve();
  /** Times at which each device was last heard and last changed its condition, since the start. */
  readonly #last = new Map<
    string,
    Pick<TerminalDevice, "changedAt" | "heardAt" | "droppedAt" | "droppedAs">
  >();
  readonly #waiting = new NextText();
  /** Pages that learn how a reader writes: they get its own text. */
  readonly #learning = new NextText();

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
      hearing: {
        text: (device, text) => this.#learning.take(this.#terminalOf(device), text),
        card: (device, number) => {
          this.#note(device, "heardAt");
          return this.#card(device, number);
        },
        key: (device, key) => {
          this.#note(device, "heardAt");
          return this.#tell(device, (handle) => handle.key(key));
        },
        lines: (device, show) => {
          const terminal = this.#terminalOf(device);
          return terminal === undefined ? () => undefined : followLines(parts, terminal, show);
        },
        payments: {
          cash: (device) => parts.payments.cash(device, this.#placeOf(device)),
          cardTerminal: (device) => parts.payments.cardTerminal(device, this.#placeOf(device)),
          vending: (device) => parts.payments.vending(device, this.#placeOf(device)),
          dispenser: (device) => parts.payments.dispenser(device, this.#placeOf(device)),
        },
        dropped: (device, why) => this.#dropped(device, why),
        changed: (condition) => {
          this.#note(condition.name, "changedAt");
          if (condition.state !== "ready") parts.payments.dispenserAway(condition.name);
          note(log, condition);
        },
      },
    });
    void this.renew();
  }

  /** Takes changed settings and profiles into effect. Devices that are as before go on. */
  renew(): Promise<void> {
    const { config, data, accounting, log } = this.#parts;
    this.#renewing = this.#renewing
      .then(async () => {
        this.#planned = planTerminals(config, accounting.query({ name: "reader-profiles" }));
        await writePickedKeyboards(data, this.#planned.plan);
        await this.#devices.change(this.#planned.plan);
      })
      .catch((error: unknown) => log.error("devices were not changed", { error }));
    return this.#renewing;
  }

  conditions(): readonly DeviceCondition[] {
    const without = this.#planned.withoutProfile.map(
      ({ name, profile }): DeviceCondition => ({
        name,
        kind: "reader",
        state: "failed",
        fault: "profile-missing",
        problem: profile,
      }),
    );
    return [...this.#devices.conditions().map((condition) => this.#conditionOf(condition)), ...without];
  }

  devices(terminal: TerminalName): readonly TerminalDevice[] {
    return this.conditions()
      .filter(({ name }) => this.#terminalOf(name) === terminal)
      .map((condition) => ({
        ...condition,
        ...this.#last.get(condition.name),
        ...defined({ profile: this.#planned.profiles.get(condition.name) }),
      }));
  }

  screen(...asked: Parameters<Terminals["screen"]>): ReturnType<Terminals["screen"]> {
    return this.#parts.running.screen(...asked);
  }

  view(terminal: TerminalName): ReturnType<Terminals["view"]> {
    return this.#parts.running.view(terminal);
  }

  follow(...asked: Parameters<Terminals["follow"]>): ReturnType<Terminals["follow"]> {
    return this.#parts.running.follow(...asked);
  }

  nextCard(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined> {
    return this.#waiting.next(terminal, signal);
  }

  nextText(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined> {
    return this.#learning.next(terminal, signal);
  }

  formsOf(text: string, isKnown: (number: string) => boolean): readonly CardForm[] {
    return formsOf(text, isKnown).map((form) => defined(form));
  }

  formProblem(form: CardForm): string | undefined {
    return formProblem(form);
  }

  async card(terminal: TerminalName, number: string): Promise<Refusal | undefined> {
    const reader = this.#simulated(terminal, "reader");
    if ("refused" in reader) return reader;
    const dropped = await reader.swipe(number);
    return dropped === undefined ? undefined : refuse("bad-input", { field: "number", detail: "card" });
  }

  async insert(terminal: TerminalName, cents: number): Promise<Refusal | undefined> {
    const slot = this.#simulated(terminal, "cash");
    if ("refused" in slot) return slot;
    return (await slot.insert(cents)) ? undefined : refuse("coin-refused");
  }

  giveBack(terminal: TerminalName): Refusal | undefined {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return refuse("no-such-thing", { kind: "terminal", name: terminal });
    handle.giveBack();
    return undefined;
  }

  async keys(terminal: TerminalName, typed: string): Promise<Refusal | undefined> {
    const keypad = this.#simulated(terminal, "keypad");
    return "refused" in keypad ? keypad : eachKey(typed, (key) => keypad.press(key));
  }

  cards(terminal: TerminalName): number {
    return this.#parts.running.handle(terminal)?.cards() ?? 0;
  }

  async press(terminal: TerminalName, typed: string, cards?: number): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    return handle
      ? eachKey(typed, (key) => handle.key(key, cards))
      : refuse("no-such-thing", { kind: "terminal", name: terminal });
  }

  async signIn(terminal: TerminalName, login: string, secret: string): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return refuse("no-such-thing", { kind: "terminal", name: terminal });
    await handle.login(login, secret);
    return undefined;
  }

  async unlock(terminal: TerminalName, secret: string): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return refuse("no-such-thing", { kind: "terminal", name: terminal });
    await handle.secret(secret);
    return undefined;
  }

  async searchActivity(terminal: TerminalName, search: string): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return refuse("no-such-thing", { kind: "terminal", name: terminal });
    await handle.search(search);
    return undefined;
  }

  async read(terminal: TerminalName, message: string): Promise<Refusal | undefined> {
    const handle = this.#parts.running.handle(terminal);
    if (!handle) return refuse("no-such-thing", { kind: "terminal", name: terminal });
    await handle.read(message);
    return undefined;
  }

  simulated(terminal: TerminalName, kind: DeviceKind = "reader"): boolean {
    return !("refused" in this.#simulated(terminal, kind));
  }

  async unused(): ReturnType<Terminals["unused"]> {
    const four = (id = 0): string => id.toString(16).padStart(4, "0");
    return (await this.#devices.unused()).map(
      ({ driver, known, could, port, found: { vendorId, productId, serialNumber, name } }) => ({
        driver: driver.name,
        kind: driver.kind,
        vendorId: four(vendorId),
        productId: four(productId),
        ...defined({ serialNumber, name, port }),
        ...(known ? { known } : { could: could.map(({ name: other, kind }) => ({ driver: other, kind })) }),
      }),
    );
  }

  async close(): Promise<void> {
    this.#unfollow();
    await this.#renewing;
    await this.#devices.close();
  }

  /** A device for payments may be open and yet unable to do its job, like a dispenser without cards. */
  #conditionOf(condition: Condition): DeviceCondition {
    const trouble = condition.state === "ready" ? this.#parts.payments.troubleOf(condition.name) : undefined;
    return trouble === undefined
      ? conditionOf(condition)
      : { ...conditionOf(condition), state: "failed", ...trouble };
  }

  #note(device: string, what: "changedAt" | "heardAt"): void {
    this.#last.set(device, { ...this.#last.get(device), [what]: this.#parts.clock.now() });
  }

  /** A person who shows a phone or the wrong kind of card is told so; noise gets no answer. */
  #dropped(device: string, why: DropReason): void {
    const { log, clock } = this.#parts;
    this.#last.set(device, { ...this.#last.get(device), droppedAt: clock.now(), droppedAs: why });
    (why === "payment-card" ? log.info : log.debug)("what was read is no card of ours", { device, why });
    if (why === "random-number" || why === "no-number")
      void this.#tell(device, async (handle) => handle.refuseCard(refuse(`card-${why}`)));
  }

  /** Sends a card to a page that waits for one there, else to the session. */
  #card(device: string, number: string): Promise<void> {
    const terminal = this.#placeOf(device);
    if (this.#parts.payments.cardRead(terminal, device.slice(terminal.length + 1), number))
      return Promise.resolve();
    if (this.#waiting.take(terminal, number)) return Promise.resolve();
    return this.#tell(device, (handle) => handle.card(number));
  }

  /** Every device of the settings has a terminal. */
  #placeOf(device: string): TerminalName {
    return this.#terminalOf(device) ?? (device as TerminalName);
  }

  #terminalOf(device: string): TerminalName | undefined {
    return this.#planned.terminals.get(device);
  }

  #simulated(terminal: TerminalName, kind: DeviceKind) {
    if (!this.#parts.running.handle(terminal))
      return refuse("no-such-thing", { kind: "terminal", name: terminal });
    for (const { name, driver } of this.#planned.plan.devices) {
      const hand =
        this.#terminalOf(name) === terminal && driver.kind === kind ? this.#devices.hand(name) : undefined;
      if (hand) return hand;
    }
    return refuse("no-such-thing", {
      kind: "device",
      name: kind === "cash" ? "simulated-coins" : `simulated-${kind}`,
      settings: "devices: { simulated: true }",
    });
  }

  /** A terminal that waits for its printers has no session yet: cards there are ignored. */
  async #tell(
    device: string,
    tell: (handle: NonNullable<ReturnType<RunningTerminals["handle"]>>) => Promise<void>,
  ): Promise<void> {
    const terminal = this.#terminalOf(device);
    const handle = terminal === undefined ? undefined : this.#parts.running.handle(terminal);
    if (!handle) return this.#parts.log.debug("no terminal listens to this device yet", { device });
    await tell(handle).catch((error: unknown) =>
      this.#parts.log.error("the terminal broke", { device, error }),
    );
  }
}

/** Takes what is read at a terminal next for a page that waits for it. The last one that asked gets it. */
class NextText {
  readonly #waiting = new Map<TerminalName, (text: string | undefined) => void>();

  next(terminal: TerminalName, signal: AbortSignal): Promise<string | undefined> {
    this.#waiting.get(terminal)?.(undefined);
    return new Promise((resolve) => {
      const end = (text: string | undefined): void => {
        if (this.#waiting.get(terminal) === end) this.#waiting.delete(terminal);
        signal.removeEventListener("abort", give);
        resolve(text);
      };
      const give = (): void => end(undefined);
      this.#waiting.set(terminal, end);
      signal.addEventListener("abort", give, { once: true });
      if (signal.aborted) give();
    });
  }

  /** Hands a text to the caller that waits at this terminal. false: none waits. */
  take(terminal: TerminalName | undefined, text: string): boolean {
    const end = terminal === undefined ? undefined : this.#waiting.get(terminal);
    end?.(text);
    return end !== undefined;
  }
}

async function eachKey(typed: string, press: (key: TerminalKey) => unknown): Promise<Refusal | undefined> {
  if (typed.length > mostKeys) return refuse("bad-input", { field: "keys", detail: "too-long", n: mostKeys });
  for (const letter of typed) {
    const key = terminalKey(letter);
    if (!key) return refuse("bad-input", { field: "keys", detail: "keys" });
    await press(key);
  }
  return undefined;
}

const conditionOf = ({ name, kind, state, fault }: Condition): DeviceCondition => ({
  name,
  kind,
  state,
  ...(fault && { fault: fault.code, problem: fault.detail }),
  ...(fault?.debianPackage !== undefined && { debianPackage: fault.debianPackage }),
});

function note(log: Log, { name: device, state, fault }: Condition): void {
  const facts = { device, ...(fault && { fault: fault.code, detail: fault.detail }) };
  if (state === "ready") log.info("device ready", facts);
  else if (state === "absent") log.warn("device not plugged in", facts);
  else log.error("device does not work", { ...facts, error: fault?.cause });
}
