// Checks that every coin that fell in is the credit of the person on the screen, or is listed for review, and that
// the ledger has exactly the change that fell out. A voucher on a screen is booked and does not hide the coins
// that came with it, and a visitor's rest is listed.
import type { UserId } from "#domain/ids.ts";
import type { MoneyRow, Row } from "#domain/money/ledger.ts";
import {
  type Check,
  commandIdOf,
  creditIn,
  moneyRows,
  type Observation,
  type Report,
  type RunQuery,
  refusalOf,
  type ScreenChange,
  sum,
} from "./observations.ts";
import type { Records } from "./records.ts";

interface Coin {
  readonly box: string;
  readonly amount: number;
  /** Absent at the idle screen, where a coin begins a visit. */
  readonly user: UserId | undefined;
}

interface PayOut {
  readonly box: string;
  readonly id: string;
  readonly user: UserId | undefined;
  /** What has neither fallen out nor been booked back. */
  missing: number;
  isRepeatRefused?: boolean;
}

const nameOf = (row: Row): string => `${commandIdOf(row)} ${"till" in row && row.till?.act}`;

export class CoinCheck implements Check {
  readonly #onScreen = new Map<string, UserId | undefined>();
  readonly #unbooked: Coin[] = [];
  /** For each box that shows the screen for change, whether a coin has fallen out for that person. */
  readonly #hasFallen = new Map<string, boolean>();
  /** For each box, the change that is booked less the change that fell out. */
  readonly #changeOwed = new Map<string, number>();
  readonly #vouchers = new Map<
    string,
    { readonly user: UserId | undefined; readonly amount: number | undefined }
  >();
  readonly #voucherRows: MoneyRow[] = [];
  /** What a restore has lost is listed in the ledger that it set aside, and may be booked once more. */
  readonly #lost = new Set<string>();
  readonly #payOuts: PayOut[] = [];
  readonly #records: Records;
  readonly #report: (text: string) => void;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = (text) => report("coins", text);
  }

  observe(observation: Observation): void {
    if (observation.kind === "screen") this.#read(observation);
    if (observation.kind === "booking") for (const row of observation.rows) this.#post(row);
    if (observation.kind === "restore") for (const row of observation.lost) this.#lost.add(nameOf(row));
    if (observation.kind === "answer" && observation.command.name === "pay-out-cash") {
      const payOut = this.#payOuts.find(({ id }) => id === observation.command.id);
      if (payOut)
        payOut.isRepeatRefused = ![undefined, "box-cut-off"].includes(refusalOf(observation.outcome));
    }
    if (observation.kind !== "coin") return;
    const { box, amount } = observation;
    const isOwn = this.#payOuts.findLast((each) => each.box === box)?.user === this.#onScreen.get(box);
    if (amount < 0 && isOwn && this.#hasFallen.has(box)) this.#hasFallen.set(box, true);
    if (amount < 0) this.#oweChange(box, amount);
    else this.#unbooked.push({ box, amount, user: this.#onScreen.get(box) });
  }

  atRest(ask: RunQuery): void {
    const records = this.#records;
    for (const { box, amount, user = "a visitor" } of this.#unbooked)
      this.#report(`a coin of ${amount} from ${user} at ${box} is neither credit nor listed`);
    for (const [box, owed] of this.#changeOwed)
      if (owed !== this.#sumAbandoned(box))
        this.#report(`the ledger has ${owed} more change than fell out at ${box}`);
    for (const [code, { user, amount }] of this.#vouchers)
      if (!this.#voucherRows.some((row) => row.user === user && -creditIn(row) === amount))
        this.#report(`the voucher ${code} of ${amount} was shown to ${user}, and is in no row`);
    const listed = ask({ name: "leavers-with-credit" });
    for (const user of records.guests)
      if (
        ask({ name: "user", id: user })?.closed &&
        (ask({ name: "user-credit", user })?.own ?? 0) > 0 &&
        !listed.includes(user)
      )
        this.#report(`the visit of ${user} has ended with money that is not listed`);
  }

  #read({ box, screen, user }: ScreenChange): void {
    this.#onScreen.set(box, user);
    const onReceipt = screen?.state === "receipt" ? screen.ending?.receipt?.voucher : undefined;
    const voucher = screen?.state === "change" ? screen : onReceipt;
    if (voucher?.code) this.#vouchers.set(voucher.code, { user, amount: voucher.amount });
    if (screen?.state !== "change") this.#hasFallen.delete(box);
    else if (!this.#hasFallen.has(box)) this.#hasFallen.set(box, false);
    else if (screen.code && !screen.returned && this.#hasFallen.get(box))
      this.#report(`the voucher ${screen.code} was shown to ${user} without the coins that fell out`);
  }

  /** If a restore has lost a debit and its repeat is refused, there is nothing to credit back. */
  #sumAbandoned(box: string): number {
    const abandoned = this.#payOuts.filter(
      (each) => each.box === box && each.isRepeatRefused && this.#lost.has(`${each.id} paid-out`),
    );
    return sum(abandoned.map(({ missing }) => missing));
  }

  #oweChange(box: string, amount: number): void {
    const payOut = this.#payOuts.findLast((each) => each.box === box);
    if (payOut) payOut.missing += amount;
    this.#changeOwed.set(box, (this.#changeOwed.get(box) ?? 0) + amount);
  }

  #post(row: Row): void {
    const id = commandIdOf(row);
    const line = "till" in row ? row.till : undefined;
    this.#voucherRows.push(...moneyRows([row]).filter(({ voucher }) => voucher !== undefined));
    if (!id.startsWith("coin.") || !line || this.#lost.delete(nameOf(row))) return;
    const cash = line.forms?.cash ?? 0;
    if (line.act === "paid-out")
      this.#payOuts.push({ box: row.box, id, user: moneyRows([row])[0]?.user, missing: 0 });
    if (line.act === "paid-out" || (line.act === "paid" && id.endsWith(".rest")))
      this.#oweChange(row.box, -cash);
    else if (line.act === "unclaimed" && id.endsWith(".rest.unclaimed"))
      this.#oweChange(row.box, -(line.unclaimed?.amount ?? 0));
    else if (line.act === "unclaimed") this.#claim(row, line.unclaimed?.amount ?? 0, () => true);
    else if (line.act === "paid" && row.kind === "top-up")
      this.#claim(row, cash, ({ user }) => (user ? user === row.user : this.#records.guests.has(row.user)));
  }

  #claim({ id, box }: Row, amount: number, isOwner: (coin: Coin) => boolean): void {
    const place = this.#unbooked.findIndex(
      (coin) => coin.box === box && coin.amount === amount && isOwner(coin),
    );
    if (place < 0) this.#report(`row ${id} books a coin of ${amount} that its person did not insert`);
    else this.#unbooked.splice(place, 1);
  }
}
