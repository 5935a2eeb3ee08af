// Reads the vouchers of another program: one card a row, with its own value and its own last day. Pure.
import { defined } from "../../domain/defined.ts";
import type { Money } from "../../domain/money.ts";
import { typedCode } from "../../domain/voucher.ts";
import {
  amountHead,
  type DateOrder,
  isSpoiltNumber,
  isTotal,
  listedAmount,
  listedAnswer,
  listedDay,
  looksLikeDay,
  plainHead,
  provenOrder,
} from "../../runtime/sheets/cells.ts";
import type { SheetRow } from "../../runtime/sheets/sheet.ts";
import {
  type CellProblem,
  cellsFor,
  cellsOf,
  misplacedCell,
  type RefusedCell,
  searchedRows,
  shortened,
  type Table,
  tableOf,
} from "../../runtime/sheets/table.ts";

export const voucherFields = ["code", "amount", "ends", "used", "usedBy"] as const;
export type VoucherField = (typeof voucherFields)[number];

const heads: Readonly<Record<VoucherField, string>> = {
  code: "code cardnumber cardno card voucher vouchercode vouchernumber topupcard topupcardnumber numerodecarte numerocarte nodecarte ncarte nocarte carte coderecharge codederecharge",
  amount: "value cardvalue amount credit facevalue valeur montant valeurfaciale",
  ends: "expires expiry expirydate expiration expirationdate expireson validtill validtilldate validuntil validto end ends enddate fin datedefin findevalidite datedefindevalidite datedexpiration dateexpiration expirele valablejusquau valable validite echeance datelimite",
  used: "used redeemed status state utilise utilisee statut etat",
  usedBy:
    "usedby usedon useddate dateused redeemedby redeemedon redeemeddate utilisepar utiliseepar utilisele utiliseele datedutilisation",
};
/** Heads of the code, where no column has a clearer one: they may stand above a running number, too. */
const vagueCodeHead = /^(number|numero|no|n)$/;
const frenchHead =
  /^(valeur|montant|numerodecarte|numerocarte|carte|fin|datede.*|valable.*|validite|echeance)$/;
const creationHead = /creat|^cree|issued|emis|generat|print|imprim|start|debut|from/;

export interface ListedVoucher {
  readonly row: number;
  readonly code: string;
  readonly amount: Money;
  /** Last day on which it counts, such as `2026-12-31`. */
  readonly ends?: string;
}

/** Reasons why a row is left out; each has its sentence. */
export type VoucherProblem =
  | CellProblem
  | "bad-code"
  | "spoilt-card"
  | "no-value"
  | "bad-day"
  | "either-day"
  | "ended"
  | "spent"
  | "card-twice";

export interface VoucherList {
  readonly table: Table<VoucherField>;
  readonly cards: readonly ListedVoucher[];
  readonly refused: readonly RefusedCell<VoucherProblem>[];
}

export interface VoucherChoices {
  readonly currency: string;
  /** The site's day, such as `2026-12-31`. */
  readonly today: string;
  /** Fields that a person chose for the columns, from the first. */
  readonly fields?: readonly (VoucherField | undefined)[] | undefined;
  /** Order of day and month that a person chose. */
  readonly dates?: DateOrder | undefined;
  /** The reader's language is French: a list without heads has the day first. */
  readonly isFrench: boolean;
}

/** Shorter codes could be guessed. */
const minCodeLength = 12;
/** Longer ones cannot be typed into the form that redeems them. */
const maxCodeLength = 64;

const isCode = (cell: string): boolean =>
  /^[\p{L}\d -]+$/u.test(cell) && cell.length <= maxCodeLength && typedCode(cell).length >= minCodeLength;
const looksLikeCode = (cell: string): boolean => isCode(cell) && /\d/.test(cell) && !looksLikeDay(cell);

export function readVoucherList(rows: readonly SheetRow[], choices: VoucherChoices): VoucherList {
  const table = voucherTable(rows, choices);
  const order = dateOrderOf(table, choices);
  const cards = new Map<string, ListedVoucher>();
  const disputed = new Map<string, number>();
  const refused: RefusedCell<VoucherProblem>[] = [];
  for (const row of table.rows) {
    const card = readCard(table, row, order, choices);
    if ("why" in card) {
      refused.push(card);
      continue;
    }
    const key = typedCode(card.code);
    const first = cards.get(key);
    if (!first) cards.set(key, card);
    else refused.push({ row: card.row, why: "card-twice", what: String(first.row) });
    if (first && (first.amount !== card.amount || first.ends !== card.ends)) disputed.set(key, card.row);
  }
  // Two rows that disagree about a card are both refused.
  for (const [key, other] of disputed) {
    refused.push({ row: cards.get(key)?.row ?? other, why: "card-twice", what: String(other) });
    cards.delete(key);
  }
  return { table, cards: [...cards.values()], refused: refused.toSorted((a, b) => a.row - b.row) };
}

