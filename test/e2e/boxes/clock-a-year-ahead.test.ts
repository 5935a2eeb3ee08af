// Tests with a real box that works alone that a start with a wrong year closes no account.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#domain/time-units.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { startBoxProcess } from "../support/box-process.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

test("a box that starts a year ahead closes a visitor's account only once its clock is confirmed", {
  skip: needs("faketime"),
}, async (t) => {
  const clock = await createJumpingClock(t);
  const before = await startBoxProcess({ env: clock.env });
  t.after(() => before.kill());
  const { now } = await before.client.call("GET /api/v1/status", {});
  await before.client.call("POST /api/v1/guests", { body: { endsAt: now + dayMs } });
  await before.stop();

  await clock.jump((366 * dayMs) / 1_000);
  const box = await startBoxProcess({ data: before.data, env: clock.env });
  t.after(() => box.kill());
  const countGuests = async (): Promise<number> =>
    (await box.client.call("GET /api/v1/users", { query: { guests: true } })).users.length;
  for (let minute = 0; minute < 2; minute++) await clock.forward(box, 61);
  assert.equal(await countGuests(), 1);
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  assert.ok(findings.some(({ code }) => code === "time-stepped"));

  const shown = (await box.client.call("GET /api/v1/status", {})).now;
  await box.client.call("POST /api/v1/clock/confirmation", { body: { now: shown } });
  await clock.forward(box, 61);
  await untilEqual("the account is closed", countGuests, 0);
});
