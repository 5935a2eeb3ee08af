// Names of toner and ink. Printers name them in English, whatever their own screen speaks: a plain name is translated, any other stays as
// the printer gives it, for it may be needed for an order.
import { fill, isKey, type Language } from "./say.ts";

const colors = ["black", "cyan", "magenta", "yellow"];
const kinds = ["toner", "ink", "cartridge"];
const plainWords = new Set([...colors, ...kinds]);

/** "40 %", or what the printer says instead of a level. */
export const supplyLevelText = (
  language: Language,
  { level, some, waste }: { readonly level?: number; readonly some?: true; readonly waste?: true },
): string =>
  level === undefined
    ? fill(language, some ? (waste ? "supply.room" : "supply.some") : "supply.unknown", {})
    : fill(language, "supply.level", { level });

/** "Black toner cartridge" → "toner noir"; "Canon GPR-55 Black" stays. */
export function supplyName(language: Language, name: string): string {
  if (name.trim() === "") return fill(language, "supply.unnamed", {});
  const words = name.toLowerCase().split(/[\s_-]+/);
  const [kind, color] = [kinds, colors].map((known) => known.find((word) => words.includes(word)));
  const key = `supply.${kind}-${color}`;
  return isKey(key) && words.every((word) => plainWords.has(word)) ? fill(language, key, {}) : name;
}
