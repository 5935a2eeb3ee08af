// Describes how a print-room order is to be printed, and how far its print has got.
import { sumBy } from "../sum.ts";
import { layoutOf, type PageLayout, type Sides, sidesOf, tallyOfCopy } from "./document.ts";
import type { Job } from "./job.ts";
import { countUnfinishedCopies } from "./job-rest.ts";
import { type OptionName, optionNames, optionValue, unsetValue } from "./options/option-choices.ts";
import { countSheetsOut, countTimesOut, outputOrderOf } from "./options/output-order.ts";
import { formatPageRanges } from "./options/page-ranges.ts";

export interface OrderTicket {
  /** The printed sides of one copy, and those of them that have colour. */
  readonly pages: number;
  readonly colorPages: number;
  /** Over all copies. */
  readonly sheets: number;
  readonly sides: Sides;
  readonly layout: PageLayout;
  readonly sizes: readonly string[];
  /** The chosen pages, such as `1-4, 7`. Empty for all. */
  readonly ranges: string;
  /** The print options that are not at their default. */
  readonly options: readonly { readonly name: OptionName; readonly value: string }[];
}

/** Returns undefined while the document has not been inspected. */
export function describeOrderTicket({ document, ticket }: Job): OrderTicket | undefined {
  const facts = document?.facts;
  if (!facts) return undefined;
  const order = outputOrderOf(facts, ticket);
  const tally = tallyOfCopy(facts, ticket);
  return {
    pages: order.sidesInCopy,
    colorPages: sumBy(tally, ({ color, count }) => (color ? count : 0)),
    sheets: countSheetsOut(order, Number.POSITIVE_INFINITY),
    sides: sidesOf(facts, ticket),
    layout: layoutOf(ticket),
    sizes: [...new Set(tally.map(({ size }) => size))],
    ranges: formatPageRanges(ticket.pageRanges),
    options: optionNames
      .map((name) => ({ name, value: optionValue(ticket, name) }))
      .filter(({ name, value }) => value !== unsetValue(name)),
  };
}

/** Counts the copies that are still to come once `printed` sides of an order's job are out. */
export function countCopiesLeft(job: Job, printed = 0): number {
  const order = job.document?.facts && outputOrderOf(job.document.facts, job.ticket);
  const finished = order ? countTimesOut(order, order.sidesInCopy - 1, printed) : 0;
  return Math.max(0, countUnfinishedCopies(job) - finished);
}
