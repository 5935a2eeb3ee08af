// Rows as they lie on the disk: the title of a document is sealed there, together with the salts by which guesses could be tried on the hash.
import type { TitleSeal } from "../runtime/title-seal.ts";
import { isSalted, type KeptRow } from "./personal-words.ts";
import { canonical } from "./rows.ts";

/** Canonical text for the disk. Rows from before salts stay in clear: their hash covers their text to the byte. */
export function sealedText(row: KeptRow, seal: TitleSeal): string {
  if (!isSalted(row) || !("title" in row) || row.title === undefined || row.title === "")
    return canonical(row);
  const { title, salt, salts, ...rest } = row;
  const sealed = seal.seal(JSON.stringify({ title, salt, salts }));
  return canonical(sealed === undefined ? row : { ...rest, sealed });
}

/** The row of a text from the disk. It keeps `sealed` where that cannot be opened. */
export function openedRow(json: string, seal: TitleSeal): KeptRow {
  const row = JSON.parse(json) as KeptRow;
  if (row.sealed === undefined) return row;
  const text = seal.unseal(row.sealed);
  if (text === undefined) return { ...row, title: "" } as KeptRow;
  const { sealed: _sealed, ...rest } = row;
  return { ...rest, ...(JSON.parse(text) as object) } as KeptRow;
}

/** The title alone; empty where it cannot be opened. */
export const titleIn = (sealed: string, seal: TitleSeal): string =>
  (JSON.parse(seal.unseal(sealed) ?? '{"title":""}') as { title: string }).title;
