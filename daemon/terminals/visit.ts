// Visit of one user at one terminal: waiting jobs, choices, prices. PURE: no clock, no chance, no Node, no packages.
import { defined } from "../domain/defined.ts";
import type { Ticket } from "../domain/document.ts";
import type { Finishing } from "../domain/finishes.ts";
import type { JobId, PrinterName, QueueName, UserId } from "../domain/ids.ts";
import { isHeld, type Job, lockOf } from "../domain/job.ts";
import type { Message } from "../domain/message.ts";
import type { OptionCapabilities } from "../domain/print-options.ts";
import type { OmittedOption } from "../domain/printing.ts";
import { type Money, money } from "../domain/money.ts";
import type { Quote, RuledChange } from "../domain/price.ts";
import { isRefusal, type Refusal } from "../domain/refusal.ts";
import { isSentTwice } from "../domain/twice.ts";
import type { ReleaseMode } from "../domain/user.ts";
import type { CreditView } from "../state/queries/credit.ts";
import type { AwayBox } from "../words/away.ts";

/** Signed-in user, without anything secret. */
export interface Person {
  readonly id: UserId;
  readonly login: string;
  readonly name: string;
  readonly hasPin: boolean;
  readonly release: ReleaseMode;
  /** Titles show their first letter only. */
  readonly titlesHidden?: true;
  /** The visit ends later. */
  readonly moreTime?: true;
  /** Prints without an account: what they paid here and did not print is given back. */
  readonly guest?: true;
}

/** Price of one printer for one job printed one way, or the reason why it cannot. */
export interface Ask {
  readonly job: JobId;
  readonly printer: PrinterName;
  readonly ticket: Ticket;
}
export type PricedOffer = Ask & PrinterOutlook & { readonly answer: Quote | Refusal };

/** Condition of a printer beside its price. */
export interface PrinterOutlook {
  /** Reasons why it does not print now, in keywords; absent: it does. */
  readonly stopped?: readonly string[];
  readonly leavesOut?: readonly OmittedOption[];
  /** Finishing that it offers. */
  readonly finishings?: readonly Finishing[];
  /** Its trays, paper types, finishes and other options. */
  readonly options?: OptionCapabilities;
  /** The box with the document does not answer. */
  readonly away?: AwayBox;
  /** A rule prints it in black, and its owner may have the colours back. */
  readonly keepsColor?: true;
}

/** A printer at another place: the cheapest there that prints now. */
export interface OtherPrinter {
  readonly printer: PrinterName;
  readonly price: Money;
}

export type PrinterOffer = PrinterOutlook & {
  readonly printer: PrinterName;
  readonly answer: Quote | Refusal;
};

/** Owner of another's document that the user may release. */
export interface JobOwner {
  readonly name: string;
  /** Credit that the owner may still spend; absent: unlimited. */
  readonly limit?: Money;
}

/** A job as a terminal lists it; `owner`: of a job that is not the user's own. */
export type ListedJob = Job & { readonly owner?: JobOwner };

export interface Row {
  readonly job: ListedJob;
  /** Ticket as the user wants it now; the job's own until changed. */
  readonly ticket: Ticket;
  /** Printer that the user chose; undefined: the first one here that takes the job. */
  readonly at?: PrinterName;
  /** One per printer here, for this ticket; empty until the prices have come. */
  readonly offers: readonly PrinterOffer[];
  /** Other place that would print it now. */
  readonly elsewhere?: OtherPrinter;
  /** Dearer printer from which the user went to the one that was offered. */
  readonly instead?: PrinterName;
  readonly chosen: boolean;
}

