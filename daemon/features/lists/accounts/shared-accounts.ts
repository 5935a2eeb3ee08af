// Parses another product's export of shared accounts: one department or activity per row, with its balance
// and members. Pure.
import { defined } from "#domain/defined.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import { type Money, money } from "#domain/money/money.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { foldForSearch } from "#domain/search-text.ts";
import {
  findFieldOf,
  isTotalLabel,
  normalizeAmountHeader,
  normalizeHeader,
  parseAmountCell,
  parseOpenClosedCell,
  parseYesNoCell,
} from "#runtime/sheets/cells.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import {
  buildImportTable,
  type CellProblem,
  cellsOfField,
  type FieldRules,
  findHeaderRow,
  type ImportTable,
  parseTableRows,
  type RefusedCell,
} from "#runtime/sheets/table.ts";
import { readRowAmount } from "../credit/credit-sums.ts";

export const accountFields = [
  "name",
  "part",
  "enabled",
  "credit",
  "limited",
  "users",
  "groups",
  "comment",
] as const;
export type AccountField = (typeof accountFields)[number];

/** What an imported shared account can become in Quoin: an activity or a department. */
export const accountUnits = ["activity", "department"] as const;
export type AccountUnit = (typeof accountUnits)[number];

const headersByField: Readonly<Record<AccountField, string>> = {
  name: "compte nomducompte compteparent nomducompteparent comptepartage activite departement service projet centredecout nom account accountname parentaccount parentaccountname parentname sharedaccount activity department project costcenter name",
  part: "souscompte nomdusouscompte subaccount subaccountname",
  enabled: "actif active enabled",
  credit: "credit solde balance creditbalance creditrestant accountbalance budget montant amount",
  limited: "limite restricted restrictedstatus restriction limited",
  users: "utilisateurs personnes membres identifiants users members allowedusers logins",
  groups: "groupes groups allowedgroups",
  comment: "commentaire commentaires remarque notes note comment comments",
};

/**
 * The columns of PaperCut's format, which has no headers. The account's code and invoice options are skipped.
 */
const papercutColumns: readonly (AccountField | undefined)[] = [
  "name",
  "part",
  "enabled",
  undefined,
  "credit",
  "limited",
  "users",
  "groups",
  undefined,
  undefined,
  "comment",
];

const rules: FieldRules<AccountField> = {
  identifying: { name: "name", part: "name", users: "name", groups: "name" },
  amounts: ["credit"],
  isCut: (field, cell) => field === "comment" && cell.length > maxCommentLength,
};

export interface SharedAccount {
  readonly row: number;
  /** The short name that identifies the department or activity. */
  readonly name: string;
  /** The full name, if it differs from `name`. */
  readonly title?: string;
  readonly comment?: string;
  readonly closed: boolean;
  readonly credit: Money;
  /** True if printing stops when the account's credit is used up. */
  readonly limited: boolean;
  /** False if the row says nothing of money. Such an account only sorts prints, and pays for none. */
  readonly hasMoney: boolean;
  readonly logins: readonly string[];
  /** The member groups' names, normalised for comparison. */
  readonly groups: readonly string[];
  readonly isForAll: boolean;
}

/** The reasons for skipping a row or part of it. Each has a translated message. */
export type AccountProblem =
  | CellProblem
  | "long-name"
  | "unknown-people"
  | "other-department"
  | "too-many"
  | "kept-budget"
  | "kept-quota"
  | "debt"
  | "not-now";

export type AccountRemark = RefusedCell<AccountProblem>;

export interface AccountList {
  readonly table: ImportTable<AccountField>;
  readonly accounts: readonly SharedAccount[];
  readonly refused: readonly AccountRemark[];
  /** The balance in each row, also in the refused ones. It is undefined where it cannot be read. */
  readonly amounts: readonly (number | undefined)[];
}

