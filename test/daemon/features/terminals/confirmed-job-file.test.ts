// Tests that a power cut does not make a box forget whom it has to tell of a confirmed document.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { JobId, TerminalName, UserId } from "#domain/ids.ts";
import { ConfirmedJobFile } from "#features/terminals/confirmed-job-file.ts";
import type { Log } from "#runtime/logs/log.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { partial } from "#test/fakes/partial.ts";
import { SimStateFiles } from "#test/sim/money/state-files.ts";

test("after a power cut, the owner is told once of each confirmed document that waits without a message", async () => {
  const clock = new ManualClock();
  const user = "u-hugo" as UserId;
  const held = { state: "pending-held", reasons: ["job-release-wait"], sender: { user } };
  const jobs = new Map<string, object>([
    ["waiting", held],
    ["told", held],
    ["reserved", { ...held, state: "processing", reservation: "r" }],
  ]);
  const told: string[] = [];
  const accounting = {
    query: ({ name, id }: { name: string; id: string }) => {
      if (name === "messages") return [{ job: "told", at: clock.now() }];
      return name === "job" ? jobs.get(id) : { id: user, login: "hugo" };
    },
    execute: async ({ job }: { job: string }) => void told.push(job),
  } as unknown as Accounting;
  const stateFiles = new SimStateFiles().open(async () => {});
  const start = () =>
    new ConfirmedJobFile({ accounting, clock, log: partial<Log>({}), data: "data", stateFiles });
  const toldSoon = async (): Promise<readonly string[]> => {
    await new Promise(setImmediate);
    clock.advance(5_000);
    await new Promise(setImmediate);
    return told.splice(0);
  };

  const confirmed = ["printed", ...jobs.keys()].map((job) => ({ job: job as JobId, user }));
  start().note("hall" as TerminalName, confirmed);
  assert.deepEqual(await toldSoon(), []);
  start();
  assert.deepEqual(await toldSoon(), ["waiting"]);
  jobs.set("reserved", held);
  assert.deepEqual(await toldSoon(), ["reserved"]);
  start();
  assert.deepEqual(await toldSoon(), []);
});