export interface Visit {
  readonly person: Person;
  /** Time of the user's last input. */
  readonly touchedAt: number;
  readonly rows: readonly Row[];
  /** Jobs beyond the most a terminal lists. */
  readonly unlisted: number;
  /** Queues whose documents the card prints, unless the user chose otherwise. */
  readonly automatic?: readonly QueueName[];
  readonly userCredit?: CreditView;
  /** Cards can pay for prints here. */
  readonly cards?: true;
  /** Coins of this visit that were not given back. */
  readonly coins?: { readonly amount: Money; readonly returnable: boolean };
  /** Pages made at the copier beside the terminal, and their price. Absent: none is open. */
  readonly copied?: { readonly pages: number; readonly amount: Money };
  /** The copier beside the terminal waits for an activity, which the user was not asked yet. */
  readonly asksCopies?: true;
  /** Messages of the box, oldest first; as they were when the user came. */
  readonly messages?: readonly Message[];
  /** First row shown. */
  readonly from: number;
  /** The newest list and prices asked for: an older answer is too late. */
  readonly listing?: number;
  readonly pricing?: number;
  /** Time at which a price changed by itself while the user looked at it. */
  readonly repricedAt?: number;
  /** Another person may be there now: only the end of the job is shown, and no list is fetched. */
  readonly sealed?: true;
  /** The card alone would have printed what is chosen, but for less elsewhere: since then it says yes when it is shown again. */
  readonly asked?: number;
}

/** Limit of rows: a user with more waiting jobs finds the newest here and the rest in the portal; every row is priced while they wait. */
export const mostRows = 100;

/** A keypad has nine digits for rows; the ninth turns the page where they are too few. */
export const rowsOnPage = 9;

/** Creates the visit of a user who just signed in, without rows yet. */
export const newVisit = (person: Person, now: number): Visit => ({
  person,
  touchedAt: now,
  rows: [],
  unlisted: 0,
  from: 0,
});

/**
 * Rows for these jobs: the user's own before those of others, only held, none that `busy` is already printing. Newest first, but rows already shown keep
 * their numbers, so that none slides under a finger.
 */
export function withJobs(visit: Visit, jobs: readonly ListedJob[], busy: ReadonlySet<JobId>): Visit {
  const theirs = new Map(
    jobs
      .filter((job) => (job.owner || job.sender.user === visit.person.id) && isHeld(job) && !busy.has(job.id))
      .map((job) => [job.id, job]),
  );
  const kept = visit.rows.flatMap((row) => {
    const job = theirs.get(row.job.id);
    theirs.delete(row.job.id);
    return job ? [{ ...row, job }] : [];
  });
  const fresh = [...theirs.values()]
    .toSorted(
      (a, b) =>
        Number(a.owner !== undefined) - Number(b.owner !== undefined) ||
        b.createdAt - a.createdAt ||
        b.number - a.number,
    )
    .map((job): Row => ({ job, ticket: job.ticket, offers: [], chosen: false }));
  const all = [...kept, ...fresh];
  const rows = all.slice(0, mostRows);
  return {
    ...visit,
    rows,
    unlisted: all.length - rows.length,
    from: visit.from < rows.length ? visit.from : 0,
  };
}

/** Every price the rows need at the printers here. */
export const asks = (visit: Visit, printers: readonly PrinterName[]): Ask[] =>
  visit.rows.flatMap(({ job, ticket }) => printers.map((printer) => ({ job: job.id, printer, ticket })));

/** Replaces the offers of every row, and the printer elsewhere that is proposed for it. */
export function withPrices(
  visit: Visit,
  priced: readonly PricedOffer[],
  elsewhere: ReadonlyMap<JobId, OtherPrinter> = new Map(),
): Visit {
  const byJob = Map.groupBy(priced, ({ job }) => job);
  const withOffers = ({ elsewhere: _, ...row }: Row): Row => {
    const other = elsewhere.get(row.job.id);
    return { ...row, offers: byJob.get(row.job.id) ?? [], ...(other ? { elsewhere: other } : {}) };
  };
  return { ...visit, rows: visit.rows.map(withOffers) };
}

/** Printer and price of a row; undefined until priced, or where there is no printer. */
export const offerOf = (row: Row): PrinterOffer | undefined =>
  row.at === undefined
    ? (row.offers.find(({ answer }) => !isRefusal(answer)) ?? row.offers[0])
    : row.offers.find(({ printer }) => printer === row.at);

