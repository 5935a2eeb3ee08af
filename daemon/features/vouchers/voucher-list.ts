// Parses vouchers exported by another program: one per row, each with its own value and expiry date.
import { defined } from "#domain/defined.ts";
import type { Money } from "#domain/money/money.ts";
import { normalizeVoucherCode } from "#domain/money/voucher-code.ts";
import {
  type DateOrder,
  findFieldOf,
  inferDateOrder,
  isTotalLabel,
  looksLikeDay,
  normalizeAmountHeader,
  normalizeHeader,
  parseAmountCell,
  parseDateCell,
  parseYesNoCell,
  unwrapCode,
} from "#runtime/sheets/cells.ts";
import { rowsInTurns } from "#runtime/sheets/rows-in-turns.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import {
  buildImportTable,
  type CellProblem,
  cellsInColumn,
  cellsOfField,
  type FieldRules,
  findUnsoundCell,
  type ImportTable,
  maxHeaderSearchRows,
  type RefusedCell,
  truncateCell,
} from "#runtime/sheets/table.ts";
import type { VoucherField } from "./voucher-fields.ts";

const headersByField: Readonly<Record<VoucherField, string>> = {
  code: "code cardnumber cardno card voucher vouchercode vouchernumber topupcard topupcardnumber numerodecarte numerocarte nodecarte ncarte nocarte carte coderecharge codederecharge",
  amount: "value cardvalue amount credit facevalue valeur montant valeurfaciale",
  ends: "expires expiry expirydate expiration expirationdate expireson validtill validtilldate validuntil validto end ends enddate fin datedefin findevalidite datedefindevalidite datedexpiration dateexpiration expirele valablejusquau valable validite echeance datelimite",
  used: "used redeemed status state utilise utilisee statut etat",
  usedBy:
    "usedby usedon useddate dateused redeemedby redeemedon redeemeddate utilisepar utiliseepar utilisele utiliseele datedutilisation",
};
/**
 * Column headers that can mean the voucher code, but can also label a running number. Such a column is used
 * for the code only if no other column has a clearer header.
 */
const vagueCodeHead = /^(number|numero|no|n)$/;
const frenchHead =
  /^(valeur|montant|numerodecarte|numerocarte|carte|fin|datede.*|valable.*|validite|echeance)$/;
const creationHead = /creat|^cree|issued|emis|generat|print|imprim|start|debut|from/;

const rules: FieldRules<VoucherField> = {
  identifying: { code: "code" },
  amounts: ["code", "amount", "ends"],
};

export interface ListedVoucher {
  readonly row: number;
  readonly code: string;
  readonly amount: Money;
  /** The last day on which the voucher is valid, such as `2026-12-31`. */
  readonly ends?: string;
}

/** The reasons for skipping a row. Each has a translated message. */
export type VoucherProblem =
  CellProblem | "bad-code" | "no-value" | "bad-day" | "either-day" | "ended" | "spent" | "card-twice";

export interface VoucherList {
  readonly table: ImportTable<VoucherField>;
  readonly cards: readonly ListedVoucher[];
  readonly refused: readonly RefusedCell<VoucherProblem>[];
}

export interface VoucherChoices {
  readonly currency: string;
  /** Today's date at the site, such as `2026-12-31`. */
  readonly today: string;
  /** The operator's choice of field for each column, in order. */
  readonly fields?: readonly (VoucherField | undefined)[] | undefined;
  /** The operator's choice of day-first or month-first dates. */
  readonly dates?: DateOrder | undefined;
  /**
   * True if the operator's language is French, in which case dates in a list without headers are read day
   * first.
   */
  readonly isFrench: boolean;
}

/** Shorter codes could be guessed. */
const minCodeLength = 12;
/** Longer codes do not fit the form in which vouchers are redeemed. */
const maxCodeLength = 64;

const isCode = (cell: string): boolean =>
  /^[\p{L}\d -]+$/u.test(cell) &&
  cell.length <= maxCodeLength &&
  normalizeVoucherCode(cell).length >= minCodeLength;
const looksLikeCode = (cell: string): boolean => isCode(cell) && /\d/.test(cell) && !looksLikeDay(cell);

export async function readVoucherList(
  rows: readonly SheetRow[],
  choices: VoucherChoices,
): Promise<VoucherList> {
  const table = voucherTable(rows, choices);
  const order = dateOrderOf(table, choices);
  const cards = new Map<string, ListedVoucher>();
  const disputed = new Map<string, number>();
  const refused: RefusedCell<VoucherProblem>[] = [];
  for await (const row of rowsInTurns(table.rows)) {
    const card = readCard(table, row, order, choices);
    if ("why" in card) {
      refused.push(card);
      continue;
    }
    const key = normalizeVoucherCode(card.code);
    const first = cards.get(key);
    if (!first) cards.set(key, card);
    else refused.push({ row: card.row, why: "card-twice", what: String(first.row) });
    if (first && (first.amount !== card.amount || first.ends !== card.ends)) disputed.set(key, card.row);
  }
  // If two rows disagree about a voucher, refuse both.
  for (const [key, other] of disputed) {
    refused.push({ row: cards.get(key)?.row ?? other, why: "card-twice", what: String(other) });
    cards.delete(key);
  }
  return { table, cards: [...cards.values()], refused: refused.toSorted((a, b) => a.row - b.row) };
}

