// Tests a university with twelve user directories and 20 000 users. One login exists in two directories, and
// one directory returns no users one night. Outside `npm run sweeps` the directories are smaller: each has
// just enough users that removing them all needs confirmation.
import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import type { BoxId, CommandId, SourceName } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import type { SourceRun } from "#domain/people/user-source.ts";
import { isRefusal } from "#domain/refusal.ts";
import { SourceRuns } from "#features/directories/sources/sync-runner.ts";
import { systemClock as clock } from "#runtime/clock.ts";
import { createLog } from "#runtime/logs/log.ts";
import { openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { baseOf, type Realm, readerOf, readerPassword, startSlapd } from "#test/fakes/directories/slapd.ts";
import { testHttpClient } from "#test/fakes/http-client.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { needs } from "#test/setup/tools.ts";

const by: Actor = { kind: "operator", name: "cli" };
const realms = Array.from({ length: 12 }, (_, n) => `realm${n}`);
const usersPerRealm = isSweep ? 1_667 : 55;
const index = (number: string): string => `1.${number}`;

/** Builds a directory. Paul exists in the first two. */
const realmOf = (realm: string): Realm => ({
  people: [
    ...(realms.indexOf(realm) < 2 ? [{ uid: "paul", name: `Paul of ${realm}` }] : []),
    ...Array.from({ length: usersPerRealm }, (_, n) => ({ uid: `${realm}-${n}`, name: `Person ${n}` })),
  ],
});

test("if one of twelve synced LDAP directories suddenly returns no users or only half, no account is closed automatically", {
  skip: needs("slapd", "openssl"),
}, async (t) => {
  const data = await mkdtemp(join(tmpdir(), "quoin-twelve-"));
  const { accounting, close } = await openBooksFixture(data);
  await mkdir(join(data, "lists"));
  const log = createLog({ level: "error", sink: { write: () => undefined } });
  const runs = new SourceRuns({
    currency: "EUR",
    accounting,
    clock,
    log,
    folder: join(data, "lists"),
    box: "box" as BoxId,
    zone: "UTC",
    mayRead: true,
    http: testHttpClient(),
    language: () => "en" as const,
    pins: { add: () => undefined },
    findBooking: () => undefined,
    secrets: { cardIndex: index, codeIndex: index, encrypt: index, mac: index, decrypt: (text) => text },
  });
  t.after(async () => {
    await close();
    await rm(data, { recursive: true, force: true });
  });
  const all = Object.fromEntries(realms.map((realm) => [realm, realmOf(realm)]));
  await using server = await startSlapd(all);
  const read = async (realm: string): Promise<SourceRun> => {
    const source = realm as SourceName;
    const begun = await runs.run(source, { by, full: true });
    assert.ok(!isRefusal(begun), JSON.stringify(begun));
    for (;;) {
      const run = accounting.query({ name: "run", source });
      if (run?.run === begun.run && run.endedAt !== undefined) return run;
      await clock.sleep(5);
    }
  };
  for (const [order, realm] of realms.entries()) {
    const account = { account: readerOf(realm), base: baseOf(realm), preset: "supann" };
    const options = { address: server.secure, authority: server.certificate, ...account };
    const source = {
      name: realm as SourceName,
      kind: "directory",
      order,
      options,
      domains: [`${realm}.example`],
      secret: readerPassword,
    } as const;
    await accounting.execute({ name: "set-source", by, source });
    assert.equal((await read(realm)).problem, undefined);
  }
  const people = (): number => accounting.query({ name: "user-count" });
  const everybody = people();
  assert.equal(everybody, realms.length * usersPerRealm + 3, "with Ann, and two people called paul");
  const nameOf = (typed: string): string | undefined =>
    accounting.query({ name: "user-by-name", typed })?.name;
  assert.deepEqual(["paul@realm0.example", "paul@realm1.example", "paul"].map(nameOf), [
    "Paul of realm0",
    "Paul of realm1",
    undefined,
  ]);

  const creditOf = (typed: string): number | undefined => {
    const user = accounting.query({ name: "user-by-name", typed })?.id;
    return user && accounting.query({ name: "user-credit", user })?.balance;
  };
  const paul = accounting.query({ name: "user-by-name", typed: "paul@realm0.example" });
  assert.ok(paul);
  await accounting.execute({
    name: "top-up",
    by,
    id: "cash" as CommandId,
    user: paul.id,
    amount: money(20_000),
    reason: "cash",
  });

  const half = { people: all["realm6"]?.people.slice(0, 2) ?? [] };
  await server.replace({ ...all, realm5: { people: [] }, realm6: half });
  assert.equal((await read("realm5")).problem, "nobody-found");
  const { awaits, counts } = await read("realm6");
  assert.deepEqual([awaits, counts?.left], [usersPerRealm - 2, 0], "an administrator is asked");
  assert.equal(people(), everybody);
  assert.deepEqual(["paul@realm0.example", "paul@realm1.example"].map(creditOf), [20_000, 0]);
  assert.equal((await read("realm7")).counts?.changed, 0, "the others go on");
});
