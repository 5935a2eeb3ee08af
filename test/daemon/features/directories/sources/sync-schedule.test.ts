// Tests when users are synced from a directory or list: once a night in local time, and at the chosen
// interval in between.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId, SourceName } from "#domain/ids.ts";
import type { SourceRun } from "#domain/people/user-source.ts";
import { dueRun } from "#features/directories/sources/sync-schedule.ts";

const hour = 60 * 60_000;
const run = (startedAt: number, more: Partial<SourceRun> = {}): SourceRun => ({
  source: "school" as SourceName,
  run: 1,
  box: "box" as BoxId,
  full: true,
  startedAt,
  endedAt: startedAt,
  fullAt: startedAt,
  ...more,
});
const nightly = { at: "02:00" };

test("the nightly directory sync becomes due at its local time, and not again until the next night", () => {
  const night = Date.UTC(2026, 0, 15, 1, 0); // 02:00 in Paris
  assert.equal(dueRun(nightly, undefined, night, "Europe/Paris"), "full");
  assert.equal(dueRun(nightly, run(night - 24 * hour), night - 1, "Europe/Paris"), undefined);
  assert.equal(dueRun(nightly, run(night - 24 * hour), night + 30_000, "Europe/Paris"), "full");
  for (let minutes = 1; minutes < 24 * 60; minutes += 7)
    assert.equal(
      dueRun(nightly, run(night + 30_000), night + 30_000 + minutes * 60_000 - 60_000, "Europe/Paris"),
      undefined,
      `${minutes}`,
    );
});

test("syncs between the nightly ones are incremental if the server supports it, and otherwise full", () => {
  const at = Date.UTC(2026, 0, 15, 12);
  const hourly = { everyHours: 1 };
  assert.equal(dueRun(hourly, run(at - hour, { marker: "20260115110000Z" }), at, "UTC"), "changes");
  assert.equal(dueRun(hourly, run(at - hour), at, "UTC"), "full");
  assert.equal(dueRun(hourly, run(at - hour / 2), at, "UTC"), undefined);
});

test("no sync starts while one is running, or for half an hour after the server was unreachable", () => {
  const at = Date.UTC(2026, 0, 15, 12);
  const { fullAt: _none, ...failed } = run(at - 60_000, { problem: "silent" });
  assert.equal(dueRun(nightly, failed, at, "UTC"), undefined);
  assert.equal(dueRun(nightly, failed, at + hour, "UTC"), "full");
  const { endedAt: _open, ...open } = failed;
  assert.equal(dueRun(nightly, open, at, "UTC"), undefined);
});