/** Returns the quote of a row; undefined while there is none, or where it is refused. */
export function priceOf(row: Row): Quote | undefined {
  const answer = offerOf(row)?.answer;
  return answer === undefined || isRefusal(answer) ? undefined : answer;
}

/** Changes by the rules of the place that the price holds. */
export const ruledOf = (row: Row): readonly RuledChange[] => priceOf(row)?.ruled?.becomes ?? [];

/** Another place is cheaper, and the user's own page says so. */
export const isDearer = (row: Row): boolean =>
  row.elsewhere !== undefined && row.elsewhere.price < (priceOf(row)?.total ?? 0);

/** The row as the card alone prints it: at the cheapest printer here that works and leaves nothing out. */
export function atCheapest(row: Row): Row {
  const able = row.offers.flatMap(({ printer, answer, stopped, leavesOut = [] }) =>
    isRefusal(answer) || stopped || leavesOut.length > 0 ? [] : [{ printer, price: answer.total }],
  );
  const [cheapest] = able.toSorted((a, b) => a.price - b.price);
  return cheapest ? { ...row, at: cheapest.printer } : row;
}

/** Reasons why the row's printer does not print now; undefined: it does, or never takes the job. */
export const stoppedOf = (row: Row): readonly string[] | undefined =>
  priceOf(row) ? offerOf(row)?.stopped : undefined;

/** `here`: beside this terminal, where the key for printers leads. */
export type NearestPrinter = OtherPrinter & {
  readonly here: boolean;
  /** Set where that printer leaves something out, such as colour: the user reads that first. */
  readonly inPart?: true;
};

/**
 * Nearest alternative for a row: where its own printer has stopped or does not take it, beside this terminal first; else where it costs
 * less, so that no user pays more here than their page said without being told.
 */
