// Tests photocopies without an account at an observer of a real cluster, connected and cut off.
import assert from "node:assert/strict";
import { test } from "node:test";
import { password } from "#test/daemon/http/api-fixture.ts";
import { furnishBox, hallConfig } from "#test/e2e/support/box-process.ts";
import { ApiBrowser, outcomeOf } from "#test/e2e/support/browser/api-browser.ts";
import { fetchUser, pressKeys, waitForScreen } from "#test/e2e/support/hall.ts";
import { addLockedCopier, insertCoin, waitUntil } from "#test/e2e/support/locked-copier.ts";
import { startModule } from "#test/fakes/devices/io-module.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site, until } from "#test/rig/site.ts";
import { needs } from "#test/setup/tools.ts";

const readVoucher = (screen: string): string =>
  /\d{4}-\d{4}-\d{4}/.exec(screen)?.[0].replaceAll("-", "") ?? "";

test("an observer gives change, takes its voucher unless cut off, and one of two desks pays that out", {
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
  const code = readVoucher(receipt);
  await pressKeys(observer, `${code}#`);
  await waitForScreen(observer, /cut off from the others/);
  await site.reconnect();
  await waitForScreen(observer, /# Photocopy/);

  await pressKeys(observer, `${code}#`);
  await waitForScreen(observer, /Voucher €0\.02 # Photocopy/);
  await pressKeys(observer, "#");
  await waitForScreen(observer, /Credit left €0\.02/);
  await pressKeys(observer, "*");
  const body = { code: readVoucher(await waitForScreen(observer, /Voucher €0\.02 \d/)) };
  const other = new ApiBrowser(voter);
  assert.equal(await other.signIn("amelie"), "done");
  const desks = Object.entries({ north: admin, south: other });
  for (const [till, cashier] of desks) {
    assert.equal(outcomeOf(await cashier.send("PUT", `tills/${till}`, { paysOut: true })), "done");
    assert.equal(outcomeOf(await cashier.send("POST", `tills/${till}/opening`, { float: 10_000 })), "done");
  }
  const paid = await Promise.all(
    desks.map(([till, cashier]) => cashier.send("POST", `tills/${till}/vouchers`, body)),
  );
  assert.deepEqual(paid.map(outcomeOf).sort(), ["done", "voucher-used"]);
  assert.equal((await voter.quoin("ledger", "verify"))["ok"], true);
});
