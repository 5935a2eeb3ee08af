// Keeps a lease's running account from its invoices and readings. The result is never
// stored: a reading that arrives late, or a corrected lease, changes it.
import type { Core } from "#core.ts";
import { addDays, addMonths, dateAt } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import type { ChainedReading } from "#domain/printers/meter-reading.ts";
import { badInput, notFound, type Refusal } from "#domain/refusal.ts";
import { totalAmount } from "#domain/sum.ts";
import { readMeterReadings } from "#features/reports/index.ts";
import type { FileAnswer } from "#http/handler.ts";
import { beginningOf } from "#runtime/days.ts";
import { finishInTurns, inTurns, mapInTurns } from "#runtime/event-loop.ts";
import { makeFileInThread } from "#runtime/file-threads/runner.ts";
import type { Language } from "#words/index.ts";
import { describeCheck } from "./check-sentences.ts";
import type { LeaseOfDevice } from "./queries/leases.ts";
import type { ReplyRequest } from "./reply-pdf.ts";
import type { InvoiceCheckView, LeaseFigures, TypedInvoice } from "./routes.ts";
import {
  type BilledCounter,
  type ClickKind,
  clickKinds,
  findSameInvoice,
  hasSamePeriod,
  type Invoice,
  includedPeriodOn,
  invoiceIdOf,
  spanPeriods,
} from "./rules/lease.ts";
import { keepLeaseAccount, type LeaseAccount } from "./rules/lease-account.ts";
import { LeaseMeter } from "./rules/lease-meters.ts";
import { tabulateAccount } from "./words/lease-sentences.ts";

/** How far from a period its first and last reading are looked for: a device may be off for a whole summer. */
const marginDays = 92;

/** Works out the clicks of counters that were given by their indexes. */
export function completeInvoice(typed: TypedInvoice): Invoice | Refusal {
  const { black: _black, color: _color, ...head } = typed;
  const counters: { [Kind in ClickKind]?: BilledCounter } = {};
  for (const kind of clickKinds) {
    const { clicks, oldIndex, newIndex, charged } = typed[kind] ?? {};
    const field = `${kind}-clicks`;
    if (oldIndex !== undefined && newIndex !== undefined) {
      // After an estimate that was too high, the index goes back and no click is billed.
      if (newIndex < oldIndex && (clicks === undefined || clicks > 0)) return badInput(field, "index-order");
      counters[kind] = { clicks: clicks ?? newIndex - oldIndex, oldIndex, newIndex, ...defined({ charged }) };
    } else if (oldIndex !== newIndex) return badInput(field, "index-pair");
    else if (clicks !== undefined) counters[kind] = { clicks, ...defined({ charged }) };
    else if (charged !== undefined) return badInput(field, "index-pair");
  }
  return { ...head, ...counters };
}

async function readMeters(
  core: Core,
  { lease, machines }: LeaseOfDevice,
): Promise<LeaseMeter<ChainedReading>[]> {
  if (lease.invoices.length === 0) return [];
  const { from, to } = spanPeriods(lease.invoices);
  // Earlier days may have used up the included pages.
  const days = spanPeriods([
    { from: addDays(from, -marginDays), to: addDays(to, marginDays) },
    includedPeriodOn(lease, from),
  ]);
  const midnights = new Map<string, number>();
  const findMidnight = (day: string): number => {
    const midnight = midnights.get(day) ?? beginningOf(day, core.zone);
    midnights.set(day, midnight);
    return midnight;
  };
  const meters: LeaseMeter<ChainedReading>[] = [];
  for await (const machine of inTurns(machines)) {
    const { mayPrintColor = true, mayPrintA3 = true } = machine.device ?? {};
    const readings = await readMeterReadings(core, machine.name, days);
    meters.push(new LeaseMeter({ days: machine.days, mayPrintColor, mayPrintA3, readings }, findMidnight));
  }
  return meters;
}

const keepAccount = ({ lease }: LeaseOfDevice, meters: readonly LeaseMeter[]): Promise<LeaseAccount> =>
  finishInTurns(keepLeaseAccount(lease, lease.invoices, meters));

