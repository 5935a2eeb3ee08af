// Tests the correction that sets a balance. Ann begins with five euros.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hourMs } from "#domain/time-units.ts";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { ManualClock } from "#test/fakes/clock.ts";

const correct = (it: ServedBox, body: object, key: string, caller = it.web) =>
  requestApi(caller, "POST", "/api/v1/users/ann/adjustments", {
    body: { reason: "term", ...body },
    headers: { "idempotency-key": key },
  });

const listCorrections = ({ box }: ServedBox) =>
  box.world.rows.flatMap((row) => (row.kind === "adjustment" ? row.legs[0]?.amount : []));

test("setting a balance books the difference once, and nothing where there is none", async () => {
  await using it = await startFurnishedApi();
  const both = await Promise.all(
    ["first-key", "other-key"].map((key) => correct(it, { balance: 80_000 }, key)),
  );
  assert.deepEqual(
    both.map(({ json }) => json),
    [{ balance: 80_000 }, { balance: 80_000 }],
  );
  assert.deepEqual((await correct(it, { balance: 0 }, "second-key")).json, { balance: 0 });
  await correct(it, { balance: 80_000 }, "first-key");
  assert.deepEqual(listCorrections(it), [30_000, -80_000]);
});

test("a correction takes an amount or a balance", async () => {
  await using it = await startFurnishedApi();
  for (const body of [{}, { amount: 100, balance: 100 }])
    assert.equal((await correct(it, body, "first-key")).status, 400);
});

test("the difference decides whether setting a balance needs the password again", async () => {
  const clock = new ManualClock();
  await using it = await startFurnishedApi(clock);
  const browser = await signInBrowser(it, "boss", ["administrator"]);
  await clock.advance(hourMs);
  assert.equal((await correct(it, { balance: 550_001 }, "first-key", browser)).json.code, "proof-needed");
  assert.equal((await correct(it, { balance: 550_000 }, "other-key", browser)).status, 200);
});
