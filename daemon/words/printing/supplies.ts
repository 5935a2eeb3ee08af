// Returns display names for toner and ink supplies, which printers report in English. Generic names are
// translated. Specific product names are kept, because they might be needed for reordering.
import { fill, isKey, type Language } from "../say.ts";

const colors = ["black", "cyan", "magenta", "yellow"];
const kinds = ["toner", "ink", "cartridge"];
const plainWords = new Set([...colors, ...kinds]);
const wasteBox =
  /^(waste|used) (toner|ink)( (box|bottle|container|cartridge|tank|collector))?$|^toner collection unit$/;

/** Describes a supply's level, as in "40 %", or its state if the printer measures none. */
export const supplyLevelText = (
  language: Language,
  { level, some, waste }: { readonly level?: number; readonly some?: true; readonly waste?: true },
): string =>
  level === undefined
    ? fill(language, some ? (waste ? "supply.room" : "supply.some") : "supply.unknown", {})
    : fill(language, "supply.level", { level });

/**
 * Translates a generic name: "Black toner cartridge" becomes "toner noir", while "Canon GPR-55 Black" is
 * kept.
 */
export function supplyName(language: Language, name: string): string {
  if (name.trim() === "") return fill(language, "supply.unnamed", {});
  const words = name.toLowerCase().split(/[\s_-]+/);
  if (wasteBox.test(words.join(" "))) return fill(language, "supply.waste", {});
  const [kind, color] = [kinds, colors].map((known) => known.find((word) => words.includes(word)));
  const key = `supply.${kind}-${color}`;
  return isKey(key) && words.every((word) => plainWords.has(word)) ? fill(language, key, {}) : name;
}

/** Says how long a supply lasts, as in "about 9 days". */
export const tonerDaysText = (language: Language, days: number): string =>
  fill(language, days === 0 ? "toner.days.none" : days > 365 ? "toner.days.many" : "toner.days", { n: days });
