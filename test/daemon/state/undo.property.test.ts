// After any act that the box has kept, and its undo, the records are as before.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { KeptAct } from "#domain/undo.ts";
import { type Command, type CommandName, mayBeUndone } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import { fc } from "#test/runner/properties.ts";
import { by } from "./kept-fields-fixtures.ts";
import { samples } from "./kept-fields-samples.ts";
import { createSampleWorld } from "./sample-world.ts";
import type { World } from "./world.ts";

/** The second can make the box an observer, at which an undo needs a browser. */
const leftOut: readonly CommandName[] = ["report-copier", "report-box"];
const kinds = (Object.keys(samples) as CommandName[]).filter(
  (name) => mayBeUndone({ name } as Command) && !leftOut.includes(name),
);

/** What tells that the act and its undo took place. */
const traceKeys = /^\/k\/(row|receipt|kept-step)\/|^\/q\/(kept-act\/|mail-order\/|config$|count\/audit$)/;
const traceFields = ["version", "changes", "former", "pastLogins", "loginSince", "returnedAt", "setBy"];

function listRecords(world: World): Record<string, unknown> {
  const text = JSON.stringify(
    Object.fromEntries(
      [...world.records].flatMap(([key, { value }]) => (traceKeys.test(key) ? [] : [[key, value]])),
    ),
    (field, value) => (traceFields.includes(field) ? undefined : value),
  );
  // An empty table and a count of nothing are the same as none.
  const isEmpty = (value: unknown): boolean =>
    value === 0 || JSON.stringify(value) === '{"pages":0,"entries":0}';
  return Object.fromEntries(Object.entries(JSON.parse(text)).filter(([, value]) => !isEmpty(value)));
}

test("an undo restores every record that an act of one to three commands has changed", async () => {
  const undone = new Set<CommandName>();
  const command = fc.record({ kind: fc.constantFrom(...kinds), n: fc.nat(1_000) });
  const act = fc.record({
    commands: fc.array(command, { minLength: 1, maxLength: 3 }),
    isUndone: fc.boolean(),
  });
  const restoresAll = fc.property(fc.array(act, { minLength: 100, maxLength: 150 }), (acts) => {
    const world = createSampleWorld();
    for (const [i, { commands, isUndone }] of acts.entries()) {
      world.now += 60_000;
      const partOf = { id: `a${i}` };
      const sent = commands.map(({ kind, n }) => ({ name: kind, ...samples[kind](world, n), by, partOf }));
      const before = listRecords(world);
      const rows = world.rows.length;
      for (const each of sent) world.execute(each as Command);
      const kept = world.get(keys.keptAct(partOf.id)) as KeptAct | undefined;
      if (!isUndone || kept?.state !== "kept") continue;
      world.must({ name: "undo-act", by, act: partOf.id });
      assert.deepEqual(listRecords(world), before);
      assert.deepEqual(
        world.rows.slice(rows).filter((row) => row.kind !== "audit"),
        [],
      );
      for (const { name } of sent.length === 1 ? sent : []) undone.add(name);
    }
  });
  await fc.assert(restoresAll, { numRuns: 12, endOnFailure: true });
  assert.ok(undone.size >= 15, `only these were undone: ${[...undone].join(", ")}`);
});
