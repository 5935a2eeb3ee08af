// Tests quotas. The quotas of user, department and activity are debited atomically. They restart each month
// and can be changed or reset. When one is used up, the refusal names it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type JobId, type ReservationId, refundCommandId, type UserId } from "#domain/ids.ts";
import type { ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import { type QuotaAccount, type QuotaOwner, type QuotaUnit, quotaAccount } from "#domain/limits/quota.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";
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
  printedEvidence,
} from "../school.ts";
import { box, type World } from "../world.ts";

const by = operator;
const person: QuotaOwner = { kind: "user", name: amelie };
const department: QuotaOwner = { kind: "department", name: "physics" };
const activity: QuotaOwner = { kind: "activity", name: "P-2026" };

const limit = (
  world: World,
  owner: QuotaOwner,
  limits: Partial<Record<QuotaUnit, number>>,
  more: object = {},
): void =>
  void world.must({
    name: "set-quota",
    by,
    quota: { owner, limits, span: "month", zone: "Europe/Paris", ...more },
  });

const remainingIn = (
  world: World,
  owner: QuotaOwner,
  unit: QuotaUnit = "pages",
  first = "2026-01-01",
): number | undefined => {
  const account = world.get(keys.account(quotaAccount(owner, unit, first))) as QuotaAccount | undefined;
  return account && account.balance - account.reserved;
};

function reserve(world: World, id: string): ReservationAnswer | Refusal {
  return world.execute({ name: "reserve", by: asAmelie, job: id as JobId, printer: hall, settler: box }) as
    | ReservationAnswer
    | Refusal;
}

const settle = (world: World, reservation: ReservationId, impressions: number): void =>
  void world.must({ name: "settle", by: byBox, reservation, evidence: printedEvidence(impressions) });

const send = (world: World, id: string, mono: number, color = 0): void =>
  void acceptTestJob(world, { ...jobOf(id, buildDocumentFacts(mono, color)), activity: "P-2026" });

const sendOwn = (world: World, id: string, mono: number, color = 0): void =>
  void acceptTestJob(world, jobOf(id, buildDocumentFacts(mono, color)));

/** Sets up quotas of 20 pages for Amélie, 50 for her department and 5 for the project. */
function threeQuotas(): World {
  const world = createSchool(money(1_000_000));
  world.must({
    name: "change-user",
    by,
    user: amelie,
    change: { department: "physics", activities: ["P-2026"] },
  });
  limit(world, person, { pages: 20 });
  limit(world, department, { pages: 50 });
  limit(world, activity, { pages: 5 });
  return world;
}

test("a print is debited from the user's, department's and project's quotas together or not at all", () => {
  const world = threeQuotas();
  send(world, "j1", 6);
  const refused = reserve(world, "j1");
  assert.ok(isRefusal(refused));
  assert.deepEqual(
    [refused.refused, refused.with?.["name"], refused.with?.["pages"], refused.with?.["missing"]],
    ["quota-reached", "P-2026", 5, 1],
  );
  assert.deepEqual(
    [person, department, activity].map((owner) => remainingIn(world, owner)),
    [undefined, undefined, undefined],
  );
  send(world, "j2", 5);
  const held = reserve(world, "j2");
  assert.ok(!isRefusal(held));
  settle(world, held.id, 5);
  assert.deepEqual(
    [person, department, activity].map((owner) => remainingIn(world, owner)),
    [15, 45, 0],
  );
  assert.deepEqual(world.breaches(), []);
});

test("a refusal for a shared quota says whom to contact", () => {
  const world = threeQuotas();
  const head = "u-marie" as UserId;
  world.must({
    name: "add-user",
    by,
    user: head,
    login: "marie",
    displayName: "Marie Curie",
    limited: false,
  });
  world.must({
    name: "set-unit",
    by,
    unit: { kind: "activity", name: "P-2026", title: "Radium", manager: head },
  });
  send(world, "j1", 6);
  const refused = reserve(world, "j1");
  assert.ok(isRefusal(refused));
  assert.equal(
    refusalSentence("en", refused, "EUR").replaceAll(/[\u2068\u2069]/g, ""),
    "“Radium” has 5 pages left. Ask Marie Curie. The quota renews on 1 February 2026.",
  );
});

