// A person's timeline: what waits and prints now, then what the ledger says, each with its reason and the act that mends it.
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import { type JobId, userAccount } from "../../domain/ids.ts";
import { isHeld, type Job, unexplained } from "../../domain/job.ts";
import {
  type Actor,
  type AttemptRow,
  endOfJob,
  type JobRow,
  type MoneyRow,
  stopperOf,
} from "../../domain/ledger.ts";
import type { User } from "../../domain/user.ts";
import { type Language, say } from "../../words/index.ts";
import { formatMoney } from "../../words/format.ts";
import { reviewSentence, stoppedSentence } from "../../words/reasons.ts";
import { sentence } from "../../words/refusals.ts";
import type { TimelineEntry } from "../../http/schemas/timeline.ts";
import { moneyOf, reasonOf } from "../credit/index.ts";
import type { TimelineQuery, TimelineRow } from "../../books/index.ts";
import { boxOf, isToBeDeleted, jobView } from "../jobs/index.ts";
import type { ReportsContext } from "./service.ts";

/** Reads one page of a person's timeline. The first page also has the jobs that wait or print now. */
export async function readTimeline(
  deps: ReportsContext,
  user: User,
  query: Omit<TimelineQuery, "user">,
  language: Language,
) {
  const { limit, ...asked } = query;
  const rows = await deps.books.timeline({ ...asked, user: user.id, limit: limit + 1 }); // one more than asked tells of a next page
  const page = rows.slice(0, limit);
  const last = page.at(-1);
  const live = query.before === undefined ? liveEntries(deps, user, query, language) : [];
  const told = page.map((row) => entryOf(deps, user, row, language));
  return {
    login: user.login,
    name: user.name,
    entries: [...live, ...told].sort((a, b) => b.at - a.at),
    ...(rows.length > limit && last ? { next: last.seq } : {}),
  };
}

type TimelineFilter = Pick<TimelineQuery, "from" | "to" | "state" | "printer">;

function liveEntries(
  deps: ReportsContext,
  user: User,
  { from = 0, to = Number.MAX_SAFE_INTEGER, state, printer }: TimelineFilter,
  language: Language,
) {
  return deps.accounting
    .query({ name: "jobs", user: user.id })
    .filter(({ createdAt }) => createdAt >= from && createdAt < to)
    .filter(
      (job) =>
        printer === undefined ||
        job.printer === printer ||
        (isHeld(job) && printersOf(deps, job).includes(printer)),
    )
    .map((job) => liveEntry(deps, user, job, language))
    .filter((entry) => state === undefined || entry.state === state);
}

/** Settings that can refuse a print: changing them mends it. */
const settingBehind: Readonly<Record<string, TimelineEntry["remedy"]>> = {
  "quota-reached": "quota",
  "right-missing": "right",
  "rule-refuses": "rule",
  "printer-closed": "hours",
  "queue-closed": "queue",
  "queue-paused": "queue",
};

const printersOf = ({ accounting }: Core, { queue }: Job): readonly string[] =>
  accounting.query({ name: "queue", queue })?.printers ?? [];

const numbered = (deps: Core, { number, spoolBox }: Pick<Job, "number" | "spoolBox">): string =>
  [number, boxOf(deps, spoolBox).box].filter((part) => part !== undefined).join("@");

function liveEntry(deps: ReportsContext, user: User, job: Job, language: Language): TimelineEntry {
  const { price, impressions, sentence: why, problem, state } = jobView(deps, job, language);
  const about = { id: job.id, at: job.createdAt, job: job.id, number: numbered(deps, job), title: job.title };
  const costs = defined({ price, impressions });
  const told = why === undefined ? {} : { sentence: why };
  if (!isHeld(job)) {
    const at = job.printer === undefined ? {} : { printer: job.printer };
    return {
      ...about,
      ...at,
      ...costs,
      ...told,
      state: state === "processing-stopped" ? "stopped" : "printing",
      remedy: "stop",
    };
  }
  if (isToBeDeleted(deps, job)) return { ...about, ...costs, state: "deleted", remedy: "keep" };
  const helps =
    problem !== undefined ? settingBehind[problem] : price === undefined ? undefined : ("release" as const);
  const lacks = missing(deps, user, price);
  const lacking =
    lacks > 0
      ? { missing: lacks, sentence: lackSentence(deps, language, lacks), remedy: "credit" as const }
      : told;
  return {
    ...about,
    ...costs,
    state: "waiting",
    ...defined({ remedy: helps }),
    ...lacking,
  };
}

