// Runs commands on a `World` as a box does: through JSON, and within the limits of the store.
import assert from "node:assert/strict";
import { isRefusal } from "#domain/refusal.ts";
import type { MailOrder } from "#domain/reports/mail-queue.ts";
import type { Command, Outcome } from "#state/commands.ts";
import { type DecisionOnKeys, decideOnKeys } from "#state/decide/on-keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { createRecordReader } from "#state/storage/records.ts";
import { startRehearsal } from "#state/storage/rehearsal.ts";
import { box, type World } from "./world.ts";

export function readText(world: World, key: string): { value: string; revision: number } | undefined {
  const found = world.records.get(key);
  return found && { value: JSON.stringify(found.value), revision: found.revision };
}

/** Decides a command without applying it. */
export const decideAside = (world: World, command: Command): DecisionOnKeys =>
  decideOnKeys(command, (key) => readText(world, key), {
    at: world.now,
    box,
    order: 0,
    keysNaming: world.keysNaming,
  });

export const rehearseIn = (world: World, reader: StateReader) =>
  startRehearsal(
    reader,
    (key) => readText(world, key),
    (command, read) => decideOnKeys(command, read, world.stamp, world.past),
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

/** Reads the world as queries read a box's copy of the state. It has no indexes of people or jobs. */
export function readerOf(world: World): StateReader {
  const records = createRecordReader({
    get: (key) => readText(world, key),
    scan: (prefix) =>
      [...world.records.keys()]
        .filter((key) => key.startsWith(prefix))
        .sort()
        .map((key) => ({ key, value: JSON.stringify(world.get(key)) })),
    get revision() {
      return world.revision;
    },
  });
  return { ...records, at: world.now, today: world.now } as StateReader;
}

/** Lists the mails and push messages that wait for a box, in the order in which they were queued. */
export const listMailOrders = (world: World): MailOrder[] =>
  [...world.records].flatMap(([key, { value }]) =>
    key.startsWith("/q/mail-order") ? (value as MailOrder) : [],
  );
