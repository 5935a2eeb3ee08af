// Tests a job sent to one box and released at another: its document is transferred, it is printed and charged
// once, and no copy remains.

import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { Client } from "#cli/client.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { systemClock } from "#runtime/clock.ts";
import { cookieOf, requestApi } from "#test/daemon/http/api-fixture.ts";
import { startFakePrinter } from "#test/fakes/printer.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { furnishBox, printJob, type TestBox } from "../support/box-process.ts";
import { type Boxes, formCluster, startBoxes, until } from "../support/boxes.ts";
import { password } from "../support/browser/console.ts";
import {
  fetchHeldJobs,
  fetchUser,
  releaseWithCard,
  releaseWithRetries,
  tapCard,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

const skip = needs("etcd");
/** Timeout that allows for three boxes and three etcds on two cores, next to another test. */
const timeoutMs = 240_000;

const listSpoolFiles = async (boxes: Boxes, i: number): Promise<string[]> =>
  (await readdir(join(boxes.all[i]?.data ?? "", "spool"))).filter((name) =>
    /\.(job|delivery|handed)$/.test(name),
  );

/** Returns the charges that the box lists. */
const fetchCharges = async ({ client }: TestBox): Promise<readonly unknown[]> =>
  (await client.call("GET /api/v1/ledger/entries", { query: { kind: "charge" } })).entries;

const waitForEmptySpools = (boxes: Boxes): Promise<unknown> =>
  untilEqualInCluster(
    "no copy is left",
    async () => (await Promise.all(boxes.all.map((_, i) => listSpoolFiles(boxes, i)))).flat().length,
    0,
  );

const givePassword = ({ client }: TestBox) =>
  client.call("PUT /api/v1/users/{login}/password", { params: { login: "amelie" }, body: { password } });

const createApiKey = async ({ client }: TestBox): Promise<string> =>
  (await client.call("POST /api/v1/api-keys", { body: { name: "test", scopes: ["administrator"] } })).token;

/** Signs Amélie in at a box, and asserts that it serves previews of the first two pages of her waiting document. */
async function assertShowsPages({ ready: { http: url } }: TestBox): Promise<void> {
  const opened = await requestApi({ url }, "POST", "/api/v1/session", {
    body: { login: "amelie", password },
  });
  const browser = { url, headers: { cookie: cookieOf(opened) } };
  const [job] = (await requestApi(browser, "GET", "/api/v1/me/jobs")).json.jobs;
  assert.deepEqual([job.picture, job.pagePictures], [true, true]);
  for (const page of [1, 2]) {
    const { status, text } = await requestApi(
      browser,
      "GET",
      `/api/v1/me/jobs/${job.id}/picture?page=${page}`,
    );
    assert.deepEqual([status, text.slice(1, 4)], [200, "PNG"]);
  }
}

/** Opens Amélie's waiting document on a box's touch screen, and asserts that its first 2-up side is previewed. */
async function assertShowsSides({ ready, ...rest }: TestBox, apiKey: string): Promise<void> {
  const url = ready.http;
  // An observer's own socket may not link a screen.
  const box = { ...rest, ready, client: new Client({ url, token: apiKey }, "en", systemClock) };
  const params = { terminal: "hall" };
  const { token } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", { params });
  const paired = await requestApi({ url }, "POST", "/api/v1/kiosk", { body: { token } });
  const screen = { url, headers: { cookie: cookieOf(paired), "quoin-csrf": "kiosk" } };
  const touch = (touch: object) => requestApi(screen, "POST", "/api/v1/kiosk/touch", { body: { touch } });
  const job = (await fetchHeldJobs(box))[0]?.id;
  const fetchPreview = async () =>
    (await requestApi(screen, "GET", `/api/v1/kiosk/jobs/${job}/preview`)).json;
  await tapCard(box, "C0FFEE");
  await touch({ on: "options", job });
  const plain = await fetchPreview();
  await touch({ on: "layout", value: "2" });
  const twoUp = await fetchPreview();
  assert.deepEqual([plain.sides, twoUp.sides], [3, 2]);
  assert.notEqual(twoUp.png, plain.png, "the box that has the document draws it with the terminal's options");
  // The terminal keeps the options of somebody who leaves.
  await touch({ on: "layout", value: "1" });
  await touch({ on: "leave" });
}

/** Returns the sentence and the details of each preview in a box's security log. */
async function fetchLoggedPreviews({ client }: TestBox): Promise<string[]> {
  const { entries } = await client.call("GET /api/v1/audit/sign-ins", { query: {} });
  return entries
    .filter(({ act }) => act === "preview")
    .map(({ sentence, details }) => `${sentence} ${details}`);
}

test("a job sent to one box and released at another is printed and charged once", {
  skip,
  timeout: timeoutMs,
}, async () => {
  await using boxes = await startBoxes(["hosted", "hosted", "hosted"]);
  const printer = await startFakePrinter();
  try {
    await furnishBox(boxes.at(0), printer.uri);
    await givePassword(boxes.at(0));
    const apiKey = await createApiKey(boxes.at(0));
    // Form a cluster of one voter and two observers; observers can print just as voters can.
    await formCluster(boxes, 1);
    let sent = 0;
    for (const [at, to] of [
      [0, 1],
      [2, 0],
    ] as const) {
      const before = (await fetchUser(boxes.at(0))).balance;
      await printJob(boxes.at(at).ready.ipp, buildCalibrationPdf("Homework"));
      await untilEqualInCluster(
        "the other box knows of it",
        async () => (await fetchHeldJobs(boxes.at(to))).length,
        1,
      );
      await waitForPricedJobs(boxes.at(to), 1);
      // One observer asks the other through the voter.
      if (at === 2) await waitForPricedJobs(boxes.at(1), 1).then(() => assertShowsPages(boxes.at(1)));
      // A terminal asks the other box directly, at an observer as at a voter.
      if (at === 2) for (const asking of [0, 1]) await assertShowsSides(boxes.at(asking), apiKey);
      await releaseWithCard(boxes.at(to));
      await until(async () => (await fetchUser(boxes.at(0))).balance < before, "it is charged");
      await untilEqualInCluster(
        "nothing stays reserved",
        async () => (await fetchUser(boxes.at(0))).reserved,
        0,
      );
      assert.equal(before - (await fetchUser(boxes.at(0))).balance, 3_000);
      assert.equal(printer.jobs.length, ++sent, "it came out once");
      for (const { name, box } of boxes.all)
        await untilEqualInCluster(
          `the books of ${name} tell of it`,
          async () => (await fetchCharges(box)).length,
          sent,
        );
      await waitForEmptySpools(boxes);
    }
  } finally {
    await printer.close();
  }
});

test("a job released at two boxes prints once, and one from an unreachable box only if it was replicated", {
  skip,
  timeout: timeoutMs,
}, async () => {
  await using boxes = await startBoxes(["own", "own", "hosted"], ["spool: { secondCopyOn: [box3] }"]);
  const printer = await startFakePrinter();
  try {
    await furnishBox(boxes.at(0), printer.uri);
    await formCluster(boxes, 3);
    await printJob(boxes.at(0).ready.ipp, buildCalibrationPdf("Homework"));
    const [job] = await waitForPricedJobs(boxes.at(2), 1);
    await waitForPricedJobs(boxes.at(1), 1);
    const params = { job: job?.id ?? assert.fail() };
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
    await untilEqualInCluster(
      "it is charged once",
      async () => (await fetchUser(boxes.at(0))).balance,
      47_000,
    );
    assert.equal(printer.jobs.length, 1);
    await waitForEmptySpools(boxes);

    await printJob(boxes.at(1).ready.ipp, buildCalibrationPdf("Later"));
    await waitForPricedJobs(boxes.at(0), 1);
    process.kill(boxes.at(1).pid, "SIGSTOP");
    const away = await until(
      async () => (await fetchHeldJobs(boxes.at(0)))[0]?.away,
      "the list says that its box is away",
    );
    assert.equal(away.box, "box2");
    assert.ok(away.seenAt, "and when it answered last");
    await releaseWithRetries(boxes.at(0));
    await waitForScreen(boxes.at(0), /on the box box2, which doesn't answer/);
    await untilEqualInCluster(
      "nothing stays reserved",
      async () => (await fetchUser(boxes.at(0))).reserved,
      0,
    );
    assert.equal((await fetchUser(boxes.at(0))).balance, 47_000);
    assert.equal(printer.jobs.length, 1);
    process.kill(boxes.at(1).pid, "SIGCONT");
    await until(async () => (await fetchHeldJobs(boxes.at(0)))[0]?.away === undefined, "it is back");
    await releaseWithCard(boxes.at(0));
    await untilEqualInCluster(
      "and now it is printed",
      async () => (await fetchUser(boxes.at(0))).balance,
      44_000,
    );
    assert.equal(printer.jobs.length, 2);
    await waitForEmptySpools(boxes);

    await printJob(boxes.at(0).ready.ipp, buildCalibrationPdf("Kept twice"));
    await untilEqualInCluster(
      "another box has a copy",
      async () => (await fetchHeldJobs(boxes.at(1)))[0]?.copyOn,
      "box3",
    );
    await waitForPricedJobs(boxes.at(1), 1);
    await boxes.cutPower(0);
    // A release that meets the election is refused, and the person has to ask again.
    await boxes.waitForView(
      1,
      ({ boxes: all }) =>
        all.some(({ name, state }) => name === "box1" && state === "silent") &&
        all.some(({ name, executor }) => name !== "box1" && executor),
      "the other two go on without it",
    );
    await releaseWithRetries(boxes.at(1));
    await untilEqualInCluster(
      "it is printed from the copy, and charged",
      async () => (await fetchUser(boxes.at(1))).balance,
      41_000,
    );
    assert.equal(printer.jobs.length, 3, "it came out once");
    await boxes.restart(0);
    await waitForEmptySpools(boxes);
    assert.equal((await fetchUser(boxes.at(0))).balance, 41_000);
  } finally {
    await printer.close();
  }
});

test("an ordinary box shows the pages and sides of a document that another took, and counts the imports made there", {
  skip,
  timeout: timeoutMs,
}, async (t) => {
  await using boxes = await startBoxes(["hosted", "hosted"]);
  const printer = await startFakePrinter();
  t.after(() => printer.close());
  const main = boxes.at(0);
  await furnishBox(main, printer.uri);
  await givePassword(main);
  const apiKey = await createApiKey(main);
  const list = {
    raw: "login;name\nhugo;Hugo\n",
    headers: { "content-type": "text/csv", "idempotency-key": "first-list" },
  };
  const socketPath = join(boxes.all[0]?.data ?? "", "quoin.sock");
  const imported = await requestApi({ socketPath }, "POST", "/api/v1/imports", list);
  assert.equal(imported.status, 200, imported.text);
  await formCluster(boxes, 1);
  await printJob(boxes.at(0).ready.ipp, buildCalibrationPdf("Homework"));
  await waitForPricedJobs(boxes.at(1), 1);

  await assertShowsPages(boxes.at(1));
  await assertShowsSides(boxes.at(1), apiKey);
  const logged = await until(async () => {
    const previews = await fetchLoggedPreviews(main);
    return previews.length >= 2 && previews;
  }, "the box that drew the sides has logged them");
  assert.deepEqual(logged, Array(2).fill("Document previewed at another box: Amélie. Terminal · box2"));
  const { imports, elsewhere } = await boxes
    .at(1)
    .client.call("GET /api/v1/imports", { query: { elsewhere: true } });
  assert.deepEqual([imports, elsewhere?.map(({ box, n }) => [box, n])], [[], [["box1", 1]]]);
  assert.match(elsewhere?.[0]?.origin ?? "", /^https?:\/\//);
});
