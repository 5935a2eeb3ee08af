// A reference model that computes prices, quotas and credit in exact fractions, following the manual's
// chapters on prices, rules and money. It imports no product code, because the product is checked against it.

/** numerator / denominator. */
type Fraction = readonly [bigint, bigint];
const multiply = ([a, b]: Fraction, [c, d]: Fraction): Fraction => [a * c, b * d];
const fromInteger = (n: number): Fraction => [BigInt(n), 1n];
/** "0.9" → 9/10 */
const parseFraction = (decimal: string): Fraction => {
  const [before = "0", after = ""] = decimal.split(".");
  return [BigInt(before + after), 10n ** BigInt(after.length)];
};
/** Rounds half up. */
const roundHalfUp = ([a, b]: Fraction): number => Number((2n * a + b) / (2n * b));

export interface PageKind {
  readonly color: boolean;
  readonly size: "a4" | "a5" | "a3";
}

/** Prices are in ten-thousandths; factors are decimal strings as typed, such as "0.9". */
export interface Tariff {
  readonly mono: number;
  readonly color: number;
  readonly a5: string;
  readonly a3: string;
  readonly duplex: string;
  readonly sheet: number;
  readonly finishing: number;
  /** Price per folded copy, and per sheet of card stock. */
  readonly fold: number;
  readonly card: number;
  /** Price factor of each of the user's groups; the lowest applies. */
  readonly groups: readonly string[];
}

export interface PrintOptions {
  readonly copies: number;
  readonly black: boolean;
  readonly bothSides: boolean;
  readonly staple: boolean;
  readonly fold: boolean;
  readonly card: boolean;
}

export interface Use {
  readonly price: number;
  readonly pages: number;
  readonly color: number;
  readonly sheets: number;
}

/**
 * Calculates the price and usage of a print of which `printedPages` pages came out. A partial print counts
 * the first pages of one copy.
 */
export function calculateUse(
  document: readonly PageKind[],
  options: PrintOptions,
  tariff: Tariff,
  printedPages = document.length * options.copies,
): Use {
  const isWhole = printedPages === document.length * options.copies;
  const pages = isWhole
    ? Array.from({ length: options.copies }, () => document).flat()
    : document.slice(0, printedPages);
  const isTwoSided = options.bothSides && document.length > 1;
  const sheetsOf = (n: number): number => (isTwoSided ? Math.ceil(n / 2) : n);
  const sheets = isWhole ? options.copies * sheetsOf(document.length) : sheetsOf(printedPages);
  const kinds = Map.groupBy(pages, ({ color, size }) => `${color && !options.black} ${size}`);
  const lines = [...kinds].map(([kind, of]) => {
    const [color, size] = kind.split(" ");
    const factor = size === "a4" ? "1" : tariff[size as "a3" | "a5"];
    const page = multiply(fromInteger(color === "true" ? tariff.color : tariff.mono), parseFraction(factor));
    return roundHalfUp(
      multiply(multiply(page, parseFraction(isTwoSided ? tariff.duplex : "1")), fromInteger(of.length)),
    );
  });
  const stapled = options.staple && isWhole && sheetsOf(document.length) > 1 ? options.copies : 0;
  const extras = [
    options.fold && isWhole ? tariff.fold * options.copies : 0,
    options.card ? tariff.card * sheets : 0,
  ];
  const everybodys = [...lines, tariff.sheet * sheets, tariff.finishing * stapled, ...extras].reduce(
    (sum, line) => sum + line,
    0,
  );
  const [cheapest = "1"] = tariff.groups.toSorted((a, b) => Number(a) - Number(b));
  return {
    price: roundHalfUp(multiply(fromInteger(everybodys), parseFraction(cheapest))),
    pages: pages.length,
    sheets,
    color: options.black ? 0 : pages.filter(({ color }) => color).length,
  };
}

