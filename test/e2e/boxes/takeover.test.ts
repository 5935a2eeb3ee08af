// An ordinary box goes on without the only main box, which was merely away. Both are real, with real etcd.

import assert from "node:assert/strict";
import { test } from "node:test";
import { type Site, until } from "#test/rig/site.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { password } from "../support/browser/console.ts";
import { signInAtBox } from "../support/observer.ts";
import {
  annex,
  assertSoundLedger,
  goOnAlone,
  main,
  payIn,
  readBalance,
  startTwoBoxes,
  waitUntilCutOff,
  waitUntilDeciding,
} from "../support/two-boxes.ts";

async function list<T>(site: Site, at: number, path: string, field: string): Promise<T[]> {
  return (await site.sendWithRetries(at, "GET", path))[field] as T[];
}

test("an ordinary box goes on with what it has seen, shuts the main box out, and lists what that one booked", {
  skip: needs("etcd", "root", "ip"),
  timeout: 400_000,
}, async (t) => {
  const { site, recoveryCode } = await startTwoBoxes(t, ["amelie"]);
  const findings = async (at: number) =>
    (await list<{ code: string }>(site, at, "findings", "findings")).map(({ code }) => code);
  const pay = (at: number, amount: number, once: string) =>
    site.sendWithRetries(at, "POST", "users/amelie/top-ups", { amount, reason: "cash" }, once);
  const values = {
    "mail.server": "127.0.0.1",
    "mail.sender": "box@school.example",
    "mail.user": "box",
    "mail.password": "for all boxes",
  };
  await site.sendWithRetries(main, "PATCH", "settings", { values });
  await site.sendWithRetries(main, "POST", "webhooks", {
    url: "https://hooks.example/quoin",
    topics: ["jobs"],
  });
  await pay(main, 50_000, "seen-by-both");
  await untilEqualInCluster("the annex sees the payment", () => readBalance(site, annex, "amelie"), 50_000);
  assert.equal((await goOnAlone(site, annex, recoveryCode)).code, "cluster-answers");

  await site.cutOff(annex);
  await waitUntilCutOff(site, annex);
  const inConsole = await signInAtBox({ box: site.running(annex) });
  const paid = await inConsole("POST", "/api/v1/users/amelie/top-ups", { amount: 10_000, reason: "cash" });
  assert.equal(paid.status, 200, paid.text);
  await pay(main, 20_000, "seen-by-main");
  await site.sendWithRetries(
    main,
    "POST",
    "users/amelie/adjustments",
    { amount: -3000, reason: "key" },
    "a-lost-key",
  );
  assert.equal((await goOnAlone(site, annex)).code, "takeover-unproven");
  assert.equal((await goOnAlone(site, annex, password)).code, "takeover-unproven");
  const begun = await inConsole("POST", "/api/v1/cluster/takeover", {
    name: "box2",
    proof: recoveryCode.toLowerCase(),
  });
  assert.equal(begun.status, 200, begun.text);
  await waitUntilDeciding(site, annex);
  assert.equal(await readBalance(site, annex, "amelie"), 60_000);
  await pay(annex, 50_000, "seen-by-both");
  assert.equal(await readBalance(site, annex, "amelie"), 60_000, "a repeated payment is credited once");
  await assertSoundLedger(site, annex);
  assert.equal(
    (await site.sendWithRetries(annex, "GET", "recovery-code"))["madeAt"],
    undefined,
    "the code is spent",
  );
  assert.deepEqual((await findings(annex)).filter((code) => /^(secret|settings|box)-/.test(code)).sort(), [
    "box-awaited",
    "secret-lost",
  ]);

  await site.links.heal();
  const held = () => list<{ id: string; amount: number }>(site, annex, "cluster/payments", "payments");
  await until(async () => (await findings(annex)).includes("rows-lost"), "the former main box has answered");
  assert.deepEqual(
    (await held()).map(({ amount }) => amount),
    [20_000],
  );
  assert.equal((await site.sendWithRetries(main, "GET", "outage"))["shutOut"], "unlisted");
  assert.equal((await payIn(site, main, "amelie", 100, "too-late-now")).outcome, "refused");

  const { token } = await site.sendWithRetries(annex, "POST", "cluster/tokens", {});
  await site.sendWithRetries(main, "POST", "cluster/membership", { token });
  await site.waitUntilConnected();
  const [payment, again] = await held();
  assert.equal(again, undefined);
  await site.sendWithRetries(annex, "POST", `cluster/payments/${payment?.id}/booking`, {}, "cash-checked");
  for (const at of [annex, main]) {
    await untilEqualInCluster("the payment is credited", () => readBalance(site, at, "amelie"), 80_000);
    await assertSoundLedger(site, at);
  }
  const lost = await list<{ act: string }>(site, annex, "audit/changes", "entries");
  assert.equal(lost.filter(({ act }) => act === "entry lost").length, 1);
});
