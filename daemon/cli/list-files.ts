// Helpers for commands that import a table from a file: reading the file, and reporting which of its columns
// and rows the box skipped.
import { readFile } from "node:fs/promises";
import type { Context, Lines, Say } from "./context.ts";
import { usageError } from "./usage-error.ts";

interface SkippedInput {
  readonly unused: readonly string[];
  readonly needsApproval?: true;
  readonly refused: readonly { row: number; why: string }[];
}

/** Formats what an import did not use, and the rows that it refused. */
export const formatSkippedInput = (say: Say, { unused, refused, needsApproval }: SkippedInput): Lines => [
  unused,
  refused.map(({ row, why }) => (row === 0 ? why : `${say("import.row", { row })} · ${why}`)),
  needsApproval && say("import.needs-approval"),
];

/** Scripts count on exit code 0 after a partial import. Skipped rows therefore show on stderr, which cron mails. */
export function warnOfSkippedRows({ io, say }: Context, n: number): void {
  if (n > 0) io.stderr.write(`quoin: ${say("import.refused", { n })}\n`);
}

/** Reads a file named on the command line; one that cannot be read is a usage error. */
export const readFileArgument = (file: string) =>
  readFile(file).catch(() => {
    throw usageError("cli.usage.file", { file });
  });
