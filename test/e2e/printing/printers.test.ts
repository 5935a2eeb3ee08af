// Tests printers that stall, vanish, miscount, send garbage, jam after their user has left, or forget jobs.
// Checks the charge, the text shown to the user, and the review list.

import assert from "node:assert/strict";
import { test } from "node:test";
import { operations } from "#ipp-protocol/codes.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { skipTimeDuring } from "#test/fakes/device-time.ts";
import type { Quirks } from "#test/fakes/printer.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson, printJob, until } from "../support/box-process.ts";
import {
  fetchUser,
  pressKeys,
  releaseWithCard,
  restartBoxProcess,
  startHall,
  startHallInOwnProcess,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";
import { createJumpingClock } from "../support/jumping-clock.ts";

/** Larger than any socket buffer, so that a printer that stops reading is noticed. */
const large = Buffer.concat([
  buildCalibrationPdf("Atlas"),
  Buffer.from(`%${"x".repeat(16_000_000)}\n%%EOF\n`),
]);

const skip = needs("faketime");

test("a job at a stalled printer with no page count can be canceled for free, and is flagged for review", {
  skip,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const { box, printer } = await startHallInOwnProcess(t, { box: { env: clock.env } });
  printer.stall(1_000_000);
  await printJob(box.ready.ipp, large);
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  await waitForScreen(box, /Sending to the printer|Printing/);
  // Do not advance the clock yet. For a while, the kernel still accepts bytes for the stalled printer. The
  // box would take those bytes as a sign that the printer is working, and after a clock jump it would sign
  // out the idle user.
  const stopped = await waitForScreen(box, /The printer has stopped: it stopped accepting the document/);
  assert.doesNotMatch(stopped, /stop and get a refund/);
  await clock.forward(box, 125);
  await waitForScreen(box, /1 wait 2 stop and get a refund/);
  await pressKeys(box, "2");
  const result = await waitForScreen(box, /The printer didn't confirm your document\. Nothing was charged/);
  assert.match(result, /An administrator will check/);
  assert.deepEqual(
    [(await fetchUser(box)).balance, (await fetchUser(box)).reserved, printer.paper.length],
    [50_000, 0, 0],
  );
});

test("an unattended jam is canceled after two minutes and charged one side, and the next job prints", {
  skip,
}, async (t) => {
  // The jam is reported only after she has left, because leaving a stopped print cancels it at once.
  const quirks: Quirks = { reportsJamIn: "nowhere" };
  const clock = await createJumpingClock(t);
  const { box, printer } = await startHallInOwnProcess(t, {
    box: { env: clock.env },
    printer: { pageMs: 20, quirks },
  });
  await addPerson(box, { login: "bruno", name: "Bruno", card: "B0B0" });
  printer.jam(1);
  await printJob(box.ready.ipp, buildCalibrationPdf("Hers"), "amelie", "Hers");
  await printJob(box.ready.ipp, buildCalibrationPdf("His"), "bruno", "His");
  await waitForPricedJobs(box, 2);
  await releaseWithCard(box);
  await waitForScreen(box, /Pages printed: 1 of 3/);
  await pressKeys(box, "*");
  quirks.reportsJamIn = "printer";
  await releaseWithCard(box, "B0B0");
  await waitForScreen(
    box,
    /The printer is busy\. You're next\. The printer has stopped: the paper is jammed/,
  );
  assert.equal((await fetchUser(box)).reserved, 3000, "hers is set aside while the printer stands");
  await clock.forward(box, 45);
  await untilEqual(
    "his to be held again, since he has walked away",
    async () => (await fetchUser(box, "bruno")).reserved,
    0,
  );
  await clock.forward(box, 80);
  await waitForEndedJobs(box);
  await releaseWithCard(box, "B0B0");
  const [hers, his] = (await waitForEndedJobs(box, 2)).sort((a, b) => a.title.localeCompare(b.title));
  assert.deepEqual([hers?.title, hers?.ended, hers?.impressions, hers?.charged], ["Hers", "aborted", 1, 500]);
  assert.deepEqual([hers?.expected, hers?.reason?.split(", ")[0]], [3, "media-jam-error"], "1 of 3, and why");
  assert.deepEqual([his?.title, his?.ended, his?.impressions, his?.charged], ["His", "completed", 3, 3000]);
  assert.deepEqual(
    [
      (await fetchUser(box)).balance,
      (await fetchUser(box)).reserved,
      (await fetchUser(box, "bruno")).balance,
    ],
    [49_500, 0, 47_000],
  );
  assert.deepEqual(
    printer.paper.map(({ job }) => printer.documents[job - 1]?.includes("(His ")),
    [false, true, true, true],
  );
});

test("a printer that vanishes mid-job and comes back: everything that came out is charged, once", async (t) => {
  const { box, printer } = await startHall(t, { printer: { pageMs: 300 } });
  printer.vanish({ impressions: 1 });
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  await untilEqual("the last side", () => printer.paper.length, 3);
  assert.equal((await fetchUser(box)).reserved, 3000);
  await printer.comeBack();
  assert.match(await waitForScreen(box, /pages printed/), /3 pages printed · €0.30/);
  const [row, ...more] = await waitForEndedJobs(box);
  assert.deepEqual(
    [more.length, row?.impressions, row?.charged, row?.review, printer.documents.length],
    [0, 3, 3000, undefined, 1],
  );
});

test("if a printer vanishes for good, its pages so far are charged after five minutes and flagged for review", {
  skip,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const { box, printer } = await startHallInOwnProcess(t, {
    box: { env: clock.env },
    printer: { quirks: { reportsJamIn: "nowhere" } },
  });
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
  await waitForPricedJobs(box, 1);
  printer.jam(1); // it halts in silence, so that the box is sure to see the first page
  await releaseWithCard(box);
  await waitForScreen(box, /Pages printed: 1 of 3/);
  printer.vanish();
  await clock.forward(box, 15);
  await waitForScreen(box, /The printer has stopped: it does not answer/);
  await clock.forward(box, 310);
  await until("the box to give up", async () => /asking the printer to cancel/.test(box.log()) || undefined);
  await clock.forward(box, 60);
  const [row] = await waitForEndedJobs(box);
  assert.ok(row && row.impressions >= 1 && row.impressions < 3, `${row?.impressions} counted`);
  assert.deepEqual([row.ended, row.verified, row.review], ["aborted", false, "never-confirmed"]);
  assert.equal((await fetchUser(box)).balance, 50_000 - row.charged);
  assert.equal((await fetchUser(box)).reserved, 0);
});

test("a printer power-cycled mid-transfer prints nothing, and the job is reported and not charged", async (t) => {
  const { box, printer } = await startHall(t);
  printer.vanish({ bytes: 1_000_000 });
  await printJob(box.ready.ipp, large);
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  await until("the printer to be gone", () =>
    fetch(`http://127.0.0.1:${printer.port}/control`).then(
      () => undefined,
      () => true as const,
    ),
  );
  printer.restart();
  await printer.comeBack();
  const result = await waitForScreen(box, /charged/);
  t.diagnostic(result);
  await untilEqual("money to be free", async () => (await fetchUser(box)).reserved, 0);
  assert.deepEqual([(await fetchUser(box)).balance, printer.paper.length], [50_000, 0]);
});

const miscounts: readonly {
  readonly says: string;
  readonly quirks: Quirks;
  readonly impressions: number;
  readonly charged: number;
  readonly review: string | undefined;
}[] = [
  {
    says: "more than was sent",
    quirks: { overcount: 5 },
    impressions: 3,
    charged: 3000,
    review: "more-than-sent",
  },
  { says: "nothing at all", quirks: { counts: "none" }, impressions: 3, charged: 3000, review: "no-count" },
  // This printer reports 0 pages at the end of the job, which does not prove that nothing was printed. The
  // box can use the printer's sheet count instead, because the job is one-sided.
  { says: "0 at the end", quirks: { zeroAtEnd: true }, impressions: 3, charged: 3000, review: undefined },
  {
    says: "fewer than came out",
    quirks: { overcount: -1 },
    impressions: 2,
    charged: 2500,
    review: "fewer-than-sent",
  },
];
for (const lie of miscounts) {
  test(`a printer that counts ${lie.says} leads to a charge of ${lie.charged}, ${lie.review === undefined ? "by its sheets" : "flagged for review"}`, async (t) => {
    const { box, printer } = await startHall(t, { printer: { quirks: lie.quirks } });
    await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
    await waitForPricedJobs(box, 1);
    await releaseWithCard(box);
    const [row] = await waitForEndedJobs(box);
    assert.deepEqual(
      [row?.impressions, row?.charged, row?.review, row?.verified],
      [lie.impressions, lie.charged, lie.review, false],
    );
    assert.equal(printer.paper.length, 3);
    assert.equal((await fetchUser(box)).balance, 50_000 - lie.charged);
    const shown = await box.quoin("job", "show", String(row?.number));
    assert.equal(shown["review"], lie.review);
    t.diagnostic(await waitForScreen(box, /charged|printed/));
  });
}

test("if a printer forgets a running job, its pages so far are charged and flagged for review", async (t) => {
  const { box, printer } = await startHall(t, { printer: { quirks: { reportsJamIn: "nowhere" } } });
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
  await waitForPricedJobs(box, 1);
  // The printer silently halts after one page, so the result does not depend on when the box polls it.
  printer.jam(1);
  await releaseWithCard(box);
  await waitForScreen(box, /Pages printed: 1 of 3/);
  printer.forget();
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual([row?.impressions, row?.charged, row?.review], [1, 500, "never-confirmed"]);
  assert.equal((await fetchUser(box)).balance, 49_500);
  t.diagnostic(await waitForScreen(box, /charged|printed/));
});

test("if a printer sends garbage before it gets the document, the job stays held and uncharged", async (t) => {
  const { box, printer } = await startHall(t);
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
  await waitForPricedJobs(box, 1);
  printer.answer("html", [operations.createJob]);
  await releaseWithCard(box);
  for (const kind of ["html", "garbage", "endless"] as const) {
    printer.answer(kind, [operations.createJob]);
    if (kind !== "html") await pressKeys(box, "##");
    const screenText = await skipTimeDuring(waitForScreen(box, /Nothing was printed or charged|charged/));
    assert.match(screenText, /still in your list/, `${kind}: ${screenText}`);
    assert.deepEqual([(await fetchUser(box)).balance, (await fetchUser(box)).reserved], [50_000, 0], kind);
    // Return to the list of jobs with a key press, because a user whose print was refused does not tap the
    // card again.
    await pressKeys(box, "#");
    await waitForScreen(box, /to print.*0\.\d\d/);
  }
  assert.equal(printer.paper.length, 0);
  printer.answer(undefined);
  await pressKeys(box, "##");
  await waitForScreen(box, /3 pages printed · €0.30/);
  assert.equal(printer.paper.length, 3);
});

test("if a printer sends garbage after it gets the document, the job times out and is flagged for review", {
  skip,
}, async (t) => {
  const clock = await createJumpingClock(t);
  const { box, printer } = await startHallInOwnProcess(t, { box: { env: clock.env } });
  printer.answer("garbage", [operations.getJobAttributes]);
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  await until("the document to be there", async () => printer.documents.length > 0 || undefined);
  await clock.forward(box, 15);
  await waitForScreen(box, /The printer has stopped: its answers make no sense/);
  await clock.forward(box, 310);
  await until("the box to give up", async () => /asking the printer to cancel/.test(box.log()) || undefined);
  await clock.forward(box, 60);
  const [row] = await waitForEndedJobs(box);
  assert.deepEqual(
    [row?.impressions, row?.charged, row?.verified, row?.review],
    [0, 0, false, "printer-lost"],
  );
  assert.deepEqual([(await fetchUser(box)).balance, (await fetchUser(box)).reserved], [50_000, 0]);
});

test("after a crash mid-print with a silent printer, the reserved credit is freed in 15 minutes and the job flagged for review", {
  skip,
}, async (t) => {
  const { box, printer } = await startHallInOwnProcess(t, { printer: { pageMs: 2_000 } });
  await printJob(box.ready.ipp, buildCalibrationPdf("Essay"));
  await waitForPricedJobs(box, 1);
  await releaseWithCard(box);
  await until("the first side", async () => printer.paper.length > 0 || undefined);
  await box.kill();
  printer.vanish();
  const clock = await createJumpingClock(t);
  const life = await restartBoxProcess(t, box.data, { env: clock.env });
  await until(
    "a try in vain",
    async () => /printer silent, asked again shortly/.test(life.log()) || undefined,
  );
  await clock.forward(life, 14 * 60);
  assert.equal((await fetchUser(life)).reserved, 3000, "it may yet answer");
  await clock.forward(life, 90);
  const [row] = await waitForEndedJobs(life);
  assert.deepEqual(
    [row?.impressions, row?.charged, row?.verified, row?.review],
    [0, 0, false, "printer-lost"],
  );
  assert.deepEqual([(await fetchUser(life)).balance, (await fetchUser(life)).reserved], [50_000, 0]);
  await printer.comeBack();
  await clock.forward(life, 60);
  await untilEqual(
    "the printer to be asked again",
    async () => {
      const { printers } = await life.client.call("GET /api/v1/printers", {});
      return printers[0]?.state;
    },
    "idle",
  );
  assert.equal((await waitForEndedJobs(life)).length, 1, "what was settled stays settled");
  assert.equal(printer.documents.length, 1);
});

test("a printer that is out of service prints nothing and is no finding, until it is put back", async (t) => {
  const { box, printer } = await startHall(t);
  await printJob(box.ready.ipp, buildCalibrationPdf("Memo"), "amelie", "Memo");
  const [{ id } = assert.fail()] = await waitForPricedJobs(box, 1);
  const release = (once: string) =>
    box.client.call("POST /api/v1/jobs/{job}/release", {
      params: { job: id },
      body: { printer: "hall" },
      once,
    });
  const save = (body: object) =>
    box.client.call("PUT /api/v1/printers/{printer}", {
      params: { printer: "hall" },
      body: { uri: printer.uri, ...body },
    });
  await save({ outOfService: true });
  await save({ comment: "waiting for a fuser" });
  await assert.rejects(release("while-out"), /out of service/);
  const { findings } = await box.client.call("GET /api/v1/findings", {});
  assert.deepEqual(
    findings.filter(({ subject }) => subject === "hall"),
    [],
  );
  await save({ outOfService: false });
  await release("when-back");
  assert.equal((await waitForEndedJobs(box))[0]?.charged, 3_000);
});
