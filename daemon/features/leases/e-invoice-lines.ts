// Finds the clicks and the rent among the lines of an electronic invoice. The standard gives each line's
// figures a place, but only its words say what it bills. Pure.
import { defined } from "#domain/defined.ts";
import type { LongWork } from "#domain/long-work.ts";
import { normalizeHeader } from "#runtime/sheets/cells.ts";
import type { EInvoice, EInvoiceLine } from "./e-invoice.ts";
import { confirmClickPrice, maxClickPrice, toRent } from "./invoice-amounts.ts";
import {
  type BilledLine,
  findKnownNumbers,
  maxCount,
  maxLineLength,
  readLabelledFigures,
  type ScannedInvoice,
} from "./invoice-lines.ts";
import {
  findDayRange,
  findDays,
  findKinds,
  findSerials,
  namesAllPages,
  namesOtherDays,
  namesOtherGoods,
  namesPages,
  namesPart,
  namesRent,
} from "./invoice-terms.ts";

/** The codes of credit notes in EN 16931, rule BR-CL-01. */
const creditTypes = new Set("81 83 261 262 296 308 381 396 420 458 502 503 532".split(" "));
/** Pro forma and prepayment invoices, whose quantities are estimates. */
const advanceTypes = new Set(["325", "386", "500"]);

/** The clicks in a unit of UN/ECE Recommendation 20: pieces, pages, hundreds and thousands. */
const clicksInUnit = new Map(
  Object.entries({ "": 1, C62: 1, EA: 1, H87: 1, NAR: 1, XPP: 1, ZP: 1, CEN: 100, MIL: 1_000, T3: 1_000 }),
);

const readDecimal = (text: string): number => (/^[+-]?[\d.]{1,30}$/.test(text) ? Number(text) : Number.NaN);

/** `numbers` are those of the leased device, which are recognised without a label. */
export function* scanEInvoice(invoice: EInvoice, numbers: readonly string[]): LongWork<ScannedInvoice> {
  const known = new Set(numbers.map(normalizeHeader));
  const isCredit = creditTypes.has(invoice.type) || readDecimal(invoice.total) < 0;
  const scanned: ScannedInvoice = {
    billed: [],
    periods: invoice.days ? [{ device: [], days: invoice.days }] : [],
    days: new Set(),
    devices: new Set(),
    ignored: new Set(),
    currencies: new Set([invoice.currency].filter(Boolean)),
    number: invoice.number,
    otherKind: isCredit ? "credit-note" : advanceTypes.has(invoice.type) ? "advance" : undefined,
  };
  const findDevices = (text: string, serials: readonly string[] = []): string[] => {
    const names = [
      ...serials,
      ...findSerials(text).map(([, name]) => name),
      ...findKnownNumbers(text, known),
    ];
    for (const name of names) scanned.devices.add(name);
    for (const day of findDays(text)) scanned.days.add(day);
    return [...new Set(names)];
  };
  for (const whole of invoice.notes) {
    yield;
    const note = whole.slice(0, maxLineLength);
    findDevices(note);
    const days = invoice.days || namesOtherDays(note) ? undefined : findDayRange(note);
    if (days) scanned.periods.push({ device: [], days });
  }
  const byId = new Map<string, BilledLine>();
  for (const line of invoice.lines) {
    yield;
    const whole = [line.name, ...line.details].filter(Boolean).join(" · ");
    const words = whole.slice(0, maxLineLength);
    const parent = line.parent === "" ? undefined : byId.get(line.parent);
    const own = findDevices([words, ...line.references].join(" ").slice(0, maxLineLength), line.serials);
    const billed: BilledLine = {
      text: describeLine(line),
      device: own.length > 0 ? own : (parent?.device ?? []),
      days: line.days ?? findDayRange(words) ?? parent?.days,
      ...(line.isBilled && words === whole && readLine(line, words)),
    };
    byId.set(line.id, billed);
    scanned.billed.push(billed);
  }
  // Where some counters name their device, one that does not may be another device's.
  const hasOwners = scanned.billed.some(({ counter, device }) => counter && device.length > 0);
  const lines = scanned.billed.map((line) =>
    hasOwners && line.counter && line.device.length === 0 ? { text: line.text, device: [] } : line,
  );
  return { ...scanned, billed: [...lines, ...invoice.adjustments.map((text) => ({ text, device: [] }))] };
}

function describeLine({
  id,
  name,
  details,
  quantity,
  price,
  baseQuantity,
  amount,
  adjustments,
}: EInvoiceLine): string {
  const base = readDecimal(baseQuantity) > 1 ? ` / ${readDecimal(baseQuantity)}` : "";
  // XML writes one as "1.000", which a reader could take for a thousand.
  const count = String(readDecimal(quantity) || quantity);
  const product = price === "" ? count : `${count} × ${price}${base}`;
  return [name || `#${id}`, product, ...adjustments, amount, ...details].filter(Boolean).join(" · ");
}

function readLine(line: EInvoiceLine, words: string): Pick<BilledLine, "counter" | "price" | "rent"> {
  const amount = readDecimal(line.amount);
  const label = line.name || words;
  // A line's amount includes its discounts and charges, so with any of them it cannot be compared with the rent.
  if (namesRent(label)) return line.adjustments.length > 0 ? {} : defined({ rent: toRent(amount) });
  const isKindInName = findKinds(label).length > 0;
  const [kind, otherKind] = findKinds(isKindInName ? label : words);
  const quantity = readDecimal(line.quantity) * (clicksInUnit.get(line.unit) ?? Number.NaN);
  if (!kind || otherKind || namesOtherGoods(words) || amount < 0 || quantity < 0) return {};
  const base =
    readDecimal(line.baseQuantity || "1") * (clicksInUnit.get(line.baseUnit || line.unit) ?? Number.NaN);
  const each = readDecimal(line.price) / base;
  const clicks = Math.round(quantity);
  // A lump sum has the quantity 1, whatever its clicks.
  const isCount =
    Math.abs(quantity - clicks) < 1e-6 && clicks <= maxCount && !(amount > clicks * maxClickPrice);
  const { oldIndex, newIndex } = readLabelledFigures(words) ?? {};
  const isAllPages =
    isCount && namesAllPages(label) && (isKindInName || namesPages(label)) && !namesPart(words);
  if (newIndex === undefined && !isAllPages) return {};
  return {
    counter: { kind, ...defined({ oldIndex, newIndex, clicks: isCount ? clicks : undefined }) },
    price: isCount ? confirmClickPrice([each], [clicks], amount) : "unclear",
  };
}
