// Builds planted bugs, which alter what one kind of command reads or writes.
import type { CommandName } from "#state/commands.ts";
import type { DecideAll } from "./boxes/cluster.ts";

export type Plant = (decide: DecideAll) => DecideAll;

export type Fields = Readonly<Record<string, unknown>>;
type ReadFields = (key: string) => Fields | undefined;

export const parse = (text: string | undefined): Fields | undefined =>
  text === undefined ? undefined : (JSON.parse(text) as Fields);

/**
 * Builds a deliberate bug in which one kind of command misreads the store. Every record that the command
 * reads under the key `prefix` is passed through `change`. If `change` returns undefined, the command sees no
 * record.
 */
export const misreading =
  (name: CommandName, prefix: string, change: (record: Fields) => Fields | undefined): Plant =>
  (decide) =>
  (command, read, stamp, past) => {
    const misread: typeof read = (key) => {
      const found = read(key);
      if (!found || !key.startsWith(prefix)) return found;
      return { ...found, value: JSON.stringify(change(JSON.parse(found.value)) ?? null) };
    };
    return decide(command, command.name === name ? misread : read, stamp, past);
  };

/** Builds a bug that alters the store records that a command writes under a key prefix. */
export const miswriting =
  (
    name: CommandName,
    prefix: string,
    change: (record: Fields, read: ReadFields, key: string) => Fields | undefined,
  ): Plant =>
  (decide) =>
  (command, read, stamp, past) => {
    const decision = decide(command, read, stamp, past);
    if (command.name !== name) return decision;
    const writes = [...decision.writes].map(([key, value]) => {
      const changed =
        value !== undefined &&
        key.startsWith(prefix) &&
        change(JSON.parse(value), (other) => parse(read(other)?.value), key);
      return [key, changed ? JSON.stringify(changed) : value] as const;
    });
    return { ...decision, writes: new Map(writes) };
  };

/** Builds a bug in which a command returns its normal outcome but writes nothing. */
export const forgetting =
  (isForgotten: (...request: Parameters<DecideAll>) => boolean): Plant =>
  (decide) =>
  (...request) => ({ ...decide(...request), ...(isForgotten(...request) ? { writes: new Map() } : {}) });
