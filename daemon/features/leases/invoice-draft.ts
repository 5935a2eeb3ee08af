// Picks one device's figures from the lines of an invoice. Where two readings of the file are possible, the
// field stays empty and a sentence says why. Pure.
import type { Period } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { inferDateOrder, normalizeHeader, parseDateCell } from "#runtime/sheets/cells.ts";
import { type Language, say } from "#words/index.ts";
import { namesCurrency } from "./invoice-amounts.ts";
import type { BilledLine, ScannedInvoice } from "./invoice-lines.ts";
import { findKinds, namesPages } from "./invoice-terms.ts";
import type { InvoiceDraft, TypedCounter } from "./routes.ts";
import { type ClickKind, clickKinds } from "./rules/lease.ts";

interface WantedDevice {
  /** Its serial numbers, and the lessor's number. */
  readonly numbers: readonly string[];
  readonly names: readonly string[];
  /** The currency of its lease. */
  readonly currency: string;
}

/** Collects the sentences about what was not taken. */
interface Remarks {
  readonly language: Language;
  readonly problems: string[];
}

const maxProblems = 20;
const maxQuoteLength = 200;
const maxNumberLength = 64;

const quote = (text: string): string =>
  text.length > maxQuoteLength ? `${text.slice(0, maxQuoteLength)}…` : text;

export function draftInvoice(
  scanned: ScannedInvoice,
  wanted: WantedDevice,
  language: Language,
): InvoiceDraft {
  const problems: string[] = [];
  const remarks = { language, problems };
  if (scanned.otherKind)
    return { invoice: {}, sources: [], problems: [say(language, `lease.read.${scanned.otherKind}`)] };
  const own = pickOwnLines(scanned, wanted, remarks);
  if (!own) return { invoice: {}, sources: [], problems };
  const black = pickCounter(own, "black", remarks);
  const color = pickCounter(own, "color", remarks);
  const counters = own.filter(({ counter }) => counter && { black, color }[counter.kind]);
  const foreign = [...scanned.currencies].find((name) => !namesCurrency(name, wanted.currency));
  if (foreign)
    problems.push(say(language, "lease.read.currency", { found: quote(foreign), currency: wanted.currency }));
  const prices = foreign ? {} : pickPrices(counters, remarks);
  const rent = foreign ? undefined : pickRent(own, remarks);
  const taken = rent ? [...counters, rent] : counters;
  if (counters.length === 0)
    problems.push(say(language, rent ? "lease.read.rent-only" : "lease.read.nothing"));
  // The invoice's period is that of its clicks, even where their lines were not understood and must be typed.
  // The rent's days serve only if no line mentions pages.
  const pageLines =
    counters.length > 0
      ? counters
      : own.filter(
          (line) => line.rent === undefined && (namesPages(line.text) || findKinds(line.text).length > 0),
        );
  const period = pickPeriod(scanned, pageLines.length > 0 ? pageLines : taken, remarks);
  const rentDays = rent?.days && (pageLines.length > 0 ? pickPeriod(scanned, [rent], remarks) : period);
  const columns = quote([...scanned.ignored].join(", "));
  if (columns !== "") problems.push(say(language, "import.ignored", { columns }));
  const left = [...new Set(own.filter((line) => !taken.includes(line)).map(({ text }) => text))];
  for (const text of left.slice(0, maxProblems))
    problems.push(say(language, "lease.read.line", { text: quote(text) }));
  if (left.length > maxProblems)
    problems.push(say(language, "lease.read.more", { n: left.length - maxProblems }));
  const number = (taken[0]?.number ?? scanned.number)?.slice(0, maxNumberLength);
  return {
    invoice: {
      ...defined({ number }),
      ...period,
      ...defined({ black, color, rent: rent?.rent, rentFrom: rentDays?.from, rentTo: rentDays?.to }),
      ...prices,
    },
    sources: [...new Set(taken.map(({ text }) => quote(text)))],
    problems,
  };
}

/** Adds what only the printed page of a Factur-X invoice gives: the standard has no place for indexes. */
export function addPrintedIndexes(
  draft: InvoiceDraft,
  printed: InvoiceDraft,
  language: Language,
): InvoiceDraft {
  const kinds = clickKinds.filter(
    (kind) => draft.invoice[kind]?.newIndex === undefined && printed.invoice[kind]?.newIndex !== undefined,
  );
  if (kinds.length === 0) return draft;
  const { from, to, ...figures } = draft.invoice;
  // If the XML gave no clicks, its period may be the rent's, so the printed period is used.
  const hasPeriod = from !== undefined && clickKinds.some((kind) => figures[kind]);
  const period = hasPeriod ? { from, to } : { from: printed.invoice.from, to: printed.invoice.to };
  const outdated = (["nothing", "rent-only", "no-period"] as const).map((name) =>
    say(language, `lease.read.${name}`),
  );
  const problems = draft.problems.filter((problem) => !outdated.includes(problem));
  if (!period.from) problems.push(say(language, "lease.read.no-period"));
  for (const kind of kinds) {
    const counter = { ...printed.invoice[kind], ...figures[kind] };
    figures[kind] = reconcileCounter(kind, counter, { language, problems });
  }
  return {
    invoice: { ...figures, ...defined(period) },
    sources: [...new Set([...draft.sources, ...printed.sources])],
    problems: [say(language, "lease.read.printed-indexes"), ...problems],
  };
}

