// Tests a job sent at one box and released at another: its document comes over, it is printed once and charged once, and no copy stays
// anywhere.
import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { testDocument } from "../../daemon/printing/printers/calibration.ts";
import { startFakePrinter } from "../fakes/printer.ts";
import { needs } from "../setup/tools.ts";
import { type TestBox, furnish, printJob } from "./box-process.ts";
import { type Boxes, cluster, startBoxes, until } from "./boxes.ts";
import { heldJobs, insist, person, pricedJobs, release, says } from "./hall.ts";

const skip = needs("etcd");
/** Three boxes and three etcds on two cores, beside another test. */
const patienceMs = 240_000;

const spooled = async (boxes: Boxes, i: number): Promise<string[]> =>
  (await readdir(join(boxes.all[i]?.data ?? "", "spool"))).filter((name) =>
    /\.(job|delivery|handed)$/.test(name),
  );

/** Prints that the box reports as paid. */
const printed = async ({ client }: TestBox): Promise<readonly unknown[]> =>
  (await client.call("GET /api/v1/ledger/entries", { query: { kind: "charge" } })).entries;

const forgotten = (boxes: Boxes): Promise<unknown> =>
  until(
    async () => (await Promise.all(boxes.all.map((_, i) => spooled(boxes, i)))).flat().length === 0,
    "no copy is left",
  );

test("sent at one box, released by card at another, printed and charged once", {
  skip,
  timeout: patienceMs,
}, async () => {
  await using boxes = await startBoxes(["hosted", "hosted", "hosted"]);
  const printer = await startFakePrinter();
  try {
    await furnish(boxes.at(0), printer.uri);
    // One votes; the others observe, and are as good a place to print.
    await cluster(boxes, 1);
    let sent = 0;
    for (const [at, to] of [
      [0, 1],
      [2, 0],
    ] as const) {
      const before = (await person(boxes.at(0))).balance;
      await printJob(boxes.at(at).ready.ipp, testDocument("Homework"));
      await until(async () => (await heldJobs(boxes.at(to))).length === 1, "the other box knows of it");
      await pricedJobs(boxes.at(to), 1);
      await release(boxes.at(to));
      await until(
        async () =>
          (await person(boxes.at(0))).balance < before && (await person(boxes.at(0))).reserved === 0,
        "it is charged",
      );
      assert.equal(before - (await person(boxes.at(0))).balance, 3_000);
      assert.equal(printer.jobs.length, ++sent, "it came out once");
      for (const { name, box } of boxes.all)
        await until(async () => (await printed(box)).length === sent, `the books of ${name} tell of it`);
      await forgotten(boxes);
    }
  } finally {
    await printer.close();
  }
});

test("of two cards at two boxes one prints; of a box that is away only what has a second copy, and else nobody is charged", {
  skip,
  timeout: patienceMs,
}, async () => {
  await using boxes = await startBoxes(["own", "own", "hosted"], ["spool: { secondCopyOn: [box3] }"]);
  const printer = await startFakePrinter();
  try {
    await furnish(boxes.at(0), printer.uri);
    await cluster(boxes, 3);
    await printJob(boxes.at(0).ready.ipp, testDocument("Homework"));
    const [job] = await pricedJobs(boxes.at(2), 1);
    await pricedJobs(boxes.at(1), 1);
    const params = { job: job?.id as never };
    const ask = (i: number) =>
      boxes
        .at(i)
        .client.call("POST /api/v1/jobs/{job}/release", {
          params,
          once: `release-at-${i}`,
          body: { printer: "hall" },
        })
        .then(
          () => "printed" as const,
          () => "refused" as const,
        );
    const answers = await Promise.all([ask(1), ask(2)]);
    assert.deepEqual(answers.sort(), ["printed", "refused"]);
    await until(async () => (await person(boxes.at(0))).balance === 47_000, "it is charged once");
    assert.equal(printer.jobs.length, 1);
    await forgotten(boxes);

    await printJob(boxes.at(1).ready.ipp, testDocument("Later"));
    await pricedJobs(boxes.at(0), 1);
    process.kill(boxes.at(1).pid, "SIGSTOP");
    const away = await until(
      async () => (await heldJobs(boxes.at(0)))[0]?.away,
      "the list says that its box is away",
    );
    assert.equal(away.box, "box2");
    assert.ok(away.seenAt, "and when it answered last");
    await insist(boxes.at(0));
    await says(boxes.at(0), /on another box, which doesn't answer/);
    await until(async () => (await person(boxes.at(0))).reserved === 0, "nothing stays reserved");
    assert.equal((await person(boxes.at(0))).balance, 47_000);
    assert.equal(printer.jobs.length, 1);
    process.kill(boxes.at(1).pid, "SIGCONT");
    await until(async () => (await heldJobs(boxes.at(0)))[0]?.away === undefined, "it is back");
    await release(boxes.at(0));
    await until(async () => (await person(boxes.at(0))).balance === 44_000, "and now it is printed");
    assert.equal(printer.jobs.length, 2);
    await forgotten(boxes);

    await printJob(boxes.at(0).ready.ipp, testDocument("Kept twice"));
    await until(async () => (await heldJobs(boxes.at(1)))[0]?.copyOn === "box3", "another box has a copy");
    await pricedJobs(boxes.at(1), 1);
    await boxes.cutPower(0);
    await insist(boxes.at(1));
    await until(
      async () => (await person(boxes.at(1))).balance === 41_000,
      "it is printed from the copy, and charged",
    );
    assert.equal(printer.jobs.length, 3, "it came out once");
    await boxes.restart(0);
    await forgotten(boxes);
    assert.equal((await person(boxes.at(0))).balance, 41_000);
  } finally {
    await printer.close();
  }
});
