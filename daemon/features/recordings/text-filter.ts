// Keeps only known, harmless words of a device's answers in a recording, and counts what it removes. Pure.
import { vocabulary } from "./vocabulary.ts";

/** A word is whatever stands between spaces and common punctuation, so stray bytes are hidden with it. */
const wordPattern = /[^ .,:;/()&+_#-]+/g;
/** Such as C250i, MFC-L2710DW, e-STUDIO3515AC, BP-70C31, M178-M181 or C2050/LD520C. */
const modelNumber =
  /^(?:[a-z]{1,3}-(?:\d\d?(?=[a-z]))?)?(?:studio|[a-z]{0,4})\d{1,5}[a-z]{0,5}(?:(?:-[a-z]?|\/[a-z]{0,3})\d{1,4}[a-z]?){0,2}\+?$/i;
const maxTextLength = 255;
const maxWordLength = 40;

/** Also true for known words that are run together, such as LONGEDGE. */
function isInVocabulary(letters: string): boolean {
  if (vocabulary.has(letters)) return true;
  for (let at = 3; at <= letters.length - 3; at++)
    if (vocabulary.has(letters.slice(0, at)) && isInVocabulary(letters.slice(at))) return true;
  return false;
}

function isKnown(word: string): boolean {
  if (word.length > maxWordLength) return false;
  if (/^(?:\d{1,4}|[a-z]\d{0,2}|\d\d?x\d\d?)$/i.test(word)) return true;
  const plain = word.normalize("NFD").replace(/\p{M}/gu, "");
  if (/\d{4}/.test(plain)) return false;
  return [/\d+/, /\d+|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/].some((border) =>
    plain.split(border).every((part) => part === "" || isInVocabulary(part.toLowerCase())),
  );
}

export class TextFilter {
  /** How many values were dropped or had words hidden, by their place. */
  readonly leftOut = new Map<string, number>();
  readonly #aliases = new Map<string, string>();
  /** The texts in which words were hidden, with what is left of each. */
  readonly masked = new Map<string, string>();
  readonly #serials: readonly string[];

  /** A short serial number can look like the number of a model, so the known ones are named. */
  constructor(serials: readonly (string | undefined)[] = []) {
    this.#serials = serials.flatMap((serial) => serial?.trim().toLowerCase() || []);
  }

  /** How many words, texts and places it remembers. */
  get size(): number {
    return this.#aliases.size + this.masked.size + this.leftOut.size;
  }

  drop(place: string, count = 1): undefined {
    this.leftOut.set(place, (this.leftOut.get(place) ?? 0) + count);
  }

  /** Replaces each unknown word by an alias, the same wherever the word stands. */
  keepWords(place: string, whole: string): string {
    const text = whole.slice(0, maxTextLength);
    const numbers = text.match(/\d+/g) ?? [];
    const digits = numbers.join("").length;
    const isAllKnown = (text.match(wordPattern) ?? []).every(isKnown);
    // Several numbers may be an address or a telephone, and one beside an unknown word may be a room.
    const keepsNumbers = isAllKnown ? numbers.length <= 3 && digits <= 5 : digits <= 1;
    const kept = text.replace(wordPattern, (word) =>
      isKnown(word) && (keepsNumbers || !/\d/.test(word)) ? word : this.#aliasOf(word),
    );
    if (kept === whole) return kept;
    this.drop(place);
    this.masked.set(text, kept);
    return kept;
  }

  /** Keeps known words and the model's number. Dell and Lexmark put the serial number after that. */
  keepModel(place: string, text: string): string {
    let awaitsNumber = true;
    const kept = text.slice(0, maxTextLength).replace(/[^\s,;®™]+/g, (word, at: number) => {
      const hasDigits = /\d/.test(word);
      const isKept = hasDigits
        ? awaitsNumber &&
          (at > 0 || /^[a-z]/i.test(word)) &&
          modelNumber.test(word) &&
          !this.#serials.includes(word.toLowerCase())
        : (word.match(wordPattern) ?? []).every(isKnown);
      // "LaserJet 400 M401dw" has two numbers, and a text that begins with an unknown word names no model.
      if (hasDigits ? !/^\d00$/.test(word) : at === 0 && !isKept) awaitsNumber = false;
      return isKept ? word : this.#aliasOf(word);
    });
    if (kept !== text) this.drop(place);
    return kept;
  }

  #aliasOf(word: string): string {
    const alias = this.#aliases.get(word) ?? `hidden${this.#aliases.size + 1}`;
    this.#aliases.set(word, alias);
    return alias;
  }
}
