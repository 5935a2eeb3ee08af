// One user's session at a terminal: their waiting jobs, selection and prices. Pure: no clock, no randomness,
// no Node, no packages.

import type { AwayBox } from "#domain/boxes/away-box.ts";
import { defined } from "#domain/defined.ts";
import type { JobId, PrinterName, QueueName, UserId } from "#domain/ids.ts";
import type { Quote, RuledChange } from "#domain/jobs/charges/price.ts";
import type { Ticket } from "#domain/jobs/document.ts";
import { isSentTwice } from "#domain/jobs/duplicate-job.ts";
import { hasOnlyTypedName, isHeld, type Job, lockOf } from "#domain/jobs/job.ts";
import type { Finishing } from "#domain/jobs/options/finishings.ts";
import type { OptionCapabilities } from "#domain/jobs/options/print-options.ts";
import type { OmittedOption } from "#domain/jobs/options/ticket-adaptation.ts";
import type { WayOut } from "#domain/jobs/release-step.ts";
import { isSameTicket } from "#domain/limits/print-approval.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { ReleaseMode } from "#domain/people/user.ts";
import type { CopierSessionTotals } from "#domain/printers/copier.ts";
import type { CopyPrices } from "#domain/printers/copy-offer.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Message } from "#domain/reports/user-notification.ts";
import { sumBy } from "#domain/sum.ts";
import type { CreditView } from "#state/queries/money/credit.ts";
import type { Payers } from "./payer-choice.ts";

/** Signed-in user, without anything secret. */
export interface Person {
  readonly id: UserId;
  readonly login: string;
  readonly name: string;
  readonly hasPin: boolean;
  readonly release: ReleaseMode;
  /** Set if titles show only their first letter. */
  readonly titlesHidden?: true;
  /** Set if the user gets longer before being signed out for inactivity. */
  readonly moreTime?: true;
  /** Set for a visitor, who prints without an account. What they paid here and did not spend is returned. */
  readonly guest?: true;
  /** The language in which a visitor who typed their code sent their documents. */
  readonly visitorLanguage?: string;
}

/** The person whom the screen asks to show their new card again. */
export type CardTaker = Pick<Person, "id" | "login"> & { readonly keepsOldCards?: true };

/** A request for the price of one job, with one ticket, at one printer. */
export interface PriceQuery {
  readonly job: JobId;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
  /** Asks for the price of what is left of a print that has jammed after these sides. */
  readonly stoppedAfter?: number;
  /** Set for jobs that print together: this job's place in their order, and the printer chosen for it. */
  readonly together?: { readonly place: number; readonly at?: PrinterName };
}
export type PricedOffer = PriceQuery & PrinterOutlook & { readonly answer: Quote | Refusal };

export type PriceAnswer = Pick<
  PricedOffer,
  "answer" | "ways" | "credit" | "missing" | "isCounted" | "obstacles" | "defersPayment" | "ruled"
>;

/** What is known about printing a job at one printer, apart from the price. */
export interface PrinterOutlook {
  /** Keywords for why the printer cannot print now; absent if it can. */
  readonly stopped?: readonly string[];
  readonly leavesOut?: readonly OmittedOption[];
  /** The finishings that the printer offers. */
  readonly finishings?: readonly Finishing[];
  /** The printer's trays, paper types, finishes and other options. */
  readonly options?: OptionCapabilities;
  /** Set if the box that holds the document does not answer. */
  readonly away?: AwayBox;
  /** Set if a rule prints the job in black, but its owner may override that. */
  readonly keepsColor?: true;
  /** The changes after which the job would print, if it is refused or lacks credit. */
  readonly ways?: readonly WayOut[];
  /** All that keeps the job from printing. Absent if answers and credit are enough. */
  readonly obstacles?: readonly Refusal[];
  /** Set for a priced job that paying would not make print, or whose payer depends on an answer still to come. */
  readonly defersPayment?: true;
  /** What the print rules change, also in a job that is refused. */
  readonly ruled?: readonly RuledChange[];
  /** The owner's credit, with what can be recalled from other boxes. Absent if it has no limit. */
  readonly credit?: Money;
  /** By how much the job exceeds what its owner may spend at a cut-off box. Offered pages count too. */
  readonly missing?: Money;
  /** Set if the job draws on a quota or a budget. */
  readonly isCounted?: true;
}

