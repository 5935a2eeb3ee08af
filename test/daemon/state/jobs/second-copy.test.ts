// Tests a job whose document has a backup copy at another box. Checks the job's record, and the charges if
// both boxes print the job (`test/models/hand-over.ts`).
import assert from "node:assert/strict";
import { test } from "node:test";
import { type BoxId, type JobId, userAccount } from "#domain/ids.ts";
import type { ReservationAnswer } from "#domain/jobs/charges/reservation.ts";
import type { Job } from "#domain/jobs/job.ts";
import type { Account } from "#domain/money/account.ts";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { money } from "#domain/money/money.ts";
import { keys } from "#state/storage/keys.ts";
import { JournalBuilder } from "../boxes/journal-builder.ts";
import { listSuspenseAlarms } from "../money/suspense-rows.ts";
import {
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
import type { World } from "../world.ts";

const [spoolBox, keeper] = ["box-2", "box-1"] as BoxId[] as [BoxId, BoxId];
const j1 = "j1" as JobId;
const balance = (world: World): number => (world.get(keys.account(userAccount(amelie))) as Account).balance;
const charges = (world: World): number =>
  world.rows.filter((row) => isMoneyRow(row) && row.kind === "charge").length;

/**
 * Sets up a three-page job at a box that will be cut off. The other box holds a backup copy of the job's
 * document.
 */
function setUpCopiedJob(mode: "pull" | "direct" = "pull"): { world: World; chain: JournalBuilder } {
  const world = createSchool(undefined, mode);
  world.must({
    name: "init-box",
    by: byBox,
    box: spoolBox,
    boxName: "away",
    incarnation: "i-1",
    currency: "EUR",
  });
  world.from = spoolBox;
  world.must({
    name: "grant-allowance",
    by: byBox,
    box: spoolBox,
    account: userAccount(amelie),
    wanted: money(10_000),
  });
  world.must({ name: "accept-job", by: byBox, job: { ...jobOf("j1", buildDocumentFacts(3)), spoolBox } });
  world.from = keeper;
  return { world, chain: new JournalBuilder(world, spoolBox) };
}

const keep = { name: "keep-copy", by: byBox, job: j1 } as const;
const reserve = { name: "reserve", by: asAmelie, job: j1, printer: hall, settler: keeper } as const;

test("a held job's backup copy cannot be registered by the box that stores the original, nor for a direct-print job", () => {
  const { world } = setUpCopiedJob();
  world.from = spoolBox;
  assert.deepEqual(world.execute(keep), { refused: "job-not-possible" });
  world.from = keeper;
  world.must(keep);
  assert.equal((world.get(keys.job(j1)) as Job).copy, keeper);
  assert.deepEqual(setUpCopiedJob("direct").world.execute(keep), { refused: "job-not-possible" });
});

for (const first of ["the copy", "the journal"] as const)
  test(`a job printed at two boxes is charged for both, when ${first} is booked first`, () => {
    const { world, chain } = setUpCopiedJob();
    world.must(keep);
    const there = chain.reserve("j1");
    const here = world.must(reserve) as ReservationAnswer;
    const settle = { name: "settle", by: byBox, reservation: here.id, evidence: printedEvidence(3) } as const;
    if (first === "the copy") world.must(settle);
    chain.drain();
    assert.deepEqual(world.breaches(), []);
    chain.settle(there);
    chain.drain();
    if (first === "the journal") world.must(settle);
    assert.deepEqual([balance(world), charges(world), world.get(keys.job(j1))], [47_000, 2, undefined]);
    assert.deepEqual([listSuspenseAlarms(world.rows), world.breaches()], [[], []]);
  });

test("a job deleted at an offline box while its replica prints at another box is still charged for that print", () => {
  const { world, chain } = setUpCopiedJob();
  world.must(keep);
  const here = world.must(reserve) as ReservationAnswer;
  chain.write({ kind: "act", command: { name: "cancel-job", by: operator, job: j1, reason: "unwanted" } });
  chain.drain();
  world.must({ name: "settle", by: byBox, reservation: here.id, evidence: printedEvidence(3) });
  assert.deepEqual([balance(world), world.get(keys.job(j1)), world.breaches()], [48_500, undefined, []]);
});

test("a replicated job released at an offline box is held again, uncharged, if none of it printed", () => {
  const { world, chain } = setUpCopiedJob();
  world.must(keep);
  const there = chain.reserve("j1");
  chain.void(there);
  chain.drain();
  assert.equal((world.get(keys.job(j1)) as Job).state, "pending-held");
  assert.deepEqual([balance(world), world.breaches()], [50_000, []]);
});
