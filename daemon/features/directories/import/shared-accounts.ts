// Reads a list of accounts that several people print for, as another product exports them: one department or activity a row, with its rest and
// its people. Pure.
import { defined } from "../../../domain/defined.ts";
import { loginOf } from "../../../domain/login.ts";
import { type Money, money } from "../../../domain/money.ts";
import { plain } from "../../../domain/plain.ts";
import { amountHead, isTotal, listedAmount, listedAnswer, plainHead } from "../../../runtime/sheets/cells.ts";
import type { SheetRow } from "../../../runtime/sheets/sheet.ts";
import {
  type CellProblem,
  cellsFor,
  misplacedCell,
  type RefusedCell,
  searchedRows,
  type Table,
  tableOf,
} from "../../../runtime/sheets/table.ts";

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

/** Kinds of units that a shared account can become. */
export const accountUnits = ["activity", "department"] as const;
export type AccountUnit = (typeof accountUnits)[number];

const heads: Readonly<Record<AccountField, string>> = {
  name: "compte nomducompte compteparent nomducompteparent comptepartage activite departement service projet centredecout nom account accountname parentaccount parentaccountname parentname sharedaccount activity department project costcenter name",
  part: "souscompte nomdusouscompte subaccount subaccountname",
  enabled: "actif active enabled",
  credit: "credit solde balance creditbalance creditrestant accountbalance budget montant",
  limited: "limite restricted restrictedstatus restriction limited",
  users: "utilisateurs personnes membres identifiants users members allowedusers logins",
  groups: "groupes groups allowedgroups",
  comment: "commentaire commentaires remarque notes note comment comments",
};

/** Columns of PaperCut's own format, which has no heads. The code of the account, and how it is invoiced, are left aside. */
const papercut: readonly (AccountField | undefined)[] = [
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

export interface SharedAccount {
  readonly row: number;
  /** Word by which people will hold it. */
  readonly name: string;
  /** The whole name, where the word could not hold it. */
  readonly title?: string;
  readonly comment?: string;
  readonly closed: boolean;
  readonly credit: Money;
  /** Prints for it end with its credit. */
  readonly limited: boolean;
  readonly logins: readonly string[];
  /** Names of groups, in plain letters. */
  readonly groups: readonly string[];
  readonly isForAll: boolean;
}

/** Reasons why a row, or a part of it, is left out; each has its sentence. */
export type AccountProblem =
  | CellProblem
  | "no-name"
  | "long-name"
  | "twice"
  | "unknown-people"
  | "other-department"
  | "too-many"
  | "kept-budget"
  | "not-now";

export type AccountRemark = RefusedCell<AccountProblem>;

export interface AccountList {
  readonly table: Table<AccountField>;
  readonly accounts: readonly SharedAccount[];
  readonly refused: readonly AccountRemark[];
}

/** `chosen`: fields that a person chose for the columns, from the first. */
export function accountListOf(
  rows: readonly SheetRow[],
  currency: string,
  chosen?: readonly (AccountField | undefined)[],
): AccountList {
  const fieldOf = (head: string): AccountField | undefined =>
    accountFields.find((field) => heads[field].split(" ").includes(amountHead(head, currency)));
  const isAmount = (cell: string): boolean => listedAmount(cell, currency) !== undefined;
  const headAt = rows
    .slice(0, searchedRows)
    .findIndex(({ cells }) => cells.filter(fieldOf).length >= 2 && !cells.some(isAmount));
  const fields = chosen ?? rows[headAt]?.cells.map(fieldOf) ?? papercut;
  const isSuspect = (head: string, cells: readonly string[]): boolean =>
    !fields.includes("credit") &&
    /solde|balance|credit|montant|amount|budget/.test(plainHead(head)) &&
    cells.some(isAmount);
  const table = tableOf(rows, { headAt, fields, isChosen: chosen !== undefined, isSuspect });
  const accounts = new Map<string, SharedAccount>();
  const refused: AccountRemark[] = [];
  for (const row of table.rows) {
    const read = misplacedCell(table, row, ["credit"]) ?? accountIn(table, row, currency);
    const before = "why" in read ? undefined : accounts.get(plain(read.name));
    if ("why" in read) refused.push(read);
    else if (before) refused.push({ row: row.row, why: "twice", what: String(before.row) });
    else accounts.set(plain(read.name), read);
  }
  return { table, accounts: [...accounts.values()], refused };
}

const longestName = 64;
const longestTitle = 200;
const longestComment = 1_000;

function accountIn(
  table: Table<AccountField>,
  each: SheetRow,
  currency: string,
): SharedAccount | AccountRemark {
  const { row } = each;
  const cell = (field: AccountField): string =>
    (cellsFor(table, each, field)[0] ?? "").replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ").trim();
  const several = (field: AccountField): readonly string[] =>
    cell(field)
      .split(/[,;|]/)
      .map((each) => each.trim())
      .filter((each) => each !== "");
  const whole = [cell("name"), cell("part")].filter((part) => part !== "").join(" / ");
  if (cell("name") === "") return { row, why: "no-name", what: "" };
  if (isTotal(cell("name")) && cell("users") + cell("groups") + cell("enabled") === "")
    return { row, why: "total", what: "" };
  // A list of names and amounts without heads is not in PaperCut's order, whose second column is a name.
  if (
    table.width === undefined &&
    /^-?\d+([.,]\d+)?$/.test(cell("part")) &&
    cell("enabled") + cell("credit") === ""
  )
    return { row, why: "unclear-column", what: "2" };
  const badAnswer = [cell("enabled"), cell("limited")].find(
    (answer) => answer !== "" && listedAnswer(answer) === undefined,
  );
  if (badAnswer !== undefined) return { row, why: "bad-answer", what: badAnswer };
  // Lists of names have commas between them, and prices of groups an equals sign.
  const name = whole.replace(/[,=]+/g, " ").replace(/\s+/g, " ").trim();
  if (name === "" || name.length > longestName || whole.length > longestTitle)
    return { row, why: "long-name", what: whole.slice(0, longestName) };
  const typed = cell("credit");
  const limited = cell("limited");
  const credit = typed === "" ? money(0) : listedAmount(typed, currency);
  if (credit === undefined) return { row, why: "bad-credit", what: typed };
  const groups = several("groups").map(plain);
  const isAll = (group: string): boolean => /^\W*(all users|tous les utilisateurs)\W*$/.test(group);
  return {
    row,
    name,
    credit,
    ...defined({
      title: name === whole ? undefined : whole,
      comment: cell("comment").slice(0, longestComment) || undefined,
    }),
    closed: listedAnswer(cell("enabled")) === false,
    limited: listedAnswer(limited) ?? typed !== "",
    logins: several("users").map(loginOf),
    groups: groups.filter((group) => !isAll(group)),
    isForAll: groups.some(isAll),
  };
}
