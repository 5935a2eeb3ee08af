// Calculates the price of a print. A price is a list of lines, so that each can be explained; one half-up rounding for each line.
import { billedFacts } from "./blank-backs.ts";
import {
  copiesOf,
  type Impression,
  impressionsInCopy,
  impressionsOfCopy,
  type PackedFacts,
  type SizeClass,
  sidesOf,
  tally,
  type Tally,
  tallyOfCopy,
  type Ticket,
} from "./document.ts";
import type { DriverOption } from "./driver-file.ts";
import { type FinishKind, finishesOf, kindOfFinish } from "./finishes.ts";
import { defined } from "./defined.ts";
import type { PriceName, PrinterName } from "./ids.ts";
import { type Money, money, share, zero } from "./money.ts";
import { isLarge, largeSizes } from "./paper.ts";
import { plain } from "./plain.ts";
import type { Savings } from "./saving.ts";

export interface Prices {
  /** Per impression of A4. */
  readonly mono: Money;
  readonly color: Money;
  /** Factors of sizes other than A4, in permille: `{ a3: 2000 }`. A size that is not named costs as A4. */
  readonly sizes: Readonly<Partial<Record<SizeClass, number>>>;
  /** Factor of an impression on a sheet printed on both sides, in permille. Absent: 1000. */
  readonly duplex?: number;
  /** Per sheet of paper, of any size. Absent: nothing. */
  readonly sheet?: Money;
  /** Per copy that is stapled, punched or both, where `finishes` has no price for that. Absent: nothing. */
  readonly finishing?: Money;
  /** Per copy, for each kind of finish that it gets: `{ fold: 200 }`. */
  readonly finishes?: Readonly<Partial<Record<FinishKind, Money>>>;
  /** Per sheet of a paper type, on top of `sheet`: `{ cardstock: 1000 }`. */
  readonly paperTypes?: Readonly<Record<string, Money>>;
  /** Prices at copiers. Absent: copies cost what prints do, scans and faxes nothing. */
  readonly copier?: CopierPrices;
  /** Factors of groups on the whole price, in permille: `{ staff: 500 }`. For a user in several groups, the cheapest named here counts. */
  readonly groups?: Readonly<Record<string, number>>;
  /** The VAT in these prices, in permille of the net amount: 200 is 20 %. Absent or 0: receipts tell none. */
  readonly vat?: number;
}

/** Prices of a copied side of A4, and of a scanned or faxed page. */
export interface CopierPrices {
  readonly mono?: Money;
  readonly color?: Money;
  readonly scan?: Money;
  readonly fax?: Money;
}

export interface PriceProfile extends Prices {
  readonly name: PriceName;
  readonly version?: number;
  /** Prices that replace these at `from`, ms since 1970. */
  readonly next?: Prices & { readonly from: number };
}

/**
 * Change of a profile: a field that is not given stays. Only a new profile needs both prices. `from`: not before then; `never`: these
 * prices, without the ones that were to come.
 */
export type PriceChange = Pick<PriceProfile, "name"> & Partial<Prices> & { readonly from?: number | "never" };

/** The profile with the prices in force at this time, and none that come later. Their day is a change like any other: who saw those before is told. */
export function pricesAt({ next, ...profile }: PriceProfile, at: number): Omit<PriceProfile, "next"> {
  if (!next || at < next.from) return profile;
  const { from: _from, ...prices } = next;
  const { name, version = 1 } = profile;
  return { name, version: version + 1, ...prices };
}

/** Coming prices after `now` has replaced `was`: a price that they did not change goes on as it is now. */
export function comingAfter<P extends Prices>(was: Prices, now: Prices, coming: P): P {
  const of = <T>(part: (prices: Prices) => T): T => (part(coming) === part(was) ? part(now) : part(coming));
  return {
    ...coming,
    mono: of(({ mono }) => mono),
    color: of(({ color }) => color),
    duplex: of(({ duplex = 1000 }) => duplex),
    sheet: of(({ sheet = zero }) => sheet),
    finishing: of(({ finishing = zero }) => finishing),
    vat: of(({ vat = 0 }) => vat),
    sizes: sharesAfter(was.sizes, now.sizes, coming.sizes, 1000),
    groups: sharesAfter(was.groups, now.groups, coming.groups),
    ...(now.finishes || coming.finishes
      ? { finishes: sharesAfter(was.finishes, now.finishes, coming.finishes) }
      : {}),
    ...(now.paperTypes || coming.paperTypes
      ? { paperTypes: sharesAfter(was.paperTypes, now.paperTypes, coming.paperTypes) }
      : {}),
    ...(JSON.stringify(coming.copier) === JSON.stringify(was.copier) ? { copier: now.copier ?? {} } : {}),
  };
}

