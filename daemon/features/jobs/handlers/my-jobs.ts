// A user's own jobs in the portal: listed with their printers, changed, printed, deleted; and uploads.
import { defined } from "../../../domain/defined.ts";
import { laidOut, layoutOf, type PageLayout, tallyOfCopy, type Ticket } from "../../../domain/document.ts";
import { finishings } from "../../../domain/finishes.ts";
import type { PrinterName, QueueName } from "../../../domain/ids.ts";
import { isShareable } from "../../../domain/delegation.ts";
import { atLeast, isHeld, isUnowned, type Job } from "../../../domain/job.ts";
import { lacking } from "../../../domain/job-field.ts";
import { money } from "../../../domain/money.ts";
import { finishingsOf, type Queue } from "../../../domain/printing.ts";
import { type ChosenPaper, chosenPapers, mediaSize } from "../../../domain/paper.ts";
import { parseRanges, showRanges } from "../../../domain/ranges.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { effectField } from "../../../domain/rule-effect.ts";
import { isSentTwice } from "../../../domain/twice.ts";
import type { User } from "../../../domain/user.ts";
import { mostVisitDocuments } from "../../../domain/visit.ts";
import type { Language } from "../../../words/index.ts";
import type { MyJobView, myJobRoutes } from "../routes/my-jobs.ts";
import { hasChoice } from "../../../domain/unit.ts";
import type { PrinterCondition } from "../../../printing/printers/printer-monitor.ts";
import type { Handlers } from "../../../http/handler.ts";
import { type JobRef, jobId, liveJob, unknownJob } from "../job-refs.ts";
import { canKeep, deleteSoon, isToBeDeleted, keepJob, stopJob } from "../job-stop.ts";
import { jobView } from "../job-view.ts";
import { fieldView } from "./job-fields.ts";
import { isOnSite } from "../../../http/on-site.ts";
import { changeJobOptions, listJobOptions } from "../print-options.ts";
import { isShownNow } from "../../terminals/presence-code.ts";
import { missingOf, printersForJob, standsStill, stateOf } from "../job-printers.ts";
import { printerName } from "../../../http/printer-titles.ts";
import type { JobsContext } from "../service.ts";