/** The cheapest printer away from this terminal that could print the job now. */
export interface OtherPrinter {
  readonly printer: PrinterName;
  readonly price: Money;
}

export type PrinterOffer = PrinterOutlook & {
  readonly printer: PrinterName;
  readonly answer: Quote | Refusal;
};

/** The owner of someone else's document that the user may release. */
export interface JobOwner {
  readonly name: string;
  /** Credit that the owner may still spend; absent if unlimited. */
  readonly limit?: Money;
}

/**
 * A job as a terminal lists it. `owner` is set if it is not the user's own. `activityLabel` names the activity of an
 * own job, if the user could choose another. `hasPreview` is set if the screen may show its sides.
 */
export type ListedJob = Job & {
  readonly owner?: JobOwner;
  readonly activityLabel?: string;
  readonly hasPreview?: true;
};

export interface Row {
  readonly job: ListedJob;
  /** The ticket with the user's changes; initially the job's own. */
  readonly ticket: Ticket;
  /** The printer that the user chose. If absent, the first one at this terminal that accepts the job. */
  readonly at?: PrinterName;
  /**
   * The price offer of each printer at this terminal for this ticket. Empty until the prices have arrived.
   */
  readonly offers: readonly PrinterOffer[];
  /** A printer away from this terminal that could print the job now. */
  readonly elsewhere?: OtherPrinter;
  /** The more expensive printer that the user switched away from when a cheaper one was offered. */
  readonly instead?: PrinterName;
  readonly chosen: boolean;
}

export interface UserSession {
  readonly person: Person;
  /** Time of the user's last input. */
  readonly touchedAt: number;
  readonly rows: readonly Row[];
  /** Number of jobs beyond `maxRows`, which are not listed. */
  readonly unlisted: number;
  /** Queues whose documents a card tap prints automatically, unless the user's own setting differs. */
  readonly automatic?: readonly QueueName[];
  readonly userCredit?: CreditView;
  /** Set if this terminal takes bank card payments. */
  readonly cards?: true;
  /** Set if the terminal has neither a screen nor a keypad. */
  readonly isLoneReader?: true;
  /** Coins inserted in this session and not returned. */
  readonly coins?: { readonly amount: Money; readonly returnable: boolean };
  /**
   * Absent if the terminal has no copier. "presumed": the copier is open because the user had nothing to print.
   * It becomes "asked" with their first copy.
   */
  readonly copier?: "closed" | "presumed" | "asked";
  /** Pages copied since the copier was last opened, and their price. */
  readonly copied?: CopierSessionTotals;
  /** Set if the adjacent copier needs an activity (an organisational unit to charge) each time it opens. */
  readonly asksCopies?: true;
  readonly copyPrices?: CopyPrices;
  /** Absent if the user only ever pays from their credit. */
  readonly payers?: Payers;
  /** The user's printed documents that can be printed again, newest first. */
  readonly kept?: readonly Pick<Job, "id" | "title">[];
  /** Effect id of the newest request to print one of them again. */
  readonly reprinting?: number;
  /** The user's messages at sign-in, oldest first. */
  readonly messages?: readonly Message[];
  /** The printer that the user chose on a touch screen. */
  readonly printer?: PrinterName;
  /** Present once a touch has opened a job: the request for its price in the other colour, or the answer. */
  readonly otherColor?: { readonly id?: number; readonly offer?: PricedOffer };
  /** Index of the first job on the current page of the job list. */
  readonly from: number;
  /**
   * Effect ids of the newest requests for the job list and for prices. Results of older requests are ignored.
   */
  readonly listing?: number;
  readonly pricing?: number;
  /** The jobs that are priced one after another, in order. Every other job is priced as if it printed alone. */
  readonly together?: readonly { readonly job: JobId; readonly at?: PrinterName }[];
  /** The key that last answered a question about a document, and when. */
  readonly answered?: { readonly key: string; readonly at: number };
  /** The activity that headed the first list of each kind of question. It stays first, so that no choice moves. */
  readonly firstChoices?: Readonly<Record<string, string>>;
  /** When a price last changed on its own while the user was looking at it. */
  readonly repricedAt?: number;
  /**
   * Set if someone else may be at the terminal now. Only the job's result is shown, and no list is fetched.
   */
  readonly sealed?: true;
  /** Set after somebody's card, phone or code was turned away, until the next key or touch. */
  readonly inUse?: true;
  /**
   * When the terminal asked the user to confirm printing here although another printer is cheaper. A second
   * card tap confirms.
   */
  readonly asked?: number;
}

