// Plays sequences of money commands for one person, beside a model that shares no code with the decisions. The model
// knows what each pocket should hold, and which amount should have borne VAT.
import { type PriceName, type ReservationId, type RowId, refundCommandId } from "#domain/ids.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { movedChargeId } from "#domain/money/moved-charge.ts";
import { isRefusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { allocate, letters, setBudget } from "../limits/budget-fixtures.ts";
import { changeAmelie, print } from "../limits/counted-jobs.ts";
import { amelie, operator as by } from "../school.ts";
import { Bursary, euro } from "./pockets.ts";

interface Sale {
  id: ReservationId;
  readonly price: number;
  /** Whether VAT was due with prints when the pages were made. */
  readonly taxesGifts: boolean;
  own: number;
  gift: number;
  /** How often gifts had ended when `gift` was taken. */
  giftRound: number;
  isOnBudget: boolean;
  isRefunded: boolean;
  mayBeForgiven: boolean;
}

const day = 24 * 60 * 60_000;

/** Amélie has no credit and a large overdraft. A page costs 1.00, with 20 % of VAT. Amounts are given in euros. */
export class Sequence {
  readonly bursary = new Bursary();
  readonly world = this.bursary.world;
  readonly #friend = this.bursary.add("bruno");
  readonly #sales: Sale[] = [];
  readonly #reversals: (() => number)[] = [];
  #paidIn = 0;
  #reversed = 0;
  #gift = 0;
  #giftRound = 0;
  #taxesPrints = true;
  #giftsEndAt = this.world.now + 2 * day;

  constructor() {
    changeAmelie(this.world, { department: letters.name, overdraft: money(500 * euro) });
    setBudget(this.world, letters, { pays: true });
    allocate(this.world, letters, 500 * euro);
    this.setPriceVat(200);
  }

  get own(): number {
    return this.bursary.pockets(amelie)[0];
  }

  setPriceVat(vat: number): void {
    const profile = { name: "default" as PriceName, mono: money(euro), color: money(euro), sizes: {}, vat };
    this.world.must({ name: "set-price", by, profile });
  }

  /** Plays steps such as "pay 5, print 3". Steps that act on a sale or a payment choose it by their number. */
  play(steps: string): this {
    for (const [name = "", n = "0"] of steps.split(", ").map((step) => step.split(" "))) {
      const step = this.steps[name];
      if (!step) throw new Error(`no step ${name}`);
      this.world.now += 60_000;
      step(Number(n));
    }
    return this;
  }

  readonly steps: Readonly<Record<string, (n: number) => void>> = {
    pay: (n) => {
      const row = this.bursary.payAtTill(amelie, n * euro, "cheque") as RowId;
      this.#paidIn += n * euro;
      this.#reversals.push(() => (isRefusal(this.bursary.takeBack(row)) ? 0 : n * euro));
    },
    payOnline: (n) => {
      const payment = this.bursary.payOnline(amelie, n * euro);
      const half = (n * euro) / 2;
      let total = 0;
      const reverseHalf = (): number => {
        total += half;
        return isRefusal(this.bursary.reverse(amelie, payment, total)) ? 0 : half;
      };
      this.#paidIn += n * euro;
      this.#reversals.push(reverseHalf, reverseHalf);
    },
    reverse: (n) => {
      this.#reversed += this.#reversals.splice(n % this.#reversals.length, 1)[0]?.() ?? 0;
    },
    payOut: (n) => {
      if (!isRefusal(this.bursary.payOut(amelie, n * euro))) this.#paidIn -= n * euro;
    },
    give: (n) => {
      if (!isRefusal(this.bursary.transfer(amelie, this.#friend, n * euro))) this.#paidIn -= n * euro;
    },
    receive: (n) => {
      if (this.bursary.pockets(this.#friend)[0] < n * euro) this.bursary.payAtTill(this.#friend, n * euro);
      this.bursary.transfer(this.#friend, amelie, n * euro);
      this.#paidIn += n * euro;
    },
    grant: (n) => {
      this.bursary.grant(amelie, n * euro, new Date(this.#giftsEndAt).toISOString().slice(0, 10));
      this.#gift += n * euro;
    },
    endGrants: () => {
      this.bursary.wait(2, amelie);
      this.#giftsEndAt += 2 * day;
      this.#giftRound += 1;
      this.#gift = 0;
    },
    print: (n) => this.#print(n, false),
    printOnBudget: (n) => this.#print(n, true),
    move: (n) => this.#move(n),
    moveAndBack: (n) => {
      this.#move(n);
      this.#move(n);
    },
    refund: (n) => this.#refund(n, 1),
    refundHalf: (n) => this.#refund(n, 0.5),
    writeOff: (n) => {
      if (isRefusal(this.bursary.writeOff(amelie, Math.min(n * euro, Math.abs(this.own))))) return;
      for (const sale of this.#sales) sale.mayBeForgiven = true;
    },
    taxPrints: () => this.#setRule("print", 0),
    taxPayments: (n) => this.#setRule("payment", n % 2 === 0 ? 200 : 100),
    priceVat: (n) => this.setPriceVat(n % 2 === 0 ? 200 : 55),
  };

  #setRule(due: "print" | "payment", permille: number): void {
    this.world.must({ name: "set-vat", by, vat: { due, permille } });
    this.#taxesPrints = due === "print";
  }

  #print(pages: number, isOnBudget: boolean): void {
    const sale = {
      id: print(this.world, pages, 0, isOnBudget ? {} : { purse: "credit" }),
      price: pages * euro,
      taxesGifts: this.#taxesPrints,
      own: 0,
      gift: 0,
      giftRound: 0,
      isOnBudget,
      isRefunded: false,
      mayBeForgiven: false,
    };
    this.#sales.push(sale);
    if (!isOnBudget) this.#payFor(sale);
  }

  #payFor(sale: Sale): void {
    sale.gift = Math.min(this.#gift, sale.price - sale.own);
    sale.own = sale.price - sale.gift;
    sale.giftRound = this.#giftRound;
    this.#gift -= sale.gift;
  }

  #returnGift(sale: Sale, amount: number): void {
    sale.gift -= amount;
    if (sale.giftRound === this.#giftRound) this.#gift += amount;
  }

  #chooseSale(n: number): Sale | undefined {
    const open = this.#sales.filter(({ isRefunded }) => !isRefunded);
    return open[n % open.length];
  }

  #move(n: number): void {
    const sale = this.#chooseSale(n);
    if (!sale) return;
    const purse = sale.isOnBudget ? "credit" : "department:Lettres";
    const id = refundCommandId(sale.id);
    this.world.must({
      name: "move-charge",
      by,
      id,
      user: amelie,
      reservation: sale.id,
      purse,
      reason: "test",
    });
    sale.id = movedChargeId(sale.id);
    sale.isOnBudget = !sale.isOnBudget;
    if (sale.isOnBudget) this.#returnGift(sale, sale.gift);
    else this.#payFor(sale);
  }

  #refund(n: number, share: number): void {
    const sale = this.#chooseSale(n);
    if (!sale) return;
    const amount = sale.price * share;
    this.bursary.refund(amelie, sale.id, amount);
    sale.isRefunded = true;
    if (sale.isOnBudget) return;
    this.#returnGift(sale, Math.max(0, amount - sale.own));
    sale.own = Math.max(0, sale.own - amount);
  }

  /** Returns the amounts in euros that bear VAT, by rate, with the correcting entries. */
  taxedByRate(): Record<number, number> {
    const all = this.world.rows.flatMap((row) =>
      "vat" in row && row.vat ? [row.vat, ...(row.moreVat ?? [])] : [],
    );
    return Object.fromEntries(
      [...Map.groupBy(all, ({ permille }) => permille)]
        .map(([permille, vat]) => [permille, sumBy(vat, ({ net, amount }) => net + amount) / euro])
        .filter(([, gross]) => gross !== 0),
    );
  }

  /** Pays the debt and pays all credit out, so that only what was sold is left. */
  settleUp(): this {
    this.bursary.payOut(this.#friend, this.bursary.pockets(this.#friend)[0]);
    const { own } = this;
    if (own < 0) this.bursary.payAtTill(amelie, -own);
    else this.bursary.payOut(amelie, own);
    this.#paidIn -= own;
    return this;
  }

  /** Says where the books differ from the model, after `settleUp`. */
  findFaults(): string[] {
    const sales = this.#sales.filter(({ isOnBudget }) => !isOnBudget);
    const legs = this.world.rows.filter(isMoneyRow).flatMap((row) => row.legs);
    const forgiven = -sumBy(legs, ({ account, amount }) => (account === "write-offs" ? amount : 0));
    const forgivable = this.#reversed + sumBy(sales, ({ own, mayBeForgiven }) => (mayBeForgiven ? own : 0));
    const kept = this.#paidIn - this.#reversed;
    const sold = sumBy(sales, ({ own }) => own);
    const taxed = Math.round(sumBy(Object.values(this.taxedByRate()), (gross) => gross * euro));
    // A debt that was written off keeps the VAT that its charge bore, and bears none if that was due with a payment.
    const taxable = kept + sumBy(sales, ({ gift, taxesGifts }) => (taxesGifts ? gift : 0));
    return [
      kept + forgiven !== sold && `cash: ${kept} paid and ${forgiven} forgiven for ${sold}`,
      forgiven > forgivable && `write-off: ${forgiven} forgiven of ${forgivable}`,
      this.bursary.pockets(amelie)[1] !== this.#gift && `gift: ${this.#gift} should be left`,
      (taxed < taxable || taxed > taxable + forgiven) && `VAT: on ${taxed} instead of ${taxable}`,
    ].filter((fault) => fault !== false);
  }
}

/** Draws the steps of one sequence. Each seed uses few kinds of steps, so that they meet often. */
export function drawSteps(seed: number, names: readonly string[]): string {
  let state = seed;
  const draw = (count: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * count);
  };
  const kinds = ["print", "print", "taxPayments", ...names.filter(() => draw(2) === 0)];
  return Array.from({ length: 20 }, () => `${kinds[draw(kinds.length)]} ${1 + draw(5)}`).join(", ");
}
