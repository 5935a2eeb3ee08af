// The preview and the refused rows of an import as the API shows them.

import { type Language, say } from "../../words/index.ts";
import type { ImportPreview as ImporterPreview } from "./import/importer.ts";
import type { RefusedRow } from "./import/user-import-plan.ts";
import type { ImportPreview } from "./routes/imports.ts";

export const maxShownRows = 1000;

/** Preview of an import for the API: its columns with examples, its counts, and the first refused rows. */
export const buildImportPreview = (
  { columns, ignored, plan, credit }: ImporterPreview,
  language: Language,
): ImportPreview => ({
  columns: [...columns],
  ignored: [...ignored],
  added: plan.added.length,
  changed: plan.changed.length,
  unchanged: plan.unchanged,
  refused: plan.refused.slice(0, maxShownRows).map((row) => describeRefusedRow(language, row)),
  refusedInAll: plan.refused.length,
  ...(credit ? { credit } : {}),
});

/** Converts a refused row for the API, with its reason as a sentence. */
export const describeRefusedRow = (language: Language, { row, why, what }: RefusedRow) => ({
  row,
  why: say(language, `import.why.${why}`, { what }),
});
