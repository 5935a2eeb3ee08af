// Finds the lines of an invoice that bill clicks or rent, in a spreadsheet or in the laid-out text of a PDF. A figure
// is taken from under its column's head, after its label, or from two indexes that are followed by their
// difference. Pure.
import { defined } from "#domain/defined.ts";
import type { LongWork } from "#domain/long-work.ts";
import type { Money } from "#domain/money/money.ts";
import { isTotalLabel, normalizeHeader } from "#runtime/sheets/cells.ts";
import { findDamage } from "#runtime/sheets/damage.ts";
import { nameColumn, type RefusedCell } from "#runtime/sheets/table.ts";
import type { UnusedColumn } from "#runtime/sheets/unused.ts";
import { findCurrencies, type ReadPrice, readCellAmount, readCellPrice, toRent } from "./invoice-amounts.ts";
import {
  type ColumnRole,
  figureRoles,
  findDayRange,
  findDays,
  findInvoiceNumber,
  findKinds,
  findRole,
  findSerials,
  isBareKind,
  namesAllPages,
  namesCreditNote,
  namesOtherDays,
  namesOtherFigures,
  namesOtherGoods,
  namesPart,
  namesRent,
} from "./invoice-terms.ts";
import type { TypedCounter } from "./routes.ts";
import { type ClickKind, clickKinds } from "./rules/lease.ts";
import { readClicks } from "./words/clicks.ts";

