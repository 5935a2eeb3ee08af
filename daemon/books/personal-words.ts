// Personal words of a row: names, logins, titles, reasons. The chain covers a salted hash of each instead of the word, so that a word can be
// deleted from a row of any age, and the chain still verifies. Pure.
import { hash } from "node:crypto";
import type { Row } from "../domain/ledger.ts";

/** Their places are part of every hash: a new one is added at the end, and there is room for eight. */
const personalFields = ["by", "login", "named", "title", "reason", "subject", "detail", "stopper"] as const;
export type PersonalField = (typeof personalFields)[number];

/** A row as the ledger keeps it. Only rows with a salt have hashed words; others are covered in clear. */
export type KeptRow = Row & {
  /** Salts of the fields that are left, once one was deleted: its own went with it. */
  readonly salts?: Readonly<Partial<Record<PersonalField, string>>>;
  /** Hashes of the words that were deleted. */
  readonly deleted?: Readonly<Partial<Record<PersonalField, string>>>;
  /** Title and salts as they lie on the disk (`daemon/books/sealed-rows.ts`), where the key to them is not here. */
  readonly sealed?: string;
};

type Fields = Readonly<Record<string, unknown>>;

/** 64 bits for each of eight fields: too many to find a word by trying. */
const saltDigits = 16;

function saltsOf(salt: string): (field: PersonalField) => string {
  const digits = hash("sha512", salt);
  return (field) => digits.slice(personalFields.indexOf(field) * saltDigits).slice(0, saltDigits);
}

/** Hash of a canonical list, so that no character can move from the word to its salt. */
const hashOf = (salt: string, word: string): string => hash("sha256", JSON.stringify([salt, word]));

const wordIn = (row: object, field: PersonalField): string => {
  const fields = row as Fields;
  const word = field === "by" ? (fields["by"] as Fields | undefined)?.["name"] : fields[field];
  return typeof word === "string" ? word : "";
};

/** The row without this word: absent, and for its author the kind alone. */
function without(row: Record<string, unknown>, field: PersonalField): void {
  if (field === "by") {
    const { name: _name, ...by } = row["by"] as Fields;
    row["by"] = by;
  } else delete row[field];
}

/** Says whether the chain covers hashes of a row's personal words, not the words themselves. */
export const isSalted = ({ salt, salts, deleted, sealed }: KeptRow): boolean =>
  salt !== undefined || salts !== undefined || deleted !== undefined || sealed !== undefined;

/** The part of a row that its hash is made of. */
export function coveredBy(row: KeptRow): unknown {
  if (!isSalted(row)) return row;
  const { salt, salts, deleted, ...rest } = row;
  const saltOf = salt === undefined ? (field: PersonalField): string => salts?.[field] ?? "" : saltsOf(salt);
  const open: Record<string, unknown> = rest;
  const words: Partial<Record<PersonalField, string>> = { ...deleted };
  for (const field of personalFields) {
    const word = wordIn(open, field);
    if (word !== "") words[field] = hashOf(saltOf(field), word);
    if (words[field] !== undefined) without(open, field);
  }
  return { ...open, words };
}

/** A word with its salt: who has both can see that the row's hash covers it. undefined: there is none, or it is covered in clear. */
export function provenWord(
  row: KeptRow,
  field: PersonalField,
): readonly [salt: string, word: string] | undefined {
  const word = wordIn(row, field);
  const salt = row.salt === undefined ? row.salts?.[field] : saltsOf(row.salt)(field);
  return word === "" || salt === undefined ? undefined : [salt, word];
}

/** The same row with the same hash, without these words. A row whose words are not hashed stays as it is. */
export function withoutWords(row: KeptRow, fields: readonly PersonalField[]): KeptRow {
  if (!isSalted(row)) return row;
  const gone = fields.filter((field) => wordIn(row, field) !== "");
  if (gone.length === 0) return row;
  const { salt, salts: before, deleted, ...rest } = row;
  const saltOf = salt === undefined ? (field: PersonalField): string => before?.[field] ?? "" : saltsOf(salt);
  const left = personalFields.filter((field) => wordIn(row, field) !== "" && !gone.includes(field));
  const hashes = gone.map((field) => [field, hashOf(saltOf(field), wordIn(row, field))]);
  // Empty instead of absent: who reads a row finds the fields that it always has.
  const emptied = Object.fromEntries(
    gone.map((field) => [field, field === "by" ? { ...row.by, name: "" } : ""]),
  );
  return {
    ...rest,
    ...emptied,
    salts: Object.fromEntries(left.map((field) => [field, saltOf(field)])),
    deleted: { ...deleted, ...Object.fromEntries(hashes) },
  } as KeptRow;
}

/**
 * A row that was decided before salts, and follows one with a salt. Its salt is made of its text, so that it is the same on every box: a deleted
 * word can be tried out with that text.
 */
export const saltedLate = (row: Row, json: string): Row => ({
  ...row,
  salt: hash("sha256", json, "base64url").slice(0, 22),
});

/** Says whether a row brings its own `words` or `sealed`. Hashes and what is sealed go there: such a row could pass for another one. */
export const hasForgedWords = (row: object): boolean => "words" in row || "sealed" in row;

/**
 * Identity of an act without the login that requests of the API have in theirs: `http.LOGIN.KEY`. Their own key stays, by which callers find
 * the row; one that names a person of the row is hidden, too.
 */
export function namelessAct(act: string, row: object): string {
  const at = act.lastIndexOf(".");
  const key = act.slice(at).toLowerCase();
  const names = (["by", "login", "named", "subject"] as const).map((field) =>
    wordIn(row, field).toLowerCase(),
  );
  return names.some((name) => name !== "" && key.includes(name))
    ? hiddenAct(act, act.length)
    : hiddenAct(act, at);
}

/** Identities under which the rows of an act may be stored: with its key, without it, and from before feature level 2. */
export const namesOfAct = (act: string): readonly string[] => [
  ...new Set([hiddenAct(act, act.lastIndexOf(".")), hiddenAct(act, act.length), act]),
];

const hiddenAct = (act: string, end: number): string =>
  act.startsWith("http.") ? `http.${hash("sha256", act.slice(0, end), "base64url")}${act.slice(end)}` : act;

/** The row as it was told first, but for these words. */
function told(row: KeptRow, deleted: readonly string[]): Fields {
  const { salt: _salt, salts: _salts, deleted: _deleted, ...rest } = row;
  const open: Record<string, unknown> = rest;
  for (const field of personalFields)
    if (deleted.includes(field) && open[field] !== undefined) without(open, field);
  return open;
}

/** Both rows as far as they can be compared: a salt came later, and words may be deleted from one of them. */
export function comparable(one: KeptRow, other: KeptRow): readonly [Fields, Fields] {
  const deleted = Object.keys({ ...one.deleted, ...other.deleted });
  return [told(one, deleted), told(other, deleted)];
}
