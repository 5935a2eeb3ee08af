// Reads a provider's statement by its heads. Each line is known by our id of the payment, which every provider repeats. Heads and words
// follow Stripe's export of payments, Lyra's "Description of reporting" and PayFiP's names of fields. Pure.
import { defined } from "../../domain/defined.ts";
import { type Money, money } from "../../domain/money.ts";
import { amountHead, listedAmount, plainHead, withoutCurrency } from "../../runtime/sheets/cells.ts";
import type { SheetRow } from "../../runtime/sheets/sheet.ts";
import { type RefusedCell, shortened } from "../../runtime/sheets/table.ts";
import { minorUnit } from "./amounts.ts";
import { payzenCurrencies, payzenDecimals } from "./providers/payzen-reports.ts";
import type { StatementLine } from "./statement.ts";

type StatementProblem = "bad-credit" | "bad-state" | "currency" | "extra-cells";

export interface StatementFile {
  /** One for each payment that was paid. */
  readonly lines: readonly StatementLine[];
  /** Rows of our payments that are not understood; their lines have no amount. */
  readonly refused: readonly RefusedCell<StatementProblem>[];
  /** Rows with an amount that name no payment of ours. */
  readonly others: number;
  /** The amounts were read as cents. */
  readonly inCents: boolean;
}

export interface StatementContext {
  readonly currency: string;
  /** Amount of a payment here. */
  readonly amountHere: (payment: string) => Money | undefined;
}

const ourId = /QN[\dA-F]{26}/;
/** The clearest first. Fees, net and converted amounts are none. */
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

const paid =
  /^(p|v|ok|paid|succeeded|success|successful|completed?|captured|tocapture|authori[sz]ed|accepted|available|(partially)?refunded|partialrefund|disputed|payee?|reussie?|acceptee?|remisee?|presentee?|enattentederemise|autorisee?|remboursee?)$/;
const unpaid =
  /^([arz]$|fail|refus|declin|block|cancel|annul|echou|echec|expir|abandon|unpaid|incomplete|requires|uncaptured|pending|processing|waiting|enattente|impaye|nonpaye|capturefailed)/;
const moneyBack = /^(ct|credit|refund|remboursement|dispute|chargeback)$/;
/** Lyra writes currencies by their numbers of ISO 4217. */
const currencyNumbers: Readonly<Record<string, string>> = {
  EUR: "978",
  CHF: "756",
  GBP: "826",
  USD: "840",
  CAD: "124",
  XPF: "953",
};

/** Payments that are looked up to tell the unit of a file. */
const maxSample = 200;

/** Places of the columns; -1: there is none. */
interface StatementLayout {
  readonly width: number;
  readonly amount: number;
  readonly refunded: number;
  readonly state: number;
  readonly directions: readonly number[];
  readonly currency: number;
}

/** undefined: the file is no such statement. */
export function readStatement(
  all: readonly SheetRow[],
  context: StatementContext,
): StatementFile | undefined {
  const { currency } = context;
  const firstPayment = all.findIndex((row) => paymentIn(row) !== undefined);
  const above = all.slice(0, firstPayment < 0 ? 50 : firstPayment);
  const headAt = above.findLastIndex(({ cells }) => isHead(cells, currency));
  const heads = all[headAt]?.cells;
  if (!heads) return undefined;
  const layout = layoutOf(heads, currency);
  const rows = all
    .slice(headAt + 1)
    .filter(({ cells }) => cells[layout.amount] || cells.some((cell) => ourId.test(cell)));
  const ours = rows.filter((row) => paymentIn(row) !== undefined);
  const inCents = isInCents(ours, heads, layout, context);
  const lines = new Map<string, StatementLine>();
  const refused: RefusedCell<StatementProblem>[] = [];
  for (const row of ours) {
    const payment = paymentIn(row) ?? "";
    const read = readRow(row, layout, currency, inCents);
    if (read === "unpaid") continue;
    if ("why" in read) refused.push(read);
    lines.set(payment, addRow(lines.get(payment) ?? { payment }, "why" in read ? { isUnclear: true } : read));
  }
  return { lines: [...lines.values()], refused, others: rows.length - ours.length, inCents };
}

