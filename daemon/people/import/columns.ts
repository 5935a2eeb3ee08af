// Finds out what each column of a list holds: by its head in French or English, or as a person has said. Pure.
import { defined } from "../../domain/defined.ts";
import type { SheetRow } from "./sheet.ts";

/** Fields that a column can hold. */
export const importFields = [
  ...(["login", "name", "firstName", "lastName", "email", "department", "groups", "card", "code", "limited"] as const),
  ...(["credit", "id", "site", "activities", "homeFolder", "comment", "logins", "asksActivity", "release"] as const),
  "pin",
] as const;
export type ImportField = (typeof importFields)[number];

export interface Column {
  readonly head: string;
  /** Absent: the column is left aside. */
  readonly field?: ImportField;
}

export interface ImportedList {
  readonly columns: readonly Column[];
  readonly rows: readonly SheetRow[];
}

/** Known heads of each field, in small letters without accents, spaces and signs. */
const heads: Readonly<Record<ImportField, readonly string[]>> = {
  login:
    "login identifiant utilisateur nomutilisateur nomdutilisateur username user userid uid compte samaccountname logon identifiantreseau".split(
      " ",
    ),
  name: "nomcomplet nometprenom nomprenom prenomnom fullname displayname nomaffiche".split(" "),
  firstName: "prenom firstname givenname prenomusuel".split(" "),
  lastName: "nom nomdefamille lastname surname familyname sn nomusuel name".split(" "),
  email: "email mail courriel adresseemail adressemail adresseelectronique emailaddress".split(" "),
  department: "departement department service classe class division bureau".split(" "),
  groups: "groupe groupes group groups profil statut categorie".split(" "),
  card: "carte card badge numerocarte numerodecarte nocarte ncarte cardnumber cardid carte1 carte2 numerocarte1 numerocarte2 secondcard".split(
    " ",
  ),
  code: "code codeimpression codedimpression printcode".split(" "),
  pin: "pin codepin pincode codepincarte codepindelacarte codepindecarte cardpin cardpincode numeropin".split(" "),
  credit: "credit solde balance creditinitial creditrestant accountbalance openingbalance montant".split(" "),
  limited: "limite limited restricted compteLimite quota".toLowerCase().split(" "),
  id: "matricule ine numeroetudiant numetudiant numerodetudiant studentid employeeid studentnumber staffnumber".split(" "),
  site: "site campus etablissement school".split(" "),
  activities: "activite activites activity activities projet projets project centredecout costcentre costcenter".split(" "),
  homeFolder: "dossierpersonnel repertoirepersonnel homefolder homedirectory homedir".split(" "),
  logins: "loginassocie loginsassocies alias aliases secondlogin autreidentifiant".split(" "),
  asksActivity: "avecgestiondactivites gestiondactivites asksactivity".split(" "),
  release: "liberationdesimpressions liberation release releasemode".split(" "),
  comment: "commentaire commentaires comment comments remarque remarques notes".split(" "),
};

/** Reduces a head to small letters and digits, without accents, for comparing. */
export const plainHead = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/\p{M}+/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "");

const fieldOf = (head: string): ImportField | undefined => importFields.find((field) => heads[field].includes(plainHead(head)));

/** Rows that are searched for the heads: a title or a date may be above them. */
const searchedRows = 10;

/** `said`: what a person chose for each column, from the first; it holds also where the list has no heads. */
export function listOf(rows: readonly SheetRow[], said?: readonly (ImportField | undefined)[]): ImportedList {
  const headed = rows.slice(0, searchedRows).findIndex(({ cells }) => cells.some((cell) => fieldOf(cell) === "login") || known(cells) >= 2);
  const head = headed < 0 ? undefined : rows[headed];
  const width = Math.max(...rows.slice(Math.max(headed, 0), searchedRows + 1).map(({ cells }) => cells.length), 0);
  const body = rows.slice(headed + 1);
  const guessed = head ? head.cells.map(fieldOf) : guess(body, width);
  const columns = Array.from({ length: width }, (_, i): Column => {
    const field = said ? said[i] : guessed[i];
    return { head: head?.cells[i] ?? "", ...defined({ field }) };
  });
  return { columns: said ? columns : named(identified(columns)), rows: body };
}

const known = (cells: readonly string[]): number => cells.filter((cell) => fieldOf(cell) !== undefined).length;

/** A list with "Nom affiché" calls the login "Nom", as Gespage does. */
const identified = (columns: readonly Column[]): readonly Column[] =>
  columns.some(({ field }) => field === "login") || !columns.some(({ head }) => plainHead(head) === "nomaffiche")
    ? columns
    : columns.map((column) => (plainHead(column.head) === "nom" ? { ...column, field: "login" } : column));

/** "Nom" alone is the whole name. */
const named = (columns: readonly Column[]): readonly Column[] =>
  columns.some(({ field }) => field === "firstName")
    ? columns
    : columns.map((column) => (column.field === "lastName" ? { ...column, field: "name" } : column));

/** Guesses the columns of a list without heads, as PaperCut exports one: logins in the first, the others by their cells. */
function guess(rows: readonly SheetRow[], width: number): readonly (ImportField | undefined)[] {
  const all = (i: number, form: RegExp): boolean =>
    rows.every(({ cells }) => form.test(cells[i] ?? "")) && rows.some(({ cells }) => cells[i]);
  const found = Array.from({ length: width }, (_, i): ImportField | undefined => {
    if (i === 0) return "login";
    if (all(i, /^$|^[^\s@]+@[^\s@]+$/)) return "email";
    if (all(i, /^$|^-?\d+[.,]\d{1,4}$/)) return "credit";
    if (all(i, /^[yn]$/i)) return "limited";
    return all(i, /^$|^(?=.*\d)[0-9a-f]{6,32}$/i) ? "card" : undefined;
  });
  // PaperCut writes the PIN behind the card.
  const behind = found.indexOf("card") + 1;
  if (behind > 0 && found[behind] !== "credit" && all(behind, /^$|^\d{4,8}$/)) found[behind] = "pin";
  const name = found.findIndex((field, i) => field === undefined && all(i, /^$|\p{L}{2}/u));
  return found.map((field, i) => (i === name ? "name" : field));
}
