// Devices for payments at the terminals of this box: coin acceptors, card readers, and vending machines that people pay from their credit.
import { join } from "node:path";
import type { Accounting } from "../../../accounting.ts";
import type { BoxId, CommandId, TerminalName, TillName, UserId } from "../../../domain/ids.ts";
import type { Actor } from "../../../domain/ledger.ts";
import { type Money, money, zero } from "../../../domain/money.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { mostTakenADay } from "../../../domain/takings.ts";
import type { User } from "../../../domain/user.ts";
import { shownCode } from "../../../domain/voucher.ts";
import type { Secrets } from "../../../runtime/secrets.ts";
import { restCode, voucherIndex } from "../../vouchers/index.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import { type Random, uuidv7 } from "../../../runtime/random.ts";
import { CardSales, type SoldCard } from "./card-sale.ts";
import { type CardPayment, CardTerminal } from "./card-terminal.ts";
import { CashPoint, type CashVisit } from "./cash-point.ts";
import { CashFile } from "./cash-record.ts";
import { VendingPoint } from "./vending.ts";

interface PaymentDevicesParts {
  /** Data directory of the box. */
  readonly data: string;
  readonly random: Random;
  readonly secrets: Pick<Secrets, "mac" | "cardIndex">;
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly box: BoxId;
  readonly zone: string;
  readonly clock: Clock;
  readonly log: Log;
  /** Name of a terminal's till, and of its vending machine. It appears in statements. */
  readonly titleOf: (terminal: TerminalName, kind: "till" | "vending" | "cards") => string;
  /** Name of an account that was opened by buying a card. */
  readonly nameOf: (number: string) => string;
  /** Begins the visit of a buyer, which becomes their account. Absent: this box sells none. */
  readonly beginVisit?: () => Promise<User | Refusal>;
}

/** Money at a terminal while one person is signed in. */
interface PaymentVisit extends Pick<CashVisit, "givesBack" | "end"> {
  /** Answers the code of a voucher for what no coins could be given. */
  giveBack(amount: Money): Promise<{ readonly code?: string; readonly amount?: Money }>;
}

interface At<T> {
  readonly terminal: TerminalName;
  readonly point: T;
}

/** Names of tills are short: they are printed on receipts. */
const mostLetters = 32;

/** Till of a terminal's devices. */
const tillOf = (terminal: TerminalName): TillName => `coins-${terminal}`.slice(0, mostLetters) as TillName;

export class PaymentDevices {
  readonly #cash = new Map<string, At<CashPoint>>();
  readonly #cards = new Map<string, At<CardTerminal>>();
  readonly #vending = new Map<string, At<VendingPoint>>();
  readonly #dispensers = new Map<string, At<CardSales>>();
  readonly #followers = new Set<() => void>();
  readonly #parts: PaymentDevicesParts;

  constructor(parts: PaymentDevicesParts) {
    this.#parts = parts;
  }

