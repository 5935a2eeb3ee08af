// Reserves money for the session at a copier, and books the pages that it counted. They are made already, so
// nothing is refused: what the credit does not cover is owed.

import { defined } from "#domain/defined.ts";
import {
  type AccountId,
  type CopierName,
  copyReservationId,
  type JobId,
  type PrinterName,
  type QueueName,
  type UserId,
} from "#domain/ids.ts";
import { type Bill, splitAmongHolds } from "#domain/jobs/charges/final-charge.ts";
import type { Quote } from "#domain/jobs/charges/price.ts";
import type { Funding, Reservation } from "#domain/jobs/charges/reservation.ts";
import { addToTally, type Tally } from "#domain/jobs/document.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import { chooseOfferedSides, listPriceOf } from "#domain/limits/offered-pages.ts";
import { budgetOwnerOf, type Purse } from "#domain/limits/purse.ts";
import { measureOf, type QuotaUse, quotaUseOf } from "#domain/limits/quota-usage.ts";
import { type Account, fundsOf } from "#domain/money/account.ts";
import { type CopierSlice, listSlices, sumSlicesAgainst, withSlice } from "#domain/money/copier-slice.ts";
import { type Money, money, zero } from "#domain/money/money.ts";
import { fitGroups } from "#domain/people/group-nesting.ts";
import type { User } from "#domain/people/user.ts";
import type { Copier, CopierFunction, CopierReview } from "#domain/printers/copier.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { sumBy, totalAmount } from "#domain/sum.ts";
import { dayMs } from "#domain/time-units.ts";
import {
  countingAccountOf,
  describeShare,
  listShareAccounts,
  quotaLimitsFor,
  unspentOf,
} from "#state/limits/remaining-quota.ts";
import { rememberActivity } from "#state/money/activities.ts";
import { isBudgetMember } from "#state/money/purse-choice.ts";
import { checkPages, readPurse } from "#state/money/purse-funds.ts";
import { groupsOf } from "#state/people/groups.ts";
import {
  type CopiedPages,
  copierNamed,
  machineOf,
  mayUseCopierFunction,
  type PricedCopies,
  priceCopies,
} from "#state/prices/copy-pricing.ts";
import { keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, usualRules } from "../command-table.ts";
import { appendJobRow, hasJobEnded, toJobOfRow } from "../jobs/job-ending.ts";
import type { AfterRecall } from "../limits/offered-pages.ts";
import { saveQuotaAccount } from "../limits/quota-counts.ts";
import { bookCharge } from "../money/charge.ts";
import { holdPages, openPurse } from "../money/holds.ts";

export interface CopyCommands {
  /**
   * Books pages that a copier counted. Repeating the command with the same `job` books nothing more. If there
   * is no `user`, the pages are not charged, and are flagged with `review` instead.
   */
  "book-copies": {
    input: {
      copier: CopierName;
      job: JobId;
      number: number;
      /** Set if the fax was sent by mail, which requires the `ifax` right. */
      isInternetFax?: true;
      /** The title to show in job lists, in the box's language. */
      title: string;
      user?: UserId;
      review?: CopierReview;
      /** Without a `user`: in whose session the copies came out. That person is not charged. */
      signedIn?: UserId;
      /** Set for incoming faxes, which have no user and no price and are not flagged for review. */
      received?: true;
      /** Further sides, which followed the lock and which the establishment pays. */
      runOn?: Tally;
    } & CopiedPages &
      AfterRecall;
    answer: CopiesAnswer;
  };
  /** Sets or renews a session's slice of a purse, as far as money is free. An `amount` of 0 ends it. */
  "reserve-copies": {
    input: Omit<CopierSlice, "box" | "at"> & {
      purse: Purse;
      /** What the unbooked pages will take of the capping quotas of the person and of this activity. */
      capped?: { use: QuotaUse; activity?: string };
    };
    answer: { reserved: Money };
  };
}

export interface CopiesAnswer {
  readonly impressions: number;
  readonly charged: Money;
  readonly review?: CopierReview;
  /** Set if these pages were already booked, regardless of what was charged then. */
  readonly isRepeat?: true;
  /** At a cut-off box: what it decided, for its journal. */
  readonly parts?: readonly JudgedCopies[];
}

/** Pages of one payer, with all that was decided when they were made. Journals hold this, so its fields stay. */
export interface JudgedCopies {
  readonly reservation: Funding & Pick<Reservation, "quote">;
  readonly settlement: Bill;
  readonly printer: PrinterName;
  readonly groups: readonly string[];
  readonly review?: CopierReview;
}

export const copyCommands: CommandTable<CopyCommands> = {
  "book-copies": {
    decide: bookCopies,
    // A box is trusted about its copiers' counts, as it is about its printers' output.
    observer: "nothing",
    permission: "none",
    offline: "journal-amounts",
    repeat: "by-id",
  },
  "reserve-copies": { decide: reserveCopies, ...usualRules.anyBox("none"), repeat: "idempotent" },
};

