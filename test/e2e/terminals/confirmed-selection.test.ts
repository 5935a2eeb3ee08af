// Tests on a real box that the later documents of a confirmed selection keep their offered pages.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import type { TestBox } from "../support/box-process.ts";
import { sendThesis } from "../support/finish-fixture.ts";
import {
  fetchHeldJobs,
  fetchUser,
  type Hall,
  pressKeys,
  restartBoxProcess,
  startHall,
  startHallInOwnProcess,
  tapCard,
  waitForEndedJobs,
  waitForScreen,
} from "../support/hall.ts";

const listHeld = async (box: TestBox) => (await fetchHeldJobs(box)).map(({ id }) => id);

/** Amélie has six offered pages, and confirms documents of three and two. The first jams after a page. */
async function confirmTwo({ box, printer }: Hall): Promise<string> {
  const offer = ["quota", "set", "user:amelie", "--pages", "6", "--period", "year", "--offered"];
  await runQuoinInProcess([...offer, "--beyond", "credit", "--data", box.data]);
  await sendThesis(box, 3);
  const second = await sendThesis(box, 2);
  printer.jam(1);
  await tapCard(box, "C0FFEE");
  await waitForScreen(box, /to print.*Free/);
  await pressKeys(box, "0##");
  await waitForScreen(box, /jam/i);
  await untilEqual("both reservations", () => listHeld(box), []);
  return second;
}

test("a document that is sent meanwhile does not take the offered pages of a confirmed one", async (t) => {
  const hall = await startHall(t);
  const { box, printer } = hall;
  await confirmTwo(hall);
  const job = await sendThesis(box, 3);
  await box.client.call("POST /api/v1/jobs/{job}/release", {
    params: { job },
    body: { printer: "hall" },
    once: `release-${job}`,
  });
  printer.resume();
  const rows = await waitForEndedJobs(box, 3);
  assert.deepEqual(
    rows.filter(({ charged }) => charged).map((row) => [row.job, row.charged]),
    [[job, 1_000]],
  );
  assert.equal(printer.paper.flatMap(({ pages }) => pages).length, 8);
});

test("leaving at a jam puts the later document back in the list, uncharged", async (t) => {
  const hall = await startHall(t);
  const second = await confirmTwo(hall);
  await pressKeys(hall.box, "*");
  await untilEqual("the rest and the second", async () => (await listHeld(hall.box)).length, 2);
  assert.ok((await listHeld(hall.box)).includes(second));
  assert.partialDeepStrictEqual(await fetchUser(hall.box), { balance: 50_000, reserved: 0 });
});

test("after a power cut the later document waits again, and its owner is told", async (t) => {
  const hall = await startHallInOwnProcess(t);
  const second = await confirmTwo(hall);
  await hall.box.kill();
  const box = await restartBoxProcess(t, hall.box.data);
  await untilEqual("the second", async () => (await listHeld(box)).includes(second), true);
  await untilEqual(
    "the message",
    async () => {
      await tapCard(box, "C0FFEE");
      const text = await waitForScreen(box, /Amélie/);
      await pressKeys(box, "*");
      return /couldn't print in time/.test(text);
    },
    true,
  );
});
