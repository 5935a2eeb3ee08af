// Manages the payment devices at this box's terminals: coin acceptors, card readers, and vending machines
// that users pay from their credit.

import { join } from "node:path";
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { DeviceFaultCode } from "#devices/index.ts";
import { dailyTakingsLimit } from "#domain/boxes/observer-takings-limit.ts";
import type { CutOff } from "#domain/boxes/offline-status.ts";
import type { TerminalName, UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import type { Money } from "#domain/money/money.ts";
import { tillOf } from "#domain/money/till.ts";
import type { User } from "#domain/people/user.ts";
import type { GivenChange } from "#domain/printers/copy-offer.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { StateFiles } from "#runtime/formats/json-file.ts";
import { placeCharges } from "#words/place-usage.ts";
import { CardSales, type SoldCard } from "./card-sale.ts";
import { type CardPayment, CardTerminal } from "./card-terminal.ts";
import { type Change, giveChange } from "./change.ts";
import { CashPoint, type CashSession } from "./coin-acceptor.ts";
import { type CoinTrial, takeTrialCoin } from "./coin-trial.ts";
import { CashFile } from "./device-state-file.ts";
import { VendingPoint } from "./vending.ts";

interface PaymentDevicesParts extends Pick<Core, "random" | "box" | "zone" | "clock" | "log"> {
  /** Data directory of the box. */
  readonly data: string;
  readonly stateFiles?: StateFiles;
  readonly secrets: Pick<Secrets, "mac" | "cardIndex">;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  /** A box that is shut out, or whose ledger is damaged, keeps its coin slots and card terminals closed. */
  readonly cutOff?: Pick<CutOff, "shutOut" | "since">;
  readonly books?: Pick<Core["books"], "verification">;
  /**
   * Returns the name shown on account statements for a terminal's till, vending machine or card dispenser.
   */
  readonly titleOf: (terminal: TerminalName, kind: "till" | "vending" | "cards") => string;
  /** Builds the display name of an account opened by buying a card. */
  readonly nameOf: (number: string) => string;
  /**
   * Creates a temporary anonymous user (a visit) for a card buyer. That user later becomes the buyer's
   * account.
   */
  readonly beginVisit: () => Promise<User | Refusal>;
  readonly beforeCredit?: (user: UserId) => Promise<unknown>;
}

/** A terminal's payment devices as used by one signed-in user. */
interface PaymentSession extends CashSession {
  /** Pays out coins. If some of the amount is issued as a voucher instead, returns its code and value. */
  giveBack(amount: Money): Promise<GivenChange>;
}

interface TerminalDevice<T> {
  readonly terminal: TerminalName;
  readonly point: T;
  /** A removed device serves nobody, but still books the money that it took. */
  isRemoved?: true;
}

export class PaymentDevices {
  readonly #cash = new Map<string, TerminalDevice<CashPoint>>();
  readonly #cards = new Map<string, TerminalDevice<CardTerminal>>();
  readonly #vending = new Map<string, TerminalDevice<VendingPoint>>();
  readonly #dispensers = new Map<string, TerminalDevice<CardSales>>();
  readonly #followers = new Set<() => void>();
  readonly #parts: PaymentDevicesParts;

  constructor(parts: PaymentDevicesParts) {
    this.#parts = parts;
  }

  /**
   * Returns the handlers for a coin device's events. A device that is reconnected or reconfigured keeps its
   * state.
   */
  cash(device: string, terminal: TerminalName): CashPoint["reports"] {
    return getOrOpenDevice(
      this.#cash,
      device,
      terminal,
      () => new CashPoint(this.#deviceParts(device, terminal)),
    ).reports;
  }

  cardTerminal(device: string, terminal: TerminalName): CardTerminal["reports"] {
    return getOrOpenDevice(
      this.#cards,
      device,
      terminal,
      () => new CardTerminal(this.#deviceParts(device, terminal)),
    ).reports;
  }

  vending(device: string, terminal: TerminalName): VendingPoint["reports"] {
    const title = this.#parts.titleOf(terminal, "vending");
    return getOrOpenDevice(
      this.#vending,
      device,
      terminal,
      () => new VendingPoint({ ...this.#deviceParts(device, terminal), title }),
    ).reports;
  }

  dispenser(device: string, terminal: TerminalName): CardSales["reports"] {
    const { titleOf, beginVisit } = this.#parts;
    const changed = (): void => {
      for (const follower of this.#followers) follower();
    };
    const parts = { title: titleOf(terminal, "cards"), beginVisit, changed };
    return getOrOpenDevice(
      this.#dispensers,
      device,
      terminal,
      () => new CardSales({ ...this.#deviceParts(device, terminal), ...parts }),
    ).reports;
  }

  /** Takes out of service the devices that the settings no longer name. Call it while they are still open. */
  async keepOnly(devices: ReadonlySet<string>): Promise<void> {
    for (const [name, device] of [...this.#cash, ...this.#cards, ...this.#vending, ...this.#dispensers]) {
      if (devices.has(name) || device.isRemoved) continue;
      device.isRemoved = true;
      this.dispenserAway(name);
      await this.#cash.get(name)?.point.retire();
    }
  }

  /** Takes a trial coin from `tester`. A caller without an account pays into a visit, whose rest is a voucher. */
  async tryCoin(
    terminal: TerminalName,
    tester: User | undefined,
    signal: AbortSignal,
  ): Promise<CoinTrial | Refusal> {
    const point = findDeviceAt(this.#cash, terminal);
    if (!point?.isReady || !(await this.#mayTakeMoney(terminal))) return refuse("coins-not-ready");
    const user = tester ?? (await this.#parts.beginVisit());
    if (isRefusal(user)) return user;
    if (point.hasCustomer) return refuse("terminal-in-use");
    const inserted = await takeTrialCoin(point, user.id, this.#parts.clock, signal);
    const { returned, voucher } = await this.giveChange(terminal, user.id, inserted);
    return voucher ? { inserted, returned, voucher: voucher.code } : { inserted, returned };
  }

  /** Adds a terminal's till in the name of an operator, because a box without a vote may not do so itself. */
  async addTill(terminal: TerminalName, by: Actor, box = this.#parts.box): Promise<void> {
    await ensureTill({ ...this.#parts, box }, terminal, by);
  }

  get #isOpen(): boolean {
    const { cutOff, books } = this.#parts;
    return placeCharges() && cutOff?.shutOut() === undefined && books?.verification().last?.ok !== false;
  }

  async #mayTakeMoney(terminal: TerminalName): Promise<boolean> {
    return this.#isOpen && ensureTill(this.#parts, terminal);
  }

  dispenserAway(device: string): void {
    this.#dispensers.get(device)?.point.away();
  }

  /** Returns the fault that keeps a connected device from working, if any. */
  troubleOf(
    device: string,
  ):
    | { readonly fault: DeviceFaultCode | "cards-empty" | "card-lost"; readonly problem?: string }
    | undefined {
    const fault = (this.#cash.get(device) ?? this.#cards.get(device) ?? this.#vending.get(device))?.point
      .trouble;
    if (fault) return { fault: fault.code, problem: fault.detail };
    const code = this.#dispensers.get(device)?.point.trouble;
    return code && { fault: code };
  }

  /** The price of a card at this terminal, or undefined if none can be bought now. */
  cardPrice(terminal: TerminalName): Money | undefined {
    const price = findDeviceAt(this.#dispensers, terminal)?.price;
    return this.#isOpen && findDeviceAt(this.#cash, terminal)?.isReady ? price : undefined;
  }

  /**
   * Calls `changed` whenever any terminal starts or stops having cards for sale. Returns a function that
   * unsubscribes.
   */
  followSales(changed: () => void): () => void {
    this.#followers.add(changed);
    return () => void this.#followers.delete(changed);
  }

  async beginSale(terminal: TerminalName): ReturnType<CardSales["begin"]> {
    return findDeviceAt(this.#dispensers, terminal)?.begin() ?? refuse("card-not-given");
  }

  async sellCard(terminal: TerminalName, user: UserId): Promise<SoldCard | Refusal> {
    return findDeviceAt(this.#dispensers, terminal)?.sell(user) ?? refuse("card-not-given");
  }

  /**
   * Passes a card that a reader has just read to the terminal's card dispenser. Returns false if the card is
   * a user's own rather than one just dispensed.
   */
  cardRead(terminal: TerminalName, reader: string, number: string): boolean {
    return findDeviceAt(this.#dispensers, terminal)?.read(reader, number) === true;
  }

  #deviceParts(device: string, terminal: TerminalName) {
    const { data, stateFiles, random, titleOf, box } = this.#parts;
    const till = tillOf(terminal);
    const title = titleOf(terminal, "till");
    const file = CashFile.open(join(data, "cash", `${encodeURIComponent(device)}.json`), random, stateFiles);
    const by: Actor = { kind: "box", name: box };
    const hasTill = (): Promise<boolean> => ensureTill(this.#parts, terminal);
    const mayTakeMoney = (): Promise<boolean> => this.#mayTakeMoney(terminal);
    const soldAt = this.#isObserver ? { soldAt: till } : {};
    return { ...this.#parts, file, by, till, title, hasTill, mayTakeMoney, ...soldAt };
  }

  get #isObserver(): boolean {
    const { accounting, box } = this.#parts;
    return accounting.query({ name: "box", id: box })?.role === "observer";
  }

  /**
   * Enables a terminal's coin slot and vending machine for the signed-in user. Without them, change
   * is still given as a voucher. Returns undefined if the place charges nothing.
   */
  visit(
    terminal: TerminalName,
    customer: { user: UserId; onCoin: (amount: Money) => void; backAsked: () => void },
  ): PaymentSession | undefined {
    if (!placeCharges()) return undefined;
    const cash = findDeviceAt(this.#cash, terminal);
    const vending = findDeviceAt(this.#vending, terminal);
    const slot = cash?.visit(customer);
    vending?.visit(customer.user);
    return {
      get givesBack() {
        return slot?.givesBack ?? false;
      },
      giveBack: async (amount) => {
        const { returned, voucher } = await this.giveChange(terminal, customer.user, amount);
        return { ...voucher, ...(returned > 0 && { returned }) };
      },
      pause: (isPaused) => {
        slot?.pause(isPaused);
        vending?.visit(isPaused ? undefined : customer.user);
      },
      end: () => {
        slot?.end();
        vending?.visit(undefined);
        this.cancelCard(terminal);
      },
    };
  }

  /** Gives back what is left of the amount that a person has paid at this terminal. */
  giveChange(terminal: TerminalName, user: UserId, paid: Money): Promise<Change> {
    const till = { till: tillOf(terminal), title: this.#parts.titleOf(terminal, "till") };
    return giveChange({ ...this.#parts, ...till, slot: this.coinAcceptorAt(terminal) }, user, paid);
  }

  /** Says whether this box may book and give back a terminal's money. An observer cannot add the till itself. */
  mayGiveChange(terminal: TerminalName): boolean {
    const { accounting, box } = this.#parts;
    const till = accounting.query({ name: "till", till: tillOf(terminal) })?.till;
    if (till && (till.box !== box || !till.automatic)) return false;
    return !this.#isObserver || till !== undefined;
  }

  coinAcceptorAt(terminal: TerminalName): CashPoint | undefined {
    return findDeviceAt(this.#cash, terminal);
  }

  /** Says whether this terminal can take card payments now. */
  takesCards(terminal: TerminalName): boolean {
    return this.#isOpen && findDeviceAt(this.#cards, terminal)?.isReady === true;
  }

  async payByCard(terminal: TerminalName, user: UserId, amount: Money): Promise<CardPayment | Refusal> {
    return findDeviceAt(this.#cards, terminal)?.pay(user, amount) ?? refuse("card-not-paid");
  }

  cancelCard(terminal: TerminalName): void {
    findDeviceAt(this.#cards, terminal)?.cancel();
  }

  close(): void {
    for (const { point } of [...this.#cash.values(), ...this.#cards.values(), ...this.#vending.values()])
      point.close();
  }
}

function getOrOpenDevice<T>(
  points: Map<string, TerminalDevice<T>>,
  device: string,
  terminal: TerminalName,
  open: () => T,
): T {
  const before = points.get(device);
  const point = before?.terminal === terminal ? before.point : open();
  points.set(device, { terminal, point });
  return point;
}

const findDeviceAt = <T>(
  points: ReadonlyMap<string, TerminalDevice<T>>,
  terminal: TerminalName,
): T | undefined => [...points.values()].find((each) => each.terminal === terminal && !each.isRemoved)?.point;

/**
 * Creates the till for a terminal's coin acceptor if it is missing, and returns whether this box is allowed
 * to use that till. If the box is not allowed to create the till, an administrator has to add it.
 */
async function ensureTill(
  { accounting, box, zone, log, titleOf }: PaymentDevicesParts,
  terminal: TerminalName,
  by: Actor = { kind: "box", name: box },
): Promise<boolean> {
  const name = tillOf(terminal);
  const title = titleOf(terminal, "till");
  const before = accounting.query({ name: "till", till: name })?.till;
  if (before) return before.box === box && before.automatic === true;
  const till = { name, title, box, zone, mostADay: dailyTakingsLimit, automatic: true } as const;
  const outcome = await accounting.execute({ name: "set-till", by, till });
  if (isRefusal(outcome))
    log.warn("an administrator has to add the till of this terminal's coin acceptor", {
      till: name,
      refused: outcome.refused,
    });
  return !isRefusal(outcome);
}
