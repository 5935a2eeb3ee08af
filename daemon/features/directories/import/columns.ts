// Finds out what each column of a list holds: by its head in French or English, or as a person has said. Pure.
import { amountHead, listedAmount, plainHead } from "../../../runtime/sheets/cells.ts";
import { isPapercutRow, papercutOrder } from "./papercut-users.ts";
import type { SheetRow } from "../../../runtime/sheets/sheet.ts";
import { searchedRows, type Table, type TableColumn, tableOf } from "../../../runtime/sheets/table.ts";
import { freeTextFields, mapFields, personFieldNames, personFields } from "../../../domain/person-fields.ts";

/** Fields that a column can hold. */
export const importFields = [
  "login",
  "name",
  "firstName",
  "lastName",
  "email",
  "department",
  "groups",
  "card",
  "code",
  "limited",
  "credit",
  "id",
  "site",
  "activities",
  ...freeTextFields,
  "logins",
  "asksActivity",
  "release",
  "pin",
] as const;
export type ImportField = (typeof importFields)[number];

export type Column = TableColumn<ImportField>;
export type ImportedList = Table<ImportField>;

/** Known heads of each field, in small letters without accents, spaces and signs. */
const heads: Readonly<Record<ImportField, readonly string[]>> = {
  login:
    "login identifiant utilisateur nomutilisateur nomdutilisateur username user userid uid compte samaccountname logon identifiantreseau".split(
      " ",
    ),
  name: "nomcomplet nometprenom nomprenom prenomnom fullname displayname nomaffiche".split(" "),
  firstName: "prenom firstname givenname prenomusuel".split(" "),
  lastName: "nom nomdefamille lastname surname familyname sn nomusuel name".split(" "),
  card: "carte card badge numerocarte numerodecarte nocarte ncarte cardnumber cardid carte1 carte2 numerocarte1 numerocarte2 secondcard primarycardnumber secondarycardnumber cardidnumber primarycardidnumber secondarycardidnumber".split(
    " ",
  ),
  code: "code codeimpression codedimpression printcode".split(" "),
  pin: "pin codepin pincode codepincarte codepindelacarte codepindecarte cardpin cardpincode numeropin cardidpin".split(
    " ",
  ),
  credit:
    "credit solde balance creditinitial creditrestant accountbalance openingbalance montant creditbalance soldeactuel currentbalance".split(
      " ",
    ),
  limited: "limite limited restricted restrictedstatus compteLimite quota".toLowerCase().split(" "),
  id: "matricule ine numeroetudiant numetudiant numerodetudiant studentid employeeid studentnumber staffnumber".split(
    " ",
  ),
  logins: "loginassocie loginsassocies alias aliases usernamealias secondlogin autreidentifiant".split(" "),
  release: "liberationdesimpressions liberation release releasemode".split(" "),
  ...mapFields(personFieldNames, (name) => personFields[name].heads.split(" ")),
};

type Fields = readonly (ImportField | undefined)[];

export interface ListChoices {
  readonly currency: string;
  /** Fields that a person chose for the columns, from the first. They hold also where the list has no heads. */
  readonly fields?: Fields | undefined;
  /** Product that the list comes from. */
  readonly from?: string;
}

export function listOf(
  rows: readonly SheetRow[],
  { currency, fields: chosen, from }: ListChoices,
): ImportedList {
  const fieldOf = (head: string): ImportField | undefined => {
    const name = amountHead(head, currency);
    return importFields.find((field) => heads[field].includes(name));
  };
  const isHead = (row: SheetRow): boolean => {
    const known = row.cells.map(fieldOf).filter((field) => field !== undefined);
    return (
      (known.includes("login") || known.length >= 2) &&
      !isPapercutRow(row) &&
      !row.cells.some((cell) => mailAddress.test(cell))
    );
  };
  const headAt = rows.slice(0, searchedRows).findIndex(isHead);
  const head = rows[headAt]?.cells;
  const order = head ? undefined : papercutOrder(rows, from === "papercut");
  const fields =
    chosen ?? (head ? withWholeName(withLogin(head, head.map(fieldOf))) : (order ?? guess(rows)));
  const isSuspect = (name: string, cells: readonly string[]): boolean =>
    !fields.includes("credit") &&
    (name === "" || /solde|balance|credit|montant|amount/.test(plainHead(name))) &&
    cells.some((cell) => listedAmount(cell, currency) !== undefined);
  return tableOf(rows, { headAt, fields, isChosen: chosen !== undefined, isSuspect });
}

const mailAddress = /^[^\s@]+@[^\s@]+$/;

/** A list with "Nom affiché" calls the login "Nom", as Gespage does. */
const withLogin = (head: readonly string[], fields: Fields): Fields =>
  fields.includes("login") || !head.some((cell) => plainHead(cell) === "nomaffiche")
    ? fields
    : fields.map((field, i) => (plainHead(head[i] ?? "") === "nom" ? "login" : field));

/** "Nom" alone is the whole name. */
const withWholeName = (fields: Fields): Fields =>
  fields.includes("firstName") ? fields : fields.map((field) => (field === "lastName" ? "name" : field));

/** Guesses the columns of a list without heads: logins in the first, the others by their cells. Credit is never guessed. */
function guess(rows: readonly SheetRow[]): Fields {
  const all = (i: number, form: RegExp): boolean =>
    rows.every(({ cells }) => !cells[i] || form.test(cells[i])) && rows.some(({ cells }) => cells[i]);
  const width = Math.min(
    Math.max(...rows.slice(0, searchedRows).map(({ cells }) => cells.length)),
    importFields.length,
  );
  const found = Array.from({ length: width }, (_, i): ImportField | undefined => {
    if (i === 0) return "login";
    if (all(i, mailAddress)) return "email";
    if (all(i, /^[yn]$/i)) return "limited";
    return all(i, /^(?=.*\d)[0-9a-f]{6,32}$/i) ? "card" : undefined;
  });
  const behind = found.indexOf("card") + 1;
  if (behind > 0 && all(behind, /^\d{4,8}$/)) found[behind] = "pin";
  const name = found.findIndex((field, i) => field === undefined && all(i, /^\D*\p{L}{2}/u));
  return found.map((field, i) => (i === name ? "name" : field));
}