export async function summarizeAccount(
  core: Core,
  found: LeaseOfDevice,
): Promise<Pick<LeaseFigures, "account" | "overbilled">> {
  const [latest] = found.lease.invoices;
  if (!latest) return {};
  const { checks, counters, missing, ...sums } = await keepAccount(found, await readMeters(core, found));
  const recent = checks.filter(({ invoice }) => invoice.to > addMonths(latest.to, -12));
  const verdict = recent.some((check) => check.verdict === "over") ? "over" : "above";
  const count = recent.filter((check) => check.verdict === verdict).length;
  return {
    account: { ...sums, counters: [...counters], missing: [...missing] },
    ...(count > 0 && { overbilled: { verdict, count, amount: totalAmount(recent) } }),
  };
}

/** The latest period comes first. */
export async function listCheckViews(
  core: Core,
  found: LeaseOfDevice,
  language: Language,
): Promise<InvoiceCheckView[]> {
  const meters = await readMeters(core, found);
  const account = await keepAccount(found, meters);
  const { lease: terms, machines } = found;
  const wording = { terms, language, currency: core.currency, zone: core.zone, account, meters, machines };
  return mapInTurns(account.checks.toReversed(), (check) => describeCheck(check, wording));
}

/**
 * Finds the kept invoice whose place a new one takes: the same one, or a disputed one of its period that it
 * lowers. Any other stands beside those of its period, or billing twice would go unseen.
 */
export async function findReplaced(
  core: Core,
  found: LeaseOfDevice,
  invoice: Invoice,
): Promise<Invoice | undefined> {
  const same = findSameInvoice(found.lease.invoices, invoice);
  const [only, ...others] = found.lease.invoices.filter((each) => hasSamePeriod(each, invoice));
  if (same || !only || others.length > 0 || !lowersInvoice(invoice, only)) return same;
  const { checks } = await keepAccount(found, await readMeters(core, found));
  const verdict = checks.find((check) => check.invoice === only)?.verdict;
  return verdict === "over" || verdict === "above" ? only : undefined;
}

function lowersInvoice(invoice: Invoice, kept: Invoice): boolean {
  const listFigures = ({ black, color, rent, blackPerThousand, colorPerThousand }: Invoice) => [
    black?.clicks,
    color?.clicks,
    black?.charged,
    color?.charged,
    rent,
    blackPerThousand,
    colorPerThousand,
  ];
  const [now, before] = [listFigures(invoice), listFigures(kept)];
  return (
    invoice.kind === kept.kind &&
    now.every((figure = 0) => figure >= 0) &&
    now.some((figure, place) => figure !== undefined && figure < (before[place] ?? 0))
  );
}

/** Renders the PDF for the lessor. */
export async function renderReply(
  core: Core,
  found: LeaseOfDevice,
  id: string,
  language: Language,
): Promise<FileAnswer | Refusal> {
  const { lease } = found;
  const { currency, zone } = core;
  const meters = await readMeters(core, found);
  const account = await keepAccount(found, meters);
  const check = account.checks.find(({ invoice }) => invoiceIdOf(invoice) === id);
  if (!check) return notFound("invoice", id);
  const machines = found.machines.flatMap(({ name, device }, place) => {
    const meter = meters[place];
    if (!meter?.serves(check.invoice)) return [];
    const title = device?.title ?? name;
    if (check.counters.length === 0) return [{ title, readings: [], ends: [] }];
    const [readings, all] = [
      meter.listReadings(check.invoice),
      meter.listReadings(spanPeriods(account.counters)),
    ];
    const ends = new Set([all[0], readings[0], readings.at(-1), all.at(-1)]);
    return [{ title, readings, ends: all.filter((reading) => ends.has(reading)) }];
  });
  const request: ReplyRequest = {
    letterhead: core.accounting.query({ name: "letterhead" }) ?? { name: core.config.box.name },
    machines,
    terms: lease,
    check: describeCheck(check, {
      terms: lease,
      language,
      currency,
      zone,
      account,
      meters,
      machines: found.machines,
    }),
    account: account.checks.length > 1 ? tabulateAccount(language, currency, account) : [],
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