/**
 * Limit on the jobs in a terminal's job list, because every listed job is priced while the user waits. The
 * newest jobs are listed; the rest are in the portal.
 */
export const maxRows = 100;

/**
 * How many jobs one page of the job list shows: one for each of the keypad's digits 1 to 9. With more jobs
 * than that, the 9 key turns the page instead.
 */
export const rowsOnPage = 9;

/** Creates the session of a user who has just signed in, with an empty job list. */
export const newUserSession = (person: Person, now: number): UserSession => ({
  person,
  touchedAt: now,
  rows: [],
  unlisted: 0,
  from: 0,
});

/**
 * Updates the job list of a terminal session from `jobs`. Only held jobs that are not in `busy` are listed.
 * The user's own jobs come before other people's, newest first. Jobs that are already shown keep their order,
 * so that no job moves just as the user presses its digit key.
 */
export function withJobs(
  visit: UserSession,
  jobs: readonly ListedJob[],
  busy: ReadonlySet<JobId>,
): UserSession {
  const jobsById = new Map(
    jobs
      .filter((job) => (job.owner || job.sender.user === visit.person.id) && isHeld(job) && !busy.has(job.id))
      .map((job) => [job.id, job]),
  );
  const existingRows = visit.rows.flatMap((row) => {
    const job = jobsById.get(row.job.id);
    jobsById.delete(row.job.id);
    if (!job) return [];
    // The latest change holds: a choice made on a phone, or a printer's late count that moves the start of a rest.
    return [{ ...row, job, ticket: isSameTicket(job.ticket, row.job.ticket) ? row.ticket : job.ticket }];
  });
  const newRows = [...jobsById.values()]
    .toSorted(
      (a, b) =>
        Number(a.owner !== undefined) - Number(b.owner !== undefined) ||
        b.createdAt - a.createdAt ||
        b.number - a.number,
    )
    .map(
      (job): Row => ({
        job,
        ticket: job.ticket,
        offers: [],
        chosen: false,
        ...defined({ at: job.rest ? undefined : visit.printer }),
      }),
    );
  const all = [...existingRows, ...newRows];
  const rows = all.slice(0, maxRows);
  return {
    ...visit,
    rows,
    unlisted: all.length - rows.length,
    from: visit.from < rows.length ? visit.from : 0,
  };
}

/** Builds a price request for every listed job at each of these printers. */
export const listPriceQueries = (visit: UserSession, printers: readonly PrinterName[]): PriceQuery[] =>
  visit.rows.flatMap(({ job, ticket, at }) => {
    const place = visit.together?.findIndex((each) => each.job === job.id) ?? -1;
    const together = place < 0 ? {} : { together: { place, ...defined({ at }) } };
    return printers.map((printer) => ({ job: job.id, printer, ticket, ...together }));
  });

/**
 * Replaces the prices of every job in the job list with those in `priced`. `elsewhere` gives, for each job, a
 * printer away from this terminal to propose instead.
 */
export function withPrices(
  visit: UserSession,
  priced: readonly PricedOffer[],
  elsewhere: ReadonlyMap<JobId, OtherPrinter> = new Map(),
): UserSession {
  const byJob = Map.groupBy(priced, ({ job }) => job);
  const withOffers = ({ elsewhere: _, ...row }: Row): Row => {
    const other = elsewhere.get(row.job.id);
    return { ...row, offers: byJob.get(row.job.id) ?? [], ...(other ? { elsewhere: other } : {}) };
  };
  return { ...visit, rows: visit.rows.map(withOffers) };
}

