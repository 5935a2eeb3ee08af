// Names a downloaded or mailed file after its title, which is in the reader's language.
import { foldForSearch } from "#domain/search-text.ts";

/** Leaves out accents, spaces and signs, which some programs mangle: "Coût, à l'année" is "cout-a-l-annee". */
export const toFileName = (title: string): string =>
  foldForSearch(title)
    .normalize("NFC")
    .split(/[^\p{L}\p{M}\p{N}]+/u)
    .filter(Boolean)
    .join("-");
