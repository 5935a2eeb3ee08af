// Chooses which sides of a job a quota offers, and takes their value off the price. Sides are offered in the
// order in which they come out, each one while every offering counter that counts it has room.

import { defined } from "../defined.ts";
import {
  type PrintedPart,
  type Quote,
  quoteCopies,
  quotePrintedPart,
  type UserPrices,
} from "../jobs/charges/price.ts";
import { isPoster } from "../jobs/charges/size-price.ts";
import {
  addToTally,
  type Impression,
  impressionsOfCopy,
  isSameKind,
  type PackedFacts,
  sidesOf,
  type Tally,
  type Ticket,
} from "../jobs/document.ts";
import { toBilledFacts } from "../jobs/options/blank-backs.ts";
import {
  countSides,
  countTimesOut,
  findNextSide,
  type OutputOrder,
  outputOrderOf,
} from "../jobs/options/output-order.ts";
import type { Account } from "../money/account.ts";
import { listSlicesAgainst, type Spender } from "../money/copier-slice.ts";
import { type Money, money } from "../money/money.ts";
import { sumBy } from "../sum.ts";
import type { Offer, OfferRoom } from "./offer.ts";
import { mapUse, measures, noUse, type QuotaUse } from "./quota-usage.ts";

/** The sides of a job in the order in which they come out. */
export interface SideSequence {
  /** One copy. It is repeated until `count` sides are out. */
  readonly sides: readonly Impression[];
  readonly count: number;
  /** Present if the sides may come out otherwise than copy after copy from the first page. */
  readonly order?: OutputOrder;
  /** 0 for scans and faxes, which only a quota of money counts. */
  readonly sidesPerSheet: 0 | 1 | 2;
  readonly priceOf: (part: PrintedPart) => Money;
}

export interface OfferedSides {
  readonly use: QuotaUse;
  readonly tally: Tally;
  /** The room that the first sides which are not offered would have needed. Absent if all found room. */
  readonly needed?: QuotaUse;
}

/** Lists the sides of a print, or its first `count` sides. */
export function toPrintSequence(
  document: PackedFacts,
  ticket: Ticket,
  prices: UserPrices,
  count?: number,
): SideSequence {
  const facts = toBilledFacts(document, ticket);
  const sides = impressionsOfCopy(facts, ticket);
  return {
    sides,
    count: count ?? countSides(facts, ticket),
    ...(ticket.resumeAt || ticket.uncollated ? { order: outputOrderOf(facts, ticket) } : {}),
    sidesPerSheet: sidesOf(facts, ticket) === "one-sided" ? 1 : 2,
    priceOf: (part) => quotePrintedPart(facts, ticket, prices, part).total,
  };
}

/** Lists the sides that a copier counted. Their order is unknown, so the dearest come first. */
export function toCopySequence(
  service: "copy" | "scan" | "fax",
  tally: Tally,
  prices: UserPrices,
): SideSequence {
  const priceOf = (sides: Tally): Money => quoteCopies(service, sides, prices).total;
  const priceOfOne = (kind: Tally[number]): Money => priceOf([{ ...kind, count: 1 }]);
  const sides = listSides(tally.toSorted((a, b) => priceOfOne(b) - priceOfOne(a)));
  return {
    sides,
    count: sides.length,
    sidesPerSheet: service === "copy" ? 1 : 0,
    priceOf: (part) => priceOf(part.sides),
  };
}

/** Lists counted sides one by one, in the order of the tally. */
export const listSides = (tally: Tally): readonly Impression[] =>
  tally.flatMap(({ count, ...side }) => new Array<Impression>(count).fill(side));

/**
 * Chooses the offered sides. Once a side finds no room, no later side of its colour and size is offered, but
 * others may be: black sides go on after the colour pages have run out.
 */
export function chooseOfferedSides(sequence: SideSequence, room: OfferRoom): OfferedSides {
  const { sides, count, order } = sequence;
  const kinds = addToTally([], sides, 0);
  const kindOf = sides.map((side) => kinds.findIndex((each) => isSameKind(each, side)));
  // For each kind of side, the position from which it is not offered.
  const ends = kinds.map((kind) => (isCounted(room, kind.color, isWorthOnePage(kind, sequence)) ? count : 0));
  const measureUpTo = (position: number): OfferedSides =>
    measureSides(
      sequence,
      kinds,
      kindOf,
      ends.map((end) => Math.min(end, position)),
    );
  const fits = ({ use }: OfferedSides): boolean =>
    measures.every((measure) => use[measure] <= (room[measure] ?? Number.POSITIVE_INFINITY));
  let needed: QuotaUse | undefined;
  let fitting = 0;
  for (;;) {
    const all = measureUpTo(count);
    if (fits(all)) return { ...all, ...defined({ needed }) };
    let upperBound = count;
    while (upperBound - fitting > 1) {
      const half = Math.floor((fitting + upperBound) / 2);
      if (fits(measureUpTo(half))) fitting = half;
      else upperBound = half;
    }
    const { use } = measureUpTo(upperBound);
    const earlier = needed ?? noUse;
    needed = mapUse((measure) => Math.max(earlier[measure], use[measure]));
    const place = order ? findNextSide(order, fitting).place : fitting % sides.length;
    ends[kindOf[place] ?? 0] = fitting;
  }
}