function pickPrices(lines: readonly BilledLine[], { language, problems }: Remarks): InvoiceDraft["invoice"] {
  const prices: InvoiceDraft["invoice"] = {};
  for (const { counter, price } of lines) {
    if (!counter || price === undefined) continue;
    if (price === "unclear")
      problems.push(say(language, "lease.read.price", { kind: say(language, `lease.kind.${counter.kind}`) }));
    else prices[`${counter.kind}PerThousand`] = price;
  }
  return prices;
}

function pickRent(lines: readonly BilledLine[], { language, problems }: Remarks): BilledLine | undefined {
  const [first, other] = lines.filter(({ rent }) => rent !== undefined);
  if (other) problems.push(say(language, "lease.read.rents"));
  return other ? undefined : first;
}

/** Returns undefined if the invoice is about other devices, or does not tell which lines are whose. */
function pickOwnLines(
  { billed, devices }: ScannedInvoice,
  { numbers, names }: WantedDevice,
  { language, problems }: Remarks,
): readonly BilledLine[] | undefined {
  if (devices.size === 0) return billed;
  const known = new Set([...numbers, ...names].map(normalizeHeader).filter(Boolean));
  const ours = new Set([...devices].filter((name) => known.has(normalizeHeader(name))));
  const counters = billed.filter(({ counter }) => counter);
  const rents = billed.filter(({ rent }) => rent !== undefined);
  const owners = new Set((counters.length > 0 ? counters : rents).map(({ device }) => device.join()));
  const found = quote([...devices].join(", "));
  if (ours.size === 0) {
    const mayBeOurs = numbers.length === 0 && owners.size <= 1;
    problems.push(
      say(language, mayBeOurs ? "lease.read.unsure-device" : "lease.read.other-device", { found }),
    );
    return mayBeOurs ? billed : undefined;
  }
  if (ours.size === devices.size) return billed;
  // If a counter comes before any device's name, names may follow their counters, and no owner is certain.
  if (owners.has("")) {
    problems.push(say(language, "lease.read.mixed-devices", { found }));
    return undefined;
  }
  const own = billed.filter(({ device }) => device.length === 0 || device.some((name) => ours.has(name)));
  if (own.length < billed.length)
    problems.push(say(language, "lease.read.others", { n: billed.length - own.length }));
  // A rent that stands above or below several devices may be that of them all.
  const mayBeShared = ({ device, text }: BilledLine): boolean =>
    (owners.size > 1 || own.length < billed.length) &&
    (device.length === 0 || (rents.length === 1 && !device.some((name) => text.includes(name))));
  return own.map((line) =>
    line.rent !== undefined && mayBeShared(line) ? { text: line.text, device: line.device } : line,
  );
}

function pickCounter(
  lines: readonly BilledLine[],
  kind: ClickKind,
  { language, problems }: Remarks,
): TypedCounter | undefined {
  const [first, ...others] = lines.flatMap(({ counter }) => (counter?.kind === kind ? [counter] : []));
  if (!first) return undefined;
  const name = say(language, `lease.kind.${kind}`);
  if (others.length > 0) {
    problems.push(say(language, "lease.read.several", { kind: name }));
    return undefined;
  }
  const { kind: _, ...counter } = first;
  return reconcileCounter(kind, counter, { language, problems });
}

function reconcileCounter(
  kind: ClickKind,
  counter: TypedCounter,
  { language, problems }: Remarks,
): TypedCounter {
  const name = say(language, `lease.kind.${kind}`);
  const { oldIndex, newIndex, clicks } = counter;
  if (oldIndex === undefined || newIndex === undefined) return counter;
  const difference = newIndex - oldIndex;
  if (clicks !== undefined && clicks !== difference)
    problems.push(say(language, "lease.read.differs", { kind: name, clicks, difference }));
  // A smaller quantity is what remains after the included pages.
  return { oldIndex, newIndex, ...(clicks !== undefined && clicks > difference ? { clicks } : {}) };
}

function pickPeriod(
  scanned: ScannedInvoice,
  taken: readonly BilledLine[],
  { language, problems }: Remarks,
): Period | undefined {
  const names = new Set(taken.flatMap(({ device }) => device));
  const nearest =
    [
      taken.filter(({ days }) => days),
      scanned.periods.filter(({ device }) => device.some((name) => names.has(name))),
      scanned.periods.filter(({ device }) => device.length === 0),
    ].find((lines) => lines.length > 0) ?? scanned.periods;
  const written = [...new Set(nearest.map(({ days = [] }) => days.join(" – ")))];
  const order = inferDateOrder([...scanned.days]) ?? (language === "fr" ? "day-first" : undefined);
  const [from = "", to = "", third] = (nearest[0]?.days ?? []).map((day) =>
    parseDateCell(day, order === "mixed" ? undefined : order),
  );
  if (written.length === 1 && !third && from.startsWith("20") && to.startsWith("20") && from <= to)
    return { from, to };
  problems.push(
    written.length === 0
      ? say(language, "lease.read.no-period")
      : say(language, "lease.read.unclear-period", { found: quote(written.join(", ")) }),
  );
  return undefined;
}
