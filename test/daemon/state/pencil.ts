// Reckons prices, quotas and credit in exact fractions, as the chapters prices, rules and money of the manual describe them.
// Imports nothing of the product, which is measured by it.

/** numerator / denominator. */
type Fraction = readonly [bigint, bigint];
const times = ([a, b]: Fraction, [c, d]: Fraction): Fraction => [a * c, b * d];
const whole = (n: number): Fraction => [BigInt(n), 1n];
/** "0.9" → 9/10 */
const fraction = (decimal: string): Fraction => {
  const [before = "0", after = ""] = decimal.split(".");
  return [BigInt(before + after), 10n ** BigInt(after.length)];
};
/** Half up. */
const rounded = ([a, b]: Fraction): number => Number((2n * a + b) / (2n * b));

export interface PageKind {
  readonly color: boolean;
  readonly size: "a4" | "a5" | "a3";
}

/** Prices in ten-thousandths; how many times as typed, like "0.9". */
export interface Tariff {
  readonly mono: number;
  readonly color: number;
  readonly a5: string;
  readonly a3: string;
  readonly duplex: string;
  readonly sheet: number;
  readonly finishing: number;
  /** Per folded copy, and per sheet of card. */
  readonly fold: number;
  readonly card: number;
  /** Share of each of the person's groups. */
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

/** Price of a print, of which `came` pages came out: those of one copy in their order. */
export function reckon(
  document: readonly PageKind[],
  wish: PrintOptions,
  tariff: Tariff,
  came = document.length * wish.copies,
): Use {
  const isWhole = came === document.length * wish.copies;
  const pages = isWhole
    ? Array.from({ length: wish.copies }, () => document).flat()
    : document.slice(0, came);
  const isTwoSided = wish.bothSides && document.length > 1;
  const sheetsOf = (n: number): number => (isTwoSided ? Math.ceil(n / 2) : n);
  const sheets = isWhole ? wish.copies * sheetsOf(document.length) : sheetsOf(came);
  const kinds = Map.groupBy(pages, ({ color, size }) => `${color && !wish.black} ${size}`);
  const lines = [...kinds].map(([kind, of]) => {
    const [color, size] = kind.split(" ");
    const factor = size === "a4" ? "1" : tariff[size as "a3" | "a5"];
    const page = times(whole(color === "true" ? tariff.color : tariff.mono), fraction(factor));
    return rounded(times(times(page, fraction(isTwoSided ? tariff.duplex : "1")), whole(of.length)));
  });
  const stapled = wish.staple && isWhole && sheetsOf(document.length) > 1 ? wish.copies : 0;
  const extras = [wish.fold && isWhole ? tariff.fold * wish.copies : 0, wish.card ? tariff.card * sheets : 0];
  const everybodys = [...lines, tariff.sheet * sheets, tariff.finishing * stapled, ...extras].reduce(
    (sum, line) => sum + line,
    0,
  );
  const [cheapest = "1"] = tariff.groups.toSorted((a, b) => Number(a) - Number(b));
  return {
    price: rounded(times(whole(everybodys), fraction(cheapest))),
    pages: pages.length,
    sheets,
    color: wish.black ? 0 : pages.filter(({ color }) => color).length,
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
  /** The first Monday of 1970 was the fifth day. */
  week: (date) => Math.floor((date.getTime() / 86_400_000 + 3) / 7),
  month: (date) => date.toISOString().slice(0, 7),
  /** Begins on 1 September. */
  year: (date) => date.getUTCFullYear() + (date.getUTCMonth() >= 8 ? 1 : 0),
};

const usedOf = ({ unit }: Limit, { price, pages, color, sheets }: Use): number =>
  ({ amount: price, pages, color, sheets })[unit];

/** Free credit with its last day, such as `2026-08-31`. */
interface Free {
  amount: number;
  readonly last: string;
}

/** A print that was paid: what was taken, and the periods in which it counts. */
export interface PaidPrint {
  readonly own: number;
  readonly free: readonly { readonly from: Free; readonly amount: number }[];
  readonly counted: readonly { readonly key: string; readonly amount: number }[];
  refunded?: true;
}

/** A person's credit, and the quotas in which their prints count. Times are noon, so that no midnight is near. */
export class Notebook {
  own = 0;
  readonly free: Free[] = [];
  readonly #limits: readonly Limit[];
  readonly #used = new Map<string, number>();

  constructor(limits: readonly Limit[]) {
    this.#limits = limits;
  }

  #key = ({ owner, unit, span }: Limit, now: Date): string => `${owner} ${unit} ${spans[span](now)}`;
  #hasEnded = ({ last }: Free, now: Date): boolean => now.toISOString().slice(0, 10) > last;

  freeNow(now: Date): number {
    return this.free.reduce((sum, free) => sum + (this.#hasEnded(free, now) ? 0 : free.amount), 0);
  }

  leftNow(now: Date): readonly number[] {
    return this.#limits.map((limit) => limit.limit - (this.#used.get(this.#key(limit, now)) ?? 0));
  }

  /** Owners of the quotas that lack something for this print, and "credit". */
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

  /** All of it goes back where it came from, and counts no more. */
  refund(paid: PaidPrint): void {
    paid.refunded = true;
    this.own += paid.own;
    for (const { from, amount } of paid.free) from.amount += amount;
    for (const { key, amount } of paid.counted) this.#used.set(key, (this.#used.get(key) ?? 0) - amount);
  }
}
