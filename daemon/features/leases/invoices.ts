// Checks a lease's invoices against the meter readings. The result is never
// stored: a reading that arrives late, or a corrected lease, changes it.
import type { Core } from "../../core.ts";
import { addDays, addMonths, dateAt, type Period } from "../../domain/calendar.ts";
import { checkInvoice, type InvoiceCheck } from "../../domain/printers/invoice-check.ts";
import {
  type BilledCounter,
  type ClickKind,
  clickKinds,
  type Invoice,
  invoiceIdOf,
  includedPeriodOn,
  sharesIncludedPages,
  type LeaseTerms,
} from "../../domain/printers/lease.ts";
import type { ChainedReading } from "../../domain/printers/meter-reading.ts";
import { badInput, notFound, type Refusal } from "../../domain/refusal.ts";
import { totalAmount } from "../../domain/sum.ts";
import type { FileAnswer } from "../../http/handler.ts";
import { beginningOf } from "../../runtime/days.ts";
import { inTurns } from "../../runtime/event-loop.ts";
import { makeFileInThread } from "../../runtime/file-threads/runner.ts";
import type { LeaseOfDevice } from "../../state/queries/printers/leases.ts";
import type { Language } from "../../words/index.ts";
import { readMeterReadings } from "../meters/index.ts";
import { describeCheck } from "./check-sentences.ts";
import type { ReplyRequest } from "./reply-pdf.ts";
import type { InvoiceCheckView, LeaseFigures, TypedInvoice } from "./routes.ts";

/** How far from a period its first and last reading are looked for: a device may be off for a whole summer. */
const marginDays = 92;

/** Works out the clicks of counters that were given by their indexes. */
export function completeInvoice(typed: TypedInvoice): Invoice | Refusal {
  const { black: _black, color: _color, ...head } = typed;
  const counters: { [Kind in ClickKind]?: BilledCounter } = {};
  for (const kind of clickKinds) {
    const { clicks, oldIndex, newIndex } = typed[kind] ?? {};
    const field = `${kind}-clicks`;
    if (oldIndex !== undefined && newIndex !== undefined) {
      if (newIndex < oldIndex) return badInput(field, "index-order");
      counters[kind] = { clicks: clicks ?? newIndex - oldIndex, oldIndex, newIndex };
    } else if (oldIndex !== newIndex) return badInput(field, "index-pair");
    else if (clicks !== undefined) counters[kind] = { clicks };
  }
  return { ...head, ...counters };
}

/** The days whose readings a check needs, with the earlier ones that may have used up the included pages. */
function findDaysToRead(terms: LeaseTerms, invoice: Invoice): Period {
  const around = { from: addDays(invoice.from, -marginDays), to: addDays(invoice.to, marginDays) };
  const { from } = includedPeriodOn(terms, invoice.from);
  return sharesIncludedPages(terms, invoice) && from < around.from ? { ...around, from } : around;
}

/** `loaded` are readings that the caller fetched at once for several invoices. */
async function runCheck(
  core: Core,
  { lease, device }: LeaseOfDevice,
  invoice: Invoice,
  loaded?: readonly ChainedReading[],
): Promise<InvoiceCheck<ChainedReading>> {
  const around = findDaysToRead(lease, invoice);
  const { mayPrintColor = true, mayPrintA3 = true } = device ?? {};
  return checkInvoice(
    invoice,
    { terms: lease, mayPrintColor, mayPrintA3, beginningOf: (day) => beginningOf(day, core.zone) },
    loaded?.filter(({ day }) => day >= around.from && day <= around.to) ??
      (await readMeterReadings(core, lease.printer, around)),
  );
}

/** Lists the invoices that end less than a year before the latest one. */
export function listRecentInvoices(invoices: readonly Invoice[]): Invoice[] {
  const since = invoices[0] ? addMonths(invoices[0].to, -12) : "";
  return invoices.filter(({ to }) => to > since);
}

/** Returns undefined if none of these invoices bills more than was counted or agreed. */
export async function sumOverbilled(
  core: Core,
  found: LeaseOfDevice,
  invoices: readonly Invoice[],
): Promise<LeaseFigures["overbilled"]> {
  const days = invoices
    .map((invoice) => findDaysToRead(found.lease, invoice))
    .flatMap(({ from, to }) => [from, to])
    .sort();
  const from = days[0];
  const to = days.at(-1);
  if (!from || !to) return undefined;
  const readings = await readMeterReadings(core, found.lease.printer, { from, to });
  const checks: InvoiceCheck<ChainedReading>[] = [];
  for await (const invoice of inTurns(invoices)) checks.push(await runCheck(core, found, invoice, readings));
  const verdict = checks.some((check) => check.verdict === "over") ? "over" : "above";
  const count = checks.filter((check) => check.verdict === verdict).length;
  return count > 0 ? { verdict, count, amount: totalAmount(checks) } : undefined;
}

export const buildCheckView = async (
  core: Core,
  found: LeaseOfDevice,
  invoice: Invoice,
  language: Language,
): Promise<InvoiceCheckView> =>
  describeCheck(invoice, await runCheck(core, found, invoice), {
    terms: found.lease,
    language,
    currency: core.currency,
    zone: core.zone,
  });

export async function listCheckViews(
  core: Core,
  found: LeaseOfDevice,
  language: Language,
): Promise<InvoiceCheckView[]> {
  const views: InvoiceCheckView[] = [];
  for await (const invoice of inTurns(found.lease.invoices))
    views.push(await buildCheckView(core, found, invoice, language));
  return views;
}

/** Renders the PDF for the lessor. */
export async function renderReply(
  core: Core,
  found: LeaseOfDevice,
  id: string,
  language: Language,
): Promise<FileAnswer | Refusal> {
  const { lease, device } = found;
  const { currency, zone } = core;
  const invoice = lease.invoices.find((each) => invoiceIdOf(each) === id);
  if (!invoice) return notFound("invoice", id);
  const check = await runCheck(core, found, invoice);
  const request: ReplyRequest = {
    letterhead: core.accounting.query({ name: "letterhead" }) ?? { name: core.config.box.name },
    title: device?.title ?? lease.printer,
    terms: lease,
    check: describeCheck(invoice, check, { terms: lease, language, currency, zone }),
    readings: check.readings,
    today: dateAt(core.clock.now(), zone),
    language,
    currency,
    zone,
  };
  return {
    name: `${lease.printer.replace(":", "-")}-${id}.pdf`,
    type: "application/pdf",
    body: await makeFileInThread(new URL("./reply-thread.ts", import.meta.url), request),
  };
}
