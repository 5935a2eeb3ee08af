// The order in which the sides of a job come out. A position counts the sides of all copies from 0; a place
// counts the sides of one copy from 0.
import { sumBy } from "#domain/sum.ts";
import {
  copiesOf,
  impressionsInCopy,
  impressionsOfCopy,
  isBooklet,
  isSameKind,
  type PackedFacts,
  type ResumePoint,
  rangesOf,
  sidesOf,
  type Tally,
  type Ticket,
  tallyOfCopy,
} from "../document.ts";
import { finishesOf, kindOfFinish } from "./finishings.ts";

export interface OutputOrder {
  readonly sidesInCopy: number;
  readonly copies: number;
  readonly sidesPerSheet: 1 | 2;
  /** Each sheet is repeated for all copies before the next sheet. */
  readonly isUncollated: boolean;
  /** The position at which printing begins. Above 0 only for the rest of a stopped job. */
  readonly start: number;
}

/** Whether the sheets of a copy are stapled, bound or folded together, so that they must print in one go. */
export const isBoundSet = (ticket: Ticket): boolean =>
  isBooklet(ticket) ||
  finishesOf(ticket).some((finish) => !["punch", "laminate", "stack"].includes(kindOfFinish(finish)));

/** Describes a job's output. It begins with the sheet, or the bound set, that has the ticket's resume point. */
export function outputOrderOf(facts: PackedFacts, ticket: Ticket): OutputOrder {
  const sidesInCopy = impressionsInCopy(facts, ticket);
  const copies = copiesOf(facts, ticket);
  const sidesPerSheet = sidesOf(facts, ticket) === "one-sided" ? 1 : 2;
  const isUncollated = ticket.uncollated === true && copies > 1 && sidesInCopy > sidesPerSheet;
  const order = { sidesInCopy, copies, sidesPerSheet, isUncollated, start: 0 } as const;
  const { resumeAt } = ticket;
  if (!resumeAt || sidesInCopy === 0) return order;
  const copy = Math.min(resumeAt.copy, copies) - 1;
  if (isBoundSet(ticket)) return { ...order, start: isUncollated ? 0 : copy * sidesInCopy };
  const pagesBefore = sumBy(rangesOf(facts, ticket), ([from, to]) =>
    Math.max(0, Math.min(to + 1, resumeAt.page) - from),
  );
  const place = Math.min(Math.floor(pagesBefore / ticket.numberUp), sidesInCopy - 1);
  return { ...order, start: positionOf(order, copy, frontOf(order, place)) };
}

/** Number of sides that a job prints, over all its copies. */
export function countSides(facts: PackedFacts, ticket: Ticket): number {
  const { sidesInCopy, copies, start } = outputOrderOf(facts, ticket);
  return sidesInCopy * copies - start;
}

const frontOf = ({ sidesPerSheet }: OutputOrder, place: number): number => place - (place % sidesPerSheet);

/** The distance between two copies of the same side. */
const strideOf = (order: OutputOrder, place: number): number =>
  order.isUncollated
    ? Math.min(order.sidesPerSheet, order.sidesInCopy - frontOf(order, place))
    : order.sidesInCopy;

const positionOf = (order: OutputOrder, copy: number, place: number): number =>
  (order.isUncollated ? frontOf(order, place) * (order.copies - 1) : 0) +
  copy * strideOf(order, place) +
  place;

/** Finds the copy (from 0) and the place of the side that comes out after `printed` sides. */
export function findNextSide(order: OutputOrder, printed: number): { copy: number; place: number } {
  const { sidesPerSheet, copies, isUncollated, start } = order;
  const position = start + printed;
  const front = isUncollated ? Math.floor(position / (sidesPerSheet * copies)) * sidesPerSheet : 0;
  const offset = position - front * copies;
  const stride = strideOf(order, front);
  return { copy: Math.floor(offset / stride), place: front + (offset % stride) };
}

/** Counts how often the side at `place` is among the first `printed` sides. */
export function countTimesOut(order: OutputOrder, place: number, printed: number): number {
  const countBefore = (position: number): number =>
    Math.min(
      order.copies,
      Math.max(0, Math.ceil((position - positionOf(order, 0, place)) / strideOf(order, place))),
    );
  return countBefore(order.start + printed) - countBefore(order.start);
}

/** Counts the first `printed` sides by size and colour. */
export function tallyFirstSides(facts: PackedFacts, ticket: Ticket, printed: number): Tally {
  const order = outputOrderOf(facts, ticket);
  const kinds = tallyOfCopy(facts, ticket).map((kind) => ({ ...kind, count: 0 }));
  impressionsOfCopy(facts, ticket).forEach((side, place) => {
    const kind = kinds.find((each) => isSameKind(each, side));
    if (kind) kind.count += countTimesOut(order, place, printed);
  });
  return kinds;
}

/** Counts the sheets that the first `printed` sides are on. */
export function countSheetsOut(order: OutputOrder, printed: number): number {
  let sheets = 0;
  for (let place = 0; place < order.sidesInCopy; place += order.sidesPerSheet)
    sheets += countTimesOut(order, place, printed);
  return sheets;
}

/** Leaves out of an unfinished print's sides a last front whose back is missing. */
export const toWholeSheets = (order: OutputOrder, printed: number): number =>
  printed - (findNextSide(order, printed).place % order.sidesPerSheet);

/** Returns the copy and the first page of the sheet that follows `printed` sides, or that they end within. */
export function findResumePoint(facts: PackedFacts, ticket: Ticket, printed: number): ResumePoint {
  const order = outputOrderOf(facts, ticket);
  const { copy, place } = findNextSide(order, printed);
  let pagesBefore = frontOf(order, place) * ticket.numberUp;
  for (const [from, to] of rangesOf(facts, ticket)) {
    if (from + pagesBefore <= to) return { copy: copy + 1, page: from + pagesBefore };
    pagesBefore -= to - from + 1;
  }
  return { copy: 1, page: 1 };
}

/**
 * Turns a ticket into those that its printer gets, none of which has a resume point. No printer can begin in
 * the middle of several copies, so there may be two batches: the interrupted copy (or, uncollated, the
 * interrupted sheet), and all that follows it.
 */
export function splitIntoBatches(facts: PackedFacts, ticket: Ticket): readonly Ticket[] {
  const { resumeAt, ...whole } = ticket;
  const order = outputOrderOf(facts, ticket);
  if (!resumeAt || order.start === 0) return [whole];
  const { copies, sidesInCopy, sidesPerSheet, isUncollated } = order;
  const { copy, place } = findNextSide(order, 0);
  const { page } = findResumePoint(facts, ticket, 0);
  const cut = (count: number, first: number, last = Number.POSITIVE_INFINITY): Ticket => ({
    ...whole,
    copies: count,
    pageRanges: rangesOf(facts, ticket)
      .map(([from, to]) => [Math.max(from, first), Math.min(to, last)] as const)
      .filter(([from, to]) => from <= to),
  });
  const left = copies - copy;
  if (!isUncollated) {
    if (place === 0) return [{ ...whole, copies: left }];
    return left === 1 ? [cut(1, page)] : [cut(1, page), { ...whole, copies: left - 1 }];
  }
  if (copy === 0 || place + sidesPerSheet >= sidesInCopy) return [cut(left, page)];
  const next = findResumePoint(facts, ticket, left * sidesPerSheet).page;
  return [cut(left, page, next - 1), cut(copies, next)];
}