export function nearestOf(row: Row): NearestPrinter | undefined {
  const own = offerOf(row);
  if (!own || isChecking(row) || lockOf(row.job)) return undefined;
  const here = row.offers.flatMap(({ printer, answer, stopped, leavesOut = [] }) =>
    printer === own.printer || isRefusal(answer) || stopped
      ? []
      : [{ printer, price: answer.total, here: true, whole: leavesOut.length === 0 }],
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
  // The key goes on from one printer to the next: led back to the cheapest, a user would never reach the third.
  const next = row.offers[(row.offers.indexOf(own) + 1) % row.offers.length];
  // A printer that a rule suggests comes before cheaper ones.
  const suggested = answer.ruled?.suggested;
  const [cheapest] = all
    .filter(({ price, whole }) => whole && price < answer.total)
    .toSorted(
      (a, b) => Number(b.printer === suggested) - Number(a.printer === suggested) || a.price - b.price,
    );
  return (
    cheapest && { printer: cheapest.printer, price: cheapest.price, here: cheapest.printer === next?.printer }
  );
}

/** Still being inspected: its price comes by itself. */
export const isChecking = ({ job }: Row): boolean =>
  job.document?.facts === undefined && job.document?.problem === undefined;

/** Reason why the row cannot be printed at its printer; undefined also while that is not known. */
export function refusalOf(row: Row): Refusal | undefined {
  if (isChecking(row)) return undefined;
  const answer = offerOf(row)?.answer;
  return isRefusal(answer) ? answer : undefined;
}

/** Finds the row of a job in a visit. */
export const rowOf = (visit: Visit, job: JobId): Row | undefined =>
  visit.rows.find((row) => row.job.id === job);
/** Returns the rows that the user has chosen. */
export const chosenRows = (visit: Visit): Row[] => visit.rows.filter((row) => row.chosen);

/** Rows that "all" would still choose: without those sent twice, so that no user pays twice by accident. */
export const choosable = (visit: Visit): Row[] =>
  visit.rows.filter((row) => !row.chosen && !isSentTwice(row.job));

/** Adds up the prices of rows; a row without a price counts as 0. */
export const sumOf = (rows: readonly Row[]): Money =>
  money(rows.reduce((sum, row) => sum + (priceOf(row)?.total ?? 0), 0));

/** Credit that the user may still spend; undefined: unlimited, or not known. */
export const limitOf = (visit: Visit): Money | undefined =>
  visit.userCredit?.limited ? visit.userCredit.spendable : undefined;

/** Credit that the payer of a row may still spend: its owner, else the signed-in user. */
const payingLimit = (visit: Visit, { job: { owner } }: Row): Money | undefined =>
  owner ? owner.limit : limitOf(visit);

/** Amount that those who pay for these rows lack. */
export function missingFor(visit: Visit, rows: readonly Row[]): Money {
  let missing = 0;
  for (const theirs of Map.groupBy(rows, ({ job }) => job.sender.user).values()) {
    const total = sumOf(theirs);
    const limit = theirs[0] && payingLimit(visit, theirs[0]);
    missing += Math.max(0, total - (limit ?? total));
  }
  return money(missing);
}

/** Rows that the credit covers, in the order they were sent; a job too dear is passed over for the next. */
export function covered(visit: Visit, rows: readonly Row[]): Row[] {
  const spent = new Map<UserId | undefined, number>();
  return bySending(rows).filter((row) => {
    const price = priceOf(row);
    if (!price) return false;
    const payer = row.job.sender.user;
    const sum = (spent.get(payer) ?? 0) + price.total;
    if (sum > (payingLimit(visit, row) ?? sum)) return false;
    spent.set(payer, sum);
    return true;
  });
}

/** Paper comes out in the order the documents were sent. */
export const bySending = (rows: readonly Row[]): Row[] =>
  rows.toSorted((a, b) => a.job.createdAt - b.job.createdAt || a.job.number - b.job.number);

const changed = (visit: Visit, job: JobId, change: (row: Row) => Row): Visit => ({
  ...visit,
  rows: visit.rows.map((row) => (row.job.id === job ? change(row) : row)),
});

/** Chooses a job's row, or takes the choice back. */
export const toggled = (visit: Visit, job: JobId): Visit =>
  changed(visit, job, (row) => ({ ...row, chosen: !row.chosen }));
/** Chooses exactly the rows for which `chosen` holds. */
export const choosing = (visit: Visit, chosen: (row: Row) => boolean): Visit => ({
  ...visit,
  rows: visit.rows.map((row) => ({ ...row, chosen: chosen(row) })),
});

/** Another way of printing has no price until it is asked for. */
export const withTicket = (visit: Visit, job: JobId, ticket: Ticket): Visit =>
  changed(visit, job, (row) => ({ ...row, ticket, offers: [] }));

/** The rows go to the nearest printer that prints them now, or to the one after theirs. */
export function atNextPrinter(visit: Visit, jobs: readonly JobId[], printers: readonly PrinterName[]): Visit {
  const first = visit.rows.find((row) => jobs.includes(row.job.id));
  const here = printers.indexOf((first && offerOf(first)?.printer) ?? (printers[0] as PrinterName));
  const nearest = first && nearestOf(first);
  const next = nearest?.here ? nearest.printer : printers[(here + 1) % Math.max(1, printers.length)];
  if (next === undefined) return visit;
  const instead =
    first && nearest?.here && !stoppedOf(first) && priceOf(first) ? offerOf(first)?.printer : undefined;
  const moved = ({ instead: _, ...row }: Row): Row => ({ ...row, at: next, ...defined({ instead }) });
  return { ...visit, rows: visit.rows.map((row) => (jobs.includes(row.job.id) ? moved(row) : row)) };
}

/** Number of rows on a page: with more than nine, the ninth key turns it. */
export const pageLength = (visit: Visit): number =>
  visit.rows.length > rowsOnPage ? rowsOnPage - 1 : rowsOnPage;
/** Returns the rows of the list's current page. */
export const shownRows = (visit: Visit): Row[] =>
  visit.rows.slice(visit.from, visit.from + pageLength(visit));
/** Turns to the next page of the list; after the last comes the first. */
export const nextPage = (visit: Visit): Visit => {
  const from = visit.from + pageLength(visit);
  return { ...visit, from: from < visit.rows.length ? from : 0 };
};
