// Serialises rows canonically and links them in a hash chain, so that every box's ledger dump is
// byte-identical.
import { hash } from "node:crypto";
import { isSalted, type KeptRow, toHashedForm } from "./personal-data/personal-fields.ts";

/**
 * JSON with keys sorted at every depth, no whitespace and no undefined values, so that a row gives the same
 * text on every box.
 */
export function toCanonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map((item) => toCanonicalJson(item)).join(",")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  let text = "";
  for (const key of Object.keys(value).sort()) {
    const item = (value as Record<string, unknown>)[key];
    if (item !== undefined)
      text += `${text === "" ? "" : ","}${JSON.stringify(key)}:${toCanonicalJson(item)}`;
  }
  return `{${text}}`;
}

/**
 * Each ledger row's hash covers the previous row's hash. The first row has no predecessor, and uses this
 * value instead.
 */
export const initialChainHash: Uint8Array = new Uint8Array(32);

/**
 * Computes a ledger row's hash: the SHA-256 of the previous row's hash and this row's text (see
 * `toHashedText`). Changing, removing or inserting a row therefore breaks all later hashes. `json` is the
 * row's full text. It is hashed as it is, unless the row has a salt for hashing its personal fields
 * separately.
 */
export const computeChainHash = (previousHash: Uint8Array, row: KeptRow, json: string): Uint8Array =>
  hash("sha256", Buffer.concat([previousHash, Buffer.from(toHashedText(row, json))]), "buffer");

/**
 * Returns the text from which a ledger row's hash is computed. If the row has a salt, its personal fields are
 * replaced by their salted hashes, so that they can be erased later without changing the row's hash.
 * Otherwise the text is the row's JSON as stored.
 */
export const toHashedText = (row: KeptRow, json: string): string =>
  isSalted(row) || row.hidden ? toCanonicalJson(toHashedForm(row)) : json;

export interface StoredRow {
  readonly seq: number;
  readonly id: string;
  readonly hash: Uint8Array;
  /** The row's text as stored on disk, with its title encrypted (see `daemon/books/personal-data/encrypted-rows.ts`). */
  readonly json: string;
}

/** Formats one line of a dump: the row's `json` with its `seq` and chain hash added. */
export const formatDumpLine = ({ seq, hash }: Pick<StoredRow, "seq" | "hash">, json: string): string =>
  `{"seq":${seq},"hash":"${Buffer.from(hash).toString("hex")}",${json.slice(1)}`;
