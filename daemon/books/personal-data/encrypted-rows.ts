// Encrypts the document title in ledger rows on disk. The salts with which the row's personal fields are
// hashed are encrypted too. Otherwise someone could test guesses at the title against its salted hash.
import type { TitleCipher } from "#runtime/crypto/title-cipher.ts";
import { toCanonicalJson } from "../hash-chain.ts";
import { restoreHidden, withholdHidden } from "./hidden-fields.ts";
import { isSalted, type KeptRow } from "./personal-fields.ts";

/**
 * Serialises a ledger row for the disk, with its document title encrypted. A row that has no salt stays in
 * plain text, because the hash that proves such a row unchanged is computed from its exact text.
 */
export function serializeEncryptedRow(whole: KeptRow, cipher: TitleCipher): string {
  const row = withholdHidden(whole, cipher);
  if (!isSalted(row) || !("title" in row) || row.title === undefined || row.title === "")
    return toCanonicalJson(row);
  const { title, salt, salts, ...rest } = row;
  const sealed = cipher.encrypt(JSON.stringify({ title, salt, salts }));
  return toCanonicalJson(sealed === undefined ? row : { ...rest, sealed });
}

/**
 * Parses a ledger row from the disk and decrypts its document title. If decryption fails, the row keeps the
 * encrypted data in `sealed` and gets an empty title.
 */
export function parseEncryptedRow(json: string, cipher: TitleCipher): KeptRow {
  const row = JSON.parse(json) as KeptRow;
  if (row.sealed === undefined) return row;
  const text = cipher.decrypt(row.sealed);
  if (text === undefined) return { ...row, title: "" } as KeptRow;
  const { sealed: _sealed, ...rest } = row;
  return { ...rest, ...(JSON.parse(text) as object) } as KeptRow;
}

/** Like {@link parseEncryptedRow}, with the values of hidden fields. */
export const parseWholeRow = (json: string, cipher: TitleCipher): KeptRow =>
  restoreHidden(parseEncryptedRow(json, cipher), cipher);

/** Decrypts only the title; returns "" if it cannot be decrypted. */
export const decryptRowTitle = (sealed: string, cipher: TitleCipher): string =>
  (JSON.parse(cipher.decrypt(sealed) ?? '{"title":""}') as { title: string }).title;
