// Walks the schema by the names of the settings: for the documentation, the problems and the suggestions.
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

const definition = (schema: z.ZodType): Definition => schema.def as unknown as Definition;

/** Past defaults, optionals and transforms, down to what is written in the file. */
function core(schema: z.ZodType): z.ZodType {
  const { type, innerType, in: before, out } = definition(schema);
  if (innerType !== undefined) return core(innerType);
  if (type !== "pipe" || before === undefined || out === undefined) return schema;
  return core(definition(before).type === "transform" ? out : before);
}

/** The settings inside an object; undefined for anything else. */
export const fieldsOf = (schema: z.ZodType): Readonly<Record<string, z.ZodType>> | undefined =>
  definition(core(schema)).shape;

/** Schema of a list's items; undefined for anything else. */
export const itemOf = (schema: z.ZodType): z.ZodType | undefined => definition(core(schema)).element;

/** Finds a setting's description: the one nearest to the outside, since `.meta()` comes last in the schema. */
export function explained(schema: z.ZodType): SettingDescription | undefined {
  const meta = schema.meta() as Partial<SettingDescription> | undefined;
  if (meta?.what !== undefined && meta.mustBe !== undefined && meta.example !== undefined)
    return meta as SettingDescription;
  const { innerType } = definition(schema);
  return innerType === undefined ? undefined : explained(innerType);
}

/** Finds the schema of the setting at a path; undefined: there is no such setting. */
export function at(path: Path, from: z.ZodType = configSchema): z.ZodType | undefined {
  const [step, ...rest] = path;
  if (step === undefined) return from;
  const next = typeof step === "number" ? itemOf(from) : fieldsOf(from)?.[step];
  return next === undefined ? undefined : at(rest, next);
}

/** Writes a path as administrators read it, counted from one: terminals, 0, name → "terminals[1].name". */
export const pathText = (path: Path): string =>
  path.reduce<string>(
    (text, step) =>
      typeof step === "number" ? `${text}[${step + 1}]` : text === "" ? step : `${text}.${step}`,
    "",
  );
