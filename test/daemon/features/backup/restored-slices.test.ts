// Tests that a restore frees the money that copier sessions had reserved when the backup was made.
import assert from "node:assert/strict";
import { test } from "node:test";
import { endCopierSlices } from "#features/backup/restore/first-box.ts";
import { emptyKeys, SimStore } from "#test/sim/store.ts";

test("a restore ends the slices of copies that were running at the backup, and keeps the rest of the account", async () => {
  const store = new SimStore(emptyKeys(), async () => "go");
  const key = "/q/account/user.ann";
  const account = { id: "user.ann", balance: 10_000, reserved: 500 };
  const slices = [{ copier: "hall", user: "ann", amount: 3_000, made: 500 }];
  await store.commit({ compares: [], writes: [{ key, value: JSON.stringify({ ...account, slices }) }] });
  await endCopierSlices(store);
  assert.deepEqual(JSON.parse(store.projection.get(key)?.value ?? ""), account);
});
