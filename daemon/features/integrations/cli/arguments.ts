// Parses a list of scopes or topics.
import { say } from "../../../words/index.ts";
import { type Context, Usage } from "../../../cli/context.ts";
import { listed } from "../../../cli/input.ts";

/** Words of a list that the box knows. */
export function known<T extends string>({ language }: Context, text: string, all: readonly T[]): T[] {
  const words = listed(text);
  const found = all.filter((each) => words.includes(each));
  if (found.length < words.length || found.length === 0)
    throw new Usage(say(language, "cli.option.scopes", { scopes: all.join(", ") }));
  return found;
}
