// Reads a list of accounts that several people print for, as another product exports them: one department or activity a row, with its rest and
// its people. Pure.
import { defined } from "../../domain/defined.ts";
import { loginOf } from "../../domain/login.ts";
import { type Money, money } from "../../domain/money.ts";
import { plain } from "../../domain/plain.ts";
import { isNo, listedAmount } from "./cells.ts";
import { plainHead } from "./columns.ts";
import type { SheetRow } from "./sheet.ts";

export const accountFields = ["name", "part", "enabled", "credit", "limited", "users", "groups", "comment"] as const;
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
  ...(["name", "part", "enabled", undefined, "credit", "limited", "users", "groups"] as const),
  ...([undefined, undefined, "comment"] as const),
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
  | "no-name"
  | "long-name"
  | "no-amount"
  | "twice"
  | "unknown-people"
  | "other-department"
  | "too-many"
  | "kept-budget"
  | "not-now";

export interface AccountRemark {
  readonly row: number;
  readonly why: AccountProblem;
  readonly what: string;
}

export interface AccountList {
  readonly columns: readonly { readonly head: string; readonly field?: AccountField; readonly example: string }[];
  readonly accounts: readonly SharedAccount[];
  readonly refused: readonly AccountRemark[];
}

const fieldOf = (head: string): AccountField | undefined =>
  accountFields.find((field) => heads[field].split(" ").includes(plainHead(head)));

/** Rows that are searched for the heads: a title may be above them. */
const searchedRows = 10;

/** `said`: fields that a person chose for the columns, from the first. */
export function accountListOf(rows: readonly SheetRow[], said?: readonly (AccountField | undefined)[]): AccountList {
  const at = rows.slice(0, searchedRows).findIndex(({ cells }) => cells.filter((cell) => fieldOf(cell)).length >= 2);
  const head = at < 0 ? undefined : rows[at]?.cells;
  const body = rows.slice(at + 1);
  const width = Math.max(...body.slice(0, searchedRows).map(({ cells }) => cells.length), head?.length ?? 0, 0);
  const fields = said ?? head?.map(fieldOf) ?? papercut;
  const accounts = new Map<string, SharedAccount>();
  const refused: AccountRemark[] = [];
  for (const row of body) {
    const read = accountIn(fields, row);
    const before = "why" in read ? undefined : accounts.get(plain(read.name));
    if ("why" in read) refused.push(read);
    else if (before) refused.push({ row: row.row, why: "twice", what: String(before.row) });
    else accounts.set(plain(read.name), read);
  }
  const columns = Array.from({ length: width }, (_, i) => ({
    ...{ head: head?.[i] ?? "", example: body[0]?.cells[i] ?? "" },
    ...defined({ field: fields[i] }),
  }));
  return { columns, accounts: [...accounts.values()], refused };
}

const [longestName, longestTitle, longestComment] = [64, 200, 1_000] as const;

function accountIn(fields: readonly (AccountField | undefined)[], { row, cells }: SheetRow): SharedAccount | AccountRemark {
  const cell = (field: AccountField): string => (cells[fields.indexOf(field)] ?? "").replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ").trim();
  const several = (field: AccountField): readonly string[] =>
    cell(field)
      .split(/[,;|]/)
      .map((each) => each.trim())
      .filter((each) => each !== "");
  const whole = [cell("name"), cell("part")].filter((part) => part !== "").join(" / ");
  if (cell("name") === "") return { row, why: "no-name", what: "" };
  // Lists of names have commas between them, and prices of groups an equals sign.
  const name = whole.replace(/[,=]+/g, " ").replace(/\s+/g, " ").trim();
  if (name === "" || name.length > longestName || whole.length > longestTitle)
    return { row, why: "long-name", what: whole.slice(0, longestName) };
  const [typed, limited] = [cell("credit"), cell("limited")];
  const credit = typed === "" ? money(0) : listedAmount(typed);
  if (credit === undefined) return { row, why: "no-amount", what: typed };
  const groups = several("groups").map(plain);
  const isAll = (group: string): boolean => /^\W*(all users|tous les utilisateurs)\W*$/.test(group);
  return {
    ...{ row, name, credit },
    ...defined({ title: name === whole ? undefined : whole, comment: cell("comment").slice(0, longestComment) || undefined }),
    closed: cell("enabled") !== "" && isNo(cell("enabled")),
    limited: limited === "" ? typed !== "" : !isNo(limited),
    logins: several("users").map(loginOf),
    groups: groups.filter((group) => !isAll(group)),
    isForAll: groups.some(isAll),
  };
}
