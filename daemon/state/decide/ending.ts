// Ends a job: its record leaves the state, and one row of the ledger stays for ever.
import { defined } from "../../domain/defined.ts";
import { copiesOf, impressionsInCopy, type SizeClass } from "../../domain/document.ts";
import type { DriverOption } from "../../domain/driver-file.ts";
import { type CommandId, type JobId, type ReservationId, rowId } from "../../domain/ids.ts";
import { atLeast, type Job, unexplained } from "../../domain/job.ts";
import type { Actor, JobReport, JobRow, Row } from "../../domain/ledger.ts";
import { money } from "../../domain/money.ts";
import { isPool } from "../../domain/pool.ts";
import { type PriceLine, pricesFor, quote } from "../../domain/price.ts";
import { displayName } from "../../domain/printing.ts";
import type { Attribution } from "../../domain/quota-usage.ts";
import type { Savings } from "../../domain/saving.ts";
import type { User } from "../../domain/user.ts";
import { activityOf } from "../activities.ts";
import { keys } from "../keys.ts";
import { attemptsSince, levelOf, reportedFrom } from "../levels.ts";
import type { View } from "../view.ts";
import { forgetWait, tell, tellSurely } from "./notifications.ts";
import { endOrderOf } from "./print-room-holds.ts";
import type { EarlierRows } from "./repeat.ts";

export interface Ending {
  /** Prices of what came out, by paper size and colour. */
  readonly lines?: readonly PriceLine[];
  /** Savings of what came out. */
  readonly savings?: Savings;
  /** Options of its driver that the print did not have. */
  readonly lost?: readonly DriverOption[];
  /** Department and activity that were checked when it was released. Absent: they are checked now. */
  readonly attribution?: Attribution;
  readonly job: Job;
  readonly ended: JobRow["ended"];
  readonly by: Actor;
  readonly reason?: string;
  /** Its owner is not notified: it was printed elsewhere, perhaps long ago. */
  readonly isSilent?: boolean;
  /** Printed pages and their price; absent when nothing was printed. */
  readonly printed?: Pick<
    JobRow,
    | "printer"
    | "impressions"
    | "impressionsColor"
    | "expected"
    | "sheets"
    | "blankBacks"
    | "uncounted"
    | "lockedPrint"
    | "coverSheetAt"
    | "charged"
    | "price"
    | "refunded"
    | "evidence"
    | "stopper"
    | "verified"
    | "review"
    | "reservation"
    | "counted"
  >;
}

/** Deletes a job with its resolve keys, and appends the row that says how it ended. */
export function endJob(view: View, ending: Ending): void {
  const { job, ended, by, reason, printed } = ending;
  const owner = job.sender.user === undefined ? undefined : view.get(keys.user(job.sender.user));
  const { department, activity } = ending.attribution ?? unitsOfJob(view, job);
  view.delete(keys.job(job.id));
  for (const over of job.resolved) view.delete(keys.resolve(over));
  view.append(endOf(job.id), {
    kind: "job",
    job: job.id,
    number: job.number,
    spoolBox: job.spoolBox,
    queue: job.queue,
    named: job.sender.named,
    strength: job.sender.strength,
    // Title for the owner's history only: without an owner or an account, or where nothing came out, the ledger keeps none.
    title: owner && owner.visit === undefined && printed && printed.impressions > 0 ? job.title : "",
    ended,
    by,
    impressions: 0,
    impressionsColor: 0,
    sheets: 0,
    charged: money(0),
    ...(printed ? {} : spared(job)),
    ...(owner ? { user: owner.id, login: owner.login } : {}),
    ...defined({
      activity,
      namedActivity: activity === undefined ? job.activity : undefined,
      fields: job.fields,
      reason,
    }),
    ...printed,
    ...(levelOf(view.get(keys.meta)) >= reportedFrom
      ? { report: { ...defined({ department }), ...reportOf(view, owner, ending) } }
      : {}),
  });
  if (owner) forgetWait(view, owner.id, job.id);
  if (job.order !== undefined && !printed) endOrderOf(view, job);
  // The print room tells of its orders.
  if (owner && job.order === undefined && !ending.isSilent) tellEnd(view, owner, ending);
}

/** Department of a job's owner, and the job's activity if that person has it. A name that nothing proves chooses no activity of a tracked queue. */
export function unitsOfJob(view: View, { sender, queue, activity }: Job): Attribution {
  const owner = sender.user === undefined ? undefined : view.get(keys.user(sender.user));
  if (!owner) return {};
  const mode = view.get(keys.queue(queue))?.mode ?? "tracked";
  const isCharged = mode !== "tracked" || atLeast(sender.strength, "bound");
  return defined({
    department: owner.department,
    activity: isCharged ? activityOf(view, owner, activity) : undefined,
  });
}

