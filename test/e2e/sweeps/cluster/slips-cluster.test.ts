// Tests the link of a slip at an observer, that no box stores its secrets, and slips and SCIM at a cut-off box.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { cookieOf } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";
import { formCluster, startBoxes, until } from "#test/e2e/support/boxes.ts";
import { listFilesWith } from "#test/e2e/support/file-search.ts";
import { pushUser } from "#test/e2e/support/scim-push.ts";
import { readQrCode, readText } from "#test/e2e/support/slip-reader.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";

test("a sign-in link opened at a non-voting box works once across the cluster", {
  skip: needs("etcd", "pdftoppm", "zbarimg"),
  timeout: 480_000,
}, async () => {
  await using boxes = await startBoxes(["hosted", "hosted"]);
  await formCluster(boxes, 1);
  const [voter, observer] = [boxes.at(0), boxes.at(1)];
  await voter.quoin("user", "add", "lea");
  const file = join(voter.data, "slips.pdf");
  await until(() => voter.quoin("slips", "lea", "--pdf", file), "the cluster to take slips");
  await until(async () => (await observer.quoin("user", "show", "lea"))["slipEndsAt"], "the slip to arrive");
  const link = new URL(readQrCode(file)).hash.slice(1);
  const [first = ""] = /\w{4}-\w{4}-\w{4}/.exec(readText(file)) ?? [];
  for (const { data } of [voter, observer])
    assert.deepEqual(listFilesWith(data, [first, link.slice(-32)]), []);

  const entered = await ask({ url: observer.ready.http }, "POST /session/link", { link });
  assert.equal(entered.json.mustChangePassword, true, entered.text);
  for (const { ready } of [voter, observer])
    assert.equal((await ask({ url: ready.http }, "POST /session/link", { link })).json.code, "slip-ended");
  const headers = { cookie: cookieOf(entered), "quoin-csrf": entered.json.csrf };
  const password = "three green herons";
  await must({ url: observer.ready.http, headers }, "PUT /me/password", { password });
  assert.equal((await must({ url: observer.ready.http, headers }, "GET /me")).login, "lea");
  const again = await must({ url: voter.ready.http }, "POST /session", { login: "lea", password });
  assert.equal(again.mustChangePassword, undefined);
});

test("an offline box refuses sign-in links and SCIM pushes, and both work after reconnection", {
  skip: needs("etcd", "pdftoppm", "zbarimg"),
  timeout: 480_000,
}, async () => {
  await using boxes = await startBoxes(["own", "hosted"]);
  await formCluster(boxes, 1);
  const [voter, observer] = [boxes.at(0), boxes.at(1)];
  await voter.quoin("user", "add", "lea");
  const file = join(voter.data, "slips.pdf");
  await until(() => voter.quoin("slips", "lea", "--pdf", file), "the cluster to take slips");
  const { token } = await voter.quoin("sources", "scim", "cloud");
  await voter.quoin("user", "add", "last");
  await until(() => observer.quoin("user", "show", "last"), "the slip and the token to arrive");
  const link = new URL(readQrCode(file)).hash.slice(1);
  const follow = async () => (await ask({ url: observer.ready.http }, "POST /session/link", { link })).status;

  await boxes.cutPower(0);
  await boxes.waitForView(1, ({ linked }) => !linked, "it is cut off");
  assert.notEqual(await follow(), 200);
  assert.equal((await pushUser(observer, token, "nora")).status, 503);

  const returned = await boxes.restart(0);
  await boxes.waitForView(1, ({ linked }) => linked, "it is linked again");
  await untilEqualInCluster("the link to sign in", () => follow(), 200);
  assert.equal(await follow(), 401);
  assert.equal((await pushUser(returned, token, "nora")).status, 201);
});
