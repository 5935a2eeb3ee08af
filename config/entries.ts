// Builders for the kinds of setting: each defines the values that it accepts and how forms, the documentation
// and error messages describe it.
import { z } from "zod";
import {
  coerceBoolean,
  coerceBytes,
  coerceDuration,
  coerceInteger,
  formatDuration,
  formatSize,
  type Listen,
  parseListen,
  type TimeUnit,
} from "./values.ts";

/** The kind and range of a setting's value, from which form fields and translated messages are built. */
export type ValueKind =
  | { readonly kind: "whole" | "size"; readonly least: number; readonly most: number }
  | { readonly kind: "duration"; readonly least: number; readonly most: number; readonly unit: TimeUnit }
  | { readonly kind: "choice"; readonly options: readonly string[] }
  | { readonly kind: "yes" | "address" | "name" | "list" | "text" };

/**
 * Describes a setting: `what` it does, what a valid value `mustBe`, an `example` to copy, and the kind of
 * value.
 */
export interface SettingDescription {
  readonly what: string;
  readonly mustBe: string;
  readonly example: string;
  /** The kind of value; plain text if absent. */
  readonly entry?: ValueKind;
  /** The value is a secret, and goes to these boxes. It is stored encrypted: no list, support bundle or log shows it. */
  readonly secret?: SecretHolders;
  /** The boxes that get the value if it is an address with a password. Only voters, if absent. */
  readonly passwordInAddress?: SecretHolders;
}

/** The boxes that get a secret of the site. An observer's disk may be stolen, so `all-boxes` needs a use there. */
export type SecretHolders = "voters" | "all-boxes";

// So that a secret which does not name its boxes does not compile.
declare module "zod" {
  interface GlobalMeta extends Pick<SettingDescription, "secret" | "passwordInAddress"> {}
}

/**
 * Whose a setting is. The site's and a box's stand in the replicated state. A local one stays in the box's own
 * file, because the box needs it to reach that state.
 */
export type SettingScope = "site" | "box" | "local";

/** A setting has the scope with which it is registered here, else its section's, else the site's. */
export const scopes = z.registry<{ scope: SettingScope }>();
export const ofSite = { scope: "site" } as const;
export const ofBox = { scope: "box" } as const;
export const local = { scope: "local" } as const;

export const MiB = 1024 ** 2;
export const GiB = 1024 ** 3;

/** A section of settings. If the section is absent or empty, all of its settings have their defaults. */
export const section = <S extends z.ZodRawShape>(shape: S) =>
  z.preprocess((input) => input ?? {}, z.strictObject(shape));

/** A setting that is a whole number from `min` to `max`. */
export const integerSetting = (min: number, max: number, defaultValue: number, description: string) =>
  z.preprocess(coerceInteger, z.int().min(min).max(max).default(defaultValue)).meta({
    what: description,
    mustBe: `a whole number from ${min} to ${max}`,
    example: String(defaultValue),
    entry: { kind: "whole", least: min, most: max },
  });

/** A setting that is true or false. */
export const booleanSetting = (defaultValue: boolean, description: string) =>
  z.preprocess(coerceBoolean, z.boolean().default(defaultValue)).meta({
    what: description,
    mustBe: "true or false",
    example: String(defaultValue),
    entry: { kind: "yes" },
  });

/** A setting that is a duration, written with a unit or as a plain number of `unit`, and stored in `unit`. */
export const durationSetting = (
  unit: TimeUnit,
  min: number,
  max: number,
  defaultValue: number,
  description: string,
) =>
  z.preprocess(coerceDuration(unit), z.int().min(min).max(max).default(defaultValue)).meta({
    what: description,
    mustBe: `a time from ${formatDuration(min, unit)} to ${formatDuration(max, unit)}, with a unit, or in ${unit}`,
    example: formatDuration(defaultValue, unit),
    entry: { kind: "duration", least: min, most: max, unit },
  });

/** A setting that is a size: written in bytes or with a unit, and kept in bytes. */
export const sizeSetting = (min: number, max: number, defaultValue: number, description: string) =>
  z.preprocess(coerceBytes, z.int().min(min).max(max).default(defaultValue)).meta({
    what: description,
    mustBe: `a size from ${formatSize(min)} to ${formatSize(max)}, in bytes or with a unit`,
    example: formatSize(defaultValue),
    entry: { kind: "size", least: min, most: max },
  });

/** A setting that is one of a fixed list of words. */
export const choiceSetting = <const V extends readonly [string, ...string[]]>(
  values: V,
  defaultValue: V[number],
  description: string,
) =>
  z
    .enum(values)
    .default(defaultValue as z.util.NoUndefined<V[number]>)
    .meta({
      what: description,
      mustBe: `one of ${values.join(", ")}`,
      example: defaultValue,
      entry: { kind: "choice", options: values },
    });

/** A setting that is an address to listen on, as `HOST:PORT`. */
export const listenSetting = (description: string, example: string) =>
  z
    .string()
    .refine((text) => parseListen(text) !== undefined)
    .transform((text) => parseListen(text) as Listen)
    .meta({
      what: description,
      mustBe: "HOST:PORT, with port 0 for any free one",
      example,
      entry: { kind: "address" },
    });

/**
 * A setting that is a name, such as a printer's or a queue's. Its characters are restricted because it
 * appears in URIs, files and commands.
 */
export const nameSetting = (description: string, example: string) =>
  z
    .string()
    .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/)
    .meta({
      what: description,
      mustBe: "1 to 63 letters, digits, dots, dashes or underscores, the first a letter or digit",
      example,
      entry: { kind: "name" },
    });
