// A job as its owner sees it in the portal.
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import { layoutOf, tallyOfCopy } from "../../domain/document.ts";
import { finishings } from "../../domain/finishes.ts";
import { atLeast, isHeld, type Job } from "../../domain/job.ts";
import { lacking } from "../../domain/job-field.ts";
import { finishingsOf } from "../../domain/printing.ts";
import { type ChosenPaper, chosenPapers, mediaSize } from "../../domain/paper.ts";
import { showRanges } from "../../domain/ranges.ts";
import { isRefusal } from "../../domain/refusal.ts";
import { isSentTwice } from "../../domain/twice.ts";
import type { Language } from "../../words/index.ts";
import type { MyJobView } from "./routes/my-jobs.ts";
import { hasChoice } from "../../domain/unit.ts";
import type { PrinterCondition } from "../../printing/printers/printer-monitor.ts";
import { fieldView, jobView } from "./job-view.ts";
import { listJobOptions } from "./print-options.ts";
import { printersForJob } from "./job-printers.ts";
import type { JobsContext } from "./service.ts";

/** A job as its owner sees it in the portal: its options and, while it is held, its printers with their prices. */
export function myJobView(
  deps: JobsContext,
  job: Job,
  language: Language,
  conditions: readonly PrinterCondition[],
): MyJobView {
  const facts = job.document?.facts;
  const lock = deps.locks.of(job);
  const inks = facts ? tallyOfCopy(facts, { ...job.ticket, color: "auto" }) : [];
  return {
    ...jobView(deps, job, language),
    places: isHeld(job) && facts ? printersForJob(deps, job, language, conditions) : [],
    color: job.ticket.color,
    sides: job.ticket.sides,
    layout: layoutOf(job.ticket),
    ...finishingIn(deps, job),
    options: listJobOptions(deps, job),
    ...paperIn(deps, job),
    ...defined({ activity: job.activity, order: job.order }),
    ...(isHeld(job) ? extrasOf(deps) : {}),
    ...(isHeld(job) && facts ? askedOf(deps, job) : {}),
    ...(isHeld(job) && !lock && deps.pictures.has(job.id) ? { picture: true as const } : {}),
    colored: inks.some(({ color, count }) => color && count > 0),
    pages: showRanges(job.ticket.pageRanges),
    ...(isHeld(job) && isSentTwice(job) ? { sentTwice: true as const } : {}),
    ...(isHeld(job) && job.holdUntil && !lock && goesAlone(deps, job) ? { later: job.holdUntil } : {}),
    ...(isHeld(job) && lock ? { lock } : {}),
    ...(job.confidential ? { confidential: true as const } : {}),
    ...(facts ? { documentPages: facts.pages.length } : {}),
  };
}

/** Activities beside a job; others are searched. */
const mostChoices = 50;

function extrasOf({ accounting }: Core): Pick<MyJobView, "extras"> {
  const fields = accounting.query({ name: "job-fields" });
  return fields.length === 0 ? {} : { extras: fields.map(fieldView) };
}

/** Questions to its owner: for which of several activities, required fields, and what a rule wants to be confirmed. */
function askedOf({ accounting }: Core, job: Job): Pick<MyJobView, "asked"> {
  const user = job.sender.user && accounting.query({ name: "user", id: job.sender.user });
  const isAsked = user && user.asksActivity === true && hasChoice(user);
  const own = isAsked
    ? accounting.query({ name: "activities-of", user: user.id, search: job.activity ?? "", limit: 1 })
        .activities
    : [];
  const isOpen = isAsked && (job.activity === undefined || own[0]?.name !== job.activity);
  const quote = job.agreed ? undefined : accounting.query({ name: "quote", job: job.id });
  const agree = quote && !isRefusal(quote) ? quote.ruled?.asks : undefined;
  const lacks = lacking(accounting.query({ name: "job-fields" }), job.fields) !== undefined;
  if (!isOpen && !lacks && agree === undefined) return {};
  const activities = isOpen
    ? accounting.query({ name: "activities-of", user: user.id, limit: mostChoices }).activities
    : [];
  return {
    asked: {
      ...(isOpen ? { activities: activities.map(({ name }) => name) } : {}),
      ...defined({ agree }),
      ...(lacks ? { fields: true as const } : {}),
    },
  };
}

/** Once its time is there: not where a card prints by now, nor what waits for a word of its owner. */
function goesAlone({ accounting }: Core, job: Job): boolean {
  const mode = accounting.query({ name: "queue", queue: job.queue })?.mode;
  const owner = job.sender.user && accounting.query({ name: "user", id: job.sender.user });
  const isAutomatic = mode === "tracked" || (mode === "direct" && owner?.release !== "manual");
  return (
    isAutomatic &&
    atLeast(job.sender.strength, "bound") &&
    !isSentTwice(job) &&
    job.document?.problem === undefined
  );
}

function finishingIn(
  { accounting }: Core,
  { queue, ticket }: Job,
): Pick<MyJobView, "finishing" | "finishings"> {
  const { finishing = "none" } = ticket;
  const printers = accounting.query({ name: "queue", queue })?.printers ?? [];
  const able = finishingsOf(
    printers.map((printer) => accounting.query({ name: "printer", printer })?.capabilities),
  );
  return { finishing, finishings: finishings.filter((each) => each === finishing || able.includes(each)) };
}

function paperIn({ accounting }: Core, { queue, ticket }: Job): Pick<MyJobView, "paper" | "papers"> {
  const size = mediaSize(ticket.media);
  const paper = size === undefined ? "own" : size in chosenPapers ? (size as ChosenPaper) : "other";
  const printers = accounting.query({ name: "queue", queue })?.printers ?? [];
  const there = new Set(
    printers
      .flatMap((printer) => accounting.query({ name: "printer", printer })?.capabilities?.media ?? [])
      .map((media) => mediaSize(media)),
  );
  const able = (Object.keys(chosenPapers) as ChosenPaper[]).filter(
    (each) => there.has(each) || each === paper,
  );
  return { paper, papers: ["own", ...able, ...(paper === "other" ? (["other"] as const) : [])] };
}
