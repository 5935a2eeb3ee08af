// Display names for trays, paper types, output bins, finishings and other print options.
import { fill, isKey, type Language, say } from "../say.ts";

const counts: Readonly<Record<string, number>> = { dual: 2, triple: 3, quad: 4 };

/** Returns the name of an option, such as "Paper type". */
export function optionLabel(language: Language, option: string): string {
  const key = `option.name.${option}`;
  return isKey(key) ? fill(language, key, {}) : option;
}

/**
 * Returns the display name of an option's value. An untranslated vendor keyword is turned into words:
 * `com.hp.matte-90` becomes "Matte 90".
 */
export function optionValueLabel(language: Language, option: string, value: string): string {
  const key = [
    `option.${option}.${value}`,
    ...(isPaperOption(option) ? [] : [`option.finish.${value}`]),
  ].find(isKey);
  if (key) return fill(language, key, {});
  if (value === "auto" || value === "none")
    return say(language, value === "auto" ? "option.auto" : "option.none");
  return (
    (isPaperOption(option) ? numberedLabel(language, option, value) : placedLabel(language, value)) ??
    keywordAsWords(value)
  );
}

const isPaperOption = (option: string): boolean =>
  option === "tray" || option === "paperType" || option === "outputBin";

/** Labels a numbered value such as `tray-2`, `stacker-1` or `mailbox-3`. */
function numberedLabel(language: Language, option: string, value: string): string | undefined {
  const [, kind, number = ""] = /^(tray|stacker|mailbox)-(\d+)$/.exec(value) ?? [];
  if (kind === "stacker" || kind === "mailbox") return say(language, `option.numbered.${kind}`, { number });
  return (
    kind && say(language, option === "tray" ? "option.numbered.tray" : "option.numbered.bin", { number })
  );
}

/** Labels a finishing with a position, such as `staple-top-left`, `punch-dual-left` or `bind-top`. */
function placedLabel(language: Language, value: string): string | undefined {
  const [, kind, count = "", where] =
    /^(staple|punch-multiple|punch|edge-stitch|bind)-(?:(dual|triple|quad)-)?(.+)$/.exec(value) ?? [];
  const key = `option.placed.${kind}`;
  const place = `option.place.${where}`;
  return isKey(key) && isKey(place)
    ? fill(language, key, { n: counts[count] ?? 1, place: fill(language, place, {}) })
    : undefined;
}

function keywordAsWords(keyword: string): string {
  const words = keyword
    .replace(/^(?:(?:com|org|jp|de)\.[a-z0-9]+[.-]|custom-media-type-|stationery-)(?=.)/, "")
    .replace(/([a-z])([A-Z\d])/g, "$1 $2")
    .replaceAll(/[-_]/g, " ");
  return words.charAt(0).toUpperCase() + words.slice(1);
}
