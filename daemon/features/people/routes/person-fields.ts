// API schemas for a person's profile fields, generated from the table that defines them, and preferences.
import { z } from "zod";
import { payForms } from "#domain/money/till.ts";
import {
  mapFields,
  type PersonField,
  type PersonFieldName,
  type PersonValue,
  personFields,
} from "#domain/people/person-fields.ts";
import { releaseModes } from "#domain/people/user.ts";
import { email, groupNames, text, tillName } from "#http/schemas/shapes.ts";

type Schemas<Names extends PersonFieldName> = {
  [Name in Names]: z.ZodExactOptional<z.ZodType<PersonValue<Name>, PersonValue<Name>>>;
};

/** Schemas of these fields in a request. An empty text or list, or 0, removes the field. */
export const fieldInputs = <Name extends PersonFieldName>(names: readonly Name[]): Schemas<Name> =>
  mapFields(names, (name) => inputSchema(personFields[name]).exactOptional()) as Schemas<Name>;

/** Schemas of these fields in a response. */
export const fieldViews = <Name extends PersonFieldName>(names: readonly Name[]): Schemas<Name> =>
  mapFields(names, (name) => viewSchema(personFields[name]).exactOptional()) as Schemas<Name>;

function inputSchema(field: PersonField): z.ZodType {
  switch (field.kind) {
    case "line":
    case "paragraph":
    case "unit":
      return z.string().trim().max(field.maxLength);
    case "email":
      return email;
    case "units":
      return groupNames;
    case "switch":
      return z.boolean();
    case "limit":
      return z.int().min(0).max(field.max).describe("0 for no limit.");
  }
}

function viewSchema({ kind }: PersonField): z.ZodType {
  if (kind === "units") return z.array(z.string());
  if (kind === "limit") return z.int();
  return kind === "switch" ? z.boolean() : z.string();
}

export const release = z
  .enum(releaseModes)
  .describe(
    "What a card tap does: `manual` lists the jobs, `automatic` prints them, `default` follows the queue.",
  );
export const titlesHidden = z.boolean().describe("Terminals show only the first letter of each job's title.");

export const suspensionTerms = z.strictObject({
  reason: text.describe("The suspended person reads it wherever they are refused."),
  lastDay: z.iso
    .date()
    .exactOptional()
    .describe("The suspension holds to the end of this day. Without it, it holds until it is lifted."),
});

export const suspensionView = z
  .object({ reason: z.string(), lastDay: z.iso.date().exactOptional() })
  .exactOptional()
  .describe("Set while the user is suspended, and so cannot print, copy or scan.");

export const payingTill = z.strictObject({ name: tillName, form: z.enum(payForms).default("cash") });
