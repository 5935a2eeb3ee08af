// Reads from each row of a list who the person is: name, numbers, birth date, and whether they have left.
import { addDays } from "#domain/calendar.ts";
import { defined } from "#domain/defined.ts";
import { normalizeEmail } from "#domain/people/login.ts";
import { type PersonName, splitName, toComparableName } from "#domain/people/person-names.ts";
import { beginningOf } from "#runtime/days.ts";
import { inTurns } from "#runtime/event-loop.ts";
import {
  type DateOrder,
  inferDateOrder,
  isTotalLabel,
  normalizeHeader,
  parseDateCell,
} from "#runtime/sheets/cells.ts";
import { findDamage } from "#runtime/sheets/damage.ts";
import type { SheetRow } from "#runtime/sheets/sheet.ts";
import {
  cellsInColumn,
  cellsOfField,
  listDamagedCells,
  repeatsHeader,
  truncateCell,
} from "#runtime/sheets/table.ts";
import { type ImportedList, parseStatusCell, tellsWho } from "./reading/columns.ts";
import { nationalNumberHeads } from "./reading/export-layouts.ts";
import { mailAddress } from "./reading/headless-columns.ts";
import type { ImportField } from "./reading/import-fields.ts";
import type { RefusedRow, RowProblem } from "./user-import-plan.ts";

/**
 * What a person is recognised by in a later list. `national` is the national pupil number, `number` one of the
 * site's own, `birth` the name with the birth date, and `address` the sign-in address.
 */
export type KeyKind = "national" | "address" | "birth" | "number";

export interface ListedPerson {
  readonly row: number;
  readonly cells: readonly string[];
  readonly name: string;
  readonly parts: PersonName;
  /** The name that an account gets from the row. A column of whole names may differ from the parts beside it. */
  readonly shownName: string;
  readonly department?: string;
  /** The sign-in address, or else the mail address. Empty if the row has neither. */
  readonly address: string;
  /** Each is the kind, a dot and a keyed hash, as `User.listKeys` stores it. */
  readonly keys: Readonly<Partial<Record<KeyKind, string>>>;
  /** Returns the key that the person's birth date has under another name. Absent without a birth date. */
  readonly birthKeyAs?: (name: string) => string;
  /** The end of the person's last day, in ms since 1970. */
  readonly endsAt?: number;
  /** What a column says of the account being switched on. */
  readonly isActive?: boolean;
  /** Why the row cannot be imported. */
  readonly problem?: RefusedRow;
}

export const hasLeft = ({ isActive, endsAt }: ListedPerson, now: number): boolean =>
  isActive === false || (endsAt !== undefined && endsAt <= now);

/** A mail address that rows of different names share, as brothers and sisters do, identifies none of them. */
export async function dropSharedAddresses(people: readonly ListedPerson[]): Promise<readonly ListedPerson[]> {
  const names = new Map<string, string>();
  const shared = new Set<string>();
  for await (const { address, name, keys } of inTurns(people)) {
    if (address === "" || name === "" || keys.address) continue;
    const own = toComparableName(name);
    if ((names.get(address) ?? own) !== own) shared.add(address);
    names.set(address, own);
  }
  return people.map((person) => (shared.has(person.address) ? { ...person, address: "" } : person));
}

export interface PersonReaderParts {
  /** Computes a hash with a key that all boxes of the site have. */
  readonly mac: (text: string) => string;
  readonly zone: string;
  readonly dates?: DateOrder | undefined;
}

/** 132 bits of the hash. */
const keyLength = 22;
const maxNameLength = 200;
const nationalNumberForm = /^\d{9}[\dA-Z][A-Z]$/;
/** Matches markup and control codes in a name that was copied from a web page or a terminal. */
const markup = /[\p{Cc}<>]|&#?\w{2,8};/u;
const surnameFirstHead = /^(?:noms?(?:et)?(?:prenoms?)?|nomdeleleve|eleves?|etudiants?)$/;
const frenchHead = /^(?:noms?|prenom|eleve|classe|division|datede|naissance|sortie|nee?le)/;
/** The rows that offices add to a list: `Total : 28 élèves`, `Édité le 02/09/2026`, `Page 2`. */
const remark =
  /^(?:(?:sous)?total(?:general|deseleves|eleves|classe)?|effectif(?:total)?|nombre(?:total)?d?eleves|editele|imprimele|page)(?:\d|$)|^\d+(?:eleves?|personnes?|students?|users?)$/;

