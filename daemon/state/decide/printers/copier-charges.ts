// Books pages made at a copier. They are already printed, so nothing is refused; pages beyond the user's
// credit are flagged for review.

import type { PrinterFunction } from "../../../domain/limits/access-right.ts";
import { type Account, availableCredit, postAmount } from "../../../domain/money/account.ts";
import type { Copier, CopierReview, CopierService } from "../../../domain/printers/copier.ts";
import { defined } from "../../../domain/defined.ts";
import type { Tally } from "../../../domain/jobs/document.ts";
import { listTakenFromGrants } from "../../../domain/money/grant.ts";
import { fitGroups } from "../../../domain/people/group-nesting.ts";
import {
  type CopierName,
  copyReservationId,
  type JobId,
  type PrinterName,
  type QueueName,
  revenueAccount,
  type UserId,
} from "../../../domain/ids.ts";
import type { JobReport } from "../../../domain/money/ledger.ts";
import { type Money, money, zero } from "../../../domain/money/money.ts";
import { hasActivityChoice } from "../../../domain/people/organisational-unit.ts";
import {
  type PriceProfile,
  pricesFor,
  type Quote,
  quoteCopies,
  type UserPrices,
} from "../../../domain/jobs/price.ts";
import { budgetOwnerOf, type Purse, toPurseField } from "../../../domain/limits/purse.ts";
import {
  type CountedUse,
  noUse,
  type QuotaUse,
  quotaUseOf,
  toOfferedField,
} from "../../../domain/limits/quota-usage.ts";
import { badInput, isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { rightByScanTarget } from "../../../domain/jobs/scan.ts";
import type { User } from "../../../domain/people/user.ts";
import { sumBy } from "../../../domain/sum.ts";
import { groupsOf } from "../../groups.ts";
import { keys } from "../../keys.ts";
import { activityOfChoice, choosePurseLeniently } from "../../purse-choice.ts";
import { judgeStoredRight } from "../../rights.ts";
import type { View } from "../../transaction-view.ts";
import { noteBudgetCharge } from "../limits/budget-booking.ts";
import type { CommandOf, CommandTable } from "../command-table.ts";
import { type CopyVerdict, judgeCopies } from "./copier-rules.ts";
import { hasJobEnded, jobEndActionId } from "../jobs/job-ending.ts";
import { contraLeg, customerLeg, toRowUserFields } from "../money/legs.ts";
import { listOfferCounters } from "../../offering-quotas.ts";
import { type OfferedCopies, offerCopies } from "../limits/offered-copies.ts";
import type { AfterRecall } from "../limits/offered-pages.ts";
import { defaultPrice } from "../jobs/price-profiles.ts";
import { checkPurseAtHand, openPurse } from "../jobs/purse-holds.ts";
import { buildAttribution, countUnreservedQuotaUse } from "../limits/quota-counts.ts";
import type { EarlierRows } from "../repeated-commands.ts";
import { settlementActionId } from "../jobs/settle.ts";
import { taxCharge } from "../money/vat.ts";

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
      service: CopierService;
      /** Set if the fax was sent by mail, which requires the `ifax` right. */
      isInternetFax?: true;
      /** The title to show in job lists, in the box's language. */
      title: string;
      sides: Tally;
      user?: UserId;
      /** The activity (an organisational unit to charge) that the person chose at the terminal. */
      activity?: string;
      /** Who the person chose to pay. The preset purse pays instead of one that they do not have. */
      purse?: Purse;
      review?: CopierReview;
      /** Set for incoming faxes, which have no user and no price and are not flagged for review. */
      received?: true;
      /** Time of the last page in ms since 1970, used for rules about hours. Defaults to now. */
      madeAt?: number;
    } & AfterRecall;
    answer: CopiesAnswer;
  };
}

export interface CopiesAnswer {
  readonly impressions: number;
  readonly charged: Money;
  readonly review?: CopierReview;
  /** Set if these pages were already booked, regardless of what was charged then. */
  readonly isRepeat?: true;
}

