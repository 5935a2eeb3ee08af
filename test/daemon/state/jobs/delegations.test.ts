// Tests delegated releases: only by the person whom the owner names, only until the end date, and never for
// private documents.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type JobId, type UserId, userAccount } from "#domain/ids.ts";
import type { Reservation } from "#domain/jobs/charges/reservation.ts";
import type { Account } from "#domain/money/account.ts";
import { money } from "#domain/money/money.ts";
import type { Refusal } from "#domain/refusal.ts";
import { keys } from "#state/storage/keys.ts";
import { messageSentence } from "#words/messages.ts";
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

const odile = "u-odile" as UserId;
const asOdile = { kind: "user", name: "odile" } as const;
const hourMs = 60 * 60_000;

function createOffice(): World {
  const world = acceptTestJob(createSchool());
  world.must({
    name: "add-user",
    by: operator,
    user: odile,
    login: "odile",
    displayName: "Odile",
    limited: true,
  });
  return world;
}

const give = (world: World, by: typeof asAmelie | typeof asOdile = asAmelie) =>
  world.execute({ name: "set-delegation", by, user: amelie, to: odile, endsAt: world.now + hourMs });
const release = (world: World, job = "j1", more = {}) =>
  world.execute({ name: "reserve", by: asOdile, job: job as JobId, printer: hall, settler: box, ...more });
const refusalOf = (outcome: object): string => (outcome as Partial<Refusal>).refused ?? "done";

test("when a delegate releases a job, the owner pays and both names are recorded", () => {
  const world = createOffice();
  assert.equal(refusalOf(release(world)), "account-authorization-failed", "before she was named");
  assert.equal(refusalOf(give(world, asOdile)), "account-authorization-failed", "nobody names themselves");
  assert.equal(refusalOf(give(world)), "done");
  const { id } = release(world) as Reservation;
  world.must({ name: "settle", by: byBox, reservation: id, evidence: printedEvidence(3) });
  assert.equal((world.get(keys.account(userAccount(amelie))) as Account).balance, 48_500);
  assert.equal((world.get(keys.account(userAccount(odile))) as Account).balance, 0);
  const row = world.rows.findLast(({ kind }) => kind === "job");
  assert.ok(row?.kind === "job");
  assert.deepEqual([row.login, row.by.name, row.charged], ["amelie", "odile", 1_500]);
  const message = world.reader.get(keys.messages(amelie))?.at(-1) ?? assert.fail("she is told");
  assert.match(messageSentence("en", message, "EUR", "Essay"), /was printed .* Printed by Odile\.$/);
});

test("a delegation ends on its end date, or immediately when revoked", () => {
  const world = createOffice();
  give(world);
  world.now += hourMs;
  assert.equal(refusalOf(release(world)), "account-authorization-failed");
  assert.equal(refusalOf(give(world)), "done");
  world.must({ name: "remove-delegation", by: asAmelie, user: amelie, to: odile });
  assert.equal(refusalOf(release(world)), "account-authorization-failed");
});

test("a delegate cannot print PIN-protected or private jobs, or change a job's options", () => {
  const world = createOffice();
  give(world);
  world.must({ name: "accept-job", by: byBox, job: { ...jobOf("j2", buildDocumentFacts(1)), pin: "hash" } });
  assert.equal(refusalOf(release(world, "j2")), "account-authorization-failed");
  const { ticket } = jobOf("j1", buildDocumentFacts(3));
  assert.equal(
    refusalOf(release(world, "j1", { ticket: { ...ticket, copies: 50 } })),
    "account-authorization-failed",
  );
  world.must({ name: "change-job", by: asAmelie, job: "j1" as JobId, confidential: true });
  assert.equal(refusalOf(release(world)), "account-authorization-failed");
  world.must({ name: "change-job", by: asAmelie, job: "j1" as JobId, confidential: false });
  assert.equal(refusalOf(release(world)), "done");
});

test("a job that only its owner may print is refused to the desk, which cannot give it away either", () => {
  const world = createOffice();
  const job = "j1" as JobId;
  world.must({ name: "change-job", by: asAmelie, job, confidential: true });
  const refusal = { refused: "account-authorization-failed", with: { ownerOnly: 1 } };
  assert.deepEqual(release(world, job, { by: operator }), refusal);
  assert.deepEqual(
    world.execute({ name: "assign-job", by: operator, job, user: odile, reason: "asked" }),
    refusal,
  );
  world.must({ name: "change-user", by: operator, user: amelie, change: { roles: ["operator"] } });
  assert.equal(refusalOf(release(world, job, { by: { kind: "operator", name: "amelie" } })), "done");
});

