// Tests a cluster with real daemons and etcd: founding, joining, promoting, replication between boxes, and
// losing one of three.

import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import type { ClusterBoxView } from "#domain/boxes/cluster-view.ts";
import { money } from "#domain/money/money.ts";
import { systemClock } from "#runtime/clock.ts";
import { runQuoin, runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson } from "../support/box-process.ts";
import { type Boxes, type BoxPlan, formCluster, startBoxes, until } from "../support/boxes.ts";
import { browserTestMs } from "../support/browser/browser.ts";
import { addAdministrator } from "../support/browser/console.ts";
import { openWebApps } from "../support/browser/web-apps.ts";
import { forgedTopUp, sendCommandAs, signInAtBox } from "../support/observer.ts";

const skip = needs("etcd");
/** Timeout that allows for three boxes and three etcds on two cores, next to another test. */
const timeoutMs = 240_000;

const credit = async (boxes: Boxes, i: number, login = "amelie"): Promise<number> =>
  (await boxes.at(i).client.call("GET /api/v1/users/{login}", { params: { login } })).balance;

const refusedFunctions = async (boxes: Boxes, i: number): Promise<readonly string[]> => {
  const { rights } = await boxes
    .at(i)
    .client.call("GET /api/v1/users/{login}/rights", { params: { login: "amelie" }, query: {} });
  return rights.flatMap((right) => (right.allowed ? [] : [right.function]));
};

const topUp = (boxes: Boxes, i: number, once: string, amount = 10_000): Promise<unknown> =>
  boxes.at(i).client.call("POST /api/v1/users/{login}/top-ups", {
    params: { login: "amelie" },
    once,
    body: { amount: money(amount), reason: "cash" },
  });

const books = async (boxes: Boxes, i: number): Promise<string> => {
  const { stdout, code, stderr } = await runQuoinInProcess([
    "ledger",
    "dump",
    "--data",
    boxes.all[i]?.data ?? "",
    "--json",
  ]);
  assert.equal(code, 0, stderr);
  return stdout;
};

/** Waits until these boxes have identical ledgers, and returns the ledger. */
async function waitForSameLedgers(
  boxes: Boxes,
  of: readonly number[] = [...boxes.all.keys()],
): Promise<string> {
  let ledgers: string[] = [];
  const countDifferent = async (): Promise<number | undefined> => {
    ledgers = await Promise.all(of.map((i) => books(boxes, i)));
    return ledgers.includes("") ? undefined : new Set(ledgers).size;
  };
  await untilEqualInCluster("the number of different ledgers", countDifferent, 1);
  return ledgers[0] ?? "";
}

test("three boxes form a cluster, share state and ledger, and survive the leader's death", {
  skip,
  timeout: timeoutMs,
}, async () => {
  await using boxes = await startBoxes(3);
  await addPerson(boxes.at(0), { login: "amelie", name: "Amélie", card: "C0FFEE" });
  await formCluster(boxes, 3);

  // Amélie's credit from before the cluster was formed must appear at every box.
  for (const i of [0, 1, 2]) assert.equal(await credit(boxes, i), 50_000);
  await topUp(boxes, 1, "at-the-second");
  await topUp(boxes, 2, "at-the-third");
  await untilEqualInCluster("the first knows of both", () => credit(boxes, 0), 70_000);
  await waitForSameLedgers(boxes);
  const metrics = await requestApi({ socketPath: join(boxes.at(1).data, "quoin.sock") }, "GET", "/metrics");
  for (const gauge of ["term", "commit_index", "applied_index", "has_leader"])
    assert.match(metrics.text, new RegExp(`^quoin_raft_${gauge} [1-9]\\d*$`, "m"));
  const hasRoom = ({ storage }: ClusterBoxView): boolean =>
    storage !== undefined && storage.file > 0 && storage.file < storage.limit / 10;
  for (const i of [0, 1, 2])
    await boxes.waitForView(i, (seen) => seen.boxes.every(hasRoom), "each store's file against its limit");
  for (const i of [0, 1, 2])
    assert.equal((await boxes.at(i).client.call("GET /api/v1/ledger/verification", {})).ok, true);

  // A permission that is changed at one box applies at the others.
  assert.ok(!(await refusedFunctions(boxes, 0)).includes("print-color"));
  await boxes.at(1).client.call("PUT /api/v1/rights/{group}", {
    params: { group: "*" },
    body: { ticks: { "print-color": false } },
  });
  for (const i of [0, 2])
    await until(
      async () => (await refusedFunctions(boxes, i)).includes("print-color"),
      "the tick holds there",
    );

  // Cut the power of the cluster's leader, the box that executes all commands.
  const view = await boxes.view(0);
  const dead = boxes.all.findIndex(({ name }) => view.boxes.some((box) => box.name === name && box.executor));
  const [a, b] = [0, 1, 2].filter((i) => i !== dead) as [number, number];
  await boxes.cutPower(dead);
  const from = systemClock.monotonic();
  await until(() => topUp(boxes, a, "while-one-is-dead").then(() => true), "money moves again");
  const tookMs = systemClock.monotonic() - from;
  assert.ok(tookMs < 60_000, `${tookMs}`);
  // A retry with the same idempotency key at another box is the same command.
  await topUp(boxes, b, "while-one-is-dead");
  await untilEqualInCluster("it counts once", () => credit(boxes, b), 80_000);
  await boxes.waitForView(
    a,
    ({ boxes: all }) => all.filter(({ state }) => state === "silent").length === 1,
    "one is silent",
  );

  await boxes.restart(dead);
  await untilEqualInCluster("who comes back knows", () => credit(boxes, dead), 80_000);
  const rows = (await waitForSameLedgers(boxes))
    .split("\n")
    .filter((line) => line.includes('"kind":"top-up"'));
  assert.equal(rows.length, 4);
});

