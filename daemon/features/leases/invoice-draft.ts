// Picks one device's figures from the lines of an invoice. Where two readings of the file are possible, the
// field stays empty and a sentence says why. Pure.
import type { Period } from "../../domain/calendar.ts";
import { defined } from "../../domain/defined.ts";
import type { ClickKind } from "../../domain/lease.ts";
import { inferDateOrder, normalizeHeader, parseDateCell } from "../../runtime/sheets/cells.ts";
import { type Language, say } from "../../words/index.ts";
import type { BilledLine, ScannedInvoice } from "./invoice-lines.ts";
import type { InvoiceDraft, TypedCounter } from "./routes.ts";

interface WantedDevice {
  /** Its serial numbers, and the lessor's number. */
  readonly numbers: readonly string[];
  readonly names: readonly string[];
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
  const own = pickOwnLines(scanned, wanted, remarks);
  if (!own) return { invoice: {}, sources: [], problems };
  const black = pickCounter(own, "black", remarks);
  const color = pickCounter(own, "color", remarks);
  const taken = own.filter(({ counter }) => counter && { black, color }[counter.kind]);
  if (taken.length === 0) problems.push(say(language, "lease.read.nothing"));
  const period = pickPeriod(scanned, taken, remarks);
  const columns = quote([...scanned.ignored].join(", "));
  if (columns !== "") problems.push(say(language, "import.ignored", { columns }));
  const left = [...new Set(own.filter((line) => !taken.includes(line)).map(({ text }) => text))];
  for (const text of left.slice(0, maxProblems))
    problems.push(say(language, "lease.read.line", { text: quote(text) }));
  if (left.length > maxProblems)
    problems.push(say(language, "lease.read.more", { n: left.length - maxProblems }));
  const number = (taken[0]?.number ?? scanned.number)?.slice(0, maxNumberLength);
  return {
    invoice: { ...defined({ number }), ...period, ...defined({ black, color }) },
    sources: [...new Set(taken.map(({ text }) => quote(text)))],
    problems,
  };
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
  const owners = new Set(billed.filter(({ counter }) => counter).map(({ device }) => device.join()));
  const found = quote([...devices].join(", "));
  if (ours.size === 0) {
    const mayBeOurs = numbers.length === 0 && owners.size <= 1;
    problems.push(
      say(language, mayBeOurs ? "lease.read.unsure-device" : "lease.read.other-device", { found }),
    );
    return mayBeOurs ? billed : undefined;
  }
  if (ours.size === devices.size) return billed;
  // Counters before the first device mean that devices may be named below their counters.
  if (owners.has("")) {
    problems.push(say(language, "lease.read.mixed-devices", { found }));
    return undefined;
  }
  const own = billed.filter(({ device }) => device.some((name) => ours.has(name)));
  if (own.length < billed.length)
    problems.push(say(language, "lease.read.others", { n: billed.length - own.length }));
  return own;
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
  const [from = "", to = ""] = (nearest[0]?.days ?? []).map((day) =>
    parseDateCell(day, order === "mixed" ? undefined : order),
  );
  if (written.length === 1 && from.startsWith("20") && to.startsWith("20") && from <= to) return { from, to };
  problems.push(
    written.length === 0
      ? say(language, "lease.read.no-period")
      : say(language, "lease.read.unclear-period", { found: quote(written.join(", ")) }),
  );
  return undefined;
}
