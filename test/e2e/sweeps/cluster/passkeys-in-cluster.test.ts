// Tests passkeys in clusters of real boxes: at boxes that are cut off, and during an upgrade.

import assert from "node:assert/strict";
import { test } from "node:test";
import { ownFeatureLevel } from "#state/feature-levels.ts";
import { ApiBrowser, outcomeOf } from "#test/e2e/support/browser/api-browser.ts";
import { addAdministrator } from "#test/e2e/support/browser/console.ts";
import { createJumpingClock } from "#test/e2e/support/jumping-clock.ts";
import { checkOutSecondRelease, needsSecondRelease } from "#test/released/release-checkout.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site } from "#test/rig/site.ts";
import { boxProgram } from "#test/runner/box-program.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

const settings = "version: 1\nnames: [localhost]\n";
const timeout = 480_000;

test("offline boxes accept a passkey response once, and cannot register new passkeys", {
  skip: needs("etcd"),
  timeout,
}, async () => {
  await using site = await Site.start({ boxes: 4, links: proxyLinks(), settings });
  await site.formCluster(3);
  const browserAt = (i: number) => new ApiBrowser(site.running(i));
  await addAdministrator(site.running(0));
  const home = browserAt(0);
  await home.signIn("odile");
  const { key } = await home.addPasskey();
  let counter = 0;
  for (const i of [2, 3]) {
    await untilEqualInCluster("it arrives", () => browserAt(i).signIn("odile"), "second-factor-needed");
    assert.equal(await browserAt(i).signInWithPasskey("odile", key, ++counter), "done");
  }

  for (const i of [3, 2]) {
    await site.cutOff(i);
    const browser = browserAt(i);
    const answer = await browser.answerChallenge("odile", key, ++counter);
    assert.equal(await browser.signIn("odile", answer), "done");
    assert.equal(await browser.signIn("odile", answer), "passkey-refused", "the same answer again");
    assert.equal(await browserAt(i).signInWithPasskey("odile", key, counter), "passkey-refused", "a copy");
    assert.equal(await browser.proveWithPasskey(key, ++counter), "done");
    assert.equal(outcomeOf(await browser.send("POST", "me/passkeys/remove", { id: key.id })), "box-cut-off");
    assert.equal(outcomeOf(await browser.send("POST", "me/passkeys/challenge")), "box-cut-off");
  }

  await site.reconnect();
  assert.equal(await browserAt(0).signInWithPasskey("odile", key, counter), "passkey-refused");
  for (const i of [0, 2, 3])
    assert.equal(await browserAt(i).signInWithPasskey("odile", key, ++counter), "done");
});

test("passkeys cannot be registered until every box is upgraded", {
  skip: needs("etcd", "faketime", "tar") || needsSecondRelease(),
  timeout,
}, async (t) => {
  await using release = await checkOutSecondRelease();
  const { env, forward } = await createJumpingClock(t);
  await using site = await Site.start({
    boxes: 2,
    links: proxyLinks(),
    settings,
    env,
    program: release.program,
  });
  await site.formCluster(1);
  await addAdministrator(site.running(0));
  const signIn = async (i: number): Promise<ApiBrowser> => {
    const browser = new ApiBrowser(site.running(i));
    await untilEqualInCluster("her password signs her in", () => browser.signIn("odile"), "done");
    return browser;
  };
  for (const i of [1, 0]) {
    await site.stop(i);
    await site.restart(i, boxProgram());
    await site.waitUntilConnected();
    const browser = await signIn(i);
    assert.equal((await site.view(i))?.level, 2);
    assert.deepEqual((await browser.send("GET", "me/passkeys")).json.passkeys, []);
    assert.equal(outcomeOf(await browser.send("POST", "me/passkeys/challenge")), "upgrade-under-way");
  }

  await untilEqualInCluster(
    "the new features begin",
    async () => {
      await forward(site.running(0), 4 * 60);
      return (await site.view(1))?.level;
    },
    ownFeatureLevel,
  );
  await site.reconnect();
  const { key } = await (await signIn(1)).addPasskey();
  for (const i of [0, 1])
    assert.equal(await new ApiBrowser(site.running(i)).signInWithPasskey("odile", key), "done");
});