export const myJobHandlers: Handlers<typeof myJobRoutes, JobsContext> = {
  "GET /api/v1/me/jobs": async (deps, { me, by, language }) => {
    const conditions = deps.printers.conditions();
    // Newest first, as at a terminal.
    const jobs = deps.accounting
      .ask({ name: "jobs", user: me.id })
      // An administrator's deletion is not theirs to undo.
      .filter((job) => !isToBeDeleted(deps, job) || canKeep(deps, job, by))
      .toReversed();
    return { jobs: jobs.map((job) => myJobView(deps, job, language, conditions)) };
  },

  "GET /api/v1/me/unclaimed": ({ accounting }, { browser }) => ({
    jobs: accounting
      .ask({ name: "jobs" })
      .filter((job) => isHeld(job) && isUnowned(job) && job.sender.address === browser.address)
      .map(({ id, createdAt, document }) => ({
        id,
        createdAt,
        ...(document?.facts ? { impressions: document.facts.pages.length } : {}),
      })),
  }),

  "POST /api/v1/me/unclaimed/{job}": async (deps, { me, params, by, browser, language }) => {
    const job = liveJob(deps, params.job);
    if (!job || job.sender.address !== browser.address) return unknownJob(params.job);
    const sender = {
      strength: "bound",
      user: me.id,
      named: job.sender.named,
      address: browser.address,
    } as const;
    const claimed = await deps.accounting.propose({ name: "claim-job", by, job: job.id, sender });
    return isRefusal(claimed) ? claimed : myJobView(deps, claimed, language, deps.printers.conditions());
  },

  "GET /api/v1/me/quote": async (deps, { me, query }) => {
    const jobs = query.jobs
      .flatMap((ref) => liveJob(deps, ref) ?? [])
      .filter((job) => job.sender.user === me.id && isHeld(job) && !deps.locks.of(job))
      // Jobs print in the order in which they were sent.
      .sort((a, b) => (a.id < b.id ? -1 : 1));
    const conditions = deps.printers.conditions();
    const names = new Set(
      jobs.flatMap((job) => deps.accounting.ask({ name: "queue", queue: job.queue })?.printers ?? []),
    );
    const places = [...names].map((printer) => {
      const quotes = jobs.flatMap((job) => {
        const quote = deps.accounting.ask({ name: "quote", job: job.id, printer });
        return isRefusal(quote)
          ? []
          : [
              {
                id: job.id,
                number: job.number,
                price: quote.total,
                ...effectField(quote),
                ...(jobs.length === 1 ? { lines: [...quote.lines] } : {}),
              },
            ];
      });
      const total = money(quotes.reduce((sum, { price }) => sum + price, 0));
      return {
        printer,
        state: stateOf(conditions, printer),
        total,
        ...missingOf(deps, me.id, total),
        jobs: quotes,
      };
    });
    return {
      places: places
        .filter(({ jobs: some }) => some.length > 0)
        .sort(
          (a, b) =>
            b.jobs.length - a.jobs.length ||
            Number(standsStill(a.state)) - Number(standsStill(b.state)) ||
            a.total - b.total,
        ),
    };
  },

  "GET /api/v1/me/jobs/{job}/picture": (deps, { me, params }) =>
    withMine(deps, me, params.job, async (job) => {
      const body = deps.locks.of(job) ? undefined : await deps.pictures.read(job.id);
      return body ? { name: "first-page.png", type: "image/png", body } : unknownJob(params.job);
    }),

  "PATCH /api/v1/me/jobs/{job}": (deps, { me, params, body, by, language }) =>
    withMine(deps, me, params.job, async (job) => {
      const { activity, agreed, confidential, asSent, fields, options = {}, ...choices } = body;
      const withOptions = changeJobOptions(deps, job, options);
      const changed = isRefusal(withOptions)
        ? withOptions
        : ticketOf({ ...job, ticket: withOptions }, choices);
      if (isRefusal(changed)) return changed;
      const { asSent: before, ...plain } = changed;
      const ticket: Ticket = (asSent ?? before) ? { ...plain, asSent: true } : plain;
      const asked = confidential === undefined ? {} : { confidential };
      const answers = { ...asked, ...defined({ fields, activity }), ...(agreed ? { agreed } : {}) };
      const outcome = await deps.accounting.propose({
        name: "change-job",
        by,
        job: job.id,
        ticket,
        ...answers,
      });
      return isRefusal(outcome) ? outcome : myJobView(deps, outcome, language, deps.printers.conditions());
    }),

  "POST /api/v1/me/jobs/{job}/release": async (deps, { me, params, body, by, id, browser }) => {
    if (!isNear(deps, browser.address, body))
      return refuse("not-at-printer", { name: printerName(deps, body.printer) });
    // The key of a request still finds a job that has ended since; only those of others are unknown here.
    const live = liveJob(deps, params.job);
    const over = live ? undefined : jobId(deps, params.job);
    const job = live ?? (over && deps.accounting.ask({ name: "ended-job", id: over })?.job);
    if (!job || (job.sender.user !== me.id && !isShared(deps, me, job))) return unknownJob(params.job);
    const { printer, instead, effect } = body;
    const reserved = await deps.release({
      id,
      job: job.id,
      printer,
      by,
      shown: money(body.shown),
      ...defined({ instead, effect }),
    });
    if (isRefusal(reserved)) return reserved;
    const amount = reserved.holds.reduce((sum, hold) => sum + hold.amount, 0);
    return { reservation: reserved.id, reserved: amount, impressions: reserved.quote.impressions };
  },

  "POST /api/v1/me/jobs/{job}/unlock": (deps, { me, params, body, by, session }) =>
    withMine(deps, me, params.job, (job) =>
      deps.locks.unlock(
        job.id,
        body.secret,
        by,
        () => deps.accounting.ask({ name: "session", id: session.id }) !== undefined,
      ),
    ),

  "DELETE /api/v1/me/jobs/{job}": (deps, { me, params, query, by, language }) =>
    withMine(deps, me, params.job, ({ id }) =>
      deleteSoon(deps, { job: id, by, reason: "deleted by its owner" }, query.undo, language),
    ),

  "POST /api/v1/me/jobs/{job}/stop": (deps, { me, params, by, language }) =>
    withMine(deps, me, params.job, (job) => stopJob(deps, { job: job.id, by }, language)),

  "POST /api/v1/me/jobs/{job}/keep": (deps, { me, params, by, language }) =>
    withMine(deps, me, params.job, async ({ id }) => {
      const kept = await keepJob(deps, id, by);
      return isRefusal(kept) ? kept : myJobView(deps, kept, language, deps.printers.conditions());
    }),

  "POST /api/v1/me/documents": async (deps, { me, query, document, declared, language, browser }) => {
    const queue = queueFor(deps, me, query.queue);
    if (!queue) return refuse("no-such-thing", { kind: "queue", name: query.queue ?? "" });
    if (
      me.visit !== undefined &&
      deps.accounting.ask({ name: "jobs", user: me.id }).length >= mostVisitDocuments
    )
      return refuse("spool-quota-reached");
    const job = await deps.upload({
      user: me,
      queue,
      title: query.title,
      address: browser.address,
      document,
      declared,
    });
    return isRefusal(job) ? job : myJobView(deps, job, language, deps.printers.conditions());
  },
};

/** Queue that the sender names, or else the usual one. People without an account have one of their own. */
export function queueFor(
  { accounting, visits }: JobsContext,
  me: User,
  name: QueueName | undefined,
): Queue | undefined {
  if (me.visit !== undefined) return visits.queue;
  return accounting.ask(name === undefined ? { name: "default-queue" } : { name: "queue", queue: name });
}

/** Says whether a release comes from the site's network, or from someone who sees the printer's screen. */
const isNear = (
  deps: JobsContext,
  address: string,
  { printer, code }: { readonly printer: PrinterName; readonly code?: string },
): boolean =>
  isOnSite(address) ||
  deps.settings.config.people.printFromAnywhere ||
  (code !== undefined && isShownNow(deps, printer, code));