export const copyCommands: CommandTable<CopyCommands> = {
  "book-copies": {
    decide: bookCopies,
    level: 2,
    // A box is trusted about its copiers' counts, as it is about its printers' output.
    observer: "nothing",
    permission: "none",
    offline: "never",
    repeat: "by-id",
  },
};

type Command<N extends keyof CopyCommands> = CommandOf<CopyCommands, N>;

/** More than a copier can make between two counter readings, so a higher count must be wrong. */
const maxCopiedPages = 100_000;

/**
 * Charges counted pages as far as the credit covers them and writes their ledger row. Idempotent per `job`.
 */
function bookCopies(
  command: Command<"book-copies">,
  view: View,
  _stamp: unknown,
  past: EarlierRows,
): CopiesAnswer | Refusal {
  const { job, service, sides, by } = command;
  const count = sumBy(sides, (each) => each.count);
  const areCounts = sides.every((each) => Number.isSafeInteger(each.count) && each.count >= 0);
  if (!areCounts || count === 0 || count > maxCopiedPages)
    return badInput("pages", "too-many", { n: maxCopiedPages });
  // These pages are already booked, so this is a retry after a lost response.
  if (hasJobEnded(view, job, past)) return { impressions: count, charged: zero, isRepeat: true };
  const copier = copierNamed(view, command.copier);
  const user = command.user === undefined ? undefined : view.get(keys.user(command.user));
  const prices = copierPricesFor(view, copier, user);
  const fullQuote = quoteCopies(service, sides, prices);
  const made = { copier, own: prices, sides, at: command.madeAt ?? view.at, activity: command.activity };
  const verdict = user && service === "copy" ? judgeCopies(view, { ...made, user }) : undefined;
  const activity = user && (verdict?.activity ?? activityOfChoice(view, user, command));
  const purse = user && choosePurseLeniently(view, user, { chosen: command.purse, activity }).purse;
  const split = user
    ? splitCopies(view, { command, user, activity, purse, own: prices })
    : offerCopies([], command, prices);
  if (isRefusal(split)) return split;
  if (user && activity === command.activity) rememberActivity(view, user, activity);
  const counted =
    user && countedUseOf(view, user, activity, service, { whole: fullQuote, offered: split.offered });
  const { quote, charged } = user
    ? chargeCopies(view, { command, user, activity, purse, counted, own: prices, split })
    : { quote: fullQuote, charged: zero };
  const facts = { command, quote, whole: fullQuote, isRuledOut: isRuledOut(verdict, sides) };
  const review = command.review ?? reviewOf(view, copier, user, facts);
  const price = money(fullQuote.total - split.offered.amount);
  view.append(jobEndActionId(job), {
    kind: "job",
    job,
    number: command.number,
    spoolBox: view.box,
    service,
    by,
    queue: copier.name as string as QueueName,
    printer: copier.printer ?? (copier.name as string as PrinterName),
    ...(user ? { user: user.id, login: user.login } : {}),
    named: "",
    strength: user ? ("proven" as const) : ("none" as const),
    title: command.title,
    ended: "completed" as const,
    impressions: count,
    impressionsColor: fullQuote.impressionsColor,
    sheets: fullQuote.sheets,
    charged,
    verified: true,
    reservation: copyReservationId(job),
    ...toPurseField(purse),
    ...defined({
      price: charged < price && !command.received ? price : undefined,
      offered: counted?.offered,
      activity,
      review,
      counted,
    }),
    report: buildJobReport(view, user, sides),
  });
  return { impressions: count, charged, ...defined({ review }) };
}

function rememberActivity(view: View, user: User, activity: string | undefined): void {
  if (activity !== undefined && user.lastActivity !== activity && hasActivityChoice(user))
    view.put(keys.user(user.id), { ...user, lastActivity: activity });
}

interface Charge {
  readonly command: Command<"book-copies">;
  readonly user: User;
  readonly activity: string | undefined;
  readonly purse: Purse | undefined;
  readonly counted: CountedUse | undefined;
  readonly own: UserPrices;
  readonly split: OfferedCopies;
}