function reportOf(view: View, owner: User | undefined, ending: Ending): JobReport {
  const { lines = [], printed: { impressions, sheets } = { impressions: 0, sheets: 0 } } = ending;
  const { document, source } = ending.job;
  const saved =
    ending.printed || ending.ended !== "canceled" ? ending.savings : notReleased(view, owner, ending.job);
  const sides: Partial<Record<SizeClass, [number, number]>> = {};
  for (const { size, color, impressions: count } of lines) {
    if (count === 0) continue; // a line of paper or staples
    const [mono, colored] = sides[size] ?? [0, 0];
    sides[size] = color ? [mono, colored + count] : [mono + count, colored];
  }
  return {
    groups: owner?.groups ?? [],
    ...(owner?.visit === undefined ? {} : { visit: true }),
    ...(document ? { format: document.format } : {}),
    ...defined({ source }),
    sides,
    twoSided: Math.max(0, impressions - sheets),
    ...(saved && Object.keys(saved).length > 0 ? { saved } : {}),
  };
}

/** Paper and price of a document that was never released, at the first printer of its queue. */
function notReleased(
  view: View,
  owner: User | undefined,
  { queue, document, ticket }: Job,
): Savings | undefined {
  const first = view.get(keys.queue(queue))?.printers[0];
  const printer = first && view.get(keys.printer(first));
  const profile = printer && view.get(keys.price(printer.price));
  if (!document?.facts || !profile) return undefined;
  const { total, impressions, sheets } = quote(
    document.facts,
    ticket,
    pricesFor(profile, view.at, owner?.groups),
  );
  return impressions === 0 ? undefined : { "not-released": { amount: total, sides: impressions, sheets } };
}

/** Notifies the owner: what came out and its price, that the job expired, or that an administrator deleted it. Own deletions are no news. */
function tellEnd(view: View, owner: User, { job, ended, by, reason, printed, lost }: Ending): void {
  const { id, title } = job;
  if (printed && printed.impressions > 0) {
    const { impressions, charged: amount, refunded } = printed;
    const printer = printed.printer && view.get(keys.printer(printed.printer));
    const at = printer ? { printer: displayName(printer) } : {};
    // At a pool the box chose the printer: without this message its owner would have to search.
    const queue = view.get(keys.queue(job.queue));
    const wasChosen = by.kind === "box" && queue !== undefined && isPool(queue);
    // Without a card nobody has read beforehand what the conversion loses.
    const loss = by.kind === "box" && lost ? { facts: { lost: lost.join(" ") } } : undefined;
    const notify = wasChosen || loss ? tellSurely : tell;
    if (refunded === undefined)
      notify(view, owner, "printed", { id: `${id} printed`, title, ...at, impressions, amount, ...loss });
    else
      notify(view, owner, "refunded", {
        id: `${id} refunded`,
        title,
        ...(wasChosen ? at : {}),
        impressions,
        amount,
        refunded,
      });
  } else if (ended === "canceled" && reason === "retention") {
    const sheets = notReleased(view, owner, job)?.["not-released"]?.sheets;
    tell(view, owner, "expired", { id: `${id} expired`, title, ...(sheets ? { facts: { sheets } } : {}) });
  } else if (
    ended === "canceled" &&
    by.kind === "operator" &&
    by.name !== owner.login &&
    levelOf(view.get(keys.meta)) >= attemptsSince
  )
    tellSurely(view, owner, "expired", {
      id: `${id} deleted`,
      title,
      facts: { reason: reason ?? unexplained },
    });
}

/** Number of impressions that an unprinted document would have had. */
function spared({ document, ticket }: Job): Pick<JobRow, "expected"> {
  const facts = document?.facts;
  return facts ? { expected: impressionsInCopy(facts, ticket) * copiesOf(facts, ticket) } : {};
}

/** Finds the row of a job's end: in the outbox until it is in the ledger. */
export function endingOf(view: View, job: JobId, past: EarlierRows): JobRow | undefined {
  const act = endOf(job);
  const rows: readonly (Row | undefined)[] = [view.get(keys.row(rowId(act, 0))), ...past(act)];
  return rows.find((row): row is JobRow => row?.kind === "job");
}

/** Says whether a row records the end of a job; with `by`, its end by this release. */
export function hasEnded(view: View, job: JobId, past: EarlierRows, by?: ReservationId): boolean {
  const row = endingOf(view, job, past);
  return row !== undefined && (by === undefined || row.reservation === by);
}

/** Id of the act that ends a job: it leaves one row, in the outbox until it is in the ledger for ever. */
export const endOf = (job: JobId): CommandId => `job.${job}` as CommandId;
