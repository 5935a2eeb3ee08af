// Puts into words what an import left out of a list: the rows that it refused, and the parts that it did not use.
import { badInput, type Refusal } from "#domain/refusal.ts";
import type { RefusedCell } from "#runtime/sheets/table.ts";
import type { UnusedParts } from "#runtime/sheets/unused.ts";
import { fill, isKey, type Key, type Language, say } from "#words/index.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";

const maxShown = 1000;
const maxNamedRows = 50;

/**
 * Describes the first thousand refused rows of a list, by the texts under `prefix` or else under `import.why`. Rows
 * that carry a command's refusal need the `currency`.
 */
export const describeRefusedRows = (
  language: Language,
  prefix: "import.why" | "import.price" | "import.account" | "import.voucher" | "import.statement",
  refused: readonly RefusedCell<string>[],
  { currency = "", limit = maxShown } = {},
): { row: number; why: string }[] =>
  refused.slice(0, limit).map(({ row, why, what, refusal }) => {
    if (refusal) return { row, why: `${what} · ${refusalSentence(language, refusal, currency)}` };
    const specificKey = `${prefix}.${why}`;
    const text = fill(language, isKey(specificKey) ? specificKey : (`import.why.${why}` as Key), { what });
    return { row, why: /“”|«\s*»/.test(text) ? say(language, "import.why.empty") : text };
  });

/** Refuses a list of which no row can be used, with the first row's reason or else with `detail`. */
export function refuseUnusableList(
  language: Language,
  refused: readonly RefusedCell<string>[],
  detail: string,
): Refusal {
  const [first] = describeRefusedRows(language, "import.why", refused);
  return first ? badInput("file", "no-row-because", first) : badInput("file", detail);
}

export function describeUnused(
  language: Language,
  parts: UnusedParts,
): { ignored: string[]; unused: string[] } {
  const { columns, rows } = parts;
  const nameAll = (found: typeof columns): string[] =>
    [...new Set(found.map(({ name }) => name))].slice(0, maxShown);
  const ignored = nameAll(columns.filter(({ why }) => why === "ignored"));
  const numbers = [...rows.slice(0, maxNamedRows), ...(rows.length > maxNamedRows ? ["…"] : [])];
  const sentences = [
    describeOtherSheets(language, parts),
    ignored.length > 0 && say(language, "import.ignored", { columns: ignored.join(", ") }),
    ...columns
      .slice(0, maxShown)
      .map(({ why, ...column }) => why !== "ignored" && say(language, `import.unused.${why}`, column)),
    rows.length > 0 && say(language, "import.unused.rows", { n: rows.length, rows: numbers.join(", ") }),
  ];
  return {
    ignored: nameAll(columns.filter(({ why }) => why !== "cut")),
    unused: sentences.filter((sentence) => typeof sentence === "string"),
  };
}

export const describeOtherSheets = (
  language: Language,
  { sheet, otherSheets }: UnusedParts,
): string | undefined =>
  otherSheets.length > 0
    ? say(language, "import.unused.sheets", { sheet, others: otherSheets.join(", ") })
    : undefined;
