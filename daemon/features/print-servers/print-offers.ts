// Offers a cheaper printer for a long document that a computer is about to print by itself. Its owner takes the offer by printing the document there; until then the computer waits.
import type { PrintServersContext } from "./service.ts";
import type { Call } from "../../http/handler.ts";
import type { printOfferRoutes } from "./routes/print-offers.ts";
import { plainTicket, type Ticket } from "../../domain/document.ts";
import type { JobId, PrinterName } from "../../domain/ids.ts";
import { isHeld, type Job } from "../../domain/job.ts";
import { money, type Money } from "../../domain/money.ts";
import { pricesFor, quote } from "../../domain/price.ts";
import { displayName, type Printer } from "../../domain/printing.ts";
import { isRefusal, refuse } from "../../domain/refusal.ts";
import type { User } from "../../domain/user.ts";
import type { Core } from "../../core.ts";
import { countedUri } from "./print-logs.ts";
import { withCupsOptions } from "./cups-options.ts";

/** Longest wait for a document to be read. A long one takes seconds, and its owner is waiting for paper. */
const readWithinMs = 20_000;
const lookEveryMs = 200;

type OfferRequest = Call<(typeof printOfferRoutes)["POST /api/v1/print-offers"]>;

/** Holds the document at a cheaper printer and tells its owner. The answer is empty if there is nothing to offer. */
export async function offerCheaperPrinter(
  deps: PrintServersContext,
  { query, document, declared, browser }: OfferRequest,
): Promise<{ job?: JobId; printer?: string; saved?: Money }> {
  const { accounting } = deps;
  const printers = accounting.query({ name: "printers" });
  const desk = printers.find(({ uri }) => uri === countedUri(query.server, query.printer));
  const queue =
    desk &&
    accounting.query({ name: "queues" }).find((one) => one.mode === "pull" && one.printers.includes(desk.name));
  const other = printers.find(
    ({ name, uri }) => queue?.printers.includes(name) && !uri.startsWith("counted:"),
  );
  const user = accounting.query({ name: "user-by-name", typed: query.login, present: true });
  const ticket = withCupsOptions({ ...plainTicket, copies: query.copies, sides: query.sides }, query.options);
  if (!desk || !queue || !other || !user || !ticket) return {};
  const source = { mailed: "named", source: "ipp" } as const;
  const sent = await deps.upload({
    user,
    queue,
    title: query.title,
    address: browser.address,
    document,
    declared,
    ...source,
  });
  if (isRefusal(sent)) return {};
  const saved = await savedAt(deps, { sent, desk, other, user, ticket }).catch(async (error: unknown) => {
    await withdraw(deps, sent.id);
    throw error;
  });
  if (saved === undefined || saved <= 0) {
    await withdraw(deps, sent.id);
    return {};
  }
  await offer(deps, { job: sent, desk, other, user, saved });
  return { job: sent.id, printer: displayName(other), saved };
}

/** Says whether a job that waits is none of these offers: the key of a print server may not delete what people sent. */
export function isOther({ accounting }: Core, id: JobId): boolean {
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

/** Difference of the prices; undefined where the document cannot be printed there. */
async function savedAt(
  { accounting, clock, box }: Core,
  { sent, desk, other, user, ticket }: OfferedPrint,
): Promise<Money | undefined> {
  const document = await described({ accounting, clock }, sent.id);
  if (!document?.facts) return undefined;
  // The box is the author of the change: the key of a print server changes no jobs.
  const changed = await accounting.execute({
    name: "change-job",
    by: { kind: "box", name: box },
    job: sent.id,
    ticket,
  });
  if (isRefusal(changed)) return undefined;
  const there = accounting.query({ name: "quote", job: sent.id, printer: other.name });
  const profile = accounting.query({ name: "price", price: desk.price });
  if (isRefusal(there) || !profile) return undefined;
  return money(
    quote(document.facts, ticket, pricesFor(profile, clock.now(), user.groups)).total - there.total,
  );
}

async function described(
  { accounting, clock }: Pick<Core, "accounting" | "clock">,
  id: JobId,
): Promise<Job["document"]> {
  for (
    const until = clock.monotonic() + readWithinMs;
    clock.monotonic() < until;
    await clock.sleep(lookEveryMs)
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

/** Notifies the owner. What they save counts as saved by a cheaper printer once it came out there. */
async function offer({ accounting, box }: Core, { job, desk, other, user, saved }: Offer): Promise<void> {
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

export async function withdraw({ accounting, box }: Core, job: JobId): Promise<void> {
  const waits = accounting.query({ name: "job", id: job });
  if (waits && isHeld(waits))
    await accounting.execute({
      name: "cancel-job",
      by: { kind: "box", name: box },
      job,
      reason: "printed elsewhere",
    });
}

/** `taken`: it prints, or printed, at the other printer. */
export function stateOf({ accounting, books }: Core, id: JobId): "waiting" | "taken" | "declined" {
  const job = accounting.query({ name: "job", id });
  if (job) return isHeld(job) ? "waiting" : "taken";
  const ended = accounting.query({ name: "ended-job", id }) ?? books.endedJob(id);
  return (ended?.impressions ?? 0) > 0 ? "taken" : "declined";
}