type Command<N extends keyof CopyCommands> = CommandOf<CopyCommands, N>;

/** More than a copier can make between two counter readings, so a higher count must be wrong. */
const maxCopiedPages = 100_000;

/** An earlier time than this comes from a clock that was wrong. */
const maxLatenessMs = 100 * dayMs;

function reserveCopies(
  { copier, user: id, purse, amount, made, offered, capped }: Command<"reserve-copies">,
  view: View,
): { reserved: Money } | Refusal {
  const user = view.get(keys.user(id));
  if (!user) return notFound("user", id);
  if (
    [amount, made, ...Object.values(offered ?? {}), ...Object.values(capped?.use ?? {})].some(
      (each) => each < 0,
    )
  )
    return badInput("amount", "positive");
  const owner = budgetOwnerOf(purse);
  if (amount > 0 && view.get(keys.copier(copier))?.box !== view.box) return notFound("copier", copier);
  if (amount > 0 && owner && !isBudgetMember(view, user, owner)) return refuse("purse-not-allowed");
  const place = { copier, user: id, box: view.box, at: view.at };
  for (const limit of capped ? quotaLimitsFor(view, user, capped.activity) : []) {
    const quota = countingAccountOf(view, limit);
    const used = money(
      amount > 0 && !limit.quota.offered ? (capped?.use[measureOf(limit.unit, quota)] ?? 0) : 0,
    );
    if (used > 0 || quota.slices)
      saveQuotaAccount(view, withSlice(quota, { ...place, amount: used, made: used }, used > 0));
  }
  const account = openPurse(view, user, purse);
  const payable = readPurse(view, id, purse)?.payable;
  if (!account || !payable) return { reserved: zero };
  const session = { ...place, ...defined({ offered }) };
  const shares = listShareAccounts(view, id, purse);
  const withShares = (own: Account) => (own.limited || shares.length === 0 ? [own, ...shares] : shares);
  const free = withShares(payable).map((each) =>
    Math.max(0, fundsOf(each) - sumSlicesAgainst(each, view.at, session)),
  );
  const reserved = money(Math.min(amount, ...free));
  for (const each of withShares(account))
    view.put(keys.account(each.id), withSlice(each, { ...session, amount: reserved, made }, amount > 0));
  return { reserved };
}

/** Judges and books counted pages as of the time when they were made. Idempotent per `job`. */
function bookCopies(command: Command<"book-copies">, view: View): CopiesAnswer | Refusal {
  const { job, runOn = [], madeAt = view.at } = command;
  const sides = [...command.sides, ...runOn];
  const impressions = sumBy(sides, (each) => each.count);
  const areCounts = sides.every((each) => Number.isSafeInteger(each.count) && each.count >= 0);
  if (!areCounts || impressions === 0 || impressions > maxCopiedPages)
    return badInput("pages", "too-many", { n: maxCopiedPages });
  // These pages are already booked, so this is a retry after a lost response.
  if (hasJobEnded(view, job)) return { impressions, charged: zero, isRepeat: true };
  const isPast = madeAt < view.at && madeAt > view.at - maxLatenessMs;
  return view.part({ at: isPast ? madeAt : view.at }, (then) => {
    const parts: JudgedCopies[] = [];
    for (const pages of splitByPayer(then, command, view.at)) {
      const judged = holdCopies(then, pages);
      if (isRefusal(judged)) return judged;
      parts.push(judged);
    }
    const charged = money(sumBy(parts, (part) => bookJudgedCopies(then, command, part)));
    return {
      impressions,
      charged,
      ...defined({ review: parts[0]?.review }),
      ...(view.isAlone ? { parts } : {}),
    };
  });
}

/** Nothing is charged to a person who was erased. */
export function findCopyingUser(view: View, { user: id }: { readonly user?: UserId }): User | undefined {
  const user = id && view.get(keys.user(id));
  return user?.erasedAt === undefined ? user : undefined;
}

type PagesOfPayer = Command<"book-copies"> & { readonly priced: PricedCopies };

/**
 * A budget pays as far as its money and the person's share go, and nothing of a run that it declines. The person pays
 * the rest, and the establishment the run-on, each as a further part of the job.
 */
function splitByPayer(view: View, command: Command<"book-copies">, now: number): readonly PagesOfPayer[] {
  const { sides, runOn = [] } = command;
  const copier = copierNamed(view, command.copier);
  const user = findCopyingUser(view, command);
  const { quote, listSides } = priceCopies(view, copier, user, command);
  const room = user ? computeBudgetRoom(view, user.id, quote, now) : Number.POSITIVE_INFINITY;
  const covered = quote.total <= room ? sides : chooseOfferedSides(listSides(), { amount: room }).tally;
  const beyond = covered.reduce((all, each) => addToTally(all, [each], -each.count), sides);
  let job = command.job;
  return (
    [
      { sides: covered },
      { sides: beyond, paidBy: "credit" },
      { sides: runOn, paidBy: "establishment" },
    ] as const
  )
    .filter((part) => part.sides.some(({ count }) => count > 0))
    .map((part, nth) => {
      if (nth > 0) job = restIdOf(job);
      return { ...command, job, priced: priceCopies(view, copier, user, { ...command, part }) };
    });
}

