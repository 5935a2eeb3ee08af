// Turns the refused rows of a list into sentences.
import type { RefusedCell } from "../runtime/sheets/table.ts";
import { fill, isKey, type Key, type Language } from "../words/index.ts";

const maxShown = 1000;

/** Lists the first thousand. A reason that the list's `prefix` has no sentence for is one of all lists, below `import.why`. */
export const rowSentences = (
  language: Language,
  prefix: "import.price" | "import.account" | "import.voucher" | "import.statement",
  refused: readonly RefusedCell<string>[],
): { row: number; why: string }[] =>
  refused.slice(0, maxShown).map(({ row, why, what }) => {
    const own = `${prefix}.${why}`;
    return { row, why: fill(language, isKey(own) ? own : (`import.why.${why}` as Key), { what }) };
  });
