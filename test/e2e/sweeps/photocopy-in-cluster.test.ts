// Tests photocopies without an account at an observer of a real cluster, connected and cut off.
import assert from "node:assert/strict";
import { test } from "node:test";
import { password } from "../../daemon/http/api-fixture.ts";
import { startModule } from "../../fakes/io-module.ts";
import { proxyLinks } from "../../rig/proxies.ts";
import { Site, until } from "../../rig/site.ts";
import { needs } from "../../setup/tools.ts";
import { ApiBrowser, outcomeOf } from "../api-browser.ts";
import { furnishBox, hallConfig } from "../box-process.ts";
import { fetchUser, pressKeys, waitForScreen } from "../hall.ts";
import { addLockedCopier, insertCoin, waitUntil } from "../locked-copier.ts";

test("an observer gives a visitor their change and receipt, and says why it sells no copies while cut off", {
  skip: needs("etcd"),
  timeout: 400_000,
}, async (t) => {
  const module = await startModule();
  t.after(() => module.close());
  const settings = `${hallConfig}      - driver: simulated-coins\n`;
  await using site = await Site.start({ boxes: 2, links: proxyLinks(), settings });
  await site.formCluster(1);
  const [voter, observer] = [site.running(0), site.running(1)];
  await furnishBox(voter, site.printer.uri);
  await addLockedCopier(voter, module);
  await voter.quoin("copier", "set", "library", "--counted-by", "box2");
  await voter.quoin("user", "change", "amelie", "--administrator");
  await voter.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password },
  });
  await voter.quoin("user", "add", "last");
  await until(() => fetchUser(observer, "last"), "the observer knows the password");
  const admin = new ApiBrowser(observer);
  assert.equal(await admin.signIn("amelie"), "done");
  assert.equal(outcomeOf(await admin.send("PUT", "tills/coins-hall", { automatic: true })), "done");
  await voter.quoin("settings", "set", "visits.open=true");
  // The hoppers' smallest coin is 0.05, so this price leaves a rest for a voucher.
  await voter.quoin("price", "set", "default", "--copier", "mono=0.18");

  await waitForScreen(observer, /# Photocopy €0\.18/);
  await insertCoin(observer, 20_000);
  await waitForScreen(observer, /Credit left €2\.00 Start/);
  await waitUntil("the copier", () => module.isOpen());
  module.pulse(6);
  await pressKeys(observer, "*");
  const receipt = await waitForScreen(observer, /Receipt, ref|could not be given/);
  assert.match(receipt, /Voucher €0\.02 \S+ Your change €0\.90 .* 6 pages €1\.08/, observer.log());
  assert.equal((await voter.quoin("ledger", "verify"))["ok"], true);

  await site.cutOff(1);
  await pressKeys(observer, "*");
  await waitForScreen(observer, /no copies without an account/);
  await site.reconnect();
  await waitForScreen(observer, /# Photocopy/);
});
