// Helpers for commands that import a table from a file: reading the file, and reporting which of its columns
// and rows the box skipped.
import { readFile } from "node:fs/promises";
import { type Language, say } from "../words/index.ts";
import { type Context, UsageError } from "./context.ts";

/** Formats the columns that an import ignored and the rows that it refused. */
export const formatSkippedInput = (
  language: Language,
  ignored: readonly string[],
  rows: readonly { row: number; why: string }[],
): string[] => [
  ...(ignored.length === 0 ? [] : [say(language, "import.ignored", { columns: ignored.join(", ") })]),
  ...rows.map(({ row, why }) => `${say(language, "import.row", { row })} · ${why}`),
];

/** Reads a file named on the command line; one that cannot be read is a usage error. */
export const readFileArgument = ({ language }: Context, file: string) =>
  readFile(file).catch(() => {
    throw new UsageError(say(language, "cli.usage.file", { file }));
  });