/**
 * Returns the price offer of the printer that a listed job would go to. Undefined until the job is priced, or
 * if there is no printer.
 */
export const offerOf = (row: Row): PrinterOffer | undefined =>
  row.at === undefined
    ? (findOfferForRest(row) ?? row.offers.find(({ answer }) => !isRefusal(answer)) ?? row.offers[0])
    : row.offers.find(({ printer }) => printer === row.at);

/** The rest of a stopped print is offered at a working printer other than the one that stopped. */
export const findOfferForRest = ({ job: { rest }, offers }: Row): PrinterOffer | undefined =>
  rest &&
  offers.find(({ printer, answer, stopped }) => printer !== rest.printer && !stopped && !isRefusal(answer));

/** Returns a listed job's quote; undefined until the job is priced, or if the job is refused. */
export function priceOf(row: Row): Quote | undefined {
  const answer = offerOf(row)?.answer;
  return answer === undefined || isRefusal(answer) ? undefined : answer;
}

/** Returns the changes that the site's print rules make to a listed job. The job's price includes them. */
export const ruledChangesOf = (row: Row): readonly RuledChange[] =>
  priceOf(row)?.ruled?.becomes ?? offerOf(row)?.ruled ?? [];

/** Says whether a printer elsewhere is cheaper, as the user's portal page also shows. */
export const isCheaperElsewhere = (row: Row): boolean =>
  row.elsewhere !== undefined && row.elsewhere.price < (priceOf(row)?.total ?? 0);

/**
 * Chooses a job's printer for automatic release: the cheapest printer at this terminal that is working and
 * supports all of the job's options.
 */
export function atCheapestPrinter(row: Row): Row {
  if (row.job.rest) return row;
  const candidates = row.offers.flatMap(({ printer, answer, stopped, leavesOut = [] }) =>
    isRefusal(answer) || stopped || answer.asksSize || leavesOut.length > 0
      ? []
      : [{ printer, price: answer.total }],
  );
  const [cheapest] = candidates.toSorted((a, b) => a.price - b.price);
  return cheapest ? { ...row, at: cheapest.printer } : row;
}

/**
 * Returns why a job's printer cannot print now. Undefined if the printer can print, or if it would not accept
 * the job anyway.
 */
export const stopReasonsOf = (row: Row): readonly string[] | undefined =>
  priceOf(row) ? offerOf(row)?.stopped : undefined;

/**
 * An alternative printer for a job. `here` is set if the printer is at this terminal and the keypad key that
 * changes printers would select it.
 */
export type NearestPrinter = OtherPrinter & {
  readonly here: boolean;
  /** Set if that printer omits an option, such as colour, which the user is told first. */
  readonly inPart?: true;
};

/**
 * Finds another printer to propose for a job in the job list. If the job's current printer has stopped or
 * refuses the job, returns any working printer, preferably one at this terminal. Otherwise returns a cheaper
 * printer, if there is one, so that nobody unknowingly pays more than the price that the web portal showed.
 */
export function findAlternativePrinter(row: Row): NearestPrinter | undefined {
  const own = offerOf(row);
  if (!own || own.away || isChecking(row) || lockOf(row.job)) return undefined;
  const here = row.offers.flatMap(({ printer, answer, stopped, leavesOut = [] }) =>
    printer === own.printer || isRefusal(answer) || stopped
      ? []
      : [{ printer, price: answer.total, here: true, whole: leavesOut.length === 0 && !answer.asksSize }],
  );
  const all = [...here, ...(row.elsewhere ? [{ ...row.elsewhere, here: false, whole: true }] : [])];
  const { answer, stopped } = own;
  const [first] = all;
  if (isRefusal(answer) || stopped)
    return (
      first && {
        printer: first.printer,
        price: first.price,
        here: first.here,
        ...(first.whole ? {} : { inPart: true }),
      }
    );
  // The keypad key that changes printers steps through them in order. If it always jumped to the cheapest,
  // the user could never reach a third printer.
  const next = row.offers[(row.offers.indexOf(own) + 1) % row.offers.length];
  // A printer that a rule suggests comes before cheaper ones.
  const suggested = answer.ruled?.suggested;
  const [cheapest] = all
    .filter(({ printer, price, whole }) => whole && printer !== row.job.rest?.printer && price < answer.total)
    .toSorted(
      (a, b) => Number(b.printer === suggested) - Number(a.printer === suggested) || a.price - b.price,
    );
  return (
    cheapest && { printer: cheapest.printer, price: cheapest.price, here: cheapest.printer === next?.printer }
  );
}

