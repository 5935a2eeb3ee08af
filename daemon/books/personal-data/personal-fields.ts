// Pure functions for a ledger row's personal fields (names, logins, titles, reasons). Each ledger row has a
// hash that proves it unchanged. That hash is computed from a salted hash of each personal value, not from
// the value itself. A value can therefore be erased later, and the ledger still verifies.
import { hash } from "node:crypto";
import { type CommandId, executedCommandId } from "#domain/ids.ts";
import { fieldsWithInnerTexts, type Row } from "#domain/money/ledger.ts";
import { listTextPaths, type RowPath, readPath, withValues } from "./row-paths.ts";

/**
 * The personal fields of a ledger row. A field's position in this list determines its salt and so its hash.
 * Add new fields only at the end.
 */
const personalFields = [
  "by",
  "login",
  "named",
  "title",
  "reason",
  "subject",
  "detail",
  "stopper",
  "fields",
  "namedActivity",
] as const;
/** One of these, or the path of a typed text deeper in the row. */
export type PersonalField = (typeof personalFields)[number] | RowPath;

const isPath = (field: string): field is RowPath => field.includes(".");

/** Rows' hashes depend on this pattern, so it must never change for rows that exist. */
const innerTextPattern =
  /^(closing\.site|(closing\.)?budgets\.\d+\.title|changes\.\d+\.(before|after)(\.\d+)?|refusal\.with\.\w+)$/;

/** Lists the paths of the typed texts deeper in a row. */
export const listInnerTexts = (row: Row): RowPath[] =>
  fieldsWithInnerTexts
    .flatMap((field) => (field in row ? listTextPaths(readPath(row, field), field) : []))
    .filter((path) => innerTextPattern.test(path));

const listPersonalFields = (row: Row): readonly PersonalField[] =>
  row.erasableFields ? [...personalFields, ...listInnerTexts(row)] : personalFields;

/** Where a job from before feature level 2 has the name of whoever stopped it. */
export const formerStopperPath = "evidence.stoppedBy.name";

export const listHideableFields = (row: Row): PersonalField[] => [
  ...personalFields,
  ...listInnerTexts(row),
  formerStopperPath,
];

export const pathOf = (field: PersonalField): string => (field === "by" ? "by.name" : field);

/** Empties fields instead of removing them, so that the row keeps the shape that readers expect. */
export const withBlanks = <T extends object>(row: T, fields: readonly PersonalField[]): T =>
  withValues(
    row,
    fields.map((field) => [pathOf(field), field === "fields" ? {} : ""]),
  );

/**
 * A row as stored in the ledger. If the row has a salt, its hash is computed from salted hashes of its
 * personal fields, so that they can be erased later. Otherwise its hash is computed from its plain text.
 */
export type KeptRow = Row & {
  /** Per-field salts that replace `salt` once a field is deleted. The deleted field's salt is discarded. */
  readonly salts?: Readonly<Partial<Record<PersonalField, string>>>;
  /** Hashes of the deleted fields' values. */
  readonly deleted?: Readonly<Partial<Record<PersonalField, string>>>;
  /**
   * The row's document title and salts, encrypted as they are on disk (see `daemon/books/personal-data/encrypted-rows.ts`).
   * Present only if this box lacks the key to decrypt them.
   */
  readonly sealed?: string;
  /** The fields that readers get empty (`daemon/books/personal-data/hidden-fields.ts`). The row's hash does not cover this list. */
  readonly hidden?: readonly PersonalField[];
};

type Fields = Readonly<Record<string, unknown>>;

/** 64 bits of salt for each field, too many to recover a deleted value by brute force. */
const saltDigits = 16;

/** One hash of the row's salt has digits for eight fields. Each further field has a hash of its own. */
function deriveFieldSalts(salt: string): (field: PersonalField) => string {
  const digits = hash("sha512", salt);
  return (field) =>
    (
      (!isPath(field) && digits.slice(personalFields.indexOf(field) * saltDigits)) ||
      hashValue(salt, field)
    ).slice(0, saltDigits);
}

/** Hashes salt and value as a JSON array, so that the boundary between them is unambiguous. */
const hashValue = (salt: string, word: string): string => hash("sha256", JSON.stringify([salt, word]));

