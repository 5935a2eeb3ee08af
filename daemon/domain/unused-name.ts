// Derives an unused, URL-safe name from a text that a person typed.

const maxNameLength = 32;

/**
 * Turns a text into an unused printer name: "Salle des profs" becomes salle-des-profs, or salle-des-profs-2
 * if that is taken.
 */
export function suggestUnusedName(text: string, taken: ReadonlySet<string>): string {
  const plain = text
    .normalize("NFD")
    .replace(/\p{M}+/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, maxNameLength)
    .replace(/^-+|-+$/g, "");
  const base = plain === "" ? "printer" : plain;
  for (let n = 1; ; n++) {
    const name = n === 1 ? base : `${base}-${n}`;
    if (!taken.has(name)) return name;
  }
}
