// Tests what a user signed in at a copier is charged for. Print jobs, incoming faxes and counters that go
// backwards must not cause a charge. Nothing is charged at a copier whose setup test failed.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { BoxId, PrinterName, TerminalName } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { keys } from "#state/storage/keys.ts";
import { printedEvidence } from "#test/daemon/state/school.ts";
import { needs } from "#test/setup/tools.ts";
import { goodTrial, library, startCopierBox, startSnmpCopierBox } from "./copier-fixture.ts";

const skip = needs("snmpd");
const hall = "hall" as PrinterName;
const terminal = "hall" as TerminalName;

const findingsOf = async ({
  call,
}: Pick<Awaited<ReturnType<typeof startCopierBox>>, "call">): Promise<string> =>
  (await call("GET", "findings")).text;

for (const profile of ["hp", "xerox-totals", "standard"] as const)
  test(`${profile}: a print between two counter readings is not charged as a copy to the next user`, {
    skip,
  }, async (t) => {
    const { it, world, by, ann, clock, machine, signIn, passUntil, record, booked } =
      await startSnmpCopierBox(t, profile, {
        profile: profile.replace("-totals", ""),
      });
    const { id } = it.box.hold("Essay", ann);
    const reservation = world.must({
      name: "reserve",
      by,
      job: id,
      printer: hall,
      settler: it.box.deps.box,
    }).id;
    const job = world.get(keys.job(id)) as Job;
    it.box.emit({ kind: "job", revision: world.revision, job, ended: false });
    world.must({ name: "settle", by, reservation, evidence: printedEvidence(2) });
    it.box.emit({ kind: "job", revision: world.revision, job, ended: true });
    const countedBy = clock.now() + 10_000;
    await machine.advance({ print: 2 });

    await signIn();
    await passUntil("late counters", () => (record()?.look?.at ?? 0) > countedBy);
    await machine.advance({ copy: 3 });
    assert.deepEqual(await booked(2), [
      ["Essay", 2, "ann", 1_000, undefined],
      ["copy", 3, "ann", 1_500, undefined],
    ]);
  });

test("a copier counter that drops and recovers raises an alert and causes no extra charge", {
  skip,
}, async (t) => {
  const place = await startSnmpCopierBox(t, "kyocera");
  const { machine, signIn, passUntil, record, booked, status } = place;
  await signIn();
  await machine.set({ copy: 0 });
  await passUntil("the alarm", () => record()?.alarm !== undefined);
  assert.equal((await status()).alarm.why, "backwards");
  assert.match(await findingsOf(place), /copier-alarm/);
  await machine.set({ copy: 12_002 });
  assert.deepEqual(await booked(1), [["copy", 2, "ann", 1_000, undefined]]);
  assert.equal((await status()).alarm, undefined);
});

test("after a copier's counters drop, a new setup test clears the alarm, and copies made meanwhile are listed uncharged", {
  skip,
}, async (t) => {
  const { machine, signIn, passUntil, during, record, booked, status, call, copiers } =
    await startSnmpCopierBox(t, "kyocera");
  await machine.set({ copy: 0 });
  await passUntil("the alarm", () => record()?.alarm !== undefined);
  await machine.advance({ copy: 4 });
  await during(
    copiers.point(library)?.trial(async () => {
      await machine.advance({ copy: 3 });
      return goodTrial;
    }) ?? assert.fail(),
  );
  assert.equal((await status()).alarm, undefined);
  assert.doesNotMatch(await findingsOf({ call }), /copier-alarm/);
  await signIn();
  await machine.advance({ copy: 1 });
  assert.deepEqual(await booked(2), [
    ["copy", 4, undefined, 0, "copied-unchecked"],
    ["copy", 1, "ann", 500, undefined],
  ]);
});

test("a copier whose counters can no longer be read becomes a task that says to recognise it", async (t) => {
  const place = await startCopierBox(t, { address: "simulated:1", interface: "counters", trial: goodTrial });
  const { copiers, clock, passUntil } = place;
  Object.assign(copiers.panel(terminal) ?? assert.fail(), {
    read: () => Promise.reject(new Error("no counters")),
  });
  await passUntil("the silence", () => copiers.point(library)?.silentSince !== undefined);
  assert.doesNotMatch(await findingsOf(place), /copier-silent/);
  clock.advance(3 * 60_000);
  assert.match(await findingsOf(place), /"needs","code":"copier-silent"[^}]*(Recognise|Reconnaître)/);
});

test("a sent fax is charged to the signed-in user, and a received fax to nobody", { skip }, async (t) => {
  const { machine, signIn, booked, call, jobs } = await startSnmpCopierBox(t, "kyocera");
  await call("PUT", "prices/default", { copier: { fax: 1_000 } });
  await signIn();
  await machine.advance({ fax: 2 });
  await booked(1);
  await machine.advance({ "fax-in": 5 });
  assert.deepEqual(await booked(2), [
    ["fax", 2, "ann", 2_000, undefined],
    ["fax-in", 5, undefined, 0, undefined],
  ]);
  assert.deepEqual([jobs()[1]?.service, jobs()[1]?.price], ["fax", undefined]);
});