/**
 * Splits pages into offered and payable ones. If allowances have to be recalled first, the refusal names all of
 * their accounts, because the box retries the command only once.
 */
function splitCopies(
  view: View,
  { command, user, activity, purse, own: prices }: Omit<Charge, "counted" | "split">,
): OfferedCopies | Refusal {
  const counters = purse === "credit" ? listOfferCounters(view, user, activity) : [];
  const split = offerCopies(counters, command, prices);
  const { total } = isRefusal(split)
    ? quoteCopies(command.service, command.sides, prices)
    : split.priceWith(split.payable);
  const lent = checkPurseAtHand(view, command, { user, purse, amount: total });
  if (!lent || !isRefusal(split)) return lent ?? split;
  return refuse(split.refused, { recall: [split, lent].map((each) => each.with?.["recall"]).join(" ") });
}

/** Charges as many pages as the purse covers, the cheapest first, and counts all of them in the quotas. */
function chargeCopies(
  view: View,
  { command, user, activity, purse, counted, own: prices, split }: Charge,
): { readonly quote: Quote; readonly charged: Money } {
  const { job, by } = command;
  const quotas = counted ? countUnreservedQuotaUse(view, counted) : [];
  const before = openPurse(view, user, purse);
  const quote = before ? quoteCoveredPages(before, split) : split.priceWith(split.payable);
  if (!before || quote.total === 0) return { quote, charged: zero };
  const after = postAmount(before, money(-quote.total));
  view.put(keys.account(after.id), after);
  const budget = budgetOwnerOf(purse);
  if (budget) noteBudgetCharge(view, budget, before, after);
  const grants = listTakenFromGrants(before, after);
  const { vat = 0 } = prices;
  view.append(settlementActionId(copyReservationId(job)), {
    kind: "charge",
    by,
    legs: [customerLeg(after, money(-quote.total)), contraLeg(revenueAccount, money(-quote.total))],
    ...toRowUserFields(user),
    ...defined({ activity }),
    ...toPurseField(purse),
    reservation: copyReservationId(job),
    job,
    lines: quote.lines,
    ...(grants.length > 0 ? { grants } : {}),
    ...(quotas.length > 0 ? { quotas } : {}),
    ...taxCharge(view, { before, after, permille: vat }),
  });
  return { quote, charged: quote.total };
}

function quoteCoveredPages(account: Account, { payable, priceWith }: OfferedCopies): Quote {
  const fullQuote = priceWith(payable);
  const credit = Math.max(0, availableCredit(account));
  if (!account.limited || fullQuote.total <= credit) return fullQuote;
  let paid: Tally = [];
  const costOf = (each: Tally[number]): number => priceWith([{ ...each, count: 1 }]).total;
  for (const each of payable.toSorted((a, b) => costOf(a) - costOf(b))) {
    // Binary search for the largest count that the credit still covers.
    let fits = 0;
    let upperBound = each.count + 1;
    while (upperBound - fits > 1) {
      const half = Math.floor((fits + upperBound) / 2);
      if (priceWith([...paid, { ...each, count: half }]).total <= credit) fits = half;
      else upperBound = half;
    }
    if (fits > 0) paid = [...paid, { ...each, count: fits }];
  }
  return priceWith(paid);
}

/**
 * Returns how much of a user's quotas a copier job uses. It counts in full even if that exceeds a quota. For
 * scans and faxes only the cost counts, not the pages.
 */
function countedUseOf(
  view: View,
  user: User,
  activity: string | undefined,
  service: CopierService,
  { whole: fullQuote, offered }: { readonly whole: Quote; readonly offered: QuotaUse },
): CountedUse | undefined {
  const { quotas } = buildAttribution(view, user, activity);
  return (
    quotas && {
      use: service === "copy" ? quotaUseOf(fullQuote) : { ...noUse, amount: fullQuote.total },
      ...toOfferedField(offered),
      quotas,
    }
  );
}

