// The kinds of options and positional arguments that a command declares.
import type { Options } from "yargs";
import type { Money } from "#domain/money/money.ts";
import { disambiguateAmount, readAmount } from "#words/format.ts";
import { type Key, say } from "#words/index.ts";
import type { Context, Say } from "./context.ts";
import { readFileArgument } from "./list-files.ts";
import { UsageError } from "./usage-error.ts";

/** A text of `--help`: its key, or a function if it has placeholders. */
export type Help = Key | ((say: Say) => string);

interface OptionParts<Value, Field> {
  readonly help: Help | undefined;
  readonly syntax: Options;
  readonly field: Field;
  /** Converts what was typed, which has the form that `syntax` demands. */
  readonly read: (typed: unknown, context: Context) => Promise<Value>;
}

/** An option. Its command receives a `Value` or else `Absent`, named `Field` or else in camel case. */
export class Option<Value, Absent = undefined, Field = undefined> {
  declare readonly value: Value | Absent;
  readonly parts: OptionParts<Value, Field>;

  constructor(parts: OptionParts<Value, Field>) {
    this.parts = parts;
  }

  required(): Option<Value, never, Field> {
    return new Option(this.with({ demandOption: true }).parts);
  }

  default(typed: string | number | boolean): Option<Value, never, Field> {
    return new Option(this.with({ default: typed }).parts);
  }

  /** Lets the option stand without a value. */
  bare(): Option<Value, Absent, Field> {
    return this.with({ requiresArg: false });
  }

  /** Adds a rarer setting of yargs, such as `conflicts` or `implies`. */
  with(syntax: Options): Option<Value, Absent, Field> {
    return new Option({ ...this.parts, syntax: { ...this.parts.syntax, ...syntax } });
  }

  /** Names the route's field, where it differs from the option's name. */
  as<const Name extends string>(field: Name): Option<Value, Absent, Name> {
    return new Option({ ...this.parts, field });
  }

  /** Converts the value, if one was given, before the command runs. */
  parse<Parsed>(
    convert: (value: Value, context: Context) => Parsed | Promise<Parsed>,
  ): Option<Parsed, Absent, Field> {
    const read = async (typed: unknown, context: Context): Promise<Parsed> =>
      convert(await this.parts.read(typed, context), context);
    return new Option({ ...this.parts, read });
  }
}

export type OptionTable = Readonly<
  Record<string, { readonly value: unknown; readonly parts: OptionParts<unknown, string | undefined> }>
>;

const createOption = <Value>(help: Help | undefined, syntax: Options): Option<Value> =>
  new Option({ help, syntax, field: undefined, read: async (typed) => typed as Value });

export const flag = (help: Help): Option<boolean> => createOption(help, { type: "boolean" });
export const text = (help?: Help): Option<string> =>
  createOption(help, { type: "string", requiresArg: true });
/** Takes several values, and may be repeated. */
export const texts = (help: Help): Option<string[]> =>
  createOption(help, { type: "string", array: true, requiresArg: true });
/** Reads values that are typed as `name=value`. */
export const parsePairs = (pairs: readonly string[]): Record<string, string> =>
  Object.fromEntries(pairs.map((pair) => [pair.split("=")[0], pair.split("=").slice(1).join("=")]));
export const numeric = (help: Help): Option<number> =>
  createOption(help, { type: "number", requiresArg: true });
export const choice = <const Word extends string>(choices: readonly Word[], help?: Help): Option<Word> =>
  createOption(help, { choices, requiresArg: true });
export const amount = (help?: Help): Option<Money> => text(help).parse(parseAmount);
/** A flag that is sent only if it is on. */
export const onlyIfSet = (help: Help): Option<true | undefined> =>
  flag(help).parse((isSet) => isSet || undefined);
/** The name of a file whose content is the request's body. */
export const upload = (help?: Help): Option<Buffer, undefined, "document"> =>
  text(help).parse(readFileArgument).as("document");

/** The name of a file whose text is the value, such as a secret. */
export const textFile = (help: Help): Option<string> => text(help).parse(readFileArgument).parse(String);

export const onOrOff = choice(["on", "off"])
  .with({ type: "string" })
  .parse((state) => state === "on");
export const reasonOption = text("cli.option.reason");
export const dryRunOption = flag("cli.option.dry-run");
/** Lets a script repeat a command that moves money, which is then booked once. */
export const keyOption = text("cli.option.key").as("once");

/** Parses an amount such as "5.00" or "5,00 €". Throws a usage error if it is invalid or ambiguous. */
export function parseAmount(text: string): Money {
  const amount = readAmount(text);
  if (amount !== undefined) return amount;
  throw new UsageError((language) => {
    const readings = disambiguateAmount(language, text);
    return readings
      ? say(language, "cli.usage.amount.unclear", { text, ...readings })
      : say(language, "cli.usage.amount", { text });
  });
}