function computeBudgetRoom(view: View, user: UserId, quote: Quote, now: number): number {
  const { purse } = quote;
  if (checkPages(view, purse, quote)) return 0;
  const share = describeShare(view, view.today, user, purse)?.left ?? Number.POSITIVE_INFINITY;
  const budget = purse && readPurse(view, user, purse, true);
  if (!budget || budget.isUnlimited) return share;
  const funds = unspentOf(view, user, budget.payable);
  const slices = listSlices(budget.payable, now);
  const ofOthers = totalAmount(slices.filter((slice) => slice.user !== user && slice.made > 0));
  // Until it is renewed, a slice still holds pages that were just booked. That takes nothing from this person's.
  const own = totalAmount(slices.filter((slice) => slice.user === user));
  return Math.min(share, funds, Math.max(own, funds - ofOthers));
}

function holdCopies(view: View, pages: PagesOfPayer): JudgedCopies | Refusal {
  const { job, by, priced } = pages;
  const decided = holdPages(view, priced, pages);
  if (isRefusal(decided)) return decided;
  const { payer, quote, profile } = priced;
  const copier = copierNamed(view, pages.copier);
  const use = quotaUseOf({ ...quote, total: listPriceOf(quote) });
  return {
    reservation: {
      ...decided.held,
      id: copyReservationId(job),
      job,
      settler: view.box,
      profile: defined({ vat: profile.vat }),
      quote,
      by,
      at: view.at,
    },
    settlement: { use, lines: quote.lines, ...splitAmongHolds(decided.held, use, quote.offered?.use) },
    printer: machineOf(view, copier).name,
    groups: fitGroups(groupsOf(view, payer)),
    ...defined({ review: reviewOf(view, copier, pages) }),
  };
}

/** Charges pages as they were judged, writes their job's row, and returns what the payer bore. */
export function bookJudgedCopies(view: View, command: Command<"book-copies">, judged: JudgedCopies): Money {
  const { reservation, settlement, printer, groups, review } = judged;
  const { id, job, holds, quote, attribution = {}, by, at } = reservation;
  const { service, number, title, received, signedIn } = command;
  const user = findCopyingUser(view, command);
  if (user && attribution.activity === command.activity) rememberActivity(view, user, command.activity);
  const paid = bookCharge(view, reservation, settlement, { mayOwe: true });
  for (const { account } of [...holds, ...(reservation.quotas ?? [])]) emptySlice(view, account, command);
  const sender = user ? ({ user: user.id, strength: "proven" } as const) : ({ strength: "none" } as const);
  const queue = command.copier as string as QueueName;
  appendJobRow(view, {
    job: toJobOfRow(job, { ...sender, named: "", number, spoolBox: view.box, queue, title, at }),
    ended: "completed",
    by,
    attribution,
    groups,
    lines: quote.lines,
    printed: {
      service,
      printer,
      impressions: sumBy(quote.lines, (line) => line.impressions),
      impressionsColor: sumBy(quote.lines, (line) => (line.color ? line.impressions : 0)),
      sheets: quote.sheets,
      ...paid,
      ...(holds.length === 0 && quote.total > 0 && !received ? { price: quote.total } : {}),
      verified: true,
      reservation: id,
      ...defined({
        review,
        signedIn: user ? undefined : findCopyingUser(view, defined({ user: signedIn }))?.id,
      }),
    },
  });
  return paid.charged;
}

/** Takes booked pages out of their session's slice, which a box that was cut off could not end. */
function emptySlice(view: View, id: AccountId, { copier, user }: Command<"book-copies">): void {
  const account = view.get(keys.account(id));
  const slices = account?.slices?.map((slice) => {
    const { offered: _booked, ...rest } = slice;
    return slice.copier === copier && slice.user === user ? { ...rest, made: zero } : slice;
  });
  if (account && slices) view.put(keys.account(id), { ...account, slices });
}

function reviewOf(
  view: View,
  copier: Copier,
  { service, received, isInternetFax, priced, review }: PagesOfPayer,
): CopierReview | undefined {
  const { payer: user, quote, verdict } = priced;
  // Free scans count in no quota either, so there is nothing to decide about them.
  if (!user && service === "scan" && quote.total === 0) return undefined;
  if (review) return review;
  if (!user) return received ? undefined : "copied-by-nobody";
  const may = (used: CopierFunction | "ifax"): boolean =>
    mayUseCopierFunction(view, copier, user, used, verdict);
  const isAllowed =
    service === "copy"
      ? (quote.impressionsColor === 0 || may("copy-color")) &&
        (quote.impressions === quote.impressionsColor || may("copy"))
      : may(isInternetFax ? "ifax" : service);
  return isAllowed ? undefined : "copied-without-right";
}
