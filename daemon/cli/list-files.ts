// For commands that send a list from a file: reads the file, and reports what the box left out.
import { readFile } from "node:fs/promises";
import { type Language, say } from "../words/index.ts";
import { type Context, Usage } from "./context.ts";

/** Names the columns and the rows of a list that were left out. */
export const leftOutLines = (
  language: Language,
  ignored: readonly string[],
  rows: readonly { row: number; why: string }[],
): string[] => [
  ...(ignored.length === 0 ? [] : [say(language, "import.ignored", { columns: ignored.join(", ") })]),
  ...rows.map(({ row, why }) => `${say(language, "import.row", { row })} · ${why}`),
];

/** Reads a file named on the command line; one that cannot be read is a usage error. */
export const documentIn = ({ language }: Context, file: string) =>
  readFile(file).catch(() => {
    throw new Usage(say(language, "cli.usage.file", { file }));
  });
