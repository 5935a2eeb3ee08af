// Runs commands on a `World` as a box does: through JSON, and within the limits of the store.
import assert from "node:assert/strict";
import { isRefusal } from "../../../daemon/domain/refusal.ts";
import type { Command, Outcome } from "../../../daemon/state/commands.ts";
import { type DecisionOnKeys, decideOnKeys } from "../../../daemon/state/decide/on-keys.ts";
import { keys, type Meta, type Prefix } from "../../../daemon/state/keys.ts";
import type { StateReader } from "../../../daemon/state/reader.ts";
import { box, type World } from "./world.ts";

/** Decides a command without applying it. */
export const decideAside = (world: World, command: Command): DecisionOnKeys =>
  decideOnKeys(
    command,
    (key) => {
      const found = world.records.get(key);
      return found && { value: JSON.stringify(found.value), revision: found.revision };
    },
    { at: world.now, box, order: 0 },
  );

export function executeStored(world: World, command: Command): Outcome {
  const { outcome, writes } = decideAside(world, command);
  world.apply(new Map(writes.entries().map(([key, text]) => [key, text && JSON.parse(text)])));
  return outcome;
}

export function mustStore(world: World, command: Command): Outcome {
  const outcome = executeStored(world, command);
  if (isRefusal(outcome)) assert.fail(`${command.name} refused: ${JSON.stringify(outcome)}`);
  return outcome;
}

export const readerOf = (world: World): StateReader =>
  ({
    get: (key: string) => world.get(key),
    scan: (prefix: Prefix) => world.scan(prefix),
    at: world.now,
  }) as never;

export const setFeatureLevel = (world: World, level: number): void =>
  world.apply(new Map([[keys.meta, { ...(world.get(keys.meta) as Meta), level }]]));
