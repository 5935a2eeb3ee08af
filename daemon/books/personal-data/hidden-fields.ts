// Hides the fields of an older ledger row that name an erased person but cannot be deleted, because the row's hash
// covers them in clear text. On disk they are empty, so that no query or search finds them. Their values stand
// encrypted beside them, and only what checks or copies the chain puts them back.
import type { TitleCipher } from "#runtime/crypto/title-cipher.ts";
import {
  type KeptRow,
  listHideableFields,
  type PersonalField,
  pathOf,
  withBlanks,
} from "./personal-fields.ts";
import { readPath, withValues } from "./row-paths.ts";

/** A row as it is on disk. */
export type WithheldRow = KeptRow & { readonly withheld?: string };

const isBlank = (value: unknown): boolean =>
  value === undefined || ['""', "{}"].includes(JSON.stringify(value));

/** Marks those of the fields that still have a value as hidden. Returns the same row if none is new. */
export function hideFields(row: KeptRow, fields: readonly PersonalField[]): KeptRow {
  const { hidden = [] } = row;
  const added = fields.filter((field) => !hidden.includes(field) && !isBlank(readPath(row, pathOf(field))));
  return added.length === 0 ? row : { ...row, hidden: [...hidden, ...added].sort() };
}

/**
 * Empties the hidden fields, and encrypts their values. Without the site's key these stay unencrypted, as
 * titles do.
 */
export function withholdHidden(row: KeptRow, cipher: TitleCipher): WithheldRow {
  if (!row.hidden) return row;
  const values = JSON.stringify(row.hidden.map((field) => [pathOf(field), readPath(row, pathOf(field))]));
  return { ...withBlanks(row, row.hidden), withheld: cipher.encrypt(values) ?? values };
}

/** Undoes {@link withholdHidden}. A row whose values cannot be decrypted counts as `sealed`. */
export function restoreHidden(stored: WithheldRow, cipher: TitleCipher): KeptRow {
  if (stored.withheld === undefined || !stored.hidden) return stored;
  const { withheld, ...row } = stored;
  const text = withheld.startsWith("[") ? withheld : cipher.decrypt(withheld);
  if (text === undefined) return { ...row, sealed: withheld };
  const values = JSON.parse(text) as readonly (readonly [string, unknown])[];
  // Anything else is left as it was tampered with, so that the row fails its hash.
  const hideable = new Set(listHideableFields(row).map(pathOf));
  return withValues(
    row,
    values.filter(([path]) => hideable.has(path) && isBlank(readPath(row, path))),
  );
}

/** Returns the row as readers get it. */
export function withoutWithheld(stored: WithheldRow): KeptRow {
  if (stored.withheld === undefined) return stored;
  const { withheld: _withheld, ...row } = stored;
  return row;
}
