// Makes an unused name for addresses from a text that people wrote.

const longestName = 32;

/** Salle des profs → salle-des-profs; salle-des-profs-2 where that is taken. */
export function freeName(text: string, taken: ReadonlySet<string>): string {
  const plain = text
    .normalize("NFD")
    .replace(/\p{M}+/gu, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, longestName)
    .replace(/^-+|-+$/g, "");
  const base = plain === "" ? "printer" : plain;
  for (let n = 1; ; n++) {
    const name = n === 1 ? base : `${base}-${n}`;
    if (!taken.has(name)) return name;
  }
}
