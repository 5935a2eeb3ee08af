// A main box and an ordinary one, with real etcd, whose ledgers are lost and whose disks fill up.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { appendFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { password } from "#test/daemon/http/api-fixture.ts";
import { ApiBrowser, outcomeOf } from "#test/e2e/support/browser/api-browser.ts";
import {
  annex,
  assertMended,
  changeRow,
  listLedgerRemedies,
  listSetAside,
  main,
  pay,
  readLedgerStatus,
} from "#test/e2e/support/ledger-damage.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site } from "#test/rig/site.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

test("a lost ledger is repaired from the other box, unless both are damaged alike", {
  skip: needs("etcd"),
}, async (t) => {
  await using site = await Site.start({ boxes: 2, links: proxyLinks() });
  await site.sendWithRetries(main, "POST", "users", { login: "ann", name: "Ann", limited: true });
  await site.formCluster(1);
  assert.equal((await pay(site, main, "first")).outcome, "done");

  await t.test("an ordinary box's file cannot be opened", async () => {
    await site.stop(annex);
    writeFileSync(join(site.at(annex).data, "books.sqlite"), "no database, nor a part of one", {
      flag: "r+",
    });
    await site.restart(annex);
    await assertMended(site, annex, "fourth");
    assert.notDeepEqual(listSetAside(site, annex), []);
  });

  await t.test("the main box's file is missing", async () => {
    await site.stop(main);
    rmSync(join(site.at(main).data, "books.sqlite"));
    await site.restart(main);
    await assertMended(site, main, "fifth");
  });

  await t.test("both have lost the same row", async () => {
    const setAside = listSetAside(site, main);
    for (const at of [annex, main]) {
      await site.stop(at);
      await changeRow(site, at, "first");
    }
    await Promise.all([site.restart(main), site.restart(annex)]);
    await untilEqualInCluster(
      "the repair is given up",
      async () => (await readLedgerStatus(site, main)).repair,
      "impossible",
    );
    assert.match((await listLedgerRemedies(site, main)).join("|"), /No other box has a sound copy/);
    assert.deepEqual(listSetAside(site, main), setAside);
    assert.equal((await pay(site, annex, "refused")).code, "ledger-damaged");
  });
});

test("a full disk refuses payments, connected or cut off, and skips no receipt's number", {
  skip: needs("etcd", "root"),
}, async (t) => {
  const fill = async (name: string, data: string): Promise<void> => {
    if (name === "box2") execFileSync("mount", ["-t", "tmpfs", "-o", "size=32M,mode=700", "tmpfs", data]);
  };
  const site = await Site.start({ boxes: 2, links: proxyLinks(), fill });
  t.after(async () => {
    await site.kill(annex);
    execFileSync("umount", ["-l", site.at(annex).data]);
    await site[Symbol.asyncDispose]();
  });
  await site.sendWithRetries(main, "POST", "users", { login: "ann", name: "Ann", limited: true });
  await site.sendWithRetries(main, "POST", "users", { login: "ada", name: "Ada" });
  await site.sendWithRetries(main, "PATCH", "users/ada", { roles: ["administrator"] });
  await site.sendWithRetries(main, "PUT", "users/ada/password", { password });
  await site.formCluster(1);
  const filler = join(site.at(annex).data, "filler");
  const payAtTill = async (once: string) => {
    const { body, code } = await site.sendRequest(annex, "POST", "tills/desk/payments", {
      body: { login: "ann", amount: 10_000 },
      once: `payment-${once}`,
    });
    return code ?? body?.["receipt"];
  };
  const payOnFullDisk = async (name: string): Promise<void> => {
    assert.throws(() => appendFileSync(filler, Buffer.alloc(32 << 20)), { code: "ENOSPC" });
    for (const n of [1, 2]) assert.equal(await payAtTill(`${name}-${n}`), "ledger-no-room");
    rmSync(filler);
  };
  const admin = new ApiBrowser(site.running(annex));
  assert.equal(await admin.signIn("ada"), "done");
  assert.equal(outcomeOf(await admin.send("PUT", "tills/desk", {})), "done");
  await site.sendWithRetries(annex, "POST", "tills/desk/opening", { float: 0 }, "opening-1");
  await payOnFullDisk("connected");
  const first = await payAtTill("first");
  await site.cutOff(annex);
  await payOnFullDisk("cut-off");
  const second = await payAtTill("second");
  assert.deepEqual(
    [first, second].map((receipt) => String(receipt).replace(/.*\D/, "")),
    ["1", "2"],
  );
  await site.reconnect();
  assert.equal((await site.sendWithRetries(main, "GET", "users/ann"))["balance"], 20_000);
});
