// Chooses the texts that call a term what it is at this place: a term, a semester, a quarter or a period.
import { termKindOf } from "#domain/term-kind.ts";
import type { Key } from "./en.ts";
import { isKey } from "./say.ts";

/** The text `X.term` has the siblings `X.semester`, `X.quarter` and `X.period`, with the same placeholders. */
export function toTermKey<K extends Key>(key: K, terms: readonly string[] | undefined): K {
  if (!terms || !key.endsWith(".term")) return key;
  const sibling = key.replace(/term$/, termKindOf({ terms }));
  return isKey(sibling) ? (sibling as K) : key;
}