const isRuledOut = (verdict: CopyVerdict | undefined, sides: Tally): boolean =>
  verdict !== undefined &&
  !(sides.some(({ color, count }) => color && count > 0) ? verdict.allowsColor : verdict.allowed);

interface CopyReview {
  readonly command: Command<"book-copies">;
  readonly quote: Quote;
  readonly whole: Quote;
  /** True if a print rule refuses these copies. */
  readonly isRuledOut: boolean;
}

function reviewOf(
  view: View,
  copier: Copier,
  user: User | undefined,
  { command: { service, sides, received, isInternetFax }, quote, whole: fullQuote, isRuledOut }: CopyReview,
): CopierReview | undefined {
  if (!user) return received ? undefined : "copied-by-nobody";
  const hasColor = service === "copy" && sides.some(({ color, count }) => color && count > 0);
  const isAllowed =
    service === "scan"
      ? mayScan(view, copier, user)
      : mayUseCopierFunction(view, copier, user, isInternetFax ? "ifax" : service);
  if (isRuledOut || !isAllowed || (hasColor && !mayUseCopierFunction(view, copier, user, "copy-color")))
    return "copied-without-right";
  return quote.impressions < fullQuote.impressions ? "copied-beyond-credit" : undefined;
}

type Reads = Pick<View, "get" | "at">;

/**
 * Whether a user's groups allow a copier function. If the copier is also set up as a printer, the groups'
 * rights for that printer apply.
 */
export function mayUseCopierFunction(
  view: Pick<Reads, "get">,
  copier: Copier,
  user: User,
  printerFunction: PrinterFunction,
): boolean {
  return judgeStoredRight(view, groupsOf(view, user), printerFunction, machineOf(view, copier)).allowed;
}

/**
 * Whether a user may scan to at least one destination. Any destination will do, because a copier's counter
 * does not show where a scan went.
 */
export const mayScan = (view: Pick<Reads, "get">, copier: Copier, user: User): boolean =>
  Object.values(rightByScanTarget).some((each) => mayUseCopierFunction(view, copier, user, each));

/**
 * Returns the copier with this name. A scanner that is not set up as a copier gets a placeholder record, with
 * no address and `interface: "none"`.
 */
export const copierNamed = (view: Pick<Reads, "get">, name: CopierName): Copier =>
  view.get(keys.copier(name)) ?? { name, address: "", interface: "none" };

const machineOf = (view: Pick<Reads, "get">, { name, printer }: Copier) =>
  (printer === undefined ? undefined : view.get(keys.printer(printer))) ?? {
    name: name as string as PrinterName,
  };

/**
 * Returns a user's prices at a copier. They come from the copier's own price profile, or else from the
 * profile of the printer that is the same machine.
 */
export function copierPricesFor(view: Reads, copier: Copier, user: User | undefined): UserPrices {
  const name =
    copier.price ??
    (copier.printer === undefined ? undefined : view.get(keys.printer(copier.printer))?.price) ??
    defaultPrice;
  const profile: PriceProfile = view.get(keys.price(name)) ?? { name, mono: zero, color: zero, sizes: {} };
  const prices = pricesFor(profile, view.at, groupsOf(view, user));
  const isFree = user !== undefined && mayUseCopierFunction(view, copier, user, "free");
  return isFree ? { ...prices, group: { name: "free", permille: 0 } } : prices;
}

function buildJobReport(view: View, owner: User | undefined, tally: Tally): JobReport {
  const sides: Record<string, [number, number]> = {};
  for (const { size, color, count } of tally) {
    const [mono, colored] = sides[size] ?? [0, 0];
    sides[size] = color ? [mono, colored + count] : [mono + count, colored];
  }
  return {
    ...defined({ department: owner?.department }),
    groups: fitGroups(groupsOf(view, owner)),
    ...(owner?.visit === undefined ? {} : { visit: true as const }),
    sides,
    twoSided: 0,
  };
}
