// Sanitises untrusted names and titles, so that they cannot reverse or hide the text around them.

/** Control characters and direction marks. Joiners are kept, because some scripts and emoji need them. */
const invisibleCharacters =
  /[\u0000-\u001f\u007f-\u009f\u00ad\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff]+/g;

/** Replaces invisible characters with spaces, and collapses runs of spaces. */
export const sanitizeName = (name: string): string =>
  name.replace(invisibleCharacters, " ").replace(/\s+/g, " ").trim();

/**
 * Sanitises and shortens a name for use inside a sentence. It wraps the name in Unicode isolation marks, so
 * that a right-to-left name cannot reorder the rest of the sentence.
 */
export const isolateName = (name: string): string => `\u2068${truncateText(sanitizeName(name), 80)}\u2069`;

/** Shortens a text to `maxLength` code points, ending in an ellipsis if it was cut. */
export function truncateText(text: string, maxLength: number): string {
  const letters = Array.from(text.slice(0, 4 * maxLength));
  return letters.length > maxLength ? `${letters.slice(0, maxLength - 1).join("")}…` : letters.join("");
}

/** Expands a bare host to a printer URI: 192.168.1.20 → ipp://192.168.1.20/ipp/print. */
export const toPrinterUri = (typed: string): string =>
  /^[\w.-]+(:631)?$/.test(typed.trim()) ? `ipp://${typed.trim()}/ipp/print` : typed;

/** Made at the first comparison, because it would delay the first screen. */
let collator: Intl.Collator | undefined;

/** Compares names with numbers in numeric order: salle-9 before salle-10. */
export function compareNames(a: string, b: string): number {
  collator ??= new Intl.Collator("en", { numeric: true });
  return collator.compare(a, b);
}

export const sortByName = <A extends { readonly name: string }>(items: readonly A[]): A[] =>
  items.toSorted((a, b) => compareNames(a.name, b.name));
