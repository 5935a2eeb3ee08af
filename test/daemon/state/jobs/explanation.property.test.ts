// Property test with random quotas, budgets, rights, rules and credit. What an explanation allows is reserved, what
// it refuses is refused with the same code, each way out works, and the list's filters agree with a trial.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { CommandId, JobId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { WayOut } from "#domain/jobs/release-step.ts";
import { isQuestion } from "#domain/jobs/release-step.ts";
import { fundsOf } from "#domain/money/account.ts";
import { isRefusal } from "#domain/refusal.ts";
import { answerQuery } from "#state/queries.ts";
import { PrintObstacles } from "#state/release/print-obstacles.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { isSweep } from "#test/runner/sweeps.ts";
import { stepSentence } from "#words/printing/release-steps.ts";
import { languages } from "#words/say.ts";
import { accountOf } from "../limits/budget-fixtures.ts";
import { sendJob, settle, tryRelease } from "../limits/counted-jobs.ts";
import { createPicker } from "../picker.ts";
import { amelie, operator as by, hall } from "../school.ts";
import type { World } from "../world.ts";
import { copyOf, createRandomSchool, setRandomQuota } from "./random-school.ts";

const toReader = (world: World): StateReader =>
  ({
    get: (key: string) => world.get(key),
    scan: world.scan.bind(world),
    at: world.now,
    today: world.now,
    jobs: { job: (id: JobId) => world.get(keys.job(id)) },
  }) as unknown as StateReader;

/** Takes a way out in a copy of the school, and returns the price that is then reserved, or the refusal's code. */
function takeWay(world: World, id: JobId, way: WayOut): number | string {
  const copy = copyOf(world);
  copy.must({
    name: "change-job",
    by,
    job: id,
    agreed: true,
    ...("purse" in way ? { purse: way.purse } : {}),
  });
  if (way.way === "add-credit")
    copy.must({
      name: "top-up",
      by,
      id: "c-way" as CommandId,
      user: amelie,
      amount: way.missing,
      reason: "cash",
    });
  const outcome = tryRelease(copy, id, "ticket" in way ? { ticket: way.ticket } : {});
  return isRefusal(outcome) ? outcome.refused : outcome.quote.total;
}

test("the check of whether a job can print predicts the same price or refusal as really releasing the job", () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= (isSweep ? 5_000 : 250); seed++) {
    const pick = createPicker(seed);
    const world = createRandomSchool(pick, pick(true, false));
    const ids = [1, 2, 3].map(() => sendJob(world, pick(1, 2, 5, 9), pick(0, 0, 1, 3)));
    for (const job of ids) {
      const { ticket } = world.get(keys.job(job)) as Job;
      world.must({ name: "change-job", by, job, agreed: true, ticket: { ...ticket, copies: pick(1, 1, 3) } });
    }
    const jobs = ids.map((job) => ({ job, printers: [hall] }));
    const explanations = answerQuery(
      { name: "explain-releases", jobs, depth: "steps" },
      toReader(world),
    ).flat();
    for (const [n, { quote, refusal, obstacles = [], ways, steps }] of explanations.entries()) {
      const [id, where] = [ids[n] as JobId, `seed ${seed}, job ${n}`];
      for (const way of ways) assert.equal(takeWay(world, id, way), way.quote.total, `${where}, ${way.way}`);
      const outcome = tryRelease(world, id);
      assert.deepEqual(isRefusal(outcome) ? outcome : outcome.quote.total, refusal ?? quote?.total, where);
      assert.deepEqual(
        new Set(steps.flatMap(({ outcome: end, code }) => (end === "refused" ? code : []))),
        new Set(
          [refusal ?? [], obstacles.filter((each) => !isQuestion(each))].flat().map(({ refused }) => refused),
        ),
        where,
      );
      for (const step of steps)
        for (const language of languages)
          assert.doesNotMatch(stepSentence(language, step, "EUR"), /[{}]|step\./, where);
      for (const name of [refusal?.refused ?? "allowed", ...ways.map(({ way }) => way)]) seen.add(name);
    }
  }
  assert.deepEqual([...seen].sort(), [
    "account-limit-reached",
    "add-credit",
    "allowed",
    "black",
    "budget-reached",
    "fewer-copies",
    "fewer-pages",
    "other-payer",
    "quota-reached",
    "right-missing",
    "rule-refuses",
  ]);
});

test("a user is listed as unable to print exactly if one black page is refused whoever would pay for it", () => {
  const seen = new Set<string | undefined>();
  for (let seed = 1; seed <= (isSweep ? 5_000 : 250); seed++) {
    const pick = createPicker(seed);
    const world = createRandomSchool(pick, false);
    for (let step = 0; step < 4; step++) {
      const held = tryRelease(world, sendJob(world, pick(1, 3, 6)));
      if (!isRefusal(held) && pick(true, true, false)) settle(world, held.id, held.quote.impressions);
      if (pick(true, false, false)) setRandomQuota(world, pick);
      world.now += pick(0, 0, 40) * 86_400_000;
      const reader = toReader(world);
      const document = { pages: 1, colorPages: 0, size: "a4", sides: "one-sided", copies: 1 } as const;
      const trial = answerQuery({ name: "try-release", user: amelie, printer: hall, document }, reader);
      const prints = !trial?.refusal || trial.ways.some(({ way }) => way === "other-payer");
      const person = {
        id: amelie,
        login: "amelie",
        membership: {},
        funds: fundsOf(accountOf(world)),
      };
      const ofMany = new PrintObstacles(reader);
      Array.from(ofMany.prepareForMany());
      const obstacle = ofMany.find(person);
      assert.deepEqual(
        new PrintObstacles(reader).describe(person),
        ofMany.describe(person),
        "a row of the list says the same as the list's filters",
      );
      assert.equal(
        obstacle === undefined,
        prints,
        `seed ${seed}, step ${step}: ${obstacle}, ${JSON.stringify(trial?.steps)}`,
      );
      seen.add(obstacle);
    }
  }
  assert.deepEqual([...seen].sort(), ["budget", "credit", "quota", "right", undefined]);
});