test("a copier that failed its setup test charges nobody, and its pages are listed", {
  skip,
}, async (t) => {
  const { machine, signIn, booked, status } = await startSnmpCopierBox(t, "kyocera", {
    trial: { ...goodTrial, counted: 6 },
  });
  assert.equal((await status()).control, "none");
  await signIn();
  await machine.advance({ copy: 2 });
  assert.deepEqual(await booked(1), [["copy", 2, undefined, 0, "copied-unchecked"]]);
});

const locked = {
  address: "simulated:1",
  interface: "coin-box",
  trial: { ...goodTrial, locked: true, runsOn: 2 },
} as const;

test("a copier is locked just before credit runs out, allowing for the sheets that it still prints after locking", async (t) => {
  const { copiers, signIn, passUntil, booked } = await startCopierBox(t, locked);
  const press = (pages: number): boolean => copiers.panel(terminal)?.press("copy", pages) === undefined;
  await signIn();
  // Five euros pay for a hundred copies.
  assert.ok(press(97));
  await booked(1);
  assert.ok(press(1), "three are left, and two would follow");
  await passUntil("the copier to close", () => !press(0));
  assert.deepEqual((await booked(2))[1], ["copy", 1, "ann", 500, undefined]);
});

test("the box stops using a copier's lock if the lock fails when it is tested again", async (t) => {
  const { copiers, call, passUntil, during } = await startCopierBox(t, locked);
  const trial = call("POST", "copiers/library/trial", { part: "stopped", made: 10 });
  await passUntil("all ten copies", () => copiers.panel(terminal)?.press("copy", 10) === undefined);
  const { json } = await during(trial);
  assert.deepEqual([json.control, json.trial], ["counted", goodTrial]);
});

test("signing in at a copier monitored by another box raises a warning until the copier is reassigned", async (t) => {
  const place = await startCopierBox(t, locked);
  const { it, world, by, ann, copiers, call, signIn, passUntil, record } = place;
  const annex = "0199a0c0-0000-7000-8000-000000000002" as BoxId;
  world.apply(
    new Map([
      [keys.box(annex), { ...(world.get(keys.box(it.box.deps.box)) as object), id: annex, name: "annex" }],
    ]),
  );
  const { boxes } = (await call("GET", "copiers")).json;
  assert.deepEqual(boxes[0], { id: annex, name: "annex", here: false });
  await call("PUT", "copiers/library", { box: annex });
  assert.doesNotMatch(await findingsOf(place), /copier-elsewhere/);
  assert.equal(copiers.visit(terminal, { user: ann, copied: () => undefined }), undefined);
  assert.match(await findingsOf(place), /copier-elsewhere/);

  await it.box.deps.accounting.execute({
    name: "set-copier",
    by,
    copier: { name: library, box: it.box.deps.box },
  });
  await passUntil("its start", () => record() !== undefined);
  await signIn();
  assert.equal(copiers.panel(terminal)?.press("copy", 1), undefined);
  assert.doesNotMatch(await findingsOf(place), /copier-elsewhere/);
});

test("a card tapped while a copier's settings are being saved still unlocks it", async (t) => {
  const { it, by, copiers, signIn, booked } = await startCopierBox(t, locked);
  await it.box.deps.accounting.execute({
    name: "set-copier",
    by,
    copier: { name: library, title: "Library" },
  });
  await signIn();
  assert.equal(copiers.panel(terminal)?.press("copy", 2), undefined);
  assert.deepEqual(await booked(1), [["copy", 2, "ann", 1_000, undefined]]);
});

test("a budget pays for copies until the user chooses to pay personally", {
  skip,
}, async (t) => {
  const { world, by, ann, copiers, machine, signIn, booked, jobs, passUntilEqual, record } =
    await startSnmpCopierBox(t, "kyocera", { profile: "kyocera" });
  const owner = { kind: "department", name: "Lettres" } as const;
  world.must({ name: "change-user", by, user: ann, change: { department: owner.name } });
  world.must({ name: "set-budget", by, owner, change: { pays: true, unlimited: true } });
  const session = await signIn();
  assert.equal(copiers.purseOf(terminal, ann), "department:Lettres");
  await machine.advance({ copy: 2 });
  await booked(1);
  session?.payBy("credit");
  assert.equal(copiers.purseOf(terminal, ann), "credit");
  await passUntilEqual("the choice", () => record()?.visits.at(-1)?.purse, "credit");
  await machine.advance({ copy: 3 });
  await booked(2);
  assert.deepEqual(
    jobs().map(({ impressions, purse }) => [impressions, purse]),
    [
      [2, "department:Lettres"],
      [3, undefined],
    ],
  );
});

test("at a counted copier, somebody who came to print pays for their scans, and the next person's copies are nobody's", {
  skip,
}, async (t) => {
  const { machine, signIn, booked } = await startSnmpCopierBox(t, "kyocera");
  await signIn({ scansOnly: true });
  await machine.advance({ copy: 20, scan: 2 });
  const rows = (await booked(2)) as [string, number, string | undefined, number, string | undefined][];
  assert.deepEqual(rows.map(([title, pages, login, , review]) => [title, pages, login ?? review]).sort(), [
    ["copy", 20, "copied-unconfirmed"],
    ["scan", 2, "ann"],
  ]);
});