type Shares<N extends number> = Readonly<Record<string, N>>;

function sharesAfter<N extends number>(
  was: Shares<N> = {},
  now: Shares<N> = {},
  coming: Shares<N> = {},
  absent?: number,
): Shares<N> {
  const names = new Set([...Object.keys(now), ...Object.keys(coming)]);
  const shares = [...names].map(
    (name) => [name, (coming[name] ?? absent) === (was[name] ?? absent) ? now[name] : coming[name]] as const,
  );
  return Object.fromEntries(shares.flatMap(([name, share]) => (share === undefined ? [] : [[name, share]])));
}

/** Prices as one person pays them. */
export interface OwnPrices extends Omit<PriceProfile, "next" | "groups"> {
  /** Theirs that counts. */
  readonly group?: { readonly name: string; readonly permille: number };
}

/** Prices for a user in these groups at this time. */
export function pricesFor(profile: PriceProfile, at: number, groups: readonly string[] = []): OwnPrices {
  const { groups: shares = {}, ...prices } = pricesAt(profile, at);
  const theirs = new Set(groups.map(plain));
  const [group] = Object.entries(shares)
    .flatMap(([name, permille]) => (theirs.has(plain(name)) ? [{ name, permille }] : []))
    .sort((a, b) => a.permille - b.permille);
  return group ? { ...prices, group } : prices;
}

/** Price of a side of A4, and of its sheet. */
export function sidePrices({
  mono,
  color,
  sheet = zero,
  group,
}: OwnPrices): Required<Pick<Prices, "mono" | "color" | "sheet">> {
  const permille = group?.permille ?? 1000;
  return { mono: share(mono, permille), color: share(color, permille), sheet: share(sheet, permille) };
}

export interface PriceLine {
  readonly color: boolean;
  readonly size: SizeClass;
  readonly impressions: number;
  /** Per impression at A4, before the size's share. */
  readonly unitPrice: Money;
  readonly permille: number;
  /** The share of an impression on a sheet with two, where it has one. */
  readonly duplex?: number;
  /** A line of paper instead of impressions: so many sheets. */
  readonly sheets?: number;
  /** With `sheets`: the line is the extra for this paper type. */
  readonly paperType?: string;
  /** A line of finished copies: so many. */
  readonly finished?: number;
  /** With `finished`: the kind of finish. Absent: staples, holes or both, at their common price. */
  readonly finish?: FinishKind;
  /** Difference that the group makes to the lines before: `unitPrice` × `permille` − `unitPrice`. */
  readonly group?: string;
  readonly amount: Money;
}

export interface Quote {
  readonly lines: readonly PriceLine[];
  readonly total: Money;
  readonly impressions: number;
  readonly impressionsColor: number;
  readonly sheets: number;
  /** Absent: no rule did anything. */
  readonly ruled?: RuledQuote;
  /** Absent: nothing was saved. */
  readonly savings?: Savings;
  /** The printer gets the file as its driver wrote it. */
  readonly original?: true;
  /** Options of its driver that the conversion loses. */
  readonly lost?: readonly DriverOption[];
}

/** Change that a print rule makes to a ticket. */
export type RuledChange = "black" | "two-sided" | "confidential";

/** Effect of the place's rules on a print. */
export interface RuledQuote {
  /** Ids of the rules that did something, in their order. */
  readonly rules: readonly string[];
  readonly becomes: readonly RuledChange[];
  /** The user has to say yes; the words of the rule's author, or none. */
  readonly asks?: string;
  /** Activity that a rule charges it to. */
  readonly activity?: string;
  /** A cheaper printer. */
  readonly suggested?: PrinterName;
}