/** Returns a function that reads one row of the list. */
export function createPersonReader(
  list: ImportedList,
  { mac, zone, dates }: PersonReaderParts,
): (row: SheetRow) => ListedPerson {
  const heads = list.columns.map(({ head }) => normalizeHeader(head));
  const isSurnameFirst = surnameFirstHead.test(
    heads[list.columns.findIndex(({ field }) => field === "name")] ?? "",
  );
  const order = dates ?? findDateOrder(list, heads);
  const toKey = (kind: KeyKind, text: string): string =>
    `${kind}.${mac(`list ${kind} ${text}`).slice(0, keyLength)}`;
  const ends = new Map<string, number>();
  const toEnd = (day: string): number => {
    if (!ends.has(day)) ends.set(day, beginningOf(addDays(day, 1), zone));
    return ends.get(day) ?? 0;
  };
  return (each) => {
    const { row, cells } = each;
    const problems: RefusedRow[] = listDamagedCells(list, each).filter(({ field }) =>
      tellsWho(list, each, field),
    );
    if (each.hidden) problems.push({ row, why: "hidden", what: "" });
    const report = (why: RowProblem, what: string): undefined =>
      void problems.push({ row, why, what: truncateCell(what) });
    const cell = (field: ImportField): string =>
      (cellsOfField(list, each, field)[0] ?? "")
        .slice(0, maxNameLength + 1)
        .replaceAll(/\s+/g, " ")
        .trim();
    const readDay = (field: ImportField): string | undefined => {
      if (cell(field) === "") return undefined;
      const day = parseDateCell(cell(field), order);
      if (day && day !== "either") return day;
      const isNeeded = field !== "birthDate" || cell("login") === "";
      return isNeeded ? report(day ? "either-date" : "bad-date", cell(field)) : undefined;
    };
    const given = { first: cell("firstName"), last: cell("lastName") };
    const parts = given.last === "" && cell("name") !== "" ? splitName(cell("name"), isSurnameFirst) : given;
    const name = `${parts.first} ${parts.last}`.trim().normalize("NFC");
    // A login says who the person is, whatever their name and number look like.
    const lacksLogin = cell("login") === "";
    if (lacksLogin && markup.test(name)) report("bad-name", name.replaceAll(/\p{Cc}/gu, "�"));
    const keys: Partial<Record<KeyKind, string>> = {};
    for (const [i, text] of cells.entries()) {
      if (list.columns[i]?.field !== "id" || !/[1-9]/.test(text) || findDamage(text, "code", true)) continue;
      const number = text.replaceAll(/[\s.'-]/g, "").toUpperCase();
      const isNational = nationalNumberForm.test(number) || nationalNumberHeads.includes(heads[i] ?? "");
      if (lacksLogin && isNational && /[^\dA-Z/]/.test(number))
        report("bad-number", text.replaceAll(/\p{Cc}/gu, " "));
      const kind = isNational ? "national" : "number";
      // Spreadsheets drop the zeros at the start of a number.
      keys[kind] ??= toKey(kind, number.replace(/^0+/, ""));
    }
    const birth = readDay("birthDate");
    // The century is left out, since lists write years with two or four digits.
    const birthKeyAs = birth
      ? (known: string): string => toKey("birth", `${toComparableName(known)} ${birth.slice(2)}`)
      : undefined;
    if (birthKeyAs && name !== "") keys.birth = birthKeyAs(name);
    // Entra gives a guest a made-up sign-in address with `#EXT#` in it.
    const signIn = cell("address").includes("#") ? "" : normalizeEmail(cell("address"));
    if (mailAddress.test(signIn)) keys.address = toKey("address", signIn);
    else if (signIn !== "") report("bad-email", signIn);
    const lastDay = readDay("lastDay");
    const answers = (["active", "off"] as const).flatMap((field) =>
      cellsOfField(list, each, field).map(
        (text) => parseStatusCell(text, field) ?? report("bad-answer", text),
      ),
    );
    return {
      row,
      cells,
      name,
      parts,
      shownName: cell("name") || name,
      keys,
      address: signIn || normalizeEmail(cell("email")),
      ...defined({
        birthKeyAs,
        department: cell("department") || undefined,
        // Registers write "no end" as a day thousands of years ahead.
        endsAt:
          lastDay === undefined || lastDay > "2200"
            ? undefined
            : toEnd(lastDay < "1971" ? "1971-01-01" : lastDay),
        isActive: answers.length === 0 ? undefined : !answers.includes(false),
        problem: problems[0],
      }),
    };
  };
}

/** A date that leaves no doubt gives the order of day and month. Failing that, French headers do. */
function findDateOrder({ columns, rows }: ImportedList, heads: readonly string[]): DateOrder | undefined {
  const order = inferDateOrder(
    columns.flatMap(({ field }, i) =>
      field === "birthDate" || field === "lastDay" ? cellsInColumn(rows, i) : [],
    ),
  );
  if (order !== undefined) return order === "mixed" ? undefined : order;
  return heads.some((head) => frenchHead.test(head)) ? "day-first" : undefined;
}

/** Refuses a row that is no person: a total, a title between classes, or the header of another page. */
export function findRemark(list: ImportedList, { row, cells, parts }: ListedPerson): RefusedRow | undefined {
  const { columns } = list;
  const filled = cells.filter((cell) => cell !== "");
  const [start = ""] = filled;
  const isNamed = (["firstName", "lastName"] as const).every((wanted) =>
    columns.some(({ field }, i) => field === wanted && /^\p{L}[^\d:]*$/u.test(cells[i] ?? "")),
  );
  const isLabel = (text: string): boolean => isTotalLabel(text) || remark.test(normalizeHeader(text));
  if (!isNamed && [start, parts.last].some(isLabel)) return { row, why: "total", what: "" };
  const isHeader = repeatsHeader(list, { row, cells });
  const hasTwoNames = columns.some(({ field }) => field === "firstName");
  const isTitle =
    filled.length === 1 && !mailAddress.test(start) && (hasTwoNames || /:|^classe\b|^\P{L}/iu.test(start));
  return isHeader || isTitle ? { row, why: "no-person", what: truncateCell(start) } : undefined;
}