test("the staff give nobody's job to themselves, and do not make themselves a delegate", () => {
  const world = createOffice();
  world.must({ name: "change-user", by: operator, user: odile, change: { roles: ["administrator"] } });
  const by = { kind: "operator", name: "odile", user: odile } as const;
  const refusal = { refused: "account-authorization-failed", with: { toOneself: 1 } };
  assert.deepEqual(
    world.execute({ name: "assign-job", by, job: "j1" as JobId, user: odile, reason: "mine" }),
    refusal,
  );
  const endsAt = world.now + hourMs;
  assert.deepEqual(world.execute({ name: "set-delegation", by, user: amelie, to: odile, endsAt }), refusal);
});

test("a queue does not print by itself a private job, or a mail whose sender is unverified", () => {
  const direct = acceptTestJob(createSchool(money(50_000), "direct"), {
    ...jobOf("j1", buildDocumentFacts(1), "proven"),
    confidential: true,
  });
  const tracked = acceptTestJob(createSchool(money(50_000), "tracked"), {
    ...jobOf("j1", buildDocumentFacts(1)),
    source: "mail",
  });
  for (const world of [direct, tracked]) {
    assert.equal(refusalOf(release(world, "j1", { by: byBox })), "strength-too-low");
    assert.equal(refusalOf(release(world, "j1", { by: asAmelie })), "done");
  }
});

test("a delegate prints a mailed document only if its sender is verified", () => {
  const world = createOffice();
  give(world);
  for (const [id, strength] of [
    ["j2", "named"],
    ["j3", "proven"],
  ] as const)
    acceptTestJob(world, { ...jobOf(id, buildDocumentFacts(1), strength), source: "mail" });
  assert.deepEqual([release(world, "j2"), release(world, "j3")].map(refusalOf), [
    "account-authorization-failed",
    "done",
  ]);
});

test("an operator can release a user's job only if they are responsible for that user's site", () => {
  const world = createOffice();
  world.must({ name: "change-user", by: operator, user: amelie, change: { site: "lyon" } });
  const role = (site: string): unknown =>
    world.must({
      name: "change-user",
      by: operator,
      user: odile,
      change: { roles: ["operator"], scope: { sites: [site] } },
    });
  role("paris");
  assert.equal(refusalOf(release(world)), "account-authorization-failed");
  role("lyon");
  assert.equal(refusalOf(release(world)), "done");
});

test("a group with the `admin` permission on a printer can release anybody's job on that printer only", () => {
  const world = createOffice();
  world.must({ name: "change-user", by: operator, user: odile, change: { groups: ["staff"] } });
  const tick = (where: object): unknown =>
    world.must({ name: "set-right", by: operator, group: "staff", ticks: { admin: true }, ...where });
  tick({ printer: "attic" });
  assert.equal(refusalOf(release(world)), "account-authorization-failed");
  tick({ printer: hall });
  assert.equal(refusalOf(release(world)), "done");
});

test("a delegation to oneself, ending in the past or lasting over thirteen months is refused", () => {
  const world = createOffice();
  const until = (endsAt: number, to = odile): string =>
    refusalOf(world.execute({ name: "set-delegation", by: asAmelie, user: amelie, to, endsAt }));
  assert.equal(until(world.now), "bad-input");
  assert.equal(until(world.now + 500 * 24 * hourMs), "bad-input");
  assert.equal(until(world.now + hourMs, amelie), "bad-input");
  assert.equal(until(world.now + hourMs, "u-nobody" as UserId), "no-such-thing");
});

test("a PIN set by an API key cannot release another user's jobs once either user has become an administrator", () => {
  for (const promoted of [amelie, odile]) {
    const world = createOffice();
    world.must({ name: "add-api-key", by: operator, key: { name: "hr", hash: "h", scopes: ["people"] } });
    const key = { kind: "operator", name: "key:hr" } as const;
    world.must({ name: "change-user", by: key, user: odile, change: { pin: "known to the key" } });
    if (promoted === amelie) assert.equal(refusalOf(give(world)), "done");
    world.must({ name: "change-user", by: operator, user: promoted, change: { roles: ["administrator"] } });
    assert.equal(refusalOf(release(world)), "account-authorization-failed");
    world.must({ name: "change-user", by: operator, user: odile, change: { pin: "new" } });
    assert.equal(refusalOf(release(world)), "done");
  }
});

test("giving a delegation again shortens or extends it", () => {
  const world = createOffice();
  world.must({
    name: "set-delegation",
    by: asAmelie,
    user: amelie,
    to: odile,
    endsAt: world.now + 9 * hourMs,
  });
  give(world);
  world.now += hourMs;
  assert.equal(refusalOf(release(world)), "account-authorization-failed");
  give(world);
  assert.equal(refusalOf(release(world)), "done");
});

test("a delegate cannot revoke a delegation in the owner's name", () => {
  const world = createOffice();
  give(world);
  const outcome = world.execute({ name: "remove-delegation", by: asOdile, user: amelie, to: odile });
  assert.deepEqual([outcome, release(world)].map(refusalOf), ["account-authorization-failed", "done"]);
});