const paymentIn = ({ cells }: SheetRow): string | undefined =>
  cells.map((cell) => ourId.exec(cell)?.[0]).find((id) => id !== undefined);

/** A line such as "Montant total: 35,00" above the heads is none. */
const isHead = (cells: readonly string[], currency: string): boolean =>
  layoutOf(cells, currency).amount >= 0 && !cells.some((cell) => listedAmount(cell, currency) !== undefined);

function layoutOf(heads: readonly string[], currency: string): StatementLayout {
  const names = heads.map((head) => amountHead(head, currency));
  const place = (...forms: readonly RegExp[]): number =>
    forms.map((form) => names.findIndex((name) => form.test(name))).find((found) => found >= 0) ?? -1;
  return {
    width: heads.length,
    amount: place(...amountHeads),
    refunded: place(refundedHead),
    state: place(...stateHeads),
    directions: names.flatMap((name, i) => (directionHead.test(name) ? [i] : [])),
    currency: place(currencyHead),
  };
}

/**
 * A file has one unit. It is cents only where no amount has decimals, and the heads say so, or else most of the payments here are exactly
 * those amounts in cents.
 */
function isInCents(
  rows: readonly SheetRow[],
  heads: readonly string[],
  layout: StatementLayout,
  { currency, amountHere }: StatementContext,
): boolean {
  const amounts = rows.map((row) => row.cells[layout.amount] ?? "");
  const head = heads[layout.amount] ?? "";
  if (amounts.some((cell) => /[.,]\d/.test(cell) || withoutCurrency(cell, currency) !== cell)) return false;
  if (/cent/i.test(head) || heads.includes("ENTETE")) return true;
  const sample = rows.slice(0, maxSample).map((row) => amountHere(paymentIn(row) ?? ""));
  const matches = (isCents: boolean): number =>
    sample.filter((here, i) => here !== undefined && amountIn(amounts[i] ?? "", currency, isCents) === here)
      .length;
  return withoutCurrency(head, currency) === head && matches(true) > matches(false);
}

function amountIn(cell: string, currency: string, inCents: boolean): Money | undefined {
  if (!inCents) return listedAmount(cell, currency);
  return /^-?\d{1,11}$/.test(cell)
    ? money(Number(cell) * minorUnit(payzenCurrencies.includes(currency) ? payzenDecimals(currency) : 2))
    : undefined;
}

type RowAmounts = Omit<StatementLine, "payment">;

function readRow(
  { row, cells }: SheetRow,
  layout: StatementLayout,
  currency: string,
  inCents: boolean,
): RowAmounts | RefusedCell<StatementProblem> | "unpaid" {
  const refuse = (why: StatementProblem, what: string): RefusedCell<StatementProblem> => ({
    row,
    why,
    what: shortened(what),
  });
  const cell = (place: number): string => cells[place] ?? "";
  const extra = cells.slice(layout.width).find((each) => each !== "");
  if (extra !== undefined) return refuse("extra-cells", extra);
  const state = plainHead(cell(layout.state));
  if (layout.state >= 0 && !paid.test(state))
    return unpaid.test(state) ? "unpaid" : refuse("bad-state", cell(layout.state));
  const named = cell(layout.currency);
  if (withoutCurrency(named, currency) !== "" && named !== currencyNumbers[currency])
    return refuse("currency", named);
  const amount = amountIn(cell(layout.amount), currency, inCents);
  if (amount === undefined) return refuse("bad-credit", cell(layout.amount));
  if (amount < 0 || layout.directions.some((place) => moneyBack.test(plainHead(cell(place)))))
    return { refunded: money(Math.abs(amount)) };
  const whole = /^(refunded|remboursee?)$/.test(state) ? amount : money(0);
  const refunded = cell(layout.refunded) === "" ? whole : amountIn(cell(layout.refunded), currency, inCents);
  return refunded === undefined
    ? refuse("bad-credit", cell(layout.refunded))
    : { amount, ...(refunded > 0 ? { refunded } : {}) };
}

/** Rows of one payment add up: a payment that was taken twice has twice its amount. */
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
