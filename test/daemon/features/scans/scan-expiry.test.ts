// Tests how long scans are kept, what their owners are told meanwhile, and that a step of the clock deletes none.

import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { type TestContext, test } from "node:test";
import { refuse } from "#domain/refusal.ts";
import { isMessageCurrent, type Message } from "#domain/reports/user-notification.ts";
import { dayMs } from "#domain/time-units.ts";
import type { IncomingScan, ScansParts } from "#features/scans/scans.ts";
import { systemClock } from "#runtime/clock.ts";
import type { Command } from "#state/commands.ts";
import { answerQuery, type Query } from "#state/queries.ts";
import { createSchool, operator } from "#test/daemon/state/school.ts";
import { box } from "#test/daemon/state/world.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { messageSentence } from "#words/messages.ts";
import { amelie, createScanFixture, hugo, pdf, scanner } from "./scan-fixture.ts";

/** Takes scans in on 1 July. The box is then started on the days that a test names. */
async function startSummer(t: TestContext, scans: readonly Partial<IncomingScan>[], keepDays?: number) {
  const world = createSchool();
  world.must({ name: "change-user", by: operator, user: amelie, change: { email: "amelie@school.example" } });
  const start = Date.UTC(2027, 6, 1, 10);
  world.now = start;
  const link = { isCut: false };
  const accounting = {
    query: (query: Query) => answerQuery(query, world.reader),
    execute: async (command: Command) => (link.isCut ? refuse("box-cut-off") : world.must(command)),
  } as unknown as ScansParts["accounting"];
  const clock = { ...systemClock, now: () => world.now };
  const fixture = await createScanFixture(t, clock, undefined, { accounting, box, keepDays: () => keepDays });
  fixture.time.state = "network";
  for (const scan of scans) await fixture.scans.take({ scanner, document: Readable.from([pdf]), ...scan });
  await untilEqual("the counts", () => fixture.store.list().every(({ pages }) => pages === 1), true);
  await fixture.scans.close();
  const readMessages = (): readonly Message[] =>
    answerQuery({ name: "messages", user: amelie }, world.reader);
  return {
    fixture,
    link,
    world,
    /** Returns how many scans are left on that day. */
    async countOn(day: number): Promise<number> {
      world.now = start + day * dayMs;
      await (await fixture.again()).close();
      return fixture.store.list().length;
    },
    readSentences: (): string[] =>
      readMessages()
        .filter((message) => isMessageCurrent(message, world.now))
        .map((message) => messageSentence("en", message, "EUR", "", "UTC")),
    countMails: (): number => [...world.reader.scan("/q/mail-order/mail/")].length,
  };
}

const hers = { owner: amelie, to: "portal" } as const;

test("unfetched scans outlast the summer, and their owner is told, reminded by mail and warned", async (t) => {
  const { countOn, readSentences, countMails } = await startSummer(t, [hers, hers]);
  const waiting = ["2 scans are waiting on your page. Download them before 29 Oct 2027, 10:00."];
  for (const [day, mails] of [
    [0, 0],
    [1, 1],
    [100, 1],
    [106, 2],
    [119, 2],
  ] as const)
    assert.deepEqual([await countOn(day), readSentences(), countMails()], [2, waiting, mails], `day ${day}`);
  assert.equal(await countOn(121), 0);
  assert.deepEqual(readSentences(), ["One or more scans expired before you downloaded them."]);
});

test("a downloaded scan leaves its owner's message, and is deleted two weeks later", async (t) => {
  const { fixture, countOn, readSentences } = await startSummer(t, [hers]);
  await countOn(80);
  const scans = await fixture.again();
  for (const { id } of scans.all()) await buffer(scans.download(id));
  await scans.close();
  assert.deepEqual([await countOn(93), readSentences(), await countOn(95)], [1, [], 0]);
});

test("a box that was off or cut off gives the whole warning before it deletes a scan", async (t) => {
  const { countOn, link, readSentences } = await startSummer(t, [hers]);
  link.isCut = true;
  assert.deepEqual([await countOn(200), await countOn(300), readSentences()], [1, 1, []]);
  link.isCut = false;
  assert.deepEqual([await countOn(301), await countOn(314), await countOn(316)], [1, 1, 0]);
});

test("a scan without an owner is kept as long, and is marked for the operators before it goes", async (t) => {
  const { fixture, countOn } = await startSummer(t, [{}]);
  const isMarked = (): boolean => fixture.store.list()[0]?.warnedAge !== undefined;
  assert.deepEqual([await countOn(100), isMarked(), await countOn(106), isMarked()], [1, false, 1, true]);
  assert.equal(await countOn(121), 0);
});

test("a site's own number of days holds, except for a scan that could not be delivered", async (t) => {
  const { countOn } = await startSummer(t, [hers, { owner: amelie, to: "cloud" }], 6);
  assert.deepEqual(
    [await countOn(5), await countOn(7), await countOn(106), await countOn(121)],
    [2, 1, 1, 0],
  );
});

test("a clock that jumps ahead deletes no scan, and warns nobody", async (t) => {
  const { fixture, countOn, countMails } = await startSummer(t, [hers]);
  fixture.time.state = "stepped";
  assert.deepEqual([await countOn(400), await countOn(500), countMails()], [1, 1, 0]);
});

test("scans follow an account that is joined to another", async (t) => {
  const fixture = await createScanFixture(t);
  await fixture.scans.take({ scanner, owner: hugo, document: Readable.from([pdf]) });
  fixture.changes.set(hugo, { closed: true, joinedTo: amelie });
  await fixture.restart();
  await untilEqual("her scans", () => fixture.scans.of(amelie).length, 1);
});
