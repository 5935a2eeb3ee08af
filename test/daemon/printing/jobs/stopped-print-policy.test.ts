// Tests when a user is offered to stop a print that is in progress, and when the job is canceled.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  applyProgress,
  type DeliveryWatch,
  decideNextStep,
  defaultDeliveryLimits,
  startDeliveryWatch,
} from "#printing/jobs/stopped-print-policy.ts";
import { fc } from "#test/runner/properties.ts";

const minute = 60_000;
const expected = { impressions: 3, copies: 1, duplex: false };
const initialWatch = startDeliveryWatch(0, expected, defaultDeliveryLimits);
const stoppedAt = (at: number, more: Partial<DeliveryWatch> = {}): DeliveryWatch => ({
  ...initialWatch,
  stoppedAt: at,
  ...more,
});
const stepAt = (watch: DeliveryWatch, now: number) => decideNextStep(watch, now, defaultDeliveryLimits);

test("a stalled print offers a cancel after 2 minutes, and is canceled after 5, or after 2 if the user has left the terminal", () => {
  assert.deepEqual(stepAt(stoppedAt(minute), 2 * minute), { do: "wait", until: 3 * minute });
  assert.deepEqual(stepAt(stoppedAt(minute), 3 * minute), { do: "offer" });
  assert.deepEqual(stepAt(stoppedAt(minute, { offered: true }), 3 * minute), {
    do: "wait",
    until: 6 * minute,
  });
  assert.deepEqual(stepAt(stoppedAt(minute, { offered: true }), 6 * minute), {
    do: "cancel",
    why: "stopped-too-long",
  });
  assert.deepEqual(stepAt(stoppedAt(minute, { offered: true, left: true }), 4 * minute), {
    do: "cancel",
    why: "left-a-stopped-printer",
  });
  assert.deepEqual(stepAt(stoppedAt(minute, { left: true }), 2 * minute), { do: "wait", until: 3 * minute });
  assert.deepEqual(stepAt({ ...initialWatch, left: true }, 2 * minute), { do: "wait", until: 16 * minute });
});

test("a print's timeout is 15 minutes plus 20 s a side, and at most 6 hours", () => {
  assert.deepEqual(stepAt(initialWatch, 16 * minute), { do: "cancel", why: "too-slow" });
  assert.equal(
    startDeliveryWatch(0, { ...expected, impressions: 1_000_000 }, defaultDeliveryLimits).limitMs,
    360 * minute,
  );
});

test("the timer that cancels a stalled print restarts when the printer resumes", () => {
  let watch = applyProgress(initialWatch, { state: "stopped" }, 0);
  watch = { ...applyProgress(watch, { state: "stopped" }, minute), offered: true };
  assert.equal(watch.stoppedAt, 0);
  watch = applyProgress(watch, { state: "printing" }, 2 * minute);
  assert.deepEqual([watch.stoppedAt, watch.offered], [undefined, false]);
  assert.equal(applyProgress(watch, { state: "stopped" }, 3 * minute).stoppedAt, 3 * minute);
});

test("whatever a printer reports, a job ends by its deadline and timers are never set in the past", async () => {
  const steps = fc.array(
    fc.record({
      ms: fc.nat(10 * minute),
      state: fc.constantFrom("sending", "printing", "stopped", "waiting" as const),
      left: fc.boolean(),
    }),
    { maxLength: 60 },
  );
  await fc.assert(
    fc.property(steps, (each) => {
      let watch = initialWatch;
      let now = 0;
      for (const { ms, state, left } of each) {
        now += ms;
        watch = { ...applyProgress(watch, { state }, now), left: watch.left || left };
        const next = stepAt(watch, now);
        if (next.do === "cancel") return true;
        if (next.do === "offer") watch = { ...watch, offered: true };
        if (next.do === "wait" && next.until <= now) return false;
        if (now >= initialWatch.limitMs) return false;
      }
      return true;
    }),
  );
});
