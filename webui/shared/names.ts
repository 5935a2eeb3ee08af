// Cleans names and titles, which anyone can choose: nothing in them can turn or hide the text around them.

/** Control characters and marks of direction; joiners stay, which some scripts and pictures are written with. */
const unseen = /[\u0000-\u001f\u007f-\u009f\u00ad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff]+/g;

/** Replaces invisible characters by blanks, and runs of blanks by one. */
export const plainName = (name: string): string => name.replace(unseen, " ").replace(/\s+/g, " ").trim();

/** Within a sentence, a name keeps its own direction and the sentence its. */
export const namedInside = (name: string): string => `\u2068${shortened(plainName(name), 80)}\u2069`;

/** Shortens a text by whole characters to `most`, with an ellipsis where it is cut. */
export function shortened(text: string, most: number): string {
  const letters = Array.from(text.slice(0, 4 * most));
  return letters.length > most ? `${letters.slice(0, most - 1).join("")}…` : letters.join("");
}

/** Address of a printer, from its host alone: 192.168.1.20 → ipp://192.168.1.20/ipp/print. */
export const printerAddress = (typed: string): string =>
  /^[\w.-]+(:631)?$/.test(typed.trim()) ? `ipp://${typed.trim()}/ipp/print` : typed;

/** Name for an address, from one as people write it: Salle des profs → Salle-des-profs. */
export const nameFor = (typed: string): string =>
  typed
    .normalize("NFD")
    .replace(/\p{M}+/gu, "")
    .replace(/[^A-Za-z0-9._-]+/g, "-")
    .replace(/^[^A-Za-z0-9]+|-+$/g, "");

const { compare } = new Intl.Collator("en", { numeric: true });

/** salle-9 before salle-10. */
export const inOrder = <A extends { readonly name: string }>(things: readonly A[]): A[] =>
  things.toSorted((one, other) => compare(one.name, other.name));
