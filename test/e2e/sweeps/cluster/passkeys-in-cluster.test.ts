// Tests passkeys in clusters of real boxes, at boxes that are cut off.

import assert from "node:assert/strict";
import { test } from "node:test";
import { ApiBrowser, outcomeOf } from "#test/e2e/support/browser/api-browser.ts";
import { addAdministrator } from "#test/e2e/support/browser/console.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site } from "#test/rig/site.ts";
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