const readPersonalField = (row: object, field: PersonalField): string => {
  const fields = row as Fields;
  // Without this mark, the row's hash covers these fields in clear text.
  if ((field === "fields" || field === "namedActivity" || isPath(field)) && fields["erasableFields"] !== true)
    return "";
  if (field === "fields") {
    const values = Object.entries(fields[field] ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
    return values.length === 0 ? "" : JSON.stringify(values);
  }
  const word = field === "by" || isPath(field) ? readPath(row, pathOf(field)) : fields[field];
  return typeof word === "string" ? word : "";
};

/** Removes a personal field from the row, in place. For `by`, only the name is removed. */
function removeField(row: Record<string, unknown>, field: PersonalField): void {
  if (field === "by") {
    const { name: _name, ...by } = row["by"] as Fields;
    row["by"] = by;
  } else delete row[field];
}

/**
 * True if the ledger row's personal fields enter the hash chain as salted hashes, so that they can be erased
 * later. Such a row has salts, or fields that are already erased (`deleted`) or encrypted (`sealed`).
 */
export const isSalted = ({ salt, salts, deleted, sealed }: KeptRow): boolean =>
  salt !== undefined || salts !== undefined || deleted !== undefined || sealed !== undefined;

/**
 * Returns the form of a ledger row from which its hash is computed. In a salted row, hashes stand in for the
 * personal values.
 */
export function toHashedForm({ hidden: _hidden, ...row }: KeptRow): unknown {
  if (!isSalted(row)) return row;
  const { salt, salts, deleted, ...rest } = row;
  const saltOf =
    salt === undefined ? (field: PersonalField): string => salts?.[field] ?? "" : deriveFieldSalts(salt);
  const copy: Record<string, unknown> = rest;
  const words: Partial<Record<PersonalField, string>> = { ...deleted };
  const fields = listPersonalFields(row);
  for (const field of fields) {
    const word = readPersonalField(copy, field);
    if (word !== "") words[field] = hashValue(saltOf(field), word);
    if (words[field] !== undefined && !isPath(field)) removeField(copy, field);
  }
  return { ...withBlanks(copy, fields.filter(isPath)), words };
}

/**
 * Returns the salt and value of one personal field of a ledger row. Together they prove that the row's hash
 * was computed from this value. Returns undefined if the field is empty or the row has no salt.
 */
export function getFieldProof(
  row: KeptRow,
  field: PersonalField,
): readonly [salt: string, word: string] | undefined {
  const word = readPersonalField(row, field);
  const salt = row.salt === undefined ? row.salts?.[field] : deriveFieldSalts(row.salt)(field);
  return word === "" || salt === undefined ? undefined : [salt, word];
}

/**
 * Returns the row without the values of these fields; its hash stays the same. An unsalted row is returned
 * unchanged.
 */
export function withoutPersonalFields(row: KeptRow, fields: readonly PersonalField[]): KeptRow {
  if (!isSalted(row)) return row;
  const removedFields = fields.filter(
    (field) => field !== formerStopperPath && readPersonalField(row, field) !== "",
  );
  if (removedFields.length === 0) return row;
  const { salt, salts: before, deleted, ...rest } = row;
  const saltOf =
    salt === undefined ? (field: PersonalField): string => before?.[field] ?? "" : deriveFieldSalts(salt);
  const remainingFields = listPersonalFields(row).filter(
    (field) => readPersonalField(row, field) !== "" && !removedFields.includes(field),
  );
  const hashes = removedFields.map((field) => [
    field,
    hashValue(saltOf(field), readPersonalField(row, field)),
  ]);
  return {
    ...withBlanks(rest, removedFields),
    salts: Object.fromEntries(remainingFields.map((field) => [field, saltOf(field)])),
    deleted: { ...deleted, ...Object.fromEntries(hashes) },
  } as KeptRow;
}

/**
 * Adds a salt, which is used to hash personal fields, to a ledger row that has none but follows a row that
 * has one. The salt is derived from the row's text, so that all boxes compute the same one. The drawback is
 * that anyone who has that text can test guesses at a deleted value.
 */
export const addDerivedSalt = (row: Row, json: string): Row => ({
  ...row,
  salt: hash("sha256", json, "base64url").slice(0, 22),
});

/**
 * Whether an incoming ledger row has a `words`, `sealed` or `withheld` field. These names are reserved for hashes and
 * encrypted data, so a row that used them could pass for a different row.
 */
export const hasReservedFields = (row: object): boolean =>
  "words" in row || "sealed" in row || "withheld" in row;

/**
 * Replaces the login in an API action id (`http.LOGIN.KEY`) with its hash. KEY, the idempotency key, stays
 * readable so that callers can find the ledger row. If KEY contains a name that occurs in the row, it is
 * hashed too. The id of a command that is only recorded as executed is always hashed whole.
 */
export function anonymizeActionId(actionId: string, row: object): string {
  const at = actionId.lastIndexOf(".");
  const key = actionId.slice(at).toLowerCase();
  const names = (["by", "login", "named", "subject"] as const).map((field) =>
    readPersonalField(row, field).toLowerCase(),
  );
  return names.some((name) => name !== "" && key.includes(name))
    ? hashActionIdPrefix(actionId, actionId.length)
    : hashActionIdPrefix(actionId, at);
}

/**
 * Returns the three forms in which the ledger may hold the id of an API action (`http.LOGIN.KEY`): with the
 * login hashed, with both login and idempotency key hashed, and unhashed. Unhashed ids were written before
 * feature level 2.
 */
export const listStoredActionIds = (actionId: string): readonly string[] => [
  ...new Set([
    hashActionIdPrefix(actionId, actionId.lastIndexOf(".")),
    hashActionIdPrefix(actionId, actionId.length),
    actionId,
  ]),
];

const executedPrefix = executedCommandId("" as CommandId);

function hashActionIdPrefix(actionId: string, end: number): string {
  if (actionId.startsWith(executedPrefix)) return executedPrefix + hash("sha256", actionId, "base64url");
  return actionId.startsWith("http.")
    ? `http.${hash("sha256", actionId.slice(0, end), "base64url")}${actionId.slice(end)}`
    : actionId;
}

/** Returns the row as originally submitted (without salts), minus the `deleted` fields. */
function toOriginalRow(row: KeptRow, deleted: readonly string[]): Fields {
  const { salt: _salt, salts: _salts, deleted: _deleted, hidden: _hidden, ...rest } = row;
  const copy: Record<string, unknown> = rest;
  for (const field of personalFields)
    if (deleted.includes(field) && copy[field] !== undefined) removeField(copy, field);
  return withBlanks(copy, deleted.filter(isPath));
}

/**
 * Prepares two ledger rows for comparison by removing what can differ between copies of the same row: the
 * salts, which may have been added later, and any personal field that was erased from either row.
 */
export function toComparableRows(a: KeptRow, b: KeptRow): readonly [Fields, Fields] {
  const deleted = Object.keys({ ...a.deleted, ...b.deleted });
  return [toOriginalRow(a, deleted), toOriginalRow(b, deleted)];
}
