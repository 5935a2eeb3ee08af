// Tests that a refusal is whole: whoever does all that it says can print, and nobody pays in vain.
import assert from "node:assert/strict";
import { test } from "node:test";
import { releaseRefusalCodes } from "#domain/jobs/release-refusals.ts";
import { type Explanation, isQuestion } from "#domain/jobs/release-step.ts";
import { money } from "#domain/money/money.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { Rehearsal } from "#state/release/release-explanation.ts";
import { keys } from "#state/storage/keys.ts";
import { fc } from "#test/runner/properties.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { obstacleSentences } from "#words/problems/obstacle-sentences.ts";
import { allocate, setBudget, theatre } from "../limits/budget-fixtures.ts";
import { changeAmelie, tryRelease } from "../limits/counted-jobs.ts";
import { addPerson, addPrinter, readWithPeople } from "../limits/peopled-sites.ts";
import { acceptTestJob, buildDocumentFacts, createSchool, hall, jobOf } from "../school.ts";
import type { World } from "../world.ts";
import { type Cause, causesByCode, job, martin } from "./obstacle-causes.ts";

const entries: Readonly<Record<string, Cause | string | undefined>> = causesByCode;
const allCauses = Object.entries(causesByCode).flatMap(([code, entry]) =>
  typeof entry === "string"
    ? []
    : entry.causes.map((cause, n) => ({ code, cause, toString: () => `${code} ${n}` })),
);

/** Amélie has sent a black page and two in colour, which cost 0.45. */
function createSite(causes: readonly { readonly cause: (world: World) => void }[]): World {
  const world = createSchool(money(50_000));
  for (const name of [hall, "office"]) addPrinter(world, name);
  addPerson(world, martin, {});
  acceptTestJob(world, jobOf(job, buildDocumentFacts(1, 2)));
  for (const { cause } of causes) cause(world);
  return world;
}

function explain(world: World): Explanation {
  const held = world.reader.get(keys.job(job));
  const [explanation] = held
    ? new Rehearsal(readWithPeople(world), "ways").explain(held, held.ticket, [hall])
    : [];
  assert.ok(explanation);
  return explanation;
}

const listCodes = (obstacles: readonly Refusal[] = []): string[] => obstacles.map(({ refused }) => refused);
const pick = (code: string, n = 0) => allCauses.filter((each) => each.code === code).slice(n, n + 1);

test("every refusal of a release is combined with the others, or has a reason not to be", () => {
  assert.deepEqual(
    releaseRefusalCodes.filter((code) => !entries[code]),
    [],
  );
  for (const each of allCauses)
    assert.ok(listCodes(explain(createSite([each])).obstacles).includes(each.code), `${each} causes nothing`);
});

function assertWhole(causes: typeof allCauses): void {
  const world = createSite(causes);
  const { obstacles = [], ways } = explain(world);
  const refusal = tryRelease(world, job);
  if (!isRefusal(refusal)) return assert.deepEqual(obstacles, []);
  assert.ok(listCodes(obstacles).includes(refusal.refused), `${refusal.refused} is not listed`);
  if (refusal.refused === "account-limit-reached" || ways.some(({ way }) => way === "add-credit"))
    assert.deepEqual(listCodes(obstacles.filter((each) => !isQuestion(each))), ["account-limit-reached"]);
  for (const [n, { refused, with: facts = {} }] of obstacles.entries()) {
    const entry = entries[refused];
    assert.ok(typeof entry === "object", `nothing lifts ${refused}`);
    entry.lift(world, facts);
    assert.deepEqual(
      listCodes(explain(world).obstacles),
      listCodes(obstacles.slice(n + 1)),
      `after ${refused}`,
    );
  }
  const released = tryRelease(world, job);
  assert.ok(!isRefusal(released), JSON.stringify(released));
}

test("whoever lifts the obstacles of one refusal meets no new one, and prints", () => {
  for (const [n, first] of allCauses.entries())
    for (const second of allCauses.slice(n + 1)) assertWhole([first, second]);
  fc.assert(fc.property(fc.shuffledSubarray(allCauses, { minLength: 3 }), assertWhole), {
    numRuns: isSweep ? 2_000 : 40,
  });
});

test("missing credit is counted in black for somebody who may not print in colour, and told as not enough", () => {
  const { obstacles = [] } = explain(
    createSite([...pick("right-missing", 1), ...pick("account-limit-reached")]),
  );
  assert.equal(
    obstacleSentences("en", obstacles, "EUR").at(-1),
    "In black, credit is also €0.14 short. Paying alone won't print it.",
  );
});

test("no credit is asked for while the answer to a question may choose a budget that pays", () => {
  const world = createSite(pick("account-limit-reached"));
  changeAmelie(world, { activities: [theatre.name, "choir"], asksActivity: true });
  setBudget(world, theatre, { pays: true });
  allocate(world, theatre, 10_000);
  assert.deepEqual(listCodes(explain(world).obstacles), ["activity-needed"]);
});
