// Parses a command-line list of API key scopes or webhook topics.

import { type Context, UsageError } from "../../../cli/context.ts";
import { splitList } from "../../../cli/input.ts";
import { say } from "../../../words/index.ts";

/**
 * Parses a comma-separated list of choices. Throws a usage error if it is empty or has a word that is not in
 * `all`.
 */
export function parseChoices<T extends string>({ language }: Context, text: string, all: readonly T[]): T[] {
  const words = splitList(text);
  const found = all.filter((each) => words.includes(each));
  if (found.length < words.length || found.length === 0)
    throw new UsageError(say(language, "cli.option.scopes", { scopes: all.join(", ") }));
  return found;
}
