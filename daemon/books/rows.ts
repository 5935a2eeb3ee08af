// Writes a row as canonical text and links it in a hash chain, so that every keeper's dump is the same to the byte.
import { hash } from "node:crypto";
import { coveredBy, isSalted, type KeptRow } from "./personal-words.ts";

/** Keys in order at every depth, no blanks, nothing undefined. The same row gives the same text on every box. */
export function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map((item) => canonical(item)).join(",")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  let text = "";
  for (const key of Object.keys(value).sort()) {
    const item = (value as Record<string, unknown>)[key];
    if (item !== undefined) text += `${text === "" ? "" : ","}${JSON.stringify(key)}:${canonical(item)}`;
  }
  return `{${text}}`;
}

/** Before the first row. */
export const noHash: Uint8Array = new Uint8Array(32);

/**
 * SHA-256 of the hash before and the row's canonical text, with hashes for its personal words: a row changed, removed or put in between breaks every
 * hash after it. `json`: the text of the whole row, which rows without a salt are covered by.
 */
export const chained = (before: Uint8Array, row: KeptRow, json: string): Uint8Array =>
  hash("sha256", Buffer.concat([before, Buffer.from(coveredText(row, json))]), "buffer");

/** Text of a row that its hash covers: with hashes for personal words if it is salted, else its JSON as stored. */
export const coveredText = (row: KeptRow, json: string): string =>
  isSalted(row) ? canonical(coveredBy(row)) : json;

export interface StoredRow {
  readonly seq: number;
  readonly id: string;
  readonly hash: Uint8Array;
  /** Text on the disk (`daemon/books/sealed-rows.ts`). */
  readonly json: string;
}

/** A line of the dump: the row with its number and its link in the chain. `json`: the whole row. */
export const dumpLine = ({ seq, hash }: Pick<StoredRow, "seq" | "hash">, json: string): string =>
  `{"seq":${seq},"hash":"${Buffer.from(hash).toString("hex")}",${json.slice(1)}`;
