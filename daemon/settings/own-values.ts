// Reads and combines the values of a box's own settings file.
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { crc32 } from "node:zlib";
import {
  type Config,
  type OwnSettings,
  ownMetadataKeys,
  parseTypedValueInSteps,
  type SettingsFile,
  settings,
} from "#config/index.ts";
import type { LongWork } from "#domain/long-work.ts";
import { ownSettingsFileName } from "./settings-file.ts";

/** Records who changed the named settings. One that was waiting to be sent to the state still waits. */
export const withChanges = (
  before: OwnSettings["changed"],
  names: readonly string[],
  change: OwnSettings["changed"][string],
): OwnSettings["changed"] => ({
  ...before,
  ...Object.fromEntries(
    names.map((name) => [name, { ...change, ...(before[name]?.unsent && { unsent: true }) }]),
  ),
});

export const checksumOf = (value: unknown): number => crc32(JSON.stringify(value) ?? "");

/** A setting that is reset to its default gets the value undefined. */
export function* parseValues(
  typed: Readonly<Record<string, string | null>>,
): LongWork<OwnSettings["values"]> {
  const values: Record<string, unknown> = {};
  for (const [name, text] of Object.entries(typed))
    values[name] = text === null ? undefined : yield* parseTypedValueInSteps(name, text);
  return values;
}

export function listSettingsFiles(
  { data }: { readonly data: string },
  own: string | undefined,
  configFile: SettingsFile | undefined,
): SettingsFile[] {
  return [
    ...(own === undefined
      ? []
      : [{ text: own, name: join(data, ownSettingsFileName), notes: ownMetadataKeys }]),
    ...(configFile === undefined ? [] : [configFile]),
  ];
}

export const settingIn = (config: Config, path: readonly (string | number)[]): unknown =>
  path.reduce<unknown>(
    (inner, step) => (inner as Record<string | number, unknown> | undefined)?.[step],
    config,
  );

export function setIn(config: Config, path: readonly (string | number)[], value: unknown): void {
  const section = settingIn(config, path.slice(0, -1)) as Record<string | number, unknown>;
  section[path.at(-1) ?? ""] = value;
}

/** Puts the named settings back as they were in `former`. */
export function withFormer(own: OwnSettings, former: OwnSettings, names: readonly string[]): OwnSettings {
  const mix = <T>(now: Readonly<Record<string, T>>, then: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries([
      ...Object.entries(now).filter(([name]) => !names.includes(name)),
      ...Object.entries(then).filter(([name]) => names.includes(name)),
    ]);
  return { ...own, values: mix(own.values, former.values), changed: mix(own.changed, former.changed) };
}

/** A setting that was saved again with the same value counts as changed. */
export const listChanged = (before: OwnSettings, after: OwnSettings): string[] =>
  settings.flatMap(({ name }) =>
    before.changed[name]?.revision === after.changed[name]?.revision &&
    isDeepStrictEqual(before.values[name], after.values[name])
      ? []
      : name,
  );
