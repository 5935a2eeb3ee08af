// Settings by which words of the command line are parsed.
import type { Argv } from "yargs";

/** Card numbers and logins keep their zeros; a reason may hold a dot. */
const parsing = {
  "parse-numbers": false,
  "parse-positional-numbers": false,
  "dot-notation": false,
  "camel-case-expansion": false,
} as const;

/** Part of yargs that its types leave out. */
interface OptionSource {
  getOptions(): { readonly array: readonly string[] };
}

/** Sets the parser up: a list takes every value that is given, and of any other repeated option the last one holds. */
export const withParsing = <T>(cli: Argv<T>): Argv<T> =>
  cli.parserConfiguration(parsing).middleware((args: Record<string, unknown>) => {
    const lists = ["_", "--", ...(cli as unknown as OptionSource).getOptions().array];
    for (const [key, value] of Object.entries(args))
      if (Array.isArray(value) && !lists.includes(key)) args[key] = value.at(-1);
  }, true);

/** Adds a positional of several words. */
export const withWords = <T, Name extends string>(y: Argv<T>, name: Name) =>
  y.positional(name, { type: "string", array: true, default: [] as string[] });
