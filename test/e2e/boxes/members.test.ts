// Tests cluster membership changes in one scenario with real daemons and etcd. A box continues without the
// others, a lost box returns, the voters change, and one box leaves and then replaces another. No money may
// be lost.

import assert from "node:assert/strict";
import { test } from "node:test";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson } from "../support/box-process.ts";
import { type Boxes, formCluster, startBoxes, until } from "../support/boxes.ts";

const skip = needs("etcd");
/** Timeout that allows for three boxes restarting a dozen times on two cores, next to another test. */
const timeoutMs = 300_000;

interface CommandAnswer {
  readonly code: number | null;
  readonly text: string;
}

const runCommand = async (boxes: Boxes, i: number, ...args: string[]): Promise<CommandAnswer> => {
  const { code, stdout, stderr } = await runQuoinInProcess([
    ...args,
    "--data",
    boxes.all[i]?.data ?? "",
    "--language",
    "en",
  ]);
  return { code, text: stdout + stderr };
};

async function runSuccessfully(boxes: Boxes, i: number, ...args: string[]): Promise<string> {
  const { code, text } = await runCommand(boxes, i, ...args);
  assert.equal(code, 0, `quoin ${args.join(" ")}: ${text}`);
  return text;
}

const pay = (boxes: Boxes, i: number): Promise<string> =>
  runSuccessfully(boxes, i, "topup", "amelie", "1.00", "--reason", "cash");

/**
 * Waits until box `i` shows the credit `balance`, and the part that can be spent there is between `spendable`
 * and `balance`.
 */
async function waitForCredit(boxes: Boxes, i: number, balance: number, spendable = balance): Promise<void> {
  let last = "";
  const look = async (): Promise<boolean> => {
    const user = await boxes.at(i).client.call("GET /api/v1/users/{login}", { params: { login: "amelie" } });
    last = `${user.balance} and ${user.spendable}`;
    return user.balance === balance && user.spendable >= spendable && user.spendable <= balance;
  };
  await until(look, `Amélie has ${balance} at box ${i + 1} and may spend ${spendable}`).catch(
    (cause: unknown) => {
      throw new Error(`she has ${last}`, { cause });
    },
  );
}

const waitUntilVerified = (boxes: Boxes, i: number): Promise<unknown> =>
  untilEqualInCluster(
    `the books of box ${i + 1} add up`,
    async () => (await runCommand(boxes, i, "ledger", "verify")).code,
    0,
  );

const waitForRole = (boxes: Boxes, i: number, role: string, voters: number): Promise<unknown> =>
  boxes.waitForView(
    i,
    (view) =>
      view.role === role && view.linked && view.boxes.filter((box) => box.role === "voter").length === voters,
    `it is ${role}, one of ${voters} that decide`,
  );

