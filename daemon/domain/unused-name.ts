// Derives URL-safe names from a text that a person typed.

const maxNameLength = 32;

/** Latin letters that are not a plain letter with an accent. */
const spellings: Readonly<Record<string, string>> = {
  æ: "ae",
  œ: "oe",
  ß: "ss",
  þ: "th",
  ø: "o",
  ł: "l",
  đ: "d",
  ð: "d",
  ħ: "h",
  ı: "i",
};

/** Writes Latin letters in ASCII, and leaves other scripts as they are: "Sacré-Cœur" becomes "Sacre-Coeur". */
const toPlainLetters = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/\p{M}+/gu, "")
    .replace(/\p{L}/gu, (letter) => {
      const small = letter.toLowerCase();
      const spelled = spellings[small];
      if (spelled === undefined) return letter;
      return small === letter ? spelled : spelled.charAt(0).toUpperCase() + spelled.slice(1);
    });

/** Keeps capitals, dots and underscores: "Salle des profs" becomes Salle-des-profs. Other scripts give nothing. */
export const toUrlName = (typed: string): string =>
  toPlainLetters(typed)
    .replace(/[^A-Za-z0-9._-]+/g, "-")
    .replace(/^[^A-Za-z0-9]+|-+$/g, "");

/**
 * Turns a text into an unused name in small letters: "Salle des profs" becomes salle-des-profs, or
 * salle-des-profs-2 if that is taken. A text in another script becomes `fallback`.
 */
export function suggestUnusedName(text: string, taken: ReadonlySet<string>, fallback = "printer"): string {
  const plain = toPlainLetters(text)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, maxNameLength)
    .replace(/^-+|-+$/g, "");
  const base = plain === "" ? fallback : plain;
  for (let n = 1; ; n++) {
    const name = n === 1 ? base : `${base}-${n}`;
    if (!taken.has(name)) return name;
  }
}