/** Whether a side can be given as one page. A scan cannot, nor can a poster that costs more than a side of A3. */
function isWorthOnePage(side: Impression, { sidesPerSheet, priceOf }: SideSequence): boolean {
  const priceOfOne = (kind: Impression): Money =>
    priceOf({ sides: [{ ...kind, count: 1 }], sheets: 0, finished: 0 });
  return (
    sidesPerSheet > 0 &&
    (!isPoster(side) || priceOfOne(side) <= priceOfOne({ color: side.color, size: "a3" }))
  );
}

const isCounted = ({ pages, sheets, color, amount }: OfferRoom, isColor: boolean, isPage: boolean): boolean =>
  amount !== undefined || (isPage && (pages ?? sheets ?? (isColor ? color : undefined)) !== undefined);

/**
 * Measures the sides that come out before the end of their kind. A sheet is offered with either of its
 * sides, and the finishing of a copy with all of them.
 */
function measureSides(
  { sides, order, sidesPerSheet, priceOf }: SideSequence,
  kinds: Tally,
  kindOf: readonly number[],
  ends: readonly number[],
): OfferedSides {
  const counts = kinds.map(() => 0);
  let sheets = 0;
  let front = 0;
  let finished = Number.POSITIVE_INFINITY;
  for (let place = 0; place < kindOf.length; place++) {
    const kind = kindOf[place] ?? 0;
    const end = ends[kind] ?? 0;
    const copies = order
      ? countTimesOut(order, place, end)
      : Math.max(0, Math.ceil((end - place) / sides.length));
    counts[kind] = (counts[kind] ?? 0) + copies;
    sheets += sidesPerSheet === 2 && place % 2 === 1 ? Math.max(0, copies - front) : copies;
    front = copies;
    finished = Math.min(finished, copies);
  }
  const tally = kinds.map((kind, n) => ({ ...kind, count: counts[n] ?? 0 })).filter(({ count }) => count > 0);
  if (tally.length === 0) return { use: noUse, tally };
  const amount = priceOf({ sides: tally, sheets, finished });
  const sum = (some: Tally): number => sumBy(some, ({ count }) => count);
  const paper = { pages: sum(tally), sheets, color: sum(tally.filter(({ color }) => color)) };
  return { use: { ...(sidesPerSheet === 0 ? noUse : paper), amount }, tally };
}

/** Takes the value of the offered sides off a price, as a line of its own. */
export function deductOffered<Q extends Pick<Quote, "lines" | "total">>(
  quote: Q,
  { use, tally }: OfferedSides,
): Q {
  if (use.amount === 0) return quote;
  const line = {
    color: false,
    size: "other",
    impressions: 0,
    unitPrice: money(use.amount),
    permille: 1000,
    offered: sumBy(tally, ({ count }) => count),
    amount: money(-use.amount),
  } as const;
  return { ...quote, lines: [...quote.lines, line], total: money(quote.total - use.amount) };
}

/** Returns what a job would cost if nothing were offered. */
export const listPriceOf = ({ total, offered }: Pick<Quote, "total" | "offered">): Money =>
  money(total + (offered?.use.amount ?? 0));

/** Returns the room that was reserved for a job: what it was offered, in the measures that are limited. */
export const reservedRoomOf = ({ use, left }: Offer): OfferRoom =>
  Object.fromEntries(measures.filter((measure) => measure in left).map((measure) => [measure, use[measure]]));

/** Joins the offers of two jobs that print one after the other. */
export const joinOffers = (earlier: Offer | undefined, later: Offer | undefined): Offer | undefined =>
  earlier && later
    ? { ...earlier, ...later, left: earlier.left, use: mapUse((each) => earlier.use[each] + later.use[each]) }
    : (earlier ?? later);

/** Adds up the offered pages on which a person's running copies count. */
export function sumOfferedSlices(account: Account | undefined, now: number, spender: Spender = {}): QuotaUse {
  const slices = account ? listSlicesAgainst(account, now, spender) : [];
  return mapUse((measure) => sumBy(slices, ({ offered }) => offered?.[measure] ?? 0));
}