test("after a jam only printed pages count against the quota, in the month they were reserved", () => {
  const world = threeQuotas();
  send(world, "j1", 5);
  const held = reserve(world, "j1");
  assert.ok(!isRefusal(held));
  world.now = Date.UTC(2026, 1, 2, 8);
  world.must({ name: "settle", by: byBox, reservation: held.id, evidence: printedEvidence(2, "aborted") });
  assert.deepEqual([remainingIn(world, person), remainingIn(world, activity)], [18, 3]);
  assert.equal(remainingIn(world, person, "pages", "2026-02-01"), undefined);
  assert.deepEqual(world.breaches(), []);
});

test("a monthly quota resets at midnight in the site's time zone", () => {
  const world = threeQuotas();
  send(world, "j1", 5);
  const first = reserve(world, "j1");
  assert.ok(!isRefusal(first));
  settle(world, first.id, 5);
  send(world, "j2", 5);
  world.now = Date.UTC(2026, 0, 31, 22, 59);
  assert.ok(isRefusal(reserve(world, "j2")), "still January in Paris");
  world.now = Date.UTC(2026, 0, 31, 23, 1);
  const second = reserve(world, "j2");
  assert.ok(!isRefusal(second));
  assert.equal(remainingIn(world, activity, "pages", "2026-02-01"), 0);
  assert.equal(remainingIn(world, activity), 0, "a clock that is put back gives nothing anew");
});

test("a clock that jumps a year ahead starts no new quota period", () => {
  const world = threeQuotas();
  send(world, "j1", 5);
  const first = reserve(world, "j1");
  assert.ok(!isRefusal(first));
  settle(world, first.id, 5);
  const year = 365 * 86_400_000;
  world.now += year;
  world.skew = year;
  send(world, "j2", 1);
  const refused = reserve(world, "j2");
  assert.ok(isRefusal(refused) && refused.with?.["name"] === "P-2026");
  assert.equal(remainingIn(world, activity, "pages", "2027-01-01"), undefined);
});

test("a colour quota of twenty refuses the next colour page, while black still prints", () => {
  const world = createSchool(money(1_000_000));
  world.must({ name: "change-user", by, user: amelie, change: { groups: ["students"] } });
  limit(world, { kind: "group", name: "students" }, { color: 20 });
  sendOwn(world, "j1", 0, 20);
  const held = reserve(world, "j1");
  assert.ok(!isRefusal(held));
  settle(world, held.id, 20);
  sendOwn(world, "j2", 0, 1);
  const refused = reserve(world, "j2");
  assert.ok(isRefusal(refused) && refused.with?.["color"] === 0);
  sendOwn(world, "j3", 30);
  assert.ok(!isRefusal(reserve(world, "j3")));
});

test("the more generous of two group quotas applies, and a personal quota overrides both", () => {
  const world = createSchool(money(1_000_000));
  world.must({ name: "change-user", by, user: amelie, change: { groups: ["students", "tutors"] } });
  limit(world, { kind: "group", name: "students" }, { pages: 3 });
  limit(world, { kind: "group", name: "tutors" }, { pages: 6 });
  sendOwn(world, "j1", 6);
  const held = reserve(world, "j1");
  assert.ok(!isRefusal(held));
  settle(world, held.id, 6);
  limit(world, person, { pages: 2 });
  sendOwn(world, "j2", 1);
  assert.ok(isRefusal(reserve(world, "j2")), "what was printed this month counts on");
  world.must({ name: "reset-quota", by, owner: person });
  assert.ok(!isRefusal(reserve(world, "j2")));
});

test("a changed quota applies from next month, or immediately on request", () => {
  const world = threeQuotas();
  send(world, "j1", 5);
  const held = reserve(world, "j1");
  assert.ok(!isRefusal(held));
  settle(world, held.id, 5);
  limit(world, activity, { pages: 8 });
  send(world, "j2", 3);
  assert.ok(isRefusal(reserve(world, "j2")));
  limit(world, activity, { pages: 8 }, { now: true });
  assert.ok(!isRefusal(reserve(world, "j2")));
  assert.equal(remainingIn(world, activity), 0);
});