/** Says whether a row's document is still being inspected; its price follows automatically. */
export const isChecking = ({ job }: Row): boolean =>
  job.document?.facts === undefined && job.document?.problem === undefined;

/**
 * Returns why a listed job cannot be printed at its printer. Undefined if it can be printed, or if that is
 * not known yet.
 */
export function refusalOf(row: Row): Refusal | undefined {
  if (isChecking(row)) return undefined;
  const answer = offerOf(row)?.answer;
  return isRefusal(answer) ? answer : undefined;
}

/** Lists all that keeps a listed job from printing, unless answers and credit are enough. */
export function obstaclesOf(row: Row): readonly Refusal[] {
  const refusal = refusalOf(row);
  const obstacles = (isChecking(row) ? undefined : offerOf(row)?.obstacles) ?? [];
  // The job's own refusal has further facts, such as its price in black.
  const place = obstacles.findIndex(({ refused }) => refused === refusal?.refused);
  if (!refusal) return obstacles;
  return place < 0 ? [refusal, ...obstacles] : obstacles.with(place, refusal);
}

/** Finds a job's row in the session's job list. */
export const rowOf = (visit: UserSession, job: JobId): Row | undefined =>
  visit.rows.find((row) => row.job.id === job);
/** Returns the rows that the user has chosen. */
export const chosenRows = (visit: UserSession): Row[] => visit.rows.filter((row) => row.chosen);

/** Says whether "select all" leaves a job out, so that nobody pays twice, or for a stranger's job, by accident. */
export const needsChoosing = (job: Job): boolean => isSentTwice(job) || hasOnlyTypedName(job);

/** Returns the listed jobs that "select all" would add. */
export const selectableRows = (visit: UserSession): Row[] =>
  visit.rows.filter((row) => !row.chosen && !needsChoosing(row.job));

/** Adds up the prices of rows; a row without a price counts as 0. */
export const totalPriceOf = (rows: readonly Row[]): Money =>
  money(sumBy(rows, (row) => priceOf(row)?.total ?? 0));

/** Returns the credit that the user may still spend; undefined if it is unlimited or unknown. */
export const spendableCreditOf = (visit: UserSession): Money | undefined =>
  visit.userCredit?.limited ? visit.userCredit.spendable : undefined;

/**
 * Returns the spendable credit of whoever pays for a listed job. For someone else's job that is its owner,
 * and otherwise the signed-in user. No credit is needed where a budget or the establishment pays.
 */
function payingLimit(visit: UserSession, row: Row): Money | undefined {
  if (priceOf(row)?.purse !== undefined || offerOf(row)?.defersPayment) return undefined;
  const { owner } = row.job;
  const listed = owner ? owner.limit : spendableCreditOf(visit);
  if (listed === undefined) return undefined;
  const priced = offerOf(row)?.credit ?? 0;
  // A debt makes the priced credit negative, because a payment covers the debt first.
  return money(listed === 0 ? priced : Math.max(listed, priced));
}

export const sumMissingAtCut = (rows: readonly Row[]): number =>
  sumBy(rows, (row) => offerOf(row)?.missing ?? 0);

/** Returns the same key for the jobs that one purse pays. A job whose payment is deferred counts with no other. */
const payerKeyOf = (row: Row): string | undefined =>
  offerOf(row)?.defersPayment ? row.job.id : (priceOf(row)?.purse ?? row.job.sender.user);

/**
 * Returns how much credit is missing in total to pay for these jobs, summed over everyone who pays for them.
 */