  /** Receiver of a device's reports. One that is plugged in again, or set up anew, goes on where it was. */
  cash(device: string, terminal: TerminalName): CashPoint["reports"] {
    return opened(this.#cash, device, terminal, () => new CashPoint(this.#shared(device, terminal))).reports;
  }

  cardTerminal(device: string, terminal: TerminalName): CardTerminal["reports"] {
    return opened(this.#cards, device, terminal, () => new CardTerminal(this.#shared(device, terminal)))
      .reports;
  }

  vending(device: string, terminal: TerminalName): VendingPoint["reports"] {
    const title = this.#parts.titleOf(terminal, "vending");
    return opened(
      this.#vending,
      device,
      terminal,
      () => new VendingPoint({ ...this.#shared(device, terminal), title }),
    ).reports;
  }

  dispenser(device: string, terminal: TerminalName): CardSales["reports"] {
    const { titleOf, beginVisit = async () => refuse("card-not-given") } = this.#parts;
    const changed = (): void => {
      for (const follower of this.#followers) follower();
    };
    const parts = { title: titleOf(terminal, "cards"), beginVisit, changed };
    return opened(
      this.#dispensers,
      device,
      terminal,
      () => new CardSales({ ...this.#shared(device, terminal), ...parts }),
    ).reports;
  }

  dispenserAway(device: string): void {
    this.#dispensers.get(device)?.point.away();
  }

  /** Reason why a device that is open cannot do its job. */
  troubleOf(device: string): { readonly fault: string; readonly problem?: string } | undefined {
    const fault = (this.#cash.get(device) ?? this.#cards.get(device) ?? this.#vending.get(device))?.point
      .trouble;
    if (fault) return { fault: fault.code, problem: fault.detail };
    const code = this.#dispensers.get(device)?.point.trouble;
    return code && { fault: code };
  }

  /** Price of a card there. undefined: none is sold now. */
  cardPrice(terminal: TerminalName): Money | undefined {
    const takesCoins = this.#parts.beginVisit !== undefined && at(this.#cash, terminal)?.isReady === true;
    return takesCoins ? at(this.#dispensers, terminal)?.price : undefined;
  }

  /** Calls `changed` whenever cards are sold somewhere, or no longer. The answer ends it. */
  followSales(changed: () => void): () => void {
    this.#followers.add(changed);
    return () => void this.#followers.delete(changed);
  }

  async beginSale(terminal: TerminalName): ReturnType<CardSales["begin"]> {
    return at(this.#dispensers, terminal)?.begin() ?? refuse("card-not-given");
  }

  async sellCard(terminal: TerminalName, user: UserId): Promise<SoldCard | Refusal> {
    return at(this.#dispensers, terminal)?.sell(user) ?? refuse("card-not-given");
  }

  /** Takes a card that comes out of a dispenser. false: a user showed their own. */
  cardRead(terminal: TerminalName, reader: string, number: string): boolean {
    return at(this.#dispensers, terminal)?.read(reader, number) === true;
  }

  #shared(device: string, terminal: TerminalName) {
    const { data, random, titleOf, box } = this.#parts;
    const till = tillOf(terminal);
    const title = titleOf(terminal, "till");
    const file = CashFile.open(join(data, "cash", `${encodeURIComponent(device)}.json`), random);
    const by: Actor = { kind: "box", name: box };
    return { ...this.#parts, file, by, till, title, hasTill: () => hasTill(this.#parts, till, title) };
  }

  /** Opens the slot, and the vending machine, at a terminal for the person who is signed in there. undefined: no coins are taken. */
  visit(
    terminal: TerminalName,
    visitor: { user: UserId; heard: (amount: Money) => void; backAsked: () => void },
  ): PaymentVisit | undefined {
    const cash = at(this.#cash, terminal);
    const vending = at(this.#vending, terminal);
    const slot = cash?.visit(visitor);
    vending?.visit(visitor.user);
    if (!cash && !vending && !at(this.#cards, terminal)) return undefined;
    return {
      get givesBack() {
        return slot?.givesBack ?? false;
      },
      giveBack: async (amount) => {
        const given = (await slot?.giveBack(amount)) ?? zero;
        return this.#restOf(terminal, visitor.user, money(amount - given));
      },
      end: () => {
        slot?.end();
        vending?.visit(undefined);
        this.cancelCard(terminal);
      },
    };
  }

  /** A visit without an account ends soon: what no coins could be given for becomes a voucher. Others keep it as credit. */
  async #restOf(
    terminal: TerminalName,
    user: UserId,
    amount: Money,
  ): Promise<{ code?: string; amount?: Money }> {
    const { accounting, random, secrets, titleOf, box, clock } = this.#parts;
    if (amount <= 0 || accounting.query({ name: "user", id: user })?.visit === undefined) return {};
    const id = `rest.${uuidv7(clock.now(), random)}` as CommandId;
    const code = restCode(secrets, id);
    const batch = { id: tillOf(terminal), title: titleOf(terminal, "till") };
    const by: Actor = { kind: "box", name: box };
    const given = await accounting.execute({
      name: "give-voucher",
      by,
      id,
      user,
      batch,
      voucher: voucherIndex(secrets, code),
    });
    return isRefusal(given) ? {} : { code: shownCode(code), amount: given.amount };
  }

  /** Cards can pay for a print there. */
  takesCards(terminal: TerminalName): boolean {
    return at(this.#cards, terminal)?.isReady === true;
  }

  async payByCard(terminal: TerminalName, user: UserId, amount: Money): Promise<CardPayment | Refusal> {
    return at(this.#cards, terminal)?.pay(user, amount) ?? refuse("card-not-paid");
  }

  cancelCard(terminal: TerminalName): void {
    at(this.#cards, terminal)?.cancel();
  }

  close(): void {
    for (const { point } of [...this.#cash.values(), ...this.#cards.values(), ...this.#vending.values()])
      point.close();
  }
}

function opened<T>(points: Map<string, At<T>>, device: string, terminal: TerminalName, open: () => T): T {
  const before = points.get(device);
  const point = before?.terminal === terminal ? before.point : open();
  points.set(device, { terminal, point });
  return point;
}

const at = <T>(points: ReadonlyMap<string, At<T>>, terminal: TerminalName): T | undefined =>
  [...points.values()].find((each) => each.terminal === terminal)?.point;

/** Sets up the till of a terminal, where its box may; elsewhere an administrator does. */
async function hasTill(
  { accounting, box, zone, log }: PaymentDevicesParts,
  name: TillName,
  title: string,
): Promise<boolean> {
  const before = accounting.query({ name: "till", till: name })?.till;
  if (before) return before.box === box && before.automatic === true;
  const till = { name, title, box, zone, mostADay: mostTakenADay, automatic: true } as const;
  const set = await accounting.execute({ name: "set-till", by: { kind: "box", name: box }, till });
  if (isRefusal(set))
    log.warn("an administrator has to add the till of this terminal's coin acceptor", {
      till: name,
      refused: set.refused,
    });
  return !isRefusal(set);
}
