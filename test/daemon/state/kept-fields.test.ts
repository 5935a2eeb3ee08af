// Tests forward compatibility of stored records. If a newer version of Quoin has added fields to a record,
// every command of the current version must keep those fields when it changes the record.

import assert from "node:assert/strict";
import { test } from "node:test";
import { boxOutOfUseMs } from "#domain/boxes/box.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Command, CommandName } from "#state/commands.ts";
import { decide } from "#state/decide/index.ts";
import { isTablePage } from "#state/storage/table-records.ts";
import { View } from "#state/storage/transaction-view.ts";
import { fc, testSeed } from "#test/runner/properties.ts";
import { samples } from "./kept-fields-samples.ts";
import { createSampleWorld } from "./sample-world.ts";
import { box } from "./world.ts";

const kinds = Object.keys(samples) as CommandName[];
const rareLives: readonly (readonly CommandName[])[] = [
  ["add-join-token", "join-box", "hand-over-post"],
  ["accept-job", "cancel-job"],
  ["accept-job", "claim-job", "disown-job", "remove-taught-name"],
  ["close-till", "top-up", "take-back-top-up"],
  ["add-api-key", "take-over-api-key", "end-api-key"],
  ["claim-box", "set-recovery-code", "accept-stick-code", "recover-account"],
  ["give-slip", "spend-slip-link"],
  ["add-vouchers", "end-vouchers"],
  ["set-lease", "set-lease-invoice", "remove-lease-invoice", "remove-lease"],
  ["ask-approval", "judge-act"],
  ["set-quota", "convert-quota"],
  ["set-source", "sync-person", "doubt-entry", "confirm-entry"],
  ["put-scim-resource", "change-scim-members"],
  ["add-user", "close-user", "remove-user", "erase-user"],
  ["add-user", "close-user", "join-users"],
  ["allocate-budget", "set-payer", "reserve", "settle", "move-charge"],
];

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);
/**
 * Tells whether a value in the store is a record with named fields, as opposed to a count or a list of names.
 */
const hasFields = (key: string, value: unknown): value is Record<string, unknown> =>
  key.startsWith("/q/") && key !== "/q/levels" && !isTablePage(key) && isRecord(value);

test("record fields written by a newer version are preserved by every command that an older box runs", async () => {
  const accepted = new Set<CommandName>();
  const life = fc.array(fc.record({ kind: fc.constantFrom(...kinds), n: fc.nat(1_000) }), {
    minLength: 150,
    maxLength: 200,
  });
  const keepsFields = fc.property(life, (commands) => {
    const world = createSampleWorld();
    for (const { kind, n } of commands) {
      const command = { name: kind, ...samples[kind](world, n) } as Command;
      for (const [key, { value }] of world.records) if (hasFields(key, value)) value["later"] = key;
      world.now += n % 6 > 0 ? 60_000 : boxOutOfUseMs;
      const view = new View((key) => world.records.get(key) ?? { value: undefined, revision: 0 }, {
        at: world.now,
        box,
        order: 0,
      });
      if (isRefusal(decide(command, view))) continue;
      accepted.add(kind);
      for (const [key, value] of view.writes) {
        const before: unknown = world.get(key);
        if (!hasFields(key, value) || !hasFields(key, before)) continue;
        // Erasing a user is the exception: it is meant to drop even the fields that this version does not
        // know.
        if (kind === "erase-user" && key.startsWith("/q/user/")) continue;
        // A card that goes to another user keeps nothing of its former holder's.
        if (kind === "sync-person" && key.startsWith("/q/card/") && value["user"] !== before["user"])
          continue;
        // A mail that is queued again is a new mail in place of the old one.
        if (kind !== "claim-mail-orders" && key.startsWith("/q/mail-order/")) continue;
        assert.equal(value["later"], key, `${kind} keeps what it does not know of ${key}`);
      }
      world.apply(view.writes);
    }
  });
  // Some commands need others just before them, which random lives seldom have.
  await fc.assert(keepsFields, {
    numRuns: 100,
    examples: rareLives.map((each) => [[1, 2, 3].flatMap((n) => each.map((kind) => ({ kind, n })))]),
  });
  for (let round = 1; round <= 20 && accepted.size < kinds.length; round++)
    await fc.assert(keepsFields, { numRuns: 50, seed: testSeed + round });
  assert.deepEqual(
    kinds.filter((kind) => !accepted.has(kind)),
    [],
    "each kind is done at least once",
  );
});
