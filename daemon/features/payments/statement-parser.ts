// Parses a payment provider's statement by its column headers, matching rows by our payment id, which every
// provider includes. Headers and values follow Stripe's payments export, Lyra's "Description of reporting"
// and PayFiP's field names. Pure.
import { defined } from "#domain/defined.ts";
import { type Money, money } from "#domain/money/money.ts";
import {
  isTotalLabel,
  normalizeAmountHeader,
  normalizeHeader,
  parseAmountCell,
  withoutCurrency,
} from "#runtime/sheets/cells.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import {
  buildImportTable,
  type CellProblem,
  cellsOfField,
  type FieldRules,
  type ImportTable,
  listDamagedCells,
  type RefusedCell,
  truncateCell,
} from "#runtime/sheets/table.ts";
import { minorUnit } from "./minor-units.ts";
import { payzenCurrencies, payzenDecimals } from "./providers/payzen-reports.ts";
import type { StatementLine } from "./statement-reconciliation.ts";

type StatementProblem = CellProblem | "bad-state" | "currency";
type StatementField = "payment" | "amount" | "refunded" | "state" | "direction" | "currency";
type StatementTable = ImportTable<StatementField>;

const rules: FieldRules<StatementField> = {
  identifying: { payment: "name" },
  repeatable: ["payment", "direction"],
};

export interface StatementFile {
  readonly table: StatementTable;
  /** One line per paid payment. */
  readonly lines: readonly StatementLine[];
  /**
   * Rows of the file that name one of our payments but could not be parsed. Those payments appear in `lines`
   * without an amount.
   */
  readonly refused: readonly RefusedCell<StatementProblem>[];
  /** How many rows have an amount but none of our payment ids. */
  readonly others: number;
  /**
   * True if the amounts in the provider's statement file were read as cents rather than whole currency units.
   */
  readonly inCents: boolean;
}

export interface StatementContext {
  readonly currency: string;
  /** Returns the amount that we have recorded for a payment. */
  readonly amountHere: (payment: string) => Money | undefined;
}

const paymentIdPattern = /QN[\dA-F]{26}/;
/** Patterns for the amount column, most specific first. Fee, net and converted amounts are excluded. */
const amountHeads = [
  /^(amount|montant)(in|en)?(cents|centimes)?$/,
  /^(gross|brut|(gross|transaction|operation|origin)amount)$/,
  /^(amount|montant)(?!.*(refund|rembours|fee|frais|commission|net|ht$|tva|convert))/,
];
const refundedHead = /^(amountrefunded|refundedamount|montantrembourse)$/;
const stateHeads = [
  /^(transaction|payment|operation)?status$|^(statut|etat|resultat)(dupaiement|delatransaction)?$|^resultrans$/,
  /^(?!.*(dispute|card|cvc|avs|litige)).*(status|statut|resultat)/,
];
const directionHead =
  /^(type|operationtype|operationdirection|operationname|typedoperation|reportingcategory)$/;
const currencyHead = /^(currency|currencycode|operationcurrency|devise)$/;

const paidStatuses =
  /^(p|v|ok|paid|succeeded|success|successful|completed?|captured|tocapture|authori[sz]ed|accepted|available|(partially)?refunded|partialrefund|disputed|payee?|reussie?|acceptee?|remisee?|presentee?|enattentederemise|autorisee?|remboursee?)$/;
const unpaidStatuses =
  /^([arz]$|fail|refus|declin|block|cancel|annul|echou|echec|expir|abandon|unpaid|incomplete|requires|uncaptured|pending|processing|waiting|enattente|impaye|nonpaye|capturefailed)/;
const reversalTypes = /^(ct|credit|refund|remboursement|dispute|chargeback)$/;
/** Lyra's exports give currencies as ISO 4217 numeric codes. */
const currencyNumbers: Readonly<Record<string, string>> = {
  EUR: "978",
  CHF: "756",
  GBP: "826",
  USD: "840",
  CAD: "124",
  XPF: "953",
};

/** How many payments are compared to decide whether a file's amounts are in cents. */
const maxSample = 200;

/** Parses a statement. Returns undefined if no header row is found. */
export function readStatement(
  sheetRows: readonly SheetRow[],
  context: StatementContext,
): StatementFile | undefined {
  const { currency } = context;
  const firstPayment = sheetRows.findIndex((row) => findPaymentId(row) !== undefined);
  const above = sheetRows.slice(0, firstPayment < 0 ? 50 : firstPayment);
  const headAt = above.findLastIndex(({ cells }) => isHeaderRow(cells, currency));
  const heads = sheetRows[headAt]?.cells;
  if (!heads) return undefined;
  const fields = mapHeaders(heads, currency);
  for (const { cells } of sheetRows) {
    const at = cells.findIndex((cell) => paymentIdPattern.test(cell));
    if (at >= 0 && at < heads.length) fields[at] ??= "payment";
  }
  const table = buildImportTable(sheetRows, { rules, headAt, fields });
  const place = fields.indexOf("amount");
  const isPayment = ({ cells }: SheetRow): boolean =>
    /\d/.test(cells[place] ?? "") && !cells.some(isTotalLabel);
  const {
    ours = [],
    others = [],
    remarks = [],
  } = Object.groupBy(table.rows, (row) =>
    findPaymentId(row) ? "ours" : isPayment(row) ? "others" : "remarks",
  );
  const inCents = isInCents(ours, heads, place, context);
  const lines = new Map<string, StatementLine>();
  const refused: RefusedCell<StatementProblem>[] = others.flatMap(
    (row) => listDamagedCells(table, row).find(({ field }) => field === "payment") ?? [],
  );
  for (const row of ours) {
    const payment = findPaymentId(row) ?? "";
    const parsed = readRow(table, row, currency, inCents);
    if (parsed === "unpaid") continue;
    if ("why" in parsed) refused.push(parsed);
    lines.set(
      payment,
      addRow(lines.get(payment) ?? { payment }, "why" in parsed ? { isUnclear: true } : parsed),
    );
  }
  return {
    table: { ...table, titles: [...table.titles, ...remarks] },
    lines: [...lines.values()],
    refused: refused.toSorted((a, b) => a.row - b.row),
    others: others.length,
    inCents,
  };
}