function voucherTable(
  rows: readonly SheetRow[],
  { fields: chosen, currency }: VoucherChoices,
): ImportTable<VoucherField> {
  const fieldsOf = (cells: readonly string[]): (VoucherField | undefined)[] => {
    const names = cells.map((cell) => normalizeAmountHeader(cell, currency));
    const found = names.map((name) => findFieldOf(headersByField, name));
    return found.includes("code")
      ? found
      : found.map((field, i) => (vagueCodeHead.test(names[i] ?? "") ? "code" : field));
  };
  const firstCard = rows.findIndex(({ cells }) => cells.some(looksLikeCode));
  const above = rows.slice(0, firstCard < 0 ? maxHeaderSearchRows : Math.min(firstCard, maxHeaderSearchRows));
  const headAt = above.findLastIndex(({ cells }) =>
    fieldsOf(cells).some((field) => field === "code" || field === "amount"),
  );
  const named = fieldsOf(rows[headAt]?.cells ?? []);
  const fields = chosen ?? (headAt < 0 ? inferFieldsFromContent(rows, currency) : named);
  const isSuspect = (head: string, cells: readonly string[]): boolean =>
    (!fields.includes("amount") && cells.some((cell) => parseAmountCell(cell, currency) !== undefined)) ||
    (!fields.includes("ends") && cells.some(looksLikeDay) && !creationHead.test(normalizeHeader(head)));
  return buildImportTable(rows, { rules, headAt, fields, isChosen: chosen !== undefined, isSuspect });
}

/**
 * Works out from their content what the columns of a voucher file without headers hold. This is done only
 * where it is unambiguous: there must be at most one column each of codes, amounts and dates.
 */
function inferFieldsFromContent(
  rows: readonly SheetRow[],
  currency: string,
): readonly (VoucherField | undefined)[] {
  const sample = rows.filter(({ cells }) => cells.some(looksLikeCode)).slice(0, 1_000);
  const forms = (sample[0]?.cells ?? []).slice(0, 50).map((_, i): VoucherField | undefined => {
    const cells = cellsInColumn(sample, i);
    const isMostly = (fits: (cell: string) => boolean): boolean =>
      2 * cells.filter(fits).length > cells.length;
    if (isMostly(looksLikeDay)) return "ends";
    if (isMostly(looksLikeCode)) return "code";
    return isMostly((cell) => parseAmountCell(cell, currency) !== undefined) ? "amount" : undefined;
  });
  const isRunningNumber = (i: number): boolean =>
    sample.length > 2 && sample.every(({ cells }, n) => cells[i] === String(Number(sample[0]?.cells[i]) + n));
  return forms.map((form, i) =>
    forms.indexOf(form) !== forms.lastIndexOf(form) || (form === "amount" && isRunningNumber(i))
      ? undefined
      : form,
  );
}

function dateOrderOf(
  { columns, rows, width }: ImportTable<VoucherField>,
  { dates, isFrench }: VoucherChoices,
): DateOrder | undefined {
  const proven = inferDateOrder(
    cellsInColumn(
      rows,
      columns.findIndex(({ field }) => field === "ends"),
    ),
  );
  if (dates !== undefined || proven === "mixed") return dates;
  const isFrenchList =
    width === undefined ? isFrench : columns.some(({ head }) => frenchHead.test(normalizeHeader(head)));
  return proven ?? (isFrenchList ? "day-first" : undefined);
}

function readCard(
  table: ImportTable<VoucherField>,
  each: SheetRow,
  order: DateOrder | undefined,
  { currency, today }: VoucherChoices,
): ListedVoucher | RefusedCell<VoucherProblem> {
  const cell = (field: VoucherField): string => cellsOfField(table, each, field)[0] ?? "";
  const refuse = (problem: VoucherProblem, detail = ""): RefusedCell<VoucherProblem> => ({
    row: each.row,
    why: problem,
    what: truncateCell(detail),
  });
  const code = unwrapCode(cell("code"));
  if (!isCode(code) && each.cells.some(isTotalLabel)) return refuse("total");
  const unsound = findUnsoundCell(table, each);
  if (unsound) return unsound;
  if (!isCode(code)) return refuse("bad-code", code);
  const isUsed = cell("usedBy") !== "" || isUsedUp(cell("used"), table);
  if (isUsed === undefined) return refuse("bad-answer", cell("used"));
  if (isUsed) return refuse("spent");
  const amount = parseAmountCell(cell("amount"), currency);
  if (amount === undefined && cell("amount") !== "") return refuse("bad-credit", cell("amount"));
  if (amount === undefined || amount <= 0) return refuse("no-value");
  const ends = cell("ends") === "" ? undefined : parseDateCell(cell("ends"), order);
  if (ends === undefined && cell("ends") !== "") return refuse("bad-day", cell("ends"));
  if (ends === "either") return refuse("either-day", cell("ends"));
  if (ends !== undefined && ends < today) return refuse("ended", cell("ends"));
  return { row: each.row, code, amount, ...defined({ ends }) };
}

/**
 * Says whether a cell of an imported voucher file marks the voucher as spent. The cell can hold a status
 * word, or a yes or no under a header such as "Used". Returns undefined if the cell's text is not recognised.
 */
function isUsedUp(cell: string, { columns }: ImportTable<VoucherField>): boolean | undefined {
  const word = normalizeHeader(cell);
  if (
    /^(|unused|notused|new|valid|available|active?|actif|valide|valable|disponible|nonutilisee?|neuve|neuf)$/.test(
      word,
    )
  )
    return false;
  if (/^(used|redeemed|expired|cancell?ed|void|utilisee?|expiree?|annulee?)$/.test(word)) return true;
  const isState = columns.some(
    ({ field, head }) => field === "used" && /^(stat|etat)/.test(normalizeHeader(head)),
  );
  return isState ? undefined : parseYesNoCell(cell);
}