test("a user's balance stays correct when a cluster is recovered after losing its quorum, and when a box is replaced", {
  skip,
  timeout: timeoutMs,
}, async () => {
  await using boxes = await startBoxes(["hosted", "own", "own"]);
  await addPerson(boxes.at(0), { login: "amelie", name: "Amélie", card: "C0FFEE" });
  await formCluster(boxes, 2);

  // With one of two voters lost there is no quorum, and users pay at both remaining boxes.
  await boxes.cutPower(1);
  await pay(boxes, 0);
  await pay(boxes, 2);
  const output = await runSuccessfully(boxes, 0, "cluster", "recover");
  assert.match(
    output,
    /continues as the only main box[\s\S]*box2 is no longer a main box[\s\S]*To confirm:[\s\S]*quoin cluster recover box1/,
  );
  assert.equal(
    (await runCommand(boxes, 0, "cluster", "recover", "box2")).code,
    1,
    "another's name is not typed by mistake",
  );
  assert.match(
    await runSuccessfully(boxes, 0, "cluster", "recover", "box1"),
    /This box goes on alone\.\nbox2 is no longer a main box/,
  );
  // Wait up to a minute, because money paid in at a disconnected box is at first spendable only at that box.
  for (const i of [0, 2]) await waitForCredit(boxes, i, 70_000, 60_000);
  await waitUntilVerified(boxes, 0);

  // The lost box returns. Its etcd data is outdated, because the other voting box has continued alone since
  // then, so the returning box becomes an observer (a box that does not vote). It is then promoted and
  // becomes the only voting box.
  await boxes.restart(1);
  await waitForRole(boxes, 1, "observer", 1);
  await runSuccessfully(boxes, 0, "cluster", "promote", "box2");
  const voters = (await boxes.view(0)).boxes.filter(({ role }) => role === "voter");
  assert.equal(voters.length, 2, "the box that answered shows the promotion at once");
  await waitForRole(boxes, 1, "voter", 2); // the box may still be starting
  // It shows its new role as it starts, but acts on it only once its own copy of the state has the record.
  const listActsElsewhere = () => boxes.at(1).client.call("GET /api/v1/cluster/main-boxes");
  await untilEqualInCluster(
    "box2 acts as a main box",
    async () => (await listActsElsewhere()).acts.length,
    0,
  );
  await runSuccessfully(boxes, 1, "cluster", "demote", "box1");
  await waitForRole(boxes, 0, "observer", 1);
  // wait until the cluster's shared state also records that only one voter is left
  await waitForRole(boxes, 1, "voter", 1);
  assert.match(
    await runSuccessfully(boxes, 1, "audit", "changes"),
    /asked to stop using box1 as a main box[\s\S]*asked to make box2 a main box/,
  );
  assert.match((await runCommand(boxes, 0, "cluster", "token")).text, /on a main box/, "it lets nobody in");
  await pay(boxes, 1);
  await waitUntilVerified(boxes, 1);

  // One box leaves the cluster and is reset. Another box dies while one euro of a user's credit is lent to it
  // for offline use. The user must get that euro back.
  assert.match(await runSuccessfully(boxes, 0, "cluster", "leave"), /To confirm:/);
  assert.match(await runSuccessfully(boxes, 0, "cluster", "leave", "box1"), /starts as new/);
  await boxes.cutPower(2);
  await boxes.waitForView(
    1,
    ({ boxes: all }) => all.some(({ name, state }) => name === "box3" && state === "silent"),
    "box3 is silent",
  );
  assert.match(
    await runSuccessfully(boxes, 1, "cluster", "free", "box3"),
    /€1\.00 set aside for box3[\s\S]*To confirm:/,
  );
  assert.match(
    await runSuccessfully(boxes, 1, "cluster", "free", "box3", "--reason", "in repair"),
    /€1\.00 set aside for box3 can be spent again/,
  );
  await waitForCredit(boxes, 1, 80_000);

  // The reset box replaces the dead box, using a join token that must be complete. If the dead box returns
  // later, the cluster rejects it.
  const { token } = (await boxes.at(1).quoin("cluster", "replace", "box3")) as { token: string };
  for (const line of [token.replace(/.$/, (last) => (last === "0" ? "1" : "0")), "hello"])
    assert.match((await runCommand(boxes, 0, "cluster", "join", line)).text, /This token is incomplete/);
  await runSuccessfully(boxes, 0, "cluster", "join", token);
  await waitForCredit(boxes, 0, 80_000);
  await boxes.restart(2);
  const { boxes: all } = await boxes.waitForView(
    2,
    ({ sentence }) => sentence.includes("it was removed or replaced"),
    "it was removed",
  );
  assert.equal(all.length, 3);
  assert.notEqual((await runCommand(boxes, 2, "user", "add", "thief")).code, 0);
  assert.equal((await runCommand(boxes, 1, "user", "show", "thief")).code, 1);
  assert.match(await runSuccessfully(boxes, 2, "cluster", "leave", "box3", "--forget"), /works alone/);
  await waitUntilVerified(boxes, 1);
});