/** Says whether its owner lets this user release the job. */
const isShared = ({ accounting }: JobsContext, me: User, job: Job): boolean =>
  isShareable(job) &&
  accounting
    .ask({ name: "delegations", user: me.id })
    .some(({ from, to }) => from === job.sender.user && to === me.id);

/** Hides jobs of other users as if they did not exist. */
function withMine<A>(deps: JobsContext, me: User, ref: JobRef, act: (job: Job) => A): A | Refusal {
  const job = liveJob(deps, ref);
  return job?.sender.user === me.id ? act(job) : unknownJob(ref);
}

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

function extrasOf({ accounting }: JobsContext): Pick<MyJobView, "extras"> {
  const fields = accounting.ask({ name: "job-fields" });
  return fields.length === 0 ? {} : { extras: fields.map(fieldView) };
}

/** Questions to its owner: for which of several activities, required fields, and what a rule wants to be confirmed. */
function askedOf({ accounting }: JobsContext, job: Job): Pick<MyJobView, "asked"> {
  const user = job.sender.user && accounting.ask({ name: "user", id: job.sender.user });
  const isAsked = user && user.asksActivity === true && hasChoice(user);
  const own = isAsked
    ? accounting.ask({ name: "activities-of", user: user.id, search: job.activity ?? "", limit: 1 })
        .activities
    : [];
  const isOpen = isAsked && (job.activity === undefined || own[0]?.name !== job.activity);
  const quote = job.agreed ? undefined : accounting.ask({ name: "quote", job: job.id });
  const agree = quote && !isRefusal(quote) ? quote.ruled?.asks : undefined;
  const lacks = lacking(accounting.ask({ name: "job-fields" }), job.fields) !== undefined;
  if (!isOpen && !lacks && agree === undefined) return {};
  const activities = isOpen
    ? accounting.ask({ name: "activities-of", user: user.id, limit: mostChoices }).activities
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
function goesAlone({ accounting }: JobsContext, job: Job): boolean {
  const mode = accounting.ask({ name: "queue", queue: job.queue })?.mode;
  const owner = job.sender.user && accounting.ask({ name: "user", id: job.sender.user });
  const isAutomatic = mode === "tracked" || (mode === "direct" && owner?.release !== "manual");
  return (
    isAutomatic &&
    atLeast(job.sender.strength, "bound") &&
    !isSentTwice(job) &&
    job.document?.problem === undefined
  );
}

function finishingIn(
  { accounting }: JobsContext,
  { queue, ticket }: Job,
): Pick<MyJobView, "finishing" | "finishings"> {
  const { finishing = "none" } = ticket;
  const printers = accounting.ask({ name: "queue", queue })?.printers ?? [];
  const able = finishingsOf(
    printers.map((printer) => accounting.ask({ name: "printer", printer })?.capabilities),
  );
  return { finishing, finishings: finishings.filter((each) => each === finishing || able.includes(each)) };
}

function paperIn({ accounting }: JobsContext, { queue, ticket }: Job): Pick<MyJobView, "paper" | "papers"> {
  const size = mediaSize(ticket.media);
  const paper = size === undefined ? "own" : size in chosenPapers ? (size as ChosenPaper) : "other";
  const printers = accounting.ask({ name: "queue", queue })?.printers ?? [];
  const there = new Set(
    printers
      .flatMap((printer) => accounting.ask({ name: "printer", printer })?.capabilities?.media ?? [])
      .map((media) => mediaSize(media)),
  );
  const able = (Object.keys(chosenPapers) as ChosenPaper[]).filter(
    (each) => there.has(each) || each === paper,
  );
  return { paper, papers: ["own", ...able, ...(paper === "other" ? (["other"] as const) : [])] };
}

/** Ticket with the user's changes; page ranges are typed, and some of the pages must exist. */
function ticketOf(
  { ticket, document }: Job,
  {
    pages,
    layout,
    paper,
    ...change
  }: Partial<Pick<Ticket, "copies" | "color" | "sides" | "finishing">> & {
    pages?: string;
    layout?: PageLayout;
    paper?: "own" | ChosenPaper;
  },
): Ticket | Refusal {
  const changed = { ...onPaper(ticket, paper), ...change };
  const { pageRanges, ...rest } = layout === undefined ? changed : laidOut(changed, layout);
  if (pages === undefined) return pageRanges ? { ...rest, pageRanges } : rest;
  const ranges = parseRanges(pages);
  if (!ranges) return refuse("bad-input", { field: "pages", detail: "page-list" });
  const last = document?.facts?.pages.length ?? Number.MAX_SAFE_INTEGER;
  if (ranges.length === 0) return rest;
  return ranges.some(([from]) => from <= last)
    ? { ...rest, pageRanges: ranges }
    : refuse("bad-input", { field: "pages", detail: "too-big", n: last });
}

function onPaper(ticket: Ticket, paper: "own" | ChosenPaper | undefined): Ticket {
  if (paper === undefined) return ticket;
  const { media: _, ...rest } = ticket;
  return paper === "own" ? rest : { ...rest, media: chosenPapers[paper] };
}
