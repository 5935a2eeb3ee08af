// Navigates the settings schema by path, for the documentation, error messages and name suggestions.
import type { z } from "zod";
import type { SettingDescription } from "./entries.ts";
import { configSchema } from "./schema.ts";

export type Path = readonly (string | number)[];

interface Definition {
  readonly type: string;
  readonly innerType?: z.ZodType;
  readonly in?: z.ZodType;
  readonly out?: z.ZodType;
  readonly element?: z.ZodType;
  readonly shape?: Readonly<Record<string, z.ZodType>>;
}

const definitionOf = (schema: z.ZodType): Definition => schema.def as unknown as Definition;

/** Unwraps defaults, optionals and transforms, down to the schema of what is written in the file. */
function unwrapSchema(schema: z.ZodType): z.ZodType {
  const { type, innerType, in: input, out } = definitionOf(schema);
  if (innerType !== undefined) return unwrapSchema(innerType);
  if (type !== "pipe" || input === undefined || out === undefined) return schema;
  return unwrapSchema(definitionOf(input).type === "transform" ? out : input);
}

/** The settings inside an object; undefined for anything else. */
export const fieldsOf = (schema: z.ZodType): Readonly<Record<string, z.ZodType>> | undefined =>
  definitionOf(unwrapSchema(schema)).shape;

/** Schema of a list's items; undefined for anything else. */
export const itemOf = (schema: z.ZodType): z.ZodType | undefined =>
  definitionOf(unwrapSchema(schema)).element;

/** Finds a setting's description. The outermost one wins, because `.meta()` is applied last. */
export function findDescription(schema: z.ZodType): SettingDescription | undefined {
  const meta = schema.meta() as Partial<SettingDescription> | undefined;
  if (meta?.what !== undefined && meta.mustBe !== undefined && meta.example !== undefined)
    return meta as SettingDescription;
  const { innerType } = definitionOf(schema);
  return innerType === undefined ? undefined : findDescription(innerType);
}

/** Finds the schema of the setting at a path, or undefined if there is no such setting. */
export function schemaAt(path: Path, from: z.ZodType = configSchema): z.ZodType | undefined {
  const [step, ...rest] = path;
  if (step === undefined) return from;
  const next = typeof step === "number" ? itemOf(from) : fieldsOf(from)?.[step];
  return next === undefined ? undefined : schemaAt(rest, next);
}

/**
 * Formats a path for administrators, counting list items from one: terminals, 0, name → "terminals[1].name".
 */
export const formatSettingPath = (path: Path): string =>
  path.reduce<string>(
    (text, step) =>
      typeof step === "number" ? `${text}[${step + 1}]` : text === "" ? step : `${text}.${step}`,
    "",
  );