export function missingCreditFor(visit: UserSession, rows: readonly Row[]): Money {
  let missing = 0;
  for (const payerRows of Map.groupBy(rows, payerKeyOf).values()) {
    const total = totalPriceOf(payerRows);
    const limit = payerRows[0] && payingLimit(visit, payerRows[0]);
    if (total > 0) missing += Math.max(sumMissingAtCut(payerRows), total - (limit ?? total));
  }
  return money(missing);
}

/**
 * Returns the listed jobs that the credit covers, in the order they were sent. A job that is too expensive is
 * skipped, and later jobs are still considered.
 */
export function affordableRows(visit: UserSession, rows: readonly Row[]): Row[] {
  const spent = new Map<string | undefined, number>();
  return sortBySendTime(rows).filter((row) => {
    const price = priceOf(row);
    if (!price || offerOf(row)?.missing) return false;
    const payer = payerKeyOf(row);
    const sum = (spent.get(payer) ?? 0) + price.total;
    if (sum > 0 && sum > (payingLimit(visit, row) ?? sum)) return false;
    spent.set(payer, sum);
    return true;
  });
}

/** Sorts rows in the order in which the documents were sent, which is the order in which they print. */
export const sortBySendTime = (rows: readonly Row[]): Row[] =>
  rows.toSorted((a, b) => a.job.createdAt - b.job.createdAt || a.job.number - b.job.number);

const updateRow = (visit: UserSession, job: JobId, change: (row: Row) => Row): UserSession => ({
  ...visit,
  rows: visit.rows.map((row) => (row.job.id === job ? change(row) : row)),
});

/** Selects or deselects a job's row. */
export const toggleRow = (visit: UserSession, job: JobId): UserSession =>
  updateRow(visit, job, (row) => ({ ...row, chosen: !row.chosen }));
/** Selects exactly the rows for which `chosen` returns true. */
export const selectRows = (visit: UserSession, chosen: (row: Row) => boolean): UserSession => ({
  ...visit,
  rows: visit.rows.map((row) => ({ ...row, chosen: chosen(row) })),
});

/** Changes a listed job's ticket, and clears the job's price offers until it is priced again. */
export const withTicket = (visit: UserSession, job: JobId, ticket: Ticket): UserSession =>
  updateRow(visit, job, (row) => ({ ...row, ticket, offers: [] }));

/**
 * Moves the jobs to the suggested alternative printer if that printer is at this terminal, and otherwise to
 * the terminal's next printer.
 */
export function atNextPrinter(
  visit: UserSession,
  jobs: readonly JobId[],
  printers: readonly PrinterName[],
): UserSession {
  const first = visit.rows.find((row) => jobs.includes(row.job.id));
  const here = printers.indexOf((first && offerOf(first)?.printer) ?? (printers[0] as PrinterName));
  const nearest = first && findAlternativePrinter(first);
  const next = nearest?.here ? nearest.printer : printers[(here + 1) % Math.max(1, printers.length)];
  if (next === undefined) return visit;
  const instead =
    first && nearest?.here && !stopReasonsOf(first) && priceOf(first) ? offerOf(first)?.printer : undefined;
  const withPrinter = ({ instead: _, ...row }: Row): Row => ({ ...row, at: next, ...defined({ instead }) });
  return { ...visit, rows: visit.rows.map((row) => (jobs.includes(row.job.id) ? withPrinter(row) : row)) };
}

/**
 * Number of jobs on one page of the job list. With more than nine jobs it is eight, because the 9 key turns
 * the page.
 */
export const pageLength = (visit: UserSession): number =>
  visit.rows.length > rowsOnPage ? rowsOnPage - 1 : rowsOnPage;
/** Returns the rows of the list's current page. */
export const shownRows = (visit: UserSession): Row[] =>
  visit.rows.slice(visit.from, visit.from + pageLength(visit));
/** Turns to the next page of the list; after the last comes the first. */
export const nextPage = (visit: UserSession): UserSession => {
  const from = visit.from + pageLength(visit);
  return { ...visit, from: from < visit.rows.length ? from : 0 };
};
