// Command-line options for a person's profile fields, generated from the table that defines those fields.
import { type Fields, flag, type Option, text } from "#cli/declare.ts";
import { splitList } from "#cli/input.ts";
import { type PersonFieldName, personFieldNames, personFields } from "#domain/people/person-fields.ts";

type FieldOptions = {
  readonly [Name in PersonFieldName as (typeof personFields)[Name]["flag"]]: Option<
    Fields<"POST /api/v1/users">[Name],
    undefined,
    Name
  >;
};

export const fieldOptions = Object.fromEntries(
  personFieldNames.map((name) => {
    const field = personFields[name];
    const help = `cli.option.${field.flag}` as const;

    const option: Option<unknown> =
      field.kind === "switch"
        ? flag(help)
        : field.kind === "units"
          ? text(help).parse(splitList)
          : text(help);
    return [field.flag, option.as(name)];
  }),
) as FieldOptions;