function voucherTable(
  rows: readonly SheetRow[],
  { fields: chosen, currency }: VoucherChoices,
): Table<VoucherField> {
  const fieldsOf = (cells: readonly string[]): (VoucherField | undefined)[] => {
    const names = cells.map((cell) => amountHead(cell, currency));
    const found = names.map((name) => voucherFields.find((field) => heads[field].split(" ").includes(name)));
    return found.includes("code")
      ? found
      : found.map((field, i) => (vagueCodeHead.test(names[i] ?? "") ? "code" : field));
  };
  const firstCard = rows.findIndex(({ cells }) => cells.some(looksLikeCode));
  const above = rows.slice(0, firstCard < 0 ? searchedRows : Math.min(firstCard, searchedRows));
  const headAt = above.findLastIndex(({ cells }) =>
    fieldsOf(cells).some((field) => field === "code" || field === "amount"),
  );
  const named = fieldsOf(rows[headAt]?.cells ?? []);
  const fields = chosen ?? (headAt < 0 ? fieldsByForm(rows, currency) : named);
  const isSuspect = (head: string, cells: readonly string[]): boolean =>
    (!fields.includes("amount") && cells.some((cell) => listedAmount(cell, currency) !== undefined)) ||
    (!fields.includes("ends") && cells.some(looksLikeDay) && !creationHead.test(plainHead(head)));
  return tableOf(rows, { headAt, fields, isChosen: chosen !== undefined, isSuspect });
}

/** Reads a list without known heads only where it leaves no choice: one column of codes, one of amounts, one of days at most. */
function fieldsByForm(rows: readonly SheetRow[], currency: string): readonly (VoucherField | undefined)[] {
  const sample = rows.filter(({ cells }) => cells.some(looksLikeCode)).slice(0, 1_000);
  const forms = (sample[0]?.cells ?? []).slice(0, 50).map((_, i): VoucherField | undefined => {
    const cells = cellsOf(sample, i);
    const isMostly = (fits: (cell: string) => boolean): boolean =>
      2 * cells.filter(fits).length > cells.length;
    if (isMostly(looksLikeDay)) return "ends";
    if (isMostly(looksLikeCode)) return "code";
    return isMostly((cell) => listedAmount(cell, currency) !== undefined) ? "amount" : undefined;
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
  { columns, rows, width }: Table<VoucherField>,
  { dates, isFrench }: VoucherChoices,
): DateOrder | undefined {
  const proven = provenOrder(
    cellsOf(
      rows,
      columns.findIndex(({ field }) => field === "ends"),
    ),
  );
  if (dates !== undefined || proven === "mixed") return dates;
  const isFrenchList =
    width === undefined ? isFrench : columns.some(({ head }) => frenchHead.test(plainHead(head)));
  return proven ?? (isFrenchList ? "day-first" : undefined);
}

function readCard(
  table: Table<VoucherField>,
  each: SheetRow,
  order: DateOrder | undefined,
  { currency, today }: VoucherChoices,
): ListedVoucher | RefusedCell<VoucherProblem> {
  const cell = (field: VoucherField): string => cellsFor(table, each, field)[0] ?? "";
  const refuse = (why: VoucherProblem, what = ""): RefusedCell<VoucherProblem> => ({
    row: each.row,
    why,
    what: shortened(what),
  });
  const code = cell("code");
  if (!isCode(code) && each.cells.some(isTotal)) return refuse("total");
  const misplaced = misplacedCell(table, each, ["code", "amount", "ends"]);
  if (misplaced) return misplaced;
  if (isSpoiltNumber(code)) return refuse("spoilt-card", code);
  if (!isCode(code)) return refuse("bad-code", code);
  const isUsed = cell("usedBy") !== "" || isUsedUp(cell("used"), table);
  if (isUsed === undefined) return refuse("bad-answer", cell("used"));
  if (isUsed) return refuse("spent");
  const amount = listedAmount(cell("amount"), currency);
  if (amount === undefined && cell("amount") !== "") return refuse("bad-credit", cell("amount"));
  if (amount === undefined || amount <= 0) return refuse("no-value");
  const ends = cell("ends") === "" ? undefined : listedDay(cell("ends"), order);
  if (ends === undefined && cell("ends") !== "") return refuse("bad-day", cell("ends"));
  if (ends === "either") return refuse("either-day", cell("ends"));
  if (ends !== undefined && ends < today) return refuse("ended", cell("ends"));
  return { row: each.row, code, amount, ...defined({ ends }) };
}

/** Reads a card's state, or the answer below a head such as "Used". undefined: not understood. */
function isUsedUp(cell: string, { columns }: Table<VoucherField>): boolean | undefined {
  const word = plainHead(cell);
  if (
    /^(|unused|notused|new|valid|available|active?|actif|valide|valable|disponible|nonutilisee?|neuve|neuf)$/.test(
      word,
    )
  )
    return false;
  if (/^(used|redeemed|expired|cancell?ed|void|utilisee?|expiree?|annulee?)$/.test(word)) return true;
  const isState = columns.some(({ field, head }) => field === "used" && /^(stat|etat)/.test(plainHead(head)));
  return isState ? undefined : listedAnswer(cell);
}