/** Prices a whole document with all its copies, as this ticket prints it. */
export function quote(document: PackedFacts, ticket: Ticket, profile: OwnPrices): Quote {
  const facts = billedFacts(document, ticket);
  const sides = impressionsInCopy(facts, ticket);
  const copies = copiesOf(facts, ticket);
  const counts = tallyOfCopy(facts, ticket).map((entry) => ({ ...entry, count: entry.count * copies }));
  const paper = paperOf(facts, ticket, copies * sheetsOf(facts, ticket, sides), copies);
  return priced(counts, paper, profile, onBothSides(facts, ticket));
}

/** Price of pages made at a copier. The paper of copies is in their price, for no copier tells how many sheets it took. */
export function quoteCopies(service: "copy" | "scan" | "fax", sides: Tally, profile: OwnPrices): Quote {
  const { copier = {}, mono, color, sheet: _sheet, finishing: _finishing, ...prices } = profile;
  const each = service === "copy" ? zero : (copier[service] ?? zero);
  const own =
    service === "copy"
      ? { mono: copier.mono ?? mono, color: copier.color ?? color }
      : { mono: each, color: each };
  const sheets = service === "copy" ? sides.reduce((sum, { count }) => sum + count, 0) : 0;
  return priced(sides, { sheets, finished: 0, finishes: [] }, { ...prices, ...own }, false);
}

/** A single side has nothing on its back, whatever was asked. */
const onBothSides = (facts: PackedFacts, ticket: Ticket): boolean =>
  sidesOf(facts, ticket) !== "one-sided" && impressionsInCopy(facts, ticket) > 1;

const sheetsOf = (facts: PackedFacts, ticket: Ticket, sides: number): number =>
  sidesOf(facts, ticket) === "one-sided" ? sides : Math.ceil(sides / 2);

/** The paper of a print of so many sheets and complete copies. No printer staples or binds a single sheet, so that is not charged. */
function paperOf(facts: PackedFacts, ticket: Ticket, sheets: number, wholeCopies: number): Paper {
  const sheetsInCopy = sheetsOf(facts, ticket, impressionsInCopy(facts, ticket));
  const finishes = finishesOf(ticket)
    .map(kindOfFinish)
    .filter((kind) => sheetsInCopy >= (kind === "staple" || kind === "bind" ? 2 : 1));
  return { sheets, finished: wholeCopies, finishes, ...defined({ paperType: ticket.paperType }) };
}

/**
 * The price of the first `k` impressions in output order, copies collated; sides that share a sheet count it once, and a copy that is not whole
 * is not stapled.
 */
export function quoteFirst(document: PackedFacts, ticket: Ticket, profile: OwnPrices, k: number): Quote {
  const facts = billedFacts(document, ticket);
  const copy = impressionsOfCopy(facts, ticket);
  const copies = copy.length === 0 ? 0 : Math.floor(k / copy.length);
  const rest = copy.slice(0, k - copies * copy.length);
  const sheets = copies * sheetsOf(facts, ticket, copy.length) + sheetsOf(facts, ticket, rest.length);
  const paper = paperOf(facts, ticket, sheets, copies);
  return priced(tally(tally([], copy, copies), rest, 1), paper, profile, onBothSides(facts, ticket));
}

/** The `k` cheapest impressions, for when a printer stopped and the order it printed in is not known. */
export function quoteCheapest(document: PackedFacts, ticket: Ticket, profile: OwnPrices, k: number): Quote {
  const facts = billedFacts(document, ticket);
  const copy = impressionsOfCopy(facts, ticket);
  if (k === copy.length * copiesOf(facts, ticket)) return quoteFirst(facts, ticket, profile, k);
  const cheapestFirst = copy.toSorted((a, b) => costOf(a, profile) - costOf(b, profile));
  let left = k;
  let counts: Tally = [];
  for (const impression of cheapestFirst) {
    const taken = Math.min(left, copiesOf(facts, ticket));
    counts = tally(counts, [impression], taken);
    left -= taken;
  }
  // Each side that is missing may be another copy's.
  const whole = Math.max(0, copiesOf(facts, ticket) * (1 - copy.length) + k);
  const paper = paperOf(facts, ticket, sheetsOf(facts, ticket, k), whole);
  return priced(counts, paper, profile, onBothSides(facts, ticket));
}

