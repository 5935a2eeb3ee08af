// Builds the error messages for the rows of an imported spreadsheet that were refused.
import type { RefusedCell } from "../runtime/sheets/table.ts";
import { fill, isKey, type Key, type Language } from "../words/index.ts";

const maxShown = 1000;

/**
 * Describes the first thousand refused rows of an imported spreadsheet. The message that explains each
 * refusal is looked up among the translations under `prefix`, or else among the general ones under
 * `import.why`.
 */
export const describeRefusedRows = (
  language: Language,
  prefix: "import.price" | "import.account" | "import.voucher" | "import.statement",
  refused: readonly RefusedCell<string>[],
): { row: number; why: string }[] =>
  refused.slice(0, maxShown).map(({ row, why, what }) => {
    const specificKey = `${prefix}.${why}`;
    return {
      row,
      why: fill(language, isKey(specificKey) ? specificKey : (`import.why.${why}` as Key), { what }),
    };
  });
