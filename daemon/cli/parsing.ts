// Settings by which words of the command line are parsed.
import type { Argv } from "yargs";

/** Card numbers and logins keep their zeros; a reason may hold a dot; of a repeated option the last one holds. */
export const parsing = {
  "parse-numbers": false,
  "parse-positional-numbers": false,
  "dot-notation": false,
  "duplicate-arguments-array": false,
  "camel-case-expansion": false,
} as const;

/** Adds a positional of several words. yargs reads them as a repeated option, of which it would keep the last one. */
export const withWords = <T, Name extends string>(y: Argv<T>, name: Name) =>
  y
    .parserConfiguration({ ...parsing, "duplicate-arguments-array": true })
    .middleware((args: Record<string, unknown>) => {
      for (const [key, value] of Object.entries(args)) if (key !== name && key !== "_" && Array.isArray(value)) args[key] = value.at(-1);
    }, true)
    .positional(name, { type: "string", array: true, default: [] as string[] });
