// Hands the declared commands to yargs, and reads their arguments from what it has parsed.
import type { Argv, PositionalOptions } from "yargs";
import { assert } from "#domain/bug.ts";
import { fill, isKey, type Language } from "#words/index.ts";
import { type Command, positionalsOf } from "./command.ts";
import { type Context, type Globals, type Output, sayIn } from "./context.ts";
import { type Help, type OptionTable, text } from "./options.ts";
import { UsageError } from "./usage-error.ts";

/** Keep values as text: card numbers and logins may have leading zeros, and a reason may contain a dot. */
const parserSettings = {
  "parse-numbers": false,
  "parse-positional-numbers": false,
  "dot-notation": false,
  "camel-case-expansion": false,
} as const;

/** Part of yargs that its types leave out. */
interface OptionSource {
  getOptions(): { readonly array: readonly string[] };
}

/** Configures the parser. A repeated list option collects its values; any other keeps its last. */
export const withParsing = <T>(cli: Argv<T>, onOverridden: (name: string) => void): Argv<T> =>
  cli.parserConfiguration(parserSettings).middleware((args: Record<string, unknown>) => {
    const lists = ["_", "--", ...(cli as unknown as OptionSource).getOptions().array];
    for (const [name, value] of Object.entries(args)) {
      if (!Array.isArray(value) || lists.includes(name)) continue;
      if (new Set(value).size > 1) onOverridden(name);
      args[name] = value.at(-1);
    }
  }, true);

export interface Runner {
  readonly language: Language;
  /** Builds the context before a command, then prints its output and sets the exit code. */
  run(globals: Globals, act: (context: Context) => Promise<Output>): Promise<void>;
}

/** Declares a command's options and verbs. Those of a verb are declared only once it is named. */
export function declareSyntax(
  cli: Argv,
  parent: Command,
  runner: Runner,
  path: readonly string[] = [],
): Argv {
  const { language } = runner;
  const { verbs = [], missingVerb = "cli.usage.verb", extraWord } = parent;
  for (const [name, { parts }] of listOptions(parent)) {
    const syntax = { ...parts.syntax, describe: parts.help && translateHelp(language, parts.help) };
    if (positionalsOf(parent.usage).includes(name)) cli.positional(name, syntax as PositionalOptions);
    else cli.option(name, syntax);
  }
  for (const verb of verbs) {
    const { usage, alias, run } = verb;
    cli.command(
      alias ? [usage, alias] : usage,
      describeCommand(language, verb, path),
      (below) => declareSyntax(below, verb, runner, wordsOf(verb, path)),
      run &&
        ((typed) =>
          runner.run(typed as Globals, async (context) =>
            run(context, await readArguments(context, verb, typed)),
          )),
    );
  }
  if (extraWord)
    cli.middleware(({ _: words }) => {
      const name = words[path.length];
      if (name !== undefined) throw new UsageError(fill(language, extraWord, { name }));
    }, true);
  return parent.run || verbs.some(isDefault)
    ? cli
    : cli.demandCommand(1, translateHelp(language, missingVerb));
}

const isDefault = ({ usage }: Command): boolean => usage.startsWith("$0");

/** Returns the words that name a command below `path`, such as `user add`. */
export const wordsOf = (verb: Command, path: readonly string[]): readonly string[] =>
  isDefault(verb) ? path : [...path, verb.usage.replace(/ .*/, "")];

export const translateHelp = (language: Language, help: Help): string =>
  typeof help === "string" ? fill(language, help, {}) : help(sayIn(language));

export const describeCommand = (language: Language, verb: Command, path: readonly string[]): string =>
  translateHelp(language, verb.help ?? helpKeyOf(wordsOf(verb, path)));

function helpKeyOf(words: readonly string[]): Help {
  const key = `cli.help.${words.join(".")}`;
  assert(isKey(key), `a command lacks its text ${key}`);
  return key;
}

/** Lists the positional arguments, and then the options. */
const listOptions = ({ usage, options }: Command): [string, OptionTable[string]][] =>
  Object.entries({ ...Object.fromEntries(positionalsOf(usage).map((name) => [name, text()])), ...options });

async function readArguments(
  context: Context,
  verb: Command,
  typed: Readonly<Record<string, unknown>>,
): Promise<Record<string, unknown>> {
  const args: Record<string, unknown> = {};
  for (const [name, { parts }] of listOptions(verb)) {
    const field = parts.field ?? name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
    args[field] = typed[name] === undefined ? undefined : await parts.read(typed[name], context);
  }
  return args;
}