const unitPrice = (impression: Impression, profile: OwnPrices): Money =>
  impression.color ? profile.color : profile.mono;
/** Larger paper costs what the next smaller one with a price of its own does, and no less than any other size. */
function permille({ size }: Impression, { sizes }: OwnPrices): number {
  const own = sizes[size];
  if (own !== undefined || !isLarge(size)) return own ?? 1000;
  const smaller = [
    "a3" as const,
    ...largeSizes.slice(
      0,
      largeSizes.findIndex((each) => each === size),
    ),
  ];
  return Math.max(
    smaller.map((each) => sizes[each]).findLast((each) => each !== undefined) ?? 1000,
    sizes.other ?? 0,
  );
}
/** Exact, in 1/1000 of Money: for comparing, never for charging. */
const costOf = (impression: Impression, profile: OwnPrices): number =>
  unitPrice(impression, profile) * permille(impression, profile);

const noImpressions = { color: false, size: "other", impressions: 0 } as const;
const sumOf = (lines: readonly PriceLine[]): Money =>
  money(lines.reduce((sum, { amount }) => sum + amount, 0));

interface Paper {
  readonly sheets: number;
  readonly paperType?: string;
  /** Complete copies, each of which gets the `finishes`. */
  readonly finished: number;
  readonly finishes: readonly FinishKind[];
}

/** Kinds that the common price `finishing` covers. A booklet is stapled in its fold. */
const stapledOrPunched: readonly FinishKind[] = ["staple", "punch", "booklet"];

/** Lines for the sheets, their paper type, and the finishes. What costs nothing has no line. */
function paperLines(
  { sheets, paperType, finished, finishes }: Paper,
  prices: OwnPrices,
): readonly PriceLine[] {
  const line = (
    unitPrice: Money | undefined,
    count: number,
    subject: Partial<PriceLine>,
  ): readonly PriceLine[] =>
    unitPrice && count > 0
      ? [{ ...noImpressions, unitPrice, permille: 1000, ...subject, amount: share(unitPrice, 1000 * count) }]
      : [];
  const { paperTypes = {} } = prices;
  const hasCommonPrice = finishes.some(
    (kind) => stapledOrPunched.includes(kind) && prices.finishes?.[kind] === undefined,
  );
  return [
    ...line(prices.sheet, sheets, { sheets }),
    ...(paperType !== undefined && Object.hasOwn(paperTypes, paperType)
      ? line(paperTypes[paperType], sheets, { sheets, paperType })
      : []),
    ...(hasCommonPrice ? line(prices.finishing, finished, { finished }) : []),
    ...finishes.flatMap((finish) => line(prices.finishes?.[finish], finished, { finished, finish })),
  ];
}

function priced(counts: Tally, paper: Paper, profile: OwnPrices, bothSides: boolean): Quote {
  const duplex = bothSides ? (profile.duplex ?? 1000) : 1000;
  const lines = counts
    .filter((entry) => entry.count > 0)
    .map((entry): PriceLine => {
      const price = unitPrice(entry, profile);
      const factor = permille(entry, profile);
      return {
        color: entry.color,
        size: entry.size,
        impressions: entry.count,
        unitPrice: price,
        permille: factor,
        ...(duplex === 1000 ? {} : { duplex }),
        amount: share(price, 1000 * entry.count, factor, duplex),
      };
    });
  lines.push(...paperLines(paper, profile));
  const everybodys = sumOf(lines);
  const { group } = profile;
  if (group && group.permille !== 1000 && everybodys > 0) {
    const amount = money(share(everybodys, group.permille) - everybodys);
    lines.push({
      ...noImpressions,
      unitPrice: everybodys,
      permille: group.permille,
      group: group.name,
      amount,
    });
  }
  return {
    lines,
    total: sumOf(lines),
    impressions: lines.reduce((sum, line) => sum + line.impressions, 0),
    impressionsColor: lines.reduce((sum, line) => sum + (line.color ? line.impressions : 0), 0),
    sheets: paper.sheets,
  };
}
