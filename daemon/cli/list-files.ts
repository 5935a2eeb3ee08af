// Helpers for commands that import a table from a file: reading the file, and reporting which of its columns
// and rows the box skipped.
import { readFile } from "node:fs/promises";
import type { Lines, Say } from "./context.ts";
import { usageError } from "./usage-error.ts";

/** Formats the columns that an import ignored and the rows that it refused. */
export const formatSkippedInput = (
  say: Say,
  rows: readonly { row: number; why: string }[],
  ignored: readonly string[] = [],
): Lines => [
  ignored.length > 0 && say("import.ignored", { columns: ignored.join(", ") }),
  rows.map(({ row, why }) => `${say("import.row", { row })} · ${why}`),
];

/** Reads a file named on the command line; one that cannot be read is a usage error. */
export const readFileArgument = (file: string) =>
  readFile(file).catch(() => {
    throw usageError("cli.usage.file", { file });
  });