export interface Limit {
  readonly owner: "user" | "department" | "activity";
  readonly unit: "pages" | "color" | "sheets" | "amount";
  readonly limit: number;
  readonly span: "day" | "week" | "month" | "year";
}

const spans: { readonly [S in Limit["span"]]: (date: Date) => string | number } = {
  day: (date) => date.toISOString().slice(0, 10),
  /** The offset of 3 days makes weeks start on Monday: 1970 began on a Thursday. */
  week: (date) => Math.floor((date.getTime() / 86_400_000 + 3) / 7),
  month: (date) => date.toISOString().slice(0, 7),
  /** The school year begins on 1 September. */
  year: (date) => date.getUTCFullYear() + (date.getUTCMonth() >= 8 ? 1 : 0),
};

const usedOf = ({ unit }: Limit, { price, pages, color, sheets }: Use): number =>
  ({ amount: price, pages, color, sheets })[unit];

/** A grant of free credit and its last valid day, such as `2026-08-31`. */
interface FreeCredit {
  amount: number;
  readonly last: string;
}

/**
 * A paid print: the amounts taken from the user's own money and from free credit, and what it added to each
 * quota.
 */
export interface PaidPrint {
  readonly own: number;
  readonly free: readonly { readonly from: FreeCredit; readonly amount: number }[];
  readonly counted: readonly { readonly key: string; readonly amount: number }[];
  refunded?: true;
}

/**
 * Models a user's credit and the quotas that their prints count against. All times are at noon, to stay away
 * from day boundaries.
 */
export class AccountModel {
  own = 0;
  readonly free: FreeCredit[] = [];
  readonly #limits: readonly Limit[];
  readonly #used = new Map<string, number>();

  constructor(limits: readonly Limit[]) {
    this.#limits = limits;
  }

  #key = ({ owner, unit, span }: Limit, now: Date): string => `${owner} ${unit} ${spans[span](now)}`;
  #hasEnded = ({ last }: FreeCredit, now: Date): boolean => now.toISOString().slice(0, 10) > last;

  freeNow(now: Date): number {
    return this.free.reduce((sum, free) => sum + (this.#hasEnded(free, now) ? 0 : free.amount), 0);
  }

  leftNow(now: Date): readonly number[] {
    return this.#limits.map((limit) => limit.limit - (this.#used.get(this.#key(limit, now)) ?? 0));
  }

  /**
   * Returns the owners of the quotas that this print would exceed, plus "credit" if the credit is too low.
   */
  findShortfalls(use: Use, now: Date): ReadonlySet<string> {
    const left = this.leftNow(now);
    const short = this.#limits
      .filter((limit, i) => usedOf(limit, use) > (left[i] ?? 0))
      .map(({ owner }) => owner);
    return new Set([...short, ...(use.price > this.own + this.freeNow(now) ? ["credit"] : [])]);
  }

  print(use: Use, now: Date): PaidPrint {
    let rest = use.price;
    const taken = this.free
      .filter((free) => !this.#hasEnded(free, now))
      .toSorted((a, b) => a.last.localeCompare(b.last))
      .map((from) => {
        const amount = Math.min(rest, from.amount);
        from.amount -= amount;
        rest -= amount;
        return { from, amount };
      });
    this.own -= rest;
    const counted = this.#limits.map((limit) => ({ key: this.#key(limit, now), amount: usedOf(limit, use) }));
    for (const { key, amount } of counted) this.#used.set(key, (this.#used.get(key) ?? 0) + amount);
    return { own: rest, free: taken, counted };
  }

  /**
   * Refunds a print: returns each amount to the credit that it was taken from (own or granted), and stops
   * counting the print against the quotas.
   */
  refund(paid: PaidPrint): void {
    paid.refunded = true;
    this.own += paid.own;
    for (const { from, amount } of paid.free) from.amount += amount;
    for (const { key, amount } of paid.counted) this.#used.set(key, (this.#used.get(key) ?? 0) - amount);
  }
}
