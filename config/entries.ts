// Kinds of values that a setting may have: accepted texts, and their description in a form, a file and a problem.
import { z } from "zod";
import {
  bytesOf,
  durationOf,
  durationText,
  type Listen,
  parseListen,
  sizeText,
  type TimeUnit,
  wholeOf,
  yesOf,
} from "./values.ts";

/** Way in which a value is written: forms and sentences in other languages are made from it. */
export type Entry =
  | { readonly kind: "whole" | "size"; readonly least: number; readonly most: number }
  | { readonly kind: "duration"; readonly least: number; readonly most: number; readonly unit: TimeUnit }
  | { readonly kind: "choice"; readonly options: readonly string[] }
  | { readonly kind: "yes" | "address" | "name" | "list" | "text" };

/** Description of a setting: `what` it does, what a value `mustBe`, one to copy, how it is written. */
export interface SettingDescription {
  readonly what: string;
  readonly mustBe: string;
  readonly example: string;
  /** Absent: text. */
  readonly entry?: Entry;
  /** Never leaves the box: no list, bundle or log shows it. */
  readonly secret?: true;
}

export const MiB = 1024 ** 2;
export const GiB = 1024 ** 3;

/** A section of settings; in an absent or empty one everything has its default. */
export const section = <S extends z.ZodRawShape>(shape: S) =>
  z.preprocess((given) => given ?? {}, z.strictObject(shape));

/** A setting that is a whole number from `least` to `most`; `standard` is its default. */
export const whole = (least: number, most: number, standard: number, what: string) =>
  z.preprocess(wholeOf, z.int().min(least).max(most).default(standard)).meta({
    what,
    mustBe: `a whole number from ${least} to ${most}`,
    example: String(standard),
    entry: { kind: "whole", least, most },
  });

/** A setting that is true or false. */
export const yes = (standard: boolean, what: string) =>
  z
    .preprocess(yesOf, z.boolean().default(standard))
    .meta({ what, mustBe: "true or false", example: String(standard), entry: { kind: "yes" } });

/** A setting that is a time: written with a unit, or as a number of `unit`, in which it is kept. */
export const duration = (unit: TimeUnit, least: number, most: number, standard: number, what: string) =>
  z.preprocess(durationOf(unit), z.int().min(least).max(most).default(standard)).meta({
    what,
    mustBe: `a time from ${durationText(least, unit)} to ${durationText(most, unit)}, with a unit, or in ${unit}`,
    example: durationText(standard, unit),
    entry: { kind: "duration", least, most, unit },
  });

/** A setting that is a size: written in bytes or with a unit, and kept in bytes. */
export const bytes = (least: number, most: number, standard: number, what: string) =>
  z.preprocess(bytesOf, z.int().min(least).max(most).default(standard)).meta({
    what,
    mustBe: `a size from ${sizeText(least)} to ${sizeText(most)}, in bytes or with a unit`,
    example: sizeText(standard),
    entry: { kind: "size", least, most },
  });

/** A setting that is one of some words. */
export const oneOf = <const V extends readonly [string, ...string[]]>(
  values: V,
  standard: V[number],
  what: string,
) =>
  z
    .enum(values)
    .default(standard as z.util.NoUndefined<V[number]>)
    .meta({
      what,
      mustBe: `one of ${values.join(", ")}`,
      example: standard,
      entry: { kind: "choice", options: values },
    });

/** A setting that is an address to listen on, as `HOST:PORT`. */
export const listen = (what: string, example: string) =>
  z
    .string()
    .refine((text) => parseListen(text) !== undefined)
    .transform((text) => parseListen(text) as Listen)
    .meta({ what, mustBe: "HOST:PORT, with port 0 for any free one", example, entry: { kind: "address" } });

/** A setting that is a name, also of printers and queues: it appears in URIs, files and commands. */
export const name = (what: string, example: string) =>
  z
    .string()
    .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/)
    .meta({
      what,
      mustBe: "1 to 63 letters, digits, dots, dashes or underscores, the first a letter or digit",
      example,
      entry: { kind: "name" },
    });