/** Parses a list of shared accounts. `chosen` is the operator's choice of field for each column, in order. */
export function* parseAccountList(
  rows: readonly SheetRow[],
  currency: string,
  chosen?: readonly (AccountField | undefined)[],
): LongWork<AccountList> {
  const fieldOf = (head: string): AccountField | undefined =>
    findFieldOf(headersByField, normalizeAmountHeader(head, currency));
  const isAmount = (cell: string): boolean => parseAmountCell(cell, currency) !== undefined;
  const headAt = findHeaderRow(rows, fieldOf, isAmount);
  const fields = chosen ?? rows[headAt]?.cells.map(fieldOf) ?? papercutColumns;
  const isSuspect = (head: string, cells: readonly string[]): boolean =>
    !fields.includes("credit") &&
    /solde|balance|credit|montant|amount|budget/.test(normalizeHeader(head)) &&
    cells.some(isAmount);
  const table = buildImportTable(rows, { rules, headAt, fields, isChosen: chosen !== undefined, isSuspect });
  const { items: accounts, refused } = yield* parseTableRows(
    table,
    (row) => parseAccountRow(table, row, currency),
    ({ name }: SharedAccount) => foldForSearch(name),
  );
  const problems = new Map(refused.map(({ row, why }) => [row, why]));
  const amounts = yield* mapInSteps(table.rows, (row) =>
    readRowAmount(table, row, currency, problems.get(row.row)),
  );
  return { table, accounts, refused, amounts };
}

const maxNameLength = 64;
const maxTitleLength = 200;
const maxCommentLength = 1_000;

function parseAccountRow(
  table: ImportTable<AccountField>,
  each: SheetRow,
  currency: string,
): SharedAccount | AccountRemark {
  const { row } = each;
  const cell = (field: AccountField): string =>
    (cellsOfField(table, each, field)[0] ?? "").replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ").trim();
  const splitCell = (field: AccountField): readonly string[] =>
    cell(field)
      .split(/[,;|]/)
      .map((each) => each.trim())
      .filter((each) => each !== "");
  const fullName = [cell("name"), cell("part")].filter((part) => part !== "").join(" / ");
  if (!/[\p{L}\p{N}]/u.test(cell("name"))) return { row, why: "unnamed", what: "" };
  if (isTotalLabel(cell("name")) && cell("users") + cell("groups") + cell("enabled") === "")
    return { row, why: "total", what: "" };
  // Reject a file without headers that has only names and amounts. It cannot be in PaperCut's format, whose
  // second column is a name.
  if (
    table.width === undefined &&
    /^-?\d+([.,]\d+)?$/.test(cell("part")) &&
    cell("enabled") + cell("credit") === ""
  )
    return { row, why: "unclear-column", what: "2" };
  const isOpen = parseYesNoCell(cell("enabled")) ?? parseOpenClosedCell(cell("enabled"));
  const badAnswer = [isOpen === undefined ? cell("enabled") : "", cell("limited")].find(
    (answer) => answer !== "" && parseYesNoCell(answer) === undefined,
  );
  if (badAnswer !== undefined) return { row, why: "bad-answer", what: badAnswer };
  // Remove commas and equals signs, which are separators in name lists and group prices.
  const name = fullName.replace(/[,=]+/g, " ").replace(/\s+/g, " ").trim();
  if (name === "" || name.length > maxNameLength || fullName.length > maxTitleLength)
    return { row, why: "long-name", what: fullName.slice(0, maxNameLength) };
  const typed = cell("credit");
  const limited = cell("limited");
  const credit = typed === "" ? money(0) : parseAmountCell(typed, currency);
  if (credit === undefined) return { row, why: "bad-credit", what: typed };
  const groups = splitCell("groups").map(foldForSearch);
  const isAll = (group: string): boolean => /^\W*(all users|tous les utilisateurs)\W*$/.test(group);
  return {
    row,
    name,
    credit,
    ...defined({
      title: name === fullName ? undefined : fullName,
      comment: cell("comment").slice(0, maxCommentLength) || undefined,
    }),
    closed: isOpen === false,
    limited: parseYesNoCell(limited) ?? typed !== "",
    hasMoney: typed !== "" || limited !== "",
    logins: splitCell("users").map(normalizeLogin),
    groups: groups.filter((group) => !isAll(group)),
    isForAll: groups.some(isAll),
  };
}