/** `start` and `end` count columns in a spreadsheet, and characters in a PDF. */
interface Cell {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

export interface InvoiceLine {
  /** The number of a spreadsheet's row. */
  readonly row?: number;
  readonly text: string;
  readonly cells: readonly Cell[];
}

interface Column extends Cell {
  readonly role: ColumnRole | undefined;
  readonly kind: ClickKind | undefined;
}

/** A cell with the meaning that its column or its label gives it. */
type Field = Pick<Column, "text" | "role" | "kind">;

/** A line that seems to bill something. Without `counter` or `rent`, it was not understood. */
export interface BilledLine {
  readonly text: string;
  /** The numbers or names of the device under which the line stands. */
  readonly device: readonly string[];
  readonly counter?: TypedCounter & { readonly kind: ClickKind };
  readonly price?: ReadPrice;
  readonly rent?: Money;
  /** The first and last day, as the line writes them. */
  readonly days?: readonly string[] | undefined;
  readonly number?: string | undefined;
}

export interface ScannedInvoice {
  readonly billed: BilledLine[];
  /** The periods that stand outside the billed lines. */
  readonly periods: Pick<BilledLine, "device" | "days">[];
  /** Every date, from which the order of day and month follows. */
  readonly days: Set<string>;
  /** Every device that is named. */
  readonly devices: Set<string>;
  /** Heads that name a kind of clicks or a price, and whose columns are not read. */
  readonly ignored: Set<string>;
  /** The codes and signs of the currencies that are named. */
  readonly currencies: Set<string>;
  number?: string | undefined;
  /** Set for a document whose quantities are not those of a period. */
  otherKind?: "credit-note" | "advance" | undefined;
}

/** What became of the cells of a spreadsheet, apart from the billed lines. */
export interface SheetUse {
  /** The columns under each header, by their number and name. Those that are used have no value. */
  readonly columns: Map<string, UnusedColumn | undefined>;
  readonly unusedRows: number[];
  readonly damaged: RefusedCell[];
}

export const maxCount = 2 ** 32;
export const maxLineLength = 4_000;

function toLine(all: readonly Cell[]): InvoiceLine {
  const cells = all
    .map((cell) => ({ ...cell, text: cell.text.replace(/\s+/g, " ").trim() }))
    .filter(({ text }) => text !== "");
  return { cells, text: cells.map(({ text }) => text).join(" ") };
}

export const splitSheetRow = (cells: readonly string[]): InvoiceLine =>
  toLine(cells.map((text, start) => ({ text, start, end: start + 1 })));

/** Splits a line of laid-out text wherever it has two spaces. */
export const splitTextLine = (line: string): InvoiceLine =>
  toLine(
    [...line.matchAll(/\S+(?:\s\S+)*/g)].map(({ 0: text, index }) => ({
      text,
      start: index,
      end: index + text.length,
    })),
  );

/** `numbers` are those of the leased device, which are recognised without a label. */
export function* scanInvoice(
  lines: readonly InvoiceLine[],
  numbers: readonly string[],
): LongWork<ScannedInvoice & SheetUse> {
  const scanned: ScannedInvoice & SheetUse = {
    columns: new Map(),
    unusedRows: [],
    damaged: [],
    billed: [],
    periods: [],
    days: new Set(),
    devices: new Set(),
    ignored: new Set(),
    currencies: new Set(),
  };
  const known = new Set(numbers.map(normalizeHeader));
  let columns: readonly Column[] = [];
  let above: readonly Column[] = [];
  let names = new Map<string, string>();
  let hasCounters = false;
  for (const line of lines) {
    yield;
    const { text } = line;
    for (const name of findCurrencies(text)) scanned.currencies.add(name);
    const heads = readHeads(line);
    if (heads) {
      // Heads that wrap lie on several lines.
      columns = [
        ...above.filter((head) => !heads.some((each) => overlaps(head, each))),
        ...inheritKinds(heads, above),
      ];
      above = columns;
      for (const head of heads)
        if (!head.role && (head.kind || /^(?:prix|p\.?u\b|loyer|unit price|price|rent)/i.test(head.text)))
          scanned.ignored.add(head.text);
      continue;
    }
    above = [];
    if (columns.length === 0 && line.cells.some((cell) => namesCreditNote(cell.text)))
      scanned.otherKind = "credit-note";
    const fields = line.cells.map((cell) => toField(cell, columns));
    const damaged = findDamagedName(line, fields, known);
    if (damaged) scanned.damaged.push(damaged);
    const named = findDeviceNames(line, fields, known);
    // A device may have its serial number on one line and the lessor's number on the next.
    if (named.some(([label]) => hasCounters || names.has(label))) {
      names = new Map();
      hasCounters = false;
    }
    for (const [label, name] of named) {
      names.set(label, name);
      scanned.devices.add(name);
    }
    const device = [...new Set(names.values())];
    for (const day of findDays(text)) scanned.days.add(day);
    if (!damaged) scanned.number ??= findInvoiceNumber(text);
    const days = findOwnDays(line, fields);
    const items = damaged || isTotalLabel(line.cells[0]?.text ?? "") ? [] : readItems(line, fields);
    if (items.length > 0) noteColumns(scanned, line, columns, known);
    else if (line.row && !damaged && !days && named.length === 0 && !findInvoiceNumber(text))
      scanned.unusedRows.push(line.row);
    const number = fields.find(({ role }) => role === "number")?.text;
    for (const item of items)
      scanned.billed.push({
        text: line.cells.map((cell) => cell.text).join(" · "),
        device,
        days,
        number,
        ...item,
      });
    if (items.some(({ counter }) => counter)) hasCounters = true;
    else if (days && !namesOtherDays(text)) scanned.periods.push({ device, days });
  }
  return scanned;
}

/** Finds a damaged number of a device or of the invoice, in its column or after its label. */
function findDamagedName(
  { row }: InvoiceLine,
  fields: readonly Field[],
  known: ReadonlySet<string>,
): RefusedCell | undefined {
  if (row === undefined) return undefined;
  for (const [at, { text, role }] of fields.entries()) {
    const why = findDamage(text, "name");
    if (!why || known.has(normalizeHeader(text))) continue;
    const meaning = role ?? (why === "made-date" ? undefined : findRole(fields[at - 1]?.text ?? ""));
    if (meaning === "serial" || meaning === "device" || meaning === "number") return { row, why, what: text };
  }
  return undefined;
}

/** A column of a spreadsheet is used if its header has a meaning, or if a billed line is recognised by its cell. */
function noteColumns(
  { columns: uses }: SheetUse,
  line: InvoiceLine,
  columns: readonly Column[],
  known: ReadonlySet<string>,
): void {
  const { row } = line;
  if (row === undefined) return;
  const counts = Object.values(findSubtraction(line) ?? {});
  for (const { text, start } of line.cells) {
    const head = columns.find((column) => column.start === start);
    const name = nameColumn(head?.text, start);
    const key = `${start} ${name}`;
    const found = [
      findKinds(text),
      findDays(text),
      findSerials(text),
      findKnownNumbers(text, known),
      findLabelledFigures(text),
    ];
    if (
      head?.role ||
      found.some(({ length }) => length > 0) ||
      namesRent(text) ||
      counts.includes(readCount(text) ?? -1)
    )
      uses.set(key, undefined);
    else if (!uses.has(key)) uses.set(key, { name, number: start + 1, why: "ignored", row });
  }
}

const overlaps = (a: Cell, b: Cell): boolean => a.start < b.end && b.start < a.end;
const isFigure = ({ role }: Field): boolean => figureRoles.some((each) => each === role);

function findOnlyKind(text: string): ClickKind | undefined {
  const kinds = findKinds(text);
  return kinds.length === 1 ? kinds[0] : undefined;
}

function readHeads({ cells, text }: InvoiceLine): Column[] | undefined {
  if (cells.length < 2 || /\d\d|(?:^| )\d/.test(text.replace(/(?:\/|pour|per|les) ?1[ ,]?000\b/gi, "")))
    return undefined;
  const columns = cells.map((cell) => ({
    ...cell,
    role: findRole(cell.text),
    kind: findOnlyKind(cell.text),
  }));
  const figures = columns.filter(isFigure);
  // "Colour pages | none" is a line whose figure is unreadable.
  const isLabel = figures.length === 1 && figures[0] === columns[0] && figures[0]?.kind !== undefined;
  const hasAmounts =
    columns.some(({ role }) => role === "amount") && /^(?:d[ée]signation|description|libell[ée])/i.test(text);
  return (figures.length > 0 && !isLabel) || hasAmounts || columns.some(({ role }) => role === "serial")
    ? columns
    : undefined;
}

/** Gives the kinds of a first row of heads ("Black", "Colour") to the two equal groups of heads below it. */
function inheritKinds(heads: readonly Column[], above: readonly Column[]): readonly Column[] {
  const kinds = above.flatMap(({ kind }) => kind ?? []);
  const figures = heads.filter(isFigure);
  const half = figures.length / 2;
  const isTwoGroups =
    half >= 2 && figures.every(({ role, kind }, at) => !kind && role === figures[at % half]?.role);
  if (kinds.length !== 2 || !isTwoGroups) return heads;
  return [
    ...figures.map((head, at) => ({ ...head, kind: kinds[at < half ? 0 : 1] })),
    ...heads.filter((head) => !isFigure(head)),
  ];
}

function toField(cell: Cell, columns: readonly Column[]): Field {
  const { text } = cell;
  const [column, other] = columns.filter((each) => overlaps(each, cell));
  if (!column || other) return { text, role: undefined, kind: undefined };
  // "Start" and "End" stand above days as well as above indexes.
  const isDay = column.role?.endsWith("Index") && findDays(text).length > 0;
  return {
    text,
    kind: column.kind,
    role: isDay ? (column.role === "oldIndex" ? "from" : "to") : column.role,
  };
}

function findDeviceNames(
  { text }: InvoiceLine,
  fields: readonly Field[],
  known: ReadonlySet<string>,
): (readonly [label: string, name: string])[] {
  const inColumns = fields.flatMap(({ role, text: name }, at) =>
    role === "device" || (role === "serial" && (/^(?=.*\d)\S{4,40}$/.test(name) || findDamage(name, "code")))
      ? [[`${role} ${at}`, name] as const]
      : [],
  );
  const bare = findKnownNumbers(text, known);
  return [...inColumns, ...findSerials(text), ...bare.map((name) => ["known", name] as const)];
}

export const findKnownNumbers = (text: string, known: ReadonlySet<string>): string[] =>
  text.split(/[ ,;:()]/).filter((word) => word.length > 4 && known.has(normalizeHeader(word)));

function findOwnDays({ text }: InvoiceLine, fields: readonly Field[]): string[] | undefined {
  const days = ["from", "to"].flatMap((end) => findDays(fields.find(({ role }) => role === end)?.text ?? ""));
  if (days.length === 2) return days;
  // Two days in the line of a counter are those of its readings.
  const all = findDays(text);
  return (
    findDayRange(text) ??
    (all.length === 2 && findOnlyKind(text) && fields.every(({ role }) => role !== "number")
      ? all
      : undefined)
  );
}

/** Returns what a line bills, with an empty item for something that is not understood. */
function readItems(line: InvoiceLine, fields: readonly Field[]): Partial<BilledLine>[] {
  const counters = readCounters(line, fields);
  const items = counters.map((counter) =>
    counter ? { counter, ...defined({ price: readPrice(counter, fields) }) } : {},
  );
  const readRent = (text: string) => defined({ rent: toRent(readCellAmount(text)) });
  const rents = fields
    .filter(({ role, text }) => role === "rent" && /\d/.test(text))
    .map(({ text }) => readRent(text));
  // A rent in the same row as counters does not get the row's days: they are those of the readings.
  if (counters.some(Boolean)) return [...items, ...rents.map((rent) => ({ ...rent, days: undefined }))];
  if (rents.length > 0) return [...items, ...rents];
  const amounts = fields.filter(({ role, text }) => role === "amount" && /\d/.test(text));
  const isRent = namesRent(line.text);
  if (isRent && amounts.length === 1) return amounts.map(({ text }) => readRent(text));
  const isSum = /^(?:tva|vat|tax|net [àa] payer|montant|amount due|sous-total|subtotal|total)\b/i.test(
    line.text,
  );
  const isCharge = isRent
    ? /\d[.,]\d\d\b|\p{Sc}/u.test(line.text)
    : !isSum && amounts.some(({ text }) => /[1-9]/.test(text) && !/\p{L}{4}/u.test(text));
  return items.length === 0 && isCharge ? [{}] : items;
}

function readPrice(
  { kind, oldIndex = 0, newIndex = 0 }: NonNullable<BilledLine["counter"]>,
  fields: readonly Field[],
): ReadPrice | undefined {
  const hasColumnsByKind = fields.some((field) => isFigure(field) && field.kind);
  const own = fields.filter((field) => field.kind === kind || !(hasColumnsByKind || field.kind));
  return readCellPrice(own, [newIndex - oldIndex, ...own.flatMap(({ text }) => readCount(text) ?? [])]);
}

/** Returns the counters of a line, with undefined for one that seems to be there and is not understood. */
function readCounters(line: InvoiceLine, fields: readonly Field[]): BilledLine["counter"][] {
  const figures = fields.filter(isFigure);
  const hasNumber = fields.some(
    ({ text }) => readCount(text) !== undefined || /^[-−(]?\d[\d .,']*\)?$/.test(text),
  );
  if (hasNumber && figures.some(({ kind }) => kind))
    return clickKinds.flatMap((kind) => {
      const own = figures.filter((field) => field.kind === kind);
      const title = fields[0]?.role ? "" : (fields[0]?.text ?? "");
      const isOtherFigure = namesOtherFigures(title) || namesOtherGoods(title);
      const counter = isOtherFigure ? undefined : readFigures(own);
      return own.length === 0 ? [] : [counter && { kind, ...counter }];
    });
  const label = fields
    .filter(({ role, text }) => role !== "device" && findKinds(text).length > 0)
    .map(({ text }) => text)
    .join(" ");
  const kind = findOnlyKind(label);
  const labelled = findLabelledFigures(line.text);
  const inColumns = readFigures(labelled.length > 0 ? labelled : figures);
  const counter = inColumns?.newIndex === undefined ? (findSubtraction(line) ?? inColumns) : inColumns;
  const hasIndexes = counter?.newIndex !== undefined;
  const beside = isBareKind(label) ? fields.filter(({ role }) => !role).map(({ text }) => text) : [];
  const isAllPages = hasIndexes || (namesAllPages(label) && !beside.some(namesPart));
  if (kind && counter && isAllPages && ![label, ...beside].some(namesOtherGoods))
    return [{ kind, ...counter }];
  // A quantity of one is a rent or a fee.
  const isSuspect =
    label === ""
      ? hasIndexes || (counter?.clicks ?? 0) > 1
      : hasNumber || figures.length + labelled.length > 0;
  return isSuspect ? [undefined] : [];
}

/** Finds figures such as "Ancien index : 34 702". */
const findLabelledFigures = (text: string): Field[] =>
  [...text.matchAll(/([^\d:]{3,40}): ?(\d+(?:[ .,']\d{3})*)(?![\d/.,-]| ?(?:\p{Sc}|EUR))/gu)]
    .map(([, label = "", figure = ""]) => ({ text: figure, role: findRole(label), kind: undefined }))
    .filter(isFigure);

/** Reads the figures of a description, where a colon may be missing and a day may follow the label. */
export function readLabelledFigures(text: string): TypedCounter | undefined {
  const withoutDays = findDays(text)
    .reduce((rest, day) => rest.replace(day, "@"), text)
    .replace(/(?:\b(?:au|du|le|on|to|from) )?@/gi, "");
  const parts = withoutDays.replace(/(index|relevé|reading) +(?=\d)/gi, "$1: ").split(/ · |[,;.](?: |$)/);
  return readFigures(parts.flatMap(findLabelledFigures).filter(({ role }) => role !== "clicks"));
}

function readCount(text: string): number | undefined {
  const count =
    text.length > 24 ? undefined : readClicks(text.replace(/ ?(?:pages|copies|clics|clicks|ex\.?)$/i, ""));
  return count !== undefined && count <= maxCount ? count : undefined;
}

function readFigures(fields: readonly Field[]): TypedCounter | undefined {
  const counter: TypedCounter = {};
  for (const role of figureRoles) {
    const counts = new Set(fields.filter((field) => field.role === role).map(({ text }) => readCount(text)));
    const [count] = counts;
    if (counts.size > 1 || counts.has(undefined)) return undefined;
    if (count !== undefined) counter[role] = count;
  }
  const { oldIndex, newIndex, clicks } = counter;
  // Billing programs write quantities with three decimals, so "210,000" may be 210.
  const isAmbiguous = fields.some(({ role, text }) => role === "clicks" && /^\d{1,3}[.,]000$/.test(text));
  if (oldIndex === undefined || newIndex === undefined)
    return oldIndex === newIndex && clicks !== undefined && !isAmbiguous ? counter : undefined;
  if (newIndex < oldIndex) return undefined;
  return isAmbiguous ? { oldIndex, newIndex } : counter;
}

/** Reads a line whose first three counts are two indexes and their difference. */
function findSubtraction({ cells }: InvoiceLine): TypedCounter | undefined {
  const counts = cells.flatMap(({ text }) => (/[.,]\d\d$/.test(text) ? [] : (readCount(text) ?? [])));
  const [a = 0, b = 0, clicks = 0] = counts;
  return clicks > 0 && b - a === clicks ? { oldIndex: a, newIndex: b, clicks } : undefined;
}
