// An independent model of the accounts that predicts the outcome of each command. It sees only outcomes and
// never reads the state.

import type { UserId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Page } from "#domain/jobs/document.ts";
import type { RefusalCode } from "#domain/refusal.ts";
import {
  costOf,
  costOfPartialPrint,
  listPrintedSides,
  type PriceList,
  type SampleOrder,
  type Side,
} from "../jobs/price-list.ts";

export interface Person {
  readonly user: UserId;
  limited: boolean;
  balance: number;
  reserved: number;
}

export interface Paper {
  readonly owner: Person;
  readonly pages: readonly Page[];
  state: "held" | "printing" | "gone";
  attempts: number;
  /** Numbers of the release attempts that were abandoned before their reservation was made. */
  readonly givenUp: Set<number>;
}

export interface Release {
  readonly paper: Paper;
  readonly order: SampleOrder;
  /** The price list at the time of the release; later changes do not affect it. */
  readonly list: PriceList;
  readonly sides: readonly Side[];
  readonly price: number;
  state: "open" | "settled" | "voided";
}

/** "done", or the code of the expected refusal. */
export type ExpectedOutcome = "done" | RefusalCode;

const lacksCredit = ({ limited, balance, reserved }: Person, amount: number): boolean =>
  limited && balance - reserved < amount;

export const predictMove = (person: Person, amount: number): ExpectedOutcome =>
  amount < 0 && lacksCredit(person, -amount) ? "account-limit-reached" : "done";

export const predictLimitChange = ({ balance, reserved }: Person, limited: boolean): ExpectedOutcome =>
  limited && balance - reserved < 0 ? "account-limit-reached" : "done";

export const priceNow = (paper: Paper, options: SampleOrder, list: PriceList): number =>
  costOf(listPrintedSides(paper.pages, options), list);

export function predictRelease(paper: Paper, price: number, shown: number | undefined): ExpectedOutcome {
  if (paper.state === "gone") return "job-not-found";
  if (paper.state === "printing") return "job-not-possible";
  if (shown !== undefined && shown !== price) return "price-changed";
  if (paper.givenUp.has(paper.attempts + 1)) return "job-not-possible";
  return lacksCredit(paper.owner, price) ? "account-limit-reached" : "done";
}

export function release(paper: Paper, options: SampleOrder, list: PriceList): Release {
  const sides = listPrintedSides(paper.pages, options);
  const price = costOf(sides, list);
  paper.state = "printing";
  paper.attempts += 1;
  paper.owner.reserved += price;
  return { paper, order: options, list, sides, price, state: "open" };
}

export interface SettledPrint {
  readonly charged: number;
  readonly heldAgain: boolean;
}

/**
 * Predicts what a print is finally charged. The printer's page count is trusted, except that a count of 0 is
 * trusted only if the job was aborted or canceled. A completed job without a count is charged in full.
 */
export function settle(release: Release, { sent, impressions: count, final }: Evidence): SettledPrint {
  const { paper, sides, order: options, list, price } = release;
  const counted = count !== undefined && (count > 0 || final === "aborted" || final === "canceled");
  const all = final === "completed" ? sides.length : 0;
  const printedSides = sent ? Math.min(counted ? count : all, sides.length) : 0;
  const heldAgain = !sent || (counted && count === 0);
  const charged = costOfPartialPrint(sides, printedSides, options.copies, list);
  release.state = "settled";
  paper.state = heldAgain ? "held" : "gone";
  paper.owner.reserved -= price;
  paper.owner.balance -= charged;
  return { charged, heldAgain };
}

export function giveUp(release: Release): void {
  release.state = "voided";
  release.paper.state = "held";
  release.paper.owner.reserved -= release.price;
}
