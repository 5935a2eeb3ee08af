// Decides whether a job may be printed at a printer, who pays, and how much. The price that is shown and the reservation use the same
// checks in the same order, which is the precedence of refusals.
import type { Engine } from "../../domain/conversion.ts";
import { defined } from "../../domain/defined.ts";
import { type DocumentFormat, type PackedFacts, printedAs, type Ticket } from "../../domain/document.ts";
import type { PrinterName } from "../../domain/ids.ts";
import { atLeast, type Job } from "../../domain/job.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { Money } from "../../domain/money.ts";
import type { OriginalPlan } from "../../domain/original.ts";
import { type OwnPrices, pricesFor, type Quote, quote } from "../../domain/price.ts";
import { optionFeatures } from "../../domain/print-options.ts";
import { displayName, type Feature, isPaused, type Printer, type Queue } from "../../domain/printing.ts";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { judgeRight, keepsColor } from "../../domain/right.ts";
import { savingsOf } from "../../domain/rule-trial.ts";
import type { RuleOutcome } from "../../domain/rule.ts";
import { isPresent, type User } from "../../domain/user.ts";
import { activityOf } from "../activities.ts";
import { keys } from "../keys.ts";
import type { View } from "../view.ts";
import { mayReleaseAsUser } from "./delegations.ts";
import { ticketProblem } from "./jobs.ts";
import { mayRuleChange, unchangeable, wayInQuote, waysOf } from "./originals.ts";
import { applyRules, refusesPrint, ruledQuote } from "./rules.ts";

export interface PricedJob {
  /** Ticket as it can be printed there: a printer without colour prints, and charges, black. */
  readonly ticket: Ticket;
  readonly facts: PackedFacts;
  /** Present where the printer gets the original. */
  readonly original?: OriginalPlan;
  readonly profile: OwnPrices;
  readonly quote: Quote;
  readonly queue: Queue;
  /** undefined: recorded, without a charge (tracked only). */
  readonly payer?: User;
  /** Activity that it counts for. */
  readonly activity?: string;
}

type Reads = Pick<View, "get" | "at">;

/** Checks and prices the release of a job at one printer, without writing anything. */
export function priceRelease(
  view: Reads,
  job: Job,
  printerName: PrinterName,
  wanted: Ticket,
  engines: readonly Engine[] = [],
): PricedJob | Refusal {
  view.get(keys.config); // every price, queue and printer below depends on this one counter
  const queue = view.get(keys.queue(job.queue));
  if (!queue) return refuse("no-such-thing", { kind: "queue", name: job.queue });
  if (isPaused(queue, job)) return refuse("queue-paused", { name: queue.name });
  const payer = payerOf(view, job, queue);
  if (payer && "refused" in payer) return payer;
  if (!job.document) return refuse("job-not-possible");
  const { facts, format } = job.document;
  if (!facts) return refuse(job.document.problem ?? "job-not-possible");
  const problem = ticketProblem(wanted);
  if (problem) return problem;
  const printer = view.get(keys.printer(printerName));
  if (!printer) return refuse("no-such-thing", { kind: "printer", name: printerName });
  if (!queue.printers.includes(printerName)) return refuse("printer-not-compatible", { name: printerName });
  const profile = view.get(keys.price(printer.price));
  if (!profile) return refuse("no-such-thing", { kind: "price", name: printer.price });
  const prices = freeFor(view, payer, printer) ?? pricesFor(profile, view.at, payer?.groups);
  const ways = waysOf(view, { job, format, facts, queue, engines });
  const waysTo = (ticket: Ticket, at: Printer = printer): ReturnType<typeof ways> => ways(ticket, at);
  const priced = (ticket: Ticket): Quote => {
    const way = waysTo(ticket);
    return quote(facts, "lacks" in way ? ticket : way.ticket, prices);
  };
  const asked = askedTicket(view, wanted, { queue, payer, printer });
  const ruled = applyRules(view, {
    job,
    facts,
    user: payer,
    printer,
    ticket: asked,
    at: { priced, can: (ticket) => mayRuleChange(queue, facts, ticket, waysTo(ticket)) },
  });
  const way = waysTo(ruled.ticket);
  if (way === unchangeable) return refuse("document-unchangeable");
  if ("lacks" in way)
    return unableTo(
      view,
      queue,
      printer,
      printedAs(format),
      way.lacks[0],
      (other) => !("lacks" in waysTo(ruled.ticket, other)),
    );
  const own = pricesAfter(prices, ruled);
  const total = quote(facts, way.ticket, own);
  if (total.impressions === 0) return refuse("document-empty");
  const activity = ruled.activity ?? (payer && activityOf(view, payer, job.activity));
  // A tracked queue records, and holds nothing back.
  const refused =
    queue.mode === "tracked" ? undefined : refusesPrint(view, { ruled, user: payer, printer, quote: total });
  if (refused) return refused;
  return {
    ticket: way.ticket,
    facts,
    profile: own,
    queue,
    quote: {
      ...(ruled.applied.length === 0 ? total : withRules(total, ruled, asked, priced)),
      ...wayInQuote(way),
    },
    ...defined({ original: way.original }),
    ...(payer ? { payer } : {}),
    ...defined({ activity }),
  };
}