/**
 * Checks what an observer (a box that does not vote in the cluster) is allowed to do. A thief with the
 * observer's private key cannot move money. The observer's command line cannot either, and explains what to
 * do instead. An administrator who is signed in at the observer can move money.
 */
async function checkObserverAuthority(boxes: Boxes): Promise<void> {
  const [first, second] = boxes.all as [BoxPlan, BoxPlan];
  const { id } = await boxes.at(0).client.call("GET /api/v1/users/{login}", { params: { login: "amelie" } });
  const address = (await boxes.view(0)).boxes.find(({ here }) => here)?.addresses[0] ?? "";
  const before = await books(boxes, 0);
  assert.deepEqual((await sendCommandAs(second, address, forgedTopUp(id))).outcome, {
    refused: "browser-needed",
  });
  await until(
    async () => /"command":"top-up","refused":"browser-needed"/.test(first.box.log()),
    "it stands in the log",
  );
  const typed = await runQuoin(["topup", "amelie", "5.00", "--reason", "cash", "--data", second.data]);
  assert.equal(typed.code, 1);
  assert.match(typed.stderr, /use a main box/);
  assert.equal(await books(boxes, 0), before, "nothing was changed");

  const browser = await signInAtBox(second);
  const paid = await browser("POST", "/api/v1/users/amelie/top-ups", { amount: 10_000, reason: "cash" });
  assert.equal(paid.json?.balance, 60_000, paid.text);
  await untilEqualInCluster("the first knows of it", () => credit(boxes, 0), 60_000);
}

/** Checks that an observer still serves the whole history when all other boxes are down. */
async function checkObserverHistory(boxes: Boxes): Promise<void> {
  const whole = await waitForSameLedgers(boxes, [0, 1]);
  await boxes.cutPower(0);
  await boxes.waitForView(1, ({ linked }) => !linked, "it is cut off");
  assert.equal(await books(boxes, 1), whole);
  const { client } = boxes.at(1);
  assert.deepEqual(await client.call("GET /api/v1/ledger/verification", {}), {
    ok: true,
    rows: whole.trim().split("\n").length,
  });
  const { rows } = await client.call("GET /api/v1/ledger/statements/{login}", {
    params: { login: "amelie" },
    query: {},
  });
  assert.deepEqual(
    rows.map(({ amount }) => amount),
    [10_000, 50_000],
  );
}

/** Checks that every open page shows, without a reload, that the box is cut off. */
async function checkCutOffNotice(apps: Awaited<ReturnType<typeof openWebApps>>): Promise<void> {
  for (const [face, { page, picture, assertAccessible: accessible }] of apps) {
    await page
      .getByText(/isolé|Coupure du réseau/)
      .first()
      .waitFor({ timeout: browserTestMs / 3 });
    await picture(`cut-off-${face}`);
    await accessible();
  }
}

test("a non-voting box cannot create money, keeps a copy of the ledger, and shows a notice in its web apps when offline", {
  skip: skip || needs("chromium-headless-shell"),
  timeout: timeoutMs,
}, async (t) => {
  await using boxes = await startBoxes(["own", "hosted"]);
  await addPerson(boxes.at(0), { login: "amelie", name: "Amélie", card: "C0FFEE" });
  await addAdministrator(boxes.at(0));
  await formCluster(boxes, 1);
  await checkObserverAuthority(boxes);
  const apps = await openWebApps(t, boxes);
  await checkObserverHistory(boxes);
  await checkCutOffNotice(apps);
});

test("a box that already holds money cannot join a cluster, and loses nothing", {
  skip,
  timeout: timeoutMs,
}, async () => {
  await using boxes = await startBoxes(["hosted", "hosted"]);
  await boxes.at(0).quoin("cluster", "init");
  await addPerson(boxes.at(1), { login: "amelie", name: "Amélie", card: "C0FFEE" });
  const { token } = (await boxes.at(0).quoin("cluster", "token")) as { token: string };
  const { stdout } = await runQuoinInProcess([
    "cluster",
    "join",
    token,
    "--data",
    boxes.all[1]?.data ?? "",
    "--json",
  ]);
  assert.equal(JSON.parse(stdout).code, "box-not-new");
  assert.equal(await credit(boxes, 1), 50_000);
});