test("a sheet quota counts sheets of paper, and a money quota the amount paid", () => {
  const world = createSchool(money(1_000_000));
  limit(world, person, { pages: 3, amount: 2_000 }, { sheets: true });
  const job = jobOf("j1", buildDocumentFacts(6));
  acceptTestJob(world, { ...job, ticket: { ...job.ticket, sides: "two-sided-long-edge" } });
  const refused = reserve(world, "j1");
  assert.ok(isRefusal(refused) && refused.with?.["unit"] === "amount" && refused.with?.["missing"] === 1_000);
  limit(world, person, { pages: 3, amount: 3_000 }, { sheets: true, now: true });
  assert.ok(!isRefusal(reserve(world, "j1")));
});

test("a quota set for the group `eleves` limits members of `Élèves`, and a project's quota does not limit non-members", () => {
  const world = createSchool(money(1_000_000));
  world.must({ name: "change-user", by, user: amelie, change: { groups: ["Élèves"] } });
  limit(world, { kind: "group", name: "eleves" }, { pages: 3 });
  limit(world, activity, { pages: 0 });
  send(world, "j0", 1);
  const forProject = reserve(world, "j0");
  assert.equal(isRefusal(forProject) && forProject.refused, "purse-not-allowed", "she is asked who pays");
  sendOwn(world, "j1", 3);
  const held = reserve(world, "j1");
  assert.ok(!isRefusal(held));
  settle(world, held.id, 3);
  sendOwn(world, "j2", 1);
  assert.ok(isRefusal(reserve(world, "j2")));
});

test("a fully refunded print no longer counts against the quota", () => {
  const world = threeQuotas();
  send(world, "j1", 5);
  const held = reserve(world, "j1");
  assert.ok(!isRefusal(held));
  settle(world, held.id, 5);
  world.must({
    name: "refund",
    by,
    id: refundCommandId(held.id),
    user: amelie,
    reservation: held.id,
    amount: money(2_500),
    reason: "blank",
  });
  assert.deepEqual(
    [person, department, activity].map((owner) => remainingIn(world, owner)),
    [20, 50, 5],
  );
});

test("a tracking-only queue counts against quotas but never blocks a job", () => {
  const world = createSchool(money(1_000_000), "tracked");
  limit(world, person, { pages: 5 });
  acceptTestJob(world, jobOf("j1", buildDocumentFacts(6), "bound"));
  const held = world.execute({
    name: "reserve",
    by: byBox,
    job: "j1" as JobId,
    printer: hall,
    settler: box,
  }) as ReservationAnswer | Refusal;
  assert.ok(!isRefusal(held));
  settle(world, held.id, 6);
  assert.equal(remainingIn(world, person), -1);
  assert.deepEqual(world.breaches(), []);
});

test("thirty concurrent users never exceed their department's quota", () => {
  const world = createSchool(money(1_000_000));
  limit(world, department, { pages: 100 });
  let taken = 0;
  for (let n = 0; n < 30; n++) {
    const user = `u-${n}` as UserId;
    world.must({
      name: "add-user",
      by,
      user,
      login: `person${n}`,
      displayName: "P",
      limited: false,
      department: "physics",
    });
    acceptTestJob(world, jobOf(`j${n}`, buildDocumentFacts(7), "named", user));
    const held = world.execute({ name: "reserve", by, job: `j${n}` as JobId, printer: hall, settler: box }) as
      | ReservationAnswer
      | Refusal;
    if (!isRefusal(held)) taken += 7;
  }
  assert.equal(taken, 98);
  assert.deepEqual(world.breaches(), []);
});

const everybody: QuotaOwner = { kind: "group", name: "*" };

test("when the place stops charging, a cap that an offering quota replaced still does not apply", () => {
  const world = createSchool(money(1_000_000));
  limit(world, everybody, { pages: 5 });
  limit(world, person, { pages: 2 }, { offered: { beyond: "credit" } });
  world.must({ name: "set-establishment", by, description: { chargesNothing: true } });
  sendOwn(world, "j1", 9);
  // The cost is hidden, so it need not be the one that the screen knew.
  world.must({
    name: "reserve",
    by: asAmelie,
    job: "j1" as JobId,
    printer: hall,
    settler: box,
    shown: money(1),
  });
  assert.equal(remainingIn(world, person), undefined);
});
