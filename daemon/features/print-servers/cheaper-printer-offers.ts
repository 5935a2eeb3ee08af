// Offers a cheaper printer for a long document that a computer is about to print directly. The document's
// owner accepts by releasing the job at the cheaper printer. The computer waits for that decision.

import type { Core } from "#core.ts";
import type { JobId, PrinterName } from "#domain/ids.ts";
import { quoteDocument } from "#domain/jobs/charges/price.ts";
import { plainTicket, type Ticket } from "#domain/jobs/document.ts";
import { isHeld, type Job } from "#domain/jobs/job.ts";
import { listPriceOf } from "#domain/limits/offered-pages.ts";
import { type Money, money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import { displayName, type Printer } from "#domain/printers/printing.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import { identifySender } from "#printing/jobs/job-sender.ts";
import { withCupsOptions } from "./cups-options.ts";
import { countedUri } from "./print-log-import.ts";
import type { printOfferRoutes } from "./routes/print-offers.ts";
import type { PrintServersContext } from "./service.ts";

/** Time limit for analysing the document. A long one takes seconds, and its owner is waiting. */
const analysisTimeoutMs = 20_000;
const pollIntervalMs = 200;

type OfferRequest = Call<(typeof printOfferRoutes)["POST /api/v1/print-offers"]>;

/**
 * Holds the document at a cheaper printer and tells its owner. The answer is empty if there is nothing to
 * offer.
 */
export async function offerCheaperPrinter(
  context: PrintServersContext,
  { query, document, declared, browser }: OfferRequest,
): Promise<{ job?: JobId; printer?: string; saved?: Money }> {
  const { accounting } = context;
  const printers = accounting.query({ name: "printers" });
  const desk = printers.find(({ uri }) => uri === countedUri(query.server, query.printer));
  const queue =
    desk &&
    accounting
      .query({ name: "queues" })
      .find((one) => one.mode === "pull" && one.printers.includes(desk.name));
  const other = printers.find(
    ({ name, uri }) => queue?.printers.includes(name) && !uri.startsWith("counted:"),
  );
  const sender = identifySender(
    { way: "print-server", named: query.login, address: browser.address },
    accounting,
  );
  const user = sender.user && accounting.query({ name: "user", id: sender.user });
  const ticket = withCupsOptions({ ...plainTicket, copies: query.copies, sides: query.sides }, query.options);
  if (!desk || !queue || !other || !user || !ticket) return {};
  const sent = await context.upload({
    user,
    queue,
    title: query.title,
    address: browser.address,
    document,
    declared,
    sender,
    source: "ipp",
  });
  if (isRefusal(sent)) return {};
  const saved = await computeSaving(context, { sent, desk, other, user, ticket }).catch(
    async (error: unknown) => {
      await withdrawOffer(context, sent.id);
      throw error;
    },
  );
  if (saved === undefined || saved <= 0) {
    await withdrawOffer(context, sent.id);
    return {};
  }
  await sendOffer(context, { job: sent, desk, other, user, saved });
  return { job: sent.id, printer: displayName(other), saved };
}

/**
 * Says whether a job that has not ended is an ordinary job, as opposed to a copy held only to offer its owner
 * a cheaper printer. This matters because a print server's API key must not be able to delete ordinary jobs.
 */
export function isOrdinaryJob({ accounting }: Core, id: JobId): boolean {
  const job = accounting.query({ name: "job", id });
  const desk = job?.turnedAway && accounting.query({ name: "printer", printer: job.turnedAway });
  return job !== undefined && !desk?.uri.startsWith("counted:");
}

interface OfferedPrint {
  readonly sent: Job;
  readonly desk: Printer;
  readonly other: Printer;
  readonly user: User;
  readonly ticket: Ticket;
}

/** Returns how much cheaper the other printer is, or undefined if it cannot print the document. */
async function computeSaving(
  { accounting, clock, box }: Core,
  { sent, desk, other, user, ticket }: OfferedPrint,
): Promise<Money | undefined> {
  const document = await waitForAnalysis({ accounting, clock }, sent.id);
  if (!document?.facts) return undefined;
  // Act as the box, because a print server's API key may not change jobs.
  const changed = await accounting.execute({
    name: "change-job",
    by: { kind: "box", name: box },
    job: sent.id,
    ticket,
  });
  if (isRefusal(changed)) return undefined;
  const otherQuote = accounting.query({ name: "quote", job: sent.id, printer: other.name });
  if (isRefusal(otherQuote)) return undefined;
  const prices = accounting.query({ name: "prices-at", printer: desk, payer: user });
  return money(quoteDocument(document.facts, ticket, prices).total - listPriceOf(otherQuote));
}

async function waitForAnalysis(
  { accounting, clock }: Pick<Core, "accounting" | "clock">,
  id: JobId,
): Promise<Job["document"]> {
  for (
    const until = clock.monotonic() + analysisTimeoutMs;
    clock.monotonic() < until;
    await clock.sleep(pollIntervalMs)
  ) {
    const document = accounting.query({ name: "job", id })?.document;
    if (document?.facts || document?.problem) return document;
  }
  return undefined;
}

interface Offer {
  readonly job: Job;
  readonly desk: Printer;
  readonly other: Printer;
  readonly user: User;
  readonly saved: Money;
}

/**
 * Tells the document's owner that a cheaper printer is on offer. Once the job prints on the cheaper printer,
 * the difference in price is reported as a saving.
 */
async function sendOffer({ accounting, box }: Core, { job, desk, other, user, saved }: Offer): Promise<void> {
  const by = { kind: "box", name: box } as const;
  const refusal = refuse("rule-redirects", { name: displayName(other), saved });
  await accounting.execute({
    name: "record-refusal",
    by,
    job: job.id,
    printer: desk.name as PrinterName,
    refusal,
  });
  await accounting.execute({
    name: "tell-refusal",
    by,
    user: user.id,
    title: job.title,
    refusal,
    job: job.id,
    strength: "named",
  });
}

export async function withdrawOffer({ accounting, box }: Core, job: JobId): Promise<void> {
  const liveJob = accounting.query({ name: "job", id: job });
  if (liveJob && isHeld(liveJob))
    await accounting.execute({
      name: "cancel-job",
      by: { kind: "box", name: box },
      job,
      reason: "printed elsewhere",
    });
}

/** Returns an offer's state. `taken` means that the job is printing or has printed on the cheaper printer. */
export function offerStateOf({ accounting, books }: Core, id: JobId): "waiting" | "taken" | "declined" {
  const job = accounting.query({ name: "job", id });
  if (job) return isHeld(job) ? "waiting" : "taken";
  const ended = accounting.query({ name: "ended-job", id }) ?? books.endedJob(id);
  return (ended?.impressions ?? 0) > 0 ? "taken" : "declined";
}