const findPaymentId = ({ cells }: SheetRow): string | undefined =>
  cells.map((cell) => paymentIdPattern.exec(cell)?.[0]).find((id) => id !== undefined);

/** Says whether a row is the header. A summary line such as "Montant total: 35,00" is not. */
const isHeaderRow = (cells: readonly string[], currency: string): boolean =>
  mapHeaders(cells, currency).includes("amount") &&
  !cells.some((cell) => parseAmountCell(cell, currency) !== undefined);

function mapHeaders(heads: readonly string[], currency: string): (StatementField | undefined)[] {
  const names = heads.map((head) => normalizeAmountHeader(head, currency));
  const place = (...forms: readonly RegExp[]): number =>
    forms.map((form) => names.findIndex((name) => form.test(name))).find((found) => found >= 0) ?? -1;
  const fields = new Map<number, StatementField>([
    [place(...stateHeads), "state"],
    [place(...amountHeads), "amount"],
    [place(refundedHead), "refunded"],
    [place(currencyHead), "currency"],
  ]);
  return names.map((name, i) => (directionHead.test(name) ? "direction" : fields.get(i)));
}

/**
 * Decides whether a statement file's amounts are in cents. That requires that no amount has decimals. In
 * addition, either the headers must say so, or reading the amounts as cents must match more of our payments.
 */
function isInCents(
  rows: readonly SheetRow[],
  heads: readonly string[],
  place: number,
  { currency, amountHere }: StatementContext,
): boolean {
  const amounts = rows.map((row) => row.cells[place] ?? "");
  const head = heads[place] ?? "";
  if (amounts.some((cell) => /[.,]\d/.test(cell) || withoutCurrency(cell, currency) !== cell)) return false;
  if (/cent/i.test(head) || heads.includes("ENTETE")) return true;
  const sample = rows.slice(0, maxSample).map((row) => amountHere(findPaymentId(row) ?? ""));
  const matches = (isCents: boolean): number =>
    sample.filter(
      (recorded, i) =>
        recorded !== undefined && parseAmount(amounts[i] ?? "", currency, isCents) === recorded,
    ).length;
  return withoutCurrency(head, currency) === head && matches(true) > matches(false);
}

function parseAmount(cell: string, currency: string, inCents: boolean): Money | undefined {
  if (!inCents) return parseAmountCell(cell, currency);
  return /^-?\d{1,11}$/.test(cell)
    ? money(Number(cell) * minorUnit(payzenCurrencies.includes(currency) ? payzenDecimals(currency) : 2))
    : undefined;
}

type RowAmounts = Omit<StatementLine, "payment">;

function readRow(
  table: StatementTable,
  { row, cells, hidden }: SheetRow,
  currency: string,
  inCents: boolean,
): RowAmounts | RefusedCell<StatementProblem> | "unpaid" {
  const refuse = (problem: StatementProblem, cellText: string): RefusedCell<StatementProblem> => ({
    row,
    why: problem,
    what: truncateCell(cellText),
  });
  const allCells = (field: StatementField): string[] => cellsOfField(table, { row, cells }, field);
  const cell = (field: StatementField): string => allCells(field)[0] ?? "";
  const [damaged] = listDamagedCells(table, { row, cells });
  if (damaged || hidden) return damaged ?? refuse("hidden", "");
  const extra = cells.slice(table.width).find((each) => each !== "");
  if (extra !== undefined) return refuse("extra-cells", extra);
  const state = normalizeHeader(cell("state"));
  if (table.columns.some(({ field }) => field === "state") && !paidStatuses.test(state))
    return unpaidStatuses.test(state) ? "unpaid" : refuse("bad-state", cell("state"));
  const currencyCell = cell("currency");
  if (withoutCurrency(currencyCell, currency) !== "" && currencyCell !== currencyNumbers[currency])
    return refuse("currency", currencyCell);
  const amount = parseAmount(cell("amount"), currency, inCents);
  if (amount === undefined) return refuse("bad-credit", cell("amount"));
  if (amount < 0 || allCells("direction").some((type) => reversalTypes.test(normalizeHeader(type))))
    return { refunded: money(Math.abs(amount)) };
  const whole = /^(refunded|remboursee?)$/.test(state) ? amount : money(0);
  const refunded = cell("refunded") === "" ? whole : parseAmount(cell("refunded"), currency, inCents);
  return refunded === undefined
    ? refuse("bad-credit", cell("refunded"))
    : { amount, ...(refunded > 0 ? { refunded } : {}) };
}

/**
 * Adds one row of the statement file to the totals of its payment. A payment that was collected twice
 * therefore shows twice its amount.
 */
function addRow(line: StatementLine, row: RowAmounts): StatementLine {
  const sum = (a: Money | undefined, b: Money | undefined): Money | undefined =>
    a === undefined || b === undefined ? (a ?? b) : money(a + b);
  const { payment, isUnclear = row.isUnclear } = line;
  return isUnclear
    ? { payment, isUnclear }
    : {
        payment,
        ...defined({ amount: sum(line.amount, row.amount), refunded: sum(line.refunded, row.refunded) }),
      };
}