/** Prices after rules that change them, as a share like that of a group. */
function pricesAfter(prices: OwnPrices, { permille, applied }: RuleOutcome): OwnPrices {
  if (permille === undefined) return prices;
  const rule = applied.findLast(({ action }) => action.do === "price");
  const name = rule?.title ?? rule?.id ?? "";
  return {
    ...prices,
    group: { name, permille: Math.round(((prices.group?.permille ?? 1000) * permille) / 1000) },
  };
}

function withRules(
  quote: Quote,
  ruled: RuleOutcome,
  asked: Ticket,
  priced: (ticket: Ticket) => Quote,
): Quote {
  const savings = savingsOf(ruled, asked, priced);
  return { ...quote, ruled: ruledQuote(ruled), ...(Object.keys(savings).length === 0 ? {} : { savings }) };
}

/** Price of the same print at another printer. undefined: it cannot be printed there. */
export function priceElsewhere(
  view: Reads,
  { payer, facts, ticket }: PricedJob,
  name: PrinterName,
): Money | undefined {
  const printer = view.get(keys.printer(name));
  const profile = printer && view.get(keys.price(printer.price));
  return (
    profile &&
    quote(facts, ticket, freeFor(view, payer, printer) ?? pricesFor(profile, view.at, payer?.groups)).total
  );
}

/** Prices of people whose group prints here for nothing. */
function freeFor(view: Reads, payer: User | undefined, printer: Printer): OwnPrices | undefined {
  const rights = payer && view.get(keys.rights);
  const profile =
    rights && judgeRight(rights, payer.groups ?? [], "free", printer).allowed
      ? view.get(keys.price(printer.price))
      : undefined;
  return profile && { ...pricesFor(profile, view.at), group: { name: "free", permille: 0 } };
}

/** The ticket before any rule: what the queue makes of it, and colours only for those who may have them back. */
function askedTicket(
  view: Reads,
  { asSent, ...ticket }: Ticket,
  {
    queue,
    payer,
    printer,
  }: { readonly queue: Queue; readonly payer: User | undefined; readonly printer: Printer },
): Ticket {
  return {
    ...ticket,
    ...(asSent && keepsColor(view.get(keys.rights) ?? {}, payer?.groups, printer) ? { asSent } : {}),
    ...(queue.confidential ? { confidential: true } : {}),
  };
}

function payerOf(view: Reads, job: Job, queue: Queue): User | Refusal | undefined {
  const proven = atLeast(job.sender.strength, "bound");
  if (queue.mode === "tracked" && !proven) return undefined;
  if (job.sender.user === undefined)
    return queue.mode === "tracked" ? undefined : refuse("account-info-needed");
  const user = view.get(keys.user(job.sender.user));
  return user && isPresent(user, view.at) ? user : refuse("account-closed");
}

/** Refuses for a feature that the printer lacks, naming one of the queue's printers that has all of them. */
function unableTo(
  view: Reads,
  queue: Queue,
  printer: Printer,
  format: DocumentFormat,
  feature: Feature,
  can: (other: Printer) => boolean,
): Refusal {
  const others = queue.printers
    .filter((name) => name !== printer.name)
    .flatMap((name) => view.get(keys.printer(name)) ?? []);
  const able = others.find(can);
  const other = able ? displayName(able) : "";
  if (feature === "document-format")
    return refuse("document-format-not-supported", { name: printer.name, format, other });
  const option = optionFeatures.find((each) => each === feature);
  return refuse("printer-not-compatible", { name: printer.name, feature, other, ...defined({ option }) });
}

/** Says whether `by` may have the job printed at this printer: an operator, a user who may release it, or the box itself where the queue prints without a card. */
export function mayRelease(
  view: Reads,
  job: Job,
  queue: Queue,
  { by, printer }: { readonly by: Actor; readonly printer: PrinterName },
): boolean {
  if (by.kind === "operator") return true;
  if (by.kind === "user") return mayReleaseAsUser(view, job, by, printer);
  if (queue.mode === "tracked") return true;
  return queue.mode === "direct" && atLeast(job.sender.strength, "bound");
}
