// Tests that an explanation allows for credit that is lent to boxes, and for the bounds of a cut-off box.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JobId } from "../../../daemon/domain/ids.ts";
import { isRefusal } from "../../../daemon/domain/refusal.ts";
import type { Explanation } from "../../../daemon/domain/jobs/release-step.ts";
import { answerQuery } from "../../../daemon/state/queries.ts";
import type { StateReader } from "../../../daemon/state/reader.ts";
import { createRecordReader } from "../../../daemon/state/records.ts";
import { hall } from "../state/school.ts";
import { amelie, Cluster, OfflineBox, operator } from "./offline-box.ts";

function explain(place: OfflineBox, job: string): Explanation {
  const { replica } = place.offline;
  const reader = {
    ...createRecordReader(replica),
    at: place.cluster.clock.now(),
    isAlone: replica.isCutOff,
    unlimitedLeft: replica.unlimitedLeft.bind(replica),
    jobs: { job: (id: JobId) => place.job(id) },
  } as unknown as StateReader;
  const jobs = [{ job: job as JobId, printers: [hall] }];
  return answerQuery({ name: "explain-releases", jobs, depth: "ways" }, reader).flat()[0] as Explanation;
}

const codeOf = (outcome: object): string | undefined => (isRefusal(outcome) ? outcome.refused : undefined);

test("the check of whether a job can print uses the user's whole credit at a connected box, and only a share at an offline one", async (t) => {
  const cluster = await new Cluster().found();
  const north = await OfflineBox.open(t, cluster, "north");
  const south = await OfflineBox.open(t, cluster, "south");
  await south.showPresence();
  await south.until(() => south.spendable === 50_000 && north.spendable < 50_000);
  await north.accept("j1", 100);
  assert.deepEqual([explain(north, "j1").refusal, explain(north, "j1").credit], [undefined, 50_000]);

  await south.cut();
  await south.accept("j2", 100);
  const { refusal, ways, credit = 0 } = explain(south, "j2");
  assert.deepEqual([refusal?.refused, refusal?.with?.["here"]], ["account-limit-reached", credit]);
  assert.ok(credit < 50_000);
  assert.equal(codeOf(await south.release("j2")), "account-limit-reached");
  assert.ok(ways.some((way) => way.way === "add-credit" && way.missing === 50_000 - credit));
});

for (const payer of ["credit", "establishment"] as const)
  test(`an offline box warns in advance that it caps an unlimited payer: ${payer}`, async (t) => {
    const cluster = await new Cluster().found();
    await cluster.must({ name: "change-user", by: operator, user: amelie, change: { limited: false } });
    await cluster.must({
      name: "set-payer",
      by: operator,
      owner: { kind: "user", name: amelie },
      setting: { pays: payer },
    });
    const south = await OfflineBox.open(t, cluster, "south");
    await south.cut();
    await south.accept("j1", 5_000);
    await south.accept("j2", 1);
    assert.equal(explain(south, "j1").refusal?.refused, "box-cut-off");
    assert.equal(codeOf(await south.release("j1")), "box-cut-off");
    assert.equal(explain(south, "j2").refusal, undefined);
    assert.equal(codeOf(await south.release("j2")), undefined);
  });
