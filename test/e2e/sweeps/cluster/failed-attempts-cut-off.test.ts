// Tests the limits on failed attempts at a real box that is cut off from its cluster, and after it reconnects.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { password } from "#test/daemon/http/api-fixture.ts";
import { addPerson, furnishBox, hallConfig, printJob, type TestBox } from "#test/e2e/support/box-process.ts";
import { ApiBrowser } from "#test/e2e/support/browser/api-browser.ts";
import {
  pressKeys,
  readScreenText,
  releaseWithCard,
  tapCard,
  waitForPricedJobs,
  waitForScreen,
} from "#test/e2e/support/hall.ts";
import { createJumpingClock } from "#test/e2e/support/jumping-clock.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site, until } from "#test/rig/site.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

const options = { skip: needs("etcd", "faketime"), timeout: 480_000 };
const pin = "4711";

/** Starts a voter and an observer. Amélie has only a card; Bruno and Chloé also have a PIN and a password. */
async function startSite(t: TestContext) {
  const clock = await createJumpingClock(t);
  const site = await Site.start({ boxes: 2, links: proxyLinks(), settings: hallConfig, env: clock.env });
  t.after(() => site[Symbol.asyncDispose]());
  await site.formCluster(1);
  const voter = site.running(0);
  await furnishBox(voter, site.printer.uri);
  for (const [login, card] of [
    ["bruno", "B0B0B0"],
    ["chloe", "C1C1C1"],
  ] as const) {
    const params = { login };
    await addPerson(voter, { login, name: login, card });
    await voter.client.call("PUT /api/v1/users/{login}/pin", { params, body: { pin } });
    await voter.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  }
  await untilEqualInCluster("all arrive", () => new ApiBrowser(site.running(1)).signIn("chloe"), "done");
  return { site, voter, clock };
}

const listLocks = async ({ client }: TestBox): Promise<string[]> =>
  (await client.call("GET /api/v1/locks", {})).locks.map(({ kind, name }) => `${kind} ${name}`).sort();

/** Returns the answers to wrong passwords, each from a new browser. */
async function guessPassword(box: TestBox, login: string, times: number): Promise<string[]> {
  const answers: string[] = [];
  for (let n = 0; n < times; n++)
    answers.push(await new ApiBrowser(box).signIn(login, { password: `guess ${n}` }));
  return answers;
}

const wrongTimes = (times: number): string[] => Array.from({ length: times }, () => "sign-in-failed");

async function leaveTerminal(box: TestBox): Promise<void> {
  await until(async () => {
    await pressKeys(box, "*");
    return /Hold up your card/.test(await readScreenText(box));
  }, "the terminal is free");
}

/** Shows a card, types a PIN, and returns the screen. */
async function typePin(box: TestBox, card: string, typed: string): Promise<string> {
  await leaveTerminal(box);
  await tapCard(box, card);
  await waitForScreen(box, /PIN/);
  await pressKeys(box, `${typed}#`);
  return readScreenText(box);
}

test(
  "an offline box locks a login after five wrong passwords, and the cluster adopts the lockout on reconnection",
  options,
  async (t) => {
    const { site, voter } = await startSite(t);
    let box = site.running(1);
    await printJob(box.ready.ipp, buildCalibrationPdf("Homework"));
    await waitForPricedJobs(box, 1);
    await until(
      async () => ((await site.view(0))?.boxes.find(({ name }) => name === "box2")?.setAside ?? 0) > 0,
      "credit is set aside",
    );
    assert.deepEqual(await guessPassword(voter, "chloe", 2), wrongTimes(2));
    assert.deepEqual(await guessPassword(box, "chloe", 1), wrongTimes(1));
    await site.cutOff(1);

    assert.deepEqual(await guessPassword(box, "chloe", 3), [...wrongTimes(2), "locked"], "the count goes on");
    assert.equal(await new ApiBrowser(box).signIn("chloe"), "locked");
    assert.deepEqual(await guessPassword(box, "nobody", 6), [...wrongTimes(5), "locked"]);
    for (let n = 0; n < 5; n++) assert.doesNotMatch(await typePin(box, "B0B0B0", `000${n}`), /bruno/);
    await leaveTerminal(box);
    for (let n = 0; n < 25; n++) await tapCard(box, "DEAD00");
    assert.deepEqual(await listLocks(box), ["login chloe", "pin bruno"], "the same unknown card counts once");
    await leaveTerminal(box);
    await releaseWithCard(box);
    await untilEqualInCluster("Amélie's job comes out", () => site.printer.paper.length, 3);

    await leaveTerminal(box);
    for (let n = 1; n < 20; n++) await tapCard(box, `DEAD${100 + n}`);
    const locks = ["login chloe", "pin bruno", "reader hall"];
    assert.deepEqual(await listLocks(box), locks);
    await site.kill(1);
    await site.restart(1);
    box = site.running(1);
    assert.deepEqual(await listLocks(box), locks, "a power cut lifts nothing");
    assert.doesNotMatch(await typePin(box, "B0B0B0", pin), /bruno/);
    assert.match(
      await typePin(box, "C1C1C1", pin),
      /chloe/,
      "a locked login and reader leave her card alone",
    );
    assert.equal((await site.sendRequest(1, "DELETE", "locks/reader/hall")).code, "box-cut-off");
    assert.deepEqual(await listLocks(voter), []);

    await site.reconnect();
    assert.deepEqual(await listLocks(voter), locks);
    assert.equal(await new ApiBrowser(voter).signIn("chloe"), "locked");
    for (const path of ["locks/reader/hall", "users/chloe/locks", "users/bruno/locks"])
      await site.sendWithRetries(0, "DELETE", path);
    await untilEqualInCluster("the box sees the locks lifted", async () => (await listLocks(box)).length, 0);
    assert.match(await typePin(box, "B0B0B0", pin), /bruno/);
  },
);

test(
  "a reconnected box adds its failed sign-in attempts to the cluster's count without lifting newer lockouts",
  options,
  async (t) => {
    const { site, voter, clock } = await startSite(t);
    const box = site.running(1);
    await site.cutOff(1);
    await guessPassword(box, "amelie", 1);
    await guessPassword(box, "bruno", 1);
    assert.equal(await new ApiBrowser(box).signIn("bruno"), "done");
    for (let n = 0; n < 5; n++) await typePin(box, "C1C1C1", `000${n}`);
    assert.deepEqual(await listLocks(box), ["pin chloe"]);

    await clock.forward(voter, 20 * 60);
    await untilEqualInCluster("the lock ends by itself", async () => (await listLocks(box)).length, 0);
    await guessPassword(voter, "amelie", 5);
    await guessPassword(voter, "bruno", 5);
    await guessPassword(box, "chloe", 3);
    await guessPassword(voter, "chloe", 2);
    assert.deepEqual(await listLocks(voter), ["login amelie", "login bruno"]);

    await site.reconnect();
    for (const each of [voter, box])
      assert.deepEqual(await listLocks(each), ["login amelie", "login bruno", "login chloe"]);
  },
);