const lackSentence = ({ currency }: Core, language: Language, amount: number): string =>
  say(language, "timeline.missing", { missing: formatMoney(language, amount as never, currency) });

/** Amount by which a price exceeds the credit now. */
function missing({ accounting }: Core, user: User, price = 0): number {
  const userCredit = accounting.query({ name: "user-credit", user: user.id });
  return userCredit?.limited ? Math.max(0, price - userCredit.spendable) : 0;
}

function entryOf(deps: ReportsContext, user: User, { row }: TimelineRow, language: Language): TimelineEntry {
  if (row.kind === "job") return endedEntry(deps, user, row, language);
  return row.kind === "attempt" ? attemptEntry(deps, user, row, language) : moneyEntry(user, row, language);
}

/** Name of the actor, unless it was the user or the box. Rows of attempts do not name their user. */
const others = (user: User, { kind, name }: Actor): Pick<TimelineEntry, "by"> =>
  kind === "box" || name === user.login || name === "" ? {} : { by: name };

function endedEntry(deps: Core, user: User, row: JobRow, language: Language): TimelineEntry {
  const { id, at, job, title, printer, service, impressions, expected, charged, reason, review } = row;
  const state = endOfJob(row);
  // Names the person who printed it for its owner, unless it was stopped.
  const releaser = row.by.kind === "user" ? row.by : undefined;
  const by = state === "deleted" ? row.by : (stopperOf(row) ?? releaser);
  const isOver = impressions > 0;
  const spared =
    !isOver && expected !== undefined ? say(language, "timeline.spared", { n: expected }) : undefined;
  const given =
    state === "deleted" && reason !== unexplained && by?.kind === "operator"
      ? reason
      : stoppedSentence(language, reason);
  const why = [review && reviewSentence(language, review), given, state === "expired" ? spared : undefined]
    .filter(Boolean)
    .join(" · ");
  return {
    id,
    at,
    state,
    job,
    number: numbered(deps, row),
    title,
    ...(by ? others(user, by) : {}),
    ...defined({ printer, service: service === "print" ? undefined : service }),
    ...(isOver ? { impressions, price: charged } : {}),
    ...(why === "" ? {} : { sentence: why }),
    ...(moneyOf(deps, row).refundablePages === undefined ? {} : { remedy: "refund" }),
  };
}

/** Entry of an attempt. Its title comes from the job, or from the row of its end. */
function attemptEntry(deps: ReportsContext, user: User, row: AttemptRow, language: Language): TimelineEntry {
  const { id, at, job: about, printer, refusal, reason } = row;
  const job = about && deps.accounting.query({ name: "job", id: about });
  const of = job ?? (about && deps.books.endedJob(about as JobId));
  const lacked = Number(refusal?.with?.["missing"] ?? 0);
  const why =
    refusal?.refused === "account-limit-reached" && lacked > 0
      ? lackSentence(deps, language, lacked)
      : refusal
        ? sentence(language, refusal, deps.currency)
        : stoppedSentence(language, reason);
  const now = job && isHeld(job) ? liveEntry(deps, user, job, language) : undefined;
  // Nothing is left to mend once the job ended.
  const setting = refusal && (now || about === undefined) ? settingBehind[refusal.refused] : undefined;
  const remedy = now?.missing === undefined ? (setting ?? now?.remedy) : now.remedy;
  return {
    id,
    at,
    state: refusal ? "refused" : "stopped",
    ...others(user, row.by),
    ...(of && about ? { job: about, number: numbered(deps, of), title: of.title } : {}),
    ...defined({ printer }),
    ...(why === "" ? {} : { sentence: why }),
    ...defined({ missing: now?.missing, remedy }),
  };
}

function moneyEntry(user: User, row: MoneyRow, language: Language): TimelineEntry {
  const { id, at, kind, legs, by, job } = row;
  const amount = legs.find(({ account }) => account === userAccount(user.id))?.amount ?? 0;
  return {
    id,
    at,
    state: kind === "charge" || (kind === "top-up" && amount < 0) ? "adjustment" : kind,
    amount,
    ...others(user, by),
    ...defined({ job, sentence: reasonOf(language, row) }),
  };
}
