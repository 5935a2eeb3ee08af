// Tests that each refused or stopped print writes one ledger row, which includes how much credit was missing.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId, PrinterName } from "#domain/ids.ts";
import type { AttemptRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { refuse } from "#domain/refusal.ts";
import {
  acceptTestJob,
  amelie,
  asAmelie,
  buildDocumentFacts,
  byBox,
  createSchool,
  hall,
  jobOf,
  operator,
  pages,
} from "../school.ts";
import { box, type World } from "../world.ts";

const attempts = (world: World): AttemptRow[] => world.rows.filter((row) => row.kind === "attempt");
const lacksCredit = refuse("account-limit-reached", { missing: money(1_500) });
const jobBound = jobOf("j1", buildDocumentFacts(2), "bound");
const refused = {
  name: "record-refusal",
  by: asAmelie,
  job: "j1" as JobId,
  printer: hall,
  refusal: lacksCredit,
} as const;

test("a print refused for lack of credit is logged once with the missing amount, even if retried immediately", () => {
  const world = acceptTestJob(createSchool(money(0)));
  for (let tries = 0; tries < 3; tries += 1) world.must(refused);
  const [row, ...more] = attempts(world);
  assert.deepEqual(
    [row?.user, row?.printer, row?.queue, row?.refusal, more],
    [amelie, hall, pages, lacksCredit, []],
  );
  world.now += 60 * 60_000;
  world.must(refused);
  assert.equal(attempts(world).length, 2);
  world.must({ name: "cancel-job", by: operator, job: "j1" as JobId, reason: "a double" });
  // A box that was cut off reports a refusal late, after the job has ended.
  world.now += 60 * 60_000;
  world.must(refused);
  assert.deepEqual([attempts(world).length, attempts(world)[2]?.user], [3, amelie]);
  assert.ok(!JSON.stringify(attempts(world)).includes("title of"));
});

test("the ledger entry for a refused print omits the acting user's name, and none is written for an unknown printer", () => {
  const world = acceptTestJob(createSchool(money(0)));
  world.must({ ...refused, printer: "hal" as PrinterName });
  assert.equal(attempts(world).length, 0);
  world.must(refused);
  assert.deepEqual(attempts(world)[0]?.by, { kind: "user", name: "" });
  world.now += 60 * 60_000;
  world.must({ ...refused, by: operator });
  assert.deepEqual(attempts(world)[1]?.by, operator);
});

test("at most ten failed print attempts a day are logged for one job", () => {
  const world = acceptTestJob(createSchool(money(0)));
  const day = 24 * 60 * 60_000;
  world.now = Math.ceil(world.now / day) * day;
  const printers = Array.from({ length: 12 }, (_, nth) => `hall-${nth}` as typeof hall);
  for (const printer of printers)
    world.must({ name: "set-printer", by: operator, printer, uri: "folder:/paper/hall" });
  for (const printer of [...printers, ...printers]) world.must({ ...refused, printer });
  assert.equal(attempts(world).length, 10);
  world.now += day;
  world.must(refused);
  assert.equal(attempts(world).length, 11);
});

test("a rejected document is logged only if its sender was authenticated", () => {
  const world = createSchool();
  const command = {
    name: "tell-refusal",
    by: asAmelie,
    user: amelie,
    title: "Essay",
    refusal: refuse("queue-closed", { name: pages }),
  } as const;
  world.must(command);
  world.must({ ...command, strength: "named" });
  assert.equal(attempts(world).length, 0);
  world.must({ ...command, strength: "bound" });
  assert.deepEqual(
    attempts(world).map(({ user, job, by }) => [user, job, by.name]),
    [[amelie, undefined, ""]],
  );
});

test("a jam before the first page is logged with who stopped it, and the job is held again", () => {
  const world = acceptTestJob(createSchool());
  const reserved = world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    settler: box,
  });
  const evidence = {
    source: "paper-log",
    final: "canceled",
    sent: true,
    impressions: 0,
    reasons: ["media-jam"],
    stoppedBy: operator,
  } as const;
  world.must({ name: "settle", by: asAmelie, reservation: reserved.id, evidence });
  assert.deepEqual(
    attempts(world).map(({ reason, by, printer }) => ({ reason, by, printer })),
    [{ reason: "media-jam", by: operator, printer: hall }],
  );
});

test("automatic retries at an unreachable printer are logged once", () => {
  const world = createSchool(money(50_000), "direct");
  acceptTestJob(world, jobBound);
  for (let tries = 0; tries < 3; tries += 1) {
    const reserved = world.must({
      name: "reserve",
      by: byBox,
      job: jobBound.id,
      printer: hall,
      settler: box,
    });
    const evidence = {
      source: "quote",
      final: "aborted",
      sent: false,
      reasons: ["printer-unreachable"],
    } as const;
    world.must({ name: "settle", by: byBox, reservation: reserved.id, evidence });
  }
  assert.equal(attempts(world).length, 1);
});

test("a user whose job an administrator deletes is told why, regardless of their preferences", () => {
  const world = acceptTestJob(createSchool());
  world.must({ name: "choose-notice", by: asAmelie, user: amelie, event: "expired", notice: "none" });
  world.must({ name: "cancel-job", by: operator, job: "j1" as JobId, reason: "sent twice" });
  const [message] = world.get(`/q/message/${amelie}`) as { title: string; facts: object }[];
  assert.deepEqual([message?.title, message?.facts], ["title of j1", { reason: "sent twice" }]);
});
