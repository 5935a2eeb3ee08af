// Command-line options for a person's profile fields, generated from the table that defines those fields.
import type { Argv } from "yargs";
import { splitList } from "../../../cli/input.ts";
import { defined } from "../../../domain/defined.ts";
import {
  mapFields,
  type PersonProfile,
  personFieldNames,
  personFields,
} from "../../../domain/people/person-fields.ts";
import { type Language, say } from "../../../words/index.ts";

/** Adds one command-line option for each profile field to a command. */
export function addFieldOptions<T>(command: Argv<T>, language: Language): Argv<T> {
  for (const { kind, flag } of Object.values(personFields)) {
    const describe = say(language, `cli.option.${flag}`);
    command.option(
      flag,
      kind === "switch" ? { type: "boolean", describe } : { type: "string", requiresArg: true, describe },
    );
  }
  return command;
}

/** Collects the profile fields that were given as command-line options. */
export function readFieldOptions(args: object): PersonProfile {
  const values = mapFields(personFieldNames, (name) => {
    const { kind, flag } = personFields[name];
    const value: unknown = Reflect.get(args, flag);
    return kind === "units" && value !== undefined ? splitList(value as string) : value;
  });
  return defined(values) as PersonProfile;
}
