// Tests what the state keeps of a directory: ends that are lifted, unusual logins, long runs, and where its secrets go.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Accounting } from "#accounting.ts";
import type { SourceName, UserId } from "#domain/ids.ts";
import type { Source } from "#domain/people/user-source.ts";
import { isRefusal } from "#domain/refusal.ts";
import { minuteMs } from "#domain/time-units.ts";
import { keepRunAlive } from "#features/directories/sources/run-heartbeat.ts";
import { createLog } from "#runtime/logs/log.ts";
import type { Command } from "#state/commands.ts";
import { keys } from "#state/storage/keys.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { partial } from "#test/fakes/partial.ts";
import { operator as by, createSchool } from "../school.ts";
import { box, type World } from "../world.ts";

const source = "school" as SourceName;
const user = "u-jean" as UserId;
const june = Date.UTC(2031, 5, 30);

function createWithRun(): World {
  const world = createSchool();
  world.must({ name: "set-source", by, source: { name: source, kind: "directory" } });
  world.must({ name: "begin-run", by, source, run: 1, box, full: true });
  return world;
}

const syncJean = (more: Partial<Command<"sync-person">>): Command<"sync-person"> => ({
  ...{ name: "sync-person", by, source, run: 1, user, personId: "1", returning: user, digest: "1" },
  ...{ login: "jean", fields: {}, adopts: true, ...more },
});
const describe = (outcome: object): string => (isRefusal(outcome) ? outcome.refused : "done");

test("a change that arrives after a person's erasure leaves their record empty", () => {
  const world = createWithRun();
  world.must(syncJean({}));
  world.must({ name: "close-user", by, user, jobs: [], reason: "left" });
  world.must({ name: "erase-user", by, user, marks: { salt: "s", hashes: [] }, tokens: [], sessions: [] });
  const erased = world.get(keys.user(user));
  const late = world.execute({ name: "change-user", by, user, change: { name: "Jean Roux" } });
  assert.equal(describe(late), "no-such-thing");
  assert.deepEqual(world.get(keys.user(user)), erased);
});

test("a directory can clear its own account expiry date, but not one set by an operator", () => {
  const world = createWithRun();
  assert.equal(world.must(syncJean({ fields: { endsAt: june } })).user.endsAt, june);
  assert.equal(world.must(syncJean({})).user.endsAt, undefined);
  world.must({ name: "change-user", by, user, change: { endsAt: june } });
  assert.equal(world.must(syncJean({ fields: { name: "Jean" } })).user.endsAt, june);
});

test("logins with spaces, fallback LDAP servers and scans to home folders are accepted", () => {
  const world = createWithRun();
  const options = { address: "ldaps://dc1", fallbacks: [{ address: "ldaps://dc2" }] };
  const folder = { path: "{home}", servers: ["files"], user: "scan" };
  const commands: readonly Command[] = [
    syncJean({ login: "jean dupont" }),
    { name: "set-source", by, source: { name: source, kind: "directory", options } },
    { name: "set-scanning", by, scanning: { scanners: [], to: "folder", mailBytes: 1, folder } },
  ];
  for (const command of commands) assert.equal(describe(world.execute(command)), "done", command.name);
});

test("a second sync of a user directory is refused until the running one has sent no heartbeat for 15 minutes", async () => {
  const world = createSchool();
  world.must({ name: "set-source", by, source: { name: source, kind: "directory" } });
  const run = world.must({ name: "begin-run", by, source, run: 1, box, full: true });
  const clock = new ManualClock();
  const log = createLog({ level: "error", sink: { write: () => undefined } });
  const accounting = partial<Accounting>({ execute: async (command) => world.execute(command) });
  const work = Promise.withResolvers<void>();
  const kept = keepRunAlive({ accounting, clock, log }, run, work.promise);
  const beginAfter = (minutes: number): string => {
    for (let minute = 0; minute < minutes; minute++) {
      world.now += minuteMs;
      clock.advance(minuteMs);
    }
    return describe(world.execute({ name: "begin-run", by, source, run: 2, box, full: true }));
  };
  assert.equal(beginAfter(60), "run-under-way");
  work.resolve();
  await kept;
  assert.deepEqual([beginAfter(14), beginAfter(2)], ["run-under-way", "done"]);
});

test("saved directory credentials are not sent to a server added later, and a client key is deleted with its certificate", () => {
  const world = createSchool();
  const set = (options: Source["options"], secrets: Partial<Source> = {}): unknown => {
    const saved = world.execute({
      name: "set-source",
      by,
      source: { name: source, kind: "directory", options, ...secrets },
    });
    return isRefusal(saved) ? saved.with?.["field"] : [saved.secret, saved.sealedKey];
  };
  const both = { address: "ldaps://dc1", fallbacks: [{ address: "ldaps://dc2" }], clientCertificate: "pem" };
  const another = { ...both, fallbacks: [{ address: "ldaps://dc3" }] };
  set(both, { secret: "s", sealedKey: "k" });
  assert.equal(set(another), "password");
  assert.equal(set(another, { secret: "s" }), "clientKey");
  assert.equal(set({ ...both, fallbacks: [{ address: "ldap://dc2" }], startTls: false }), "password");
  assert.deepEqual(set({ ...both, address: "ldaps://dc2", fallbacks: [{ address: "ldaps://dc1" }] }), [
    "s",
    "k",
  ]);
  assert.deepEqual(set({ address: "ldaps://dc2" }), ["s", undefined]);
});
