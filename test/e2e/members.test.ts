// Tests boxes that part, with real daemons and real etcd, in one story: one goes on alone, a lost one returns, voters change, one leaves
// and takes the place of another. No money is lost on the way.
import assert from "node:assert/strict";
import { test } from "node:test";
import { quoinHere } from "../daemon/cli/quoin.ts";
import { needs } from "../setup/tools.ts";
import { addPerson } from "./box-process.ts";
import { type Boxes, cluster, startBoxes, until } from "./boxes.ts";

const skip = needs("etcd");
/** Three boxes that start again a dozen times on two cores, beside another test. */
const patienceMs = 300_000;

interface CommandAnswer {
  readonly code: number | null;
  readonly text: string;
}

const ask = async (boxes: Boxes, i: number, ...args: string[]): Promise<CommandAnswer> => {
  const { code, stdout, stderr } = await quoinHere([
    ...args,
    "--data",
    boxes.all[i]?.data ?? "",
    "--language",
    "en",
  ]);
  return { code, text: stdout + stderr };
};

async function done(boxes: Boxes, i: number, ...args: string[]): Promise<string> {
  const { code, text } = await ask(boxes, i, ...args);
  assert.equal(code, 0, `quoin ${args.join(" ")}: ${text}`);
  return text;
}

const pay = (boxes: Boxes, i: number): Promise<string> =>
  done(boxes, i, "topup", "amelie", "1.00", "--reason", "cash");

/** Everything that was paid in, and at least so much of it to be spent, never more than there is. */
async function has(boxes: Boxes, i: number, balance: number, spendable = balance): Promise<void> {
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

const verifies = (boxes: Boxes, i: number): Promise<unknown> =>
  until(async () => (await ask(boxes, i, "ledger", "verify")).code === 0, `the books of box ${i + 1} add up`);

const becomes = (boxes: Boxes, i: number, role: string, voters: number): Promise<unknown> =>
  boxes.waitForView(
    i,
    (view) =>
      view.role === role && view.linked && view.boxes.filter((box) => box.role === "voter").length === voters,
    `it is ${role}, one of ${voters} that decide`,
  );

test("one goes on alone, the lost follow it, another decides, one leaves and takes a dead one's place", {
  skip,
  timeout: patienceMs,
}, async () => {
  await using boxes = await startBoxes(["hosted", "own", "own"]);
  await addPerson(boxes.at(0), { login: "amelie", name: "Amélie", card: "C0FFEE" });
  await cluster(boxes, 2);

  // With one of two voters lost nothing is decided, and users pay in at both boxes that are left.
  await boxes.cutPower(1);
  await pay(boxes, 0);
  await pay(boxes, 2);
  const told = await done(boxes, 0, "cluster", "recover");
  assert.match(
    told,
    /continues as the only main box[\s\S]*box2 is no longer a main box[\s\S]*To confirm:[\s\S]*quoin cluster recover box1/,
  );
  assert.equal(
    (await ask(boxes, 0, "cluster", "recover", "box2")).code,
    1,
    "another's name is not typed by mistake",
  );
  assert.match(
    await done(boxes, 0, "cluster", "recover", "box1"),
    /This box goes on alone\.\nbox2 is no longer a main box/,
  );
  // Payments at a box that was cut off can be spent there alone for a while.
  for (const i of [0, 2]) await has(boxes, i, 70_000, 60_000);
  await verifies(boxes, 0);

  // The box returns with an etcd of the life before, and observes. Then it votes again, and alone.
  await boxes.restart(1);
  await becomes(boxes, 1, "observer", 1);
  await done(boxes, 0, "cluster", "promote", "box2");
  const voters = (await boxes.view(0)).boxes.filter(({ role }) => role === "voter");
  assert.equal(voters.length, 2, "the box that answered shows the promotion at once");
  await becomes(boxes, 1, "voter", 2); // it may still be starting
  await done(boxes, 1, "cluster", "demote", "box1");
  await becomes(boxes, 0, "observer", 1);
  await becomes(boxes, 1, "voter", 1); // the ledger knows it, too
  assert.match((await ask(boxes, 0, "cluster", "token")).text, /on a main box/, "it lets nobody in");
  await pay(boxes, 1);
  await verifies(boxes, 1);

  // One leaves, and is new; another dies with a euro set aside there, which is freed.
  assert.match(await done(boxes, 0, "cluster", "leave"), /To confirm:/);
  assert.match(await done(boxes, 0, "cluster", "leave", "box1"), /starts as new/);
  await boxes.cutPower(2);
  await boxes.waitForView(
    1,
    ({ boxes: all }) => all.some(({ name, state }) => name === "box3" && state === "silent"),
    "box3 is silent",
  );
  assert.match(
    await done(boxes, 1, "cluster", "free", "box3"),
    /€1\.00 set aside for box3[\s\S]*To confirm:/,
  );
  assert.match(
    await done(boxes, 1, "cluster", "free", "box3", "--reason", "in repair"),
    /€1\.00 set aside for box3 can be spent again/,
  );
  await has(boxes, 1, 80_000);

  // The new one takes its place, by a token that is whole; what comes back later is heard no more.
  const { token } = (await boxes.at(1).quoin("cluster", "replace", "box3")) as { token: string };
  for (const line of [token.replace(/.$/, (last) => (last === "0" ? "1" : "0")), "hello"])
    assert.match((await ask(boxes, 0, "cluster", "join", line)).text, /This token is incomplete/);
  await done(boxes, 0, "cluster", "join", token);
  await has(boxes, 0, 80_000);
  await boxes.restart(2);
  const { boxes: all } = await boxes.waitForView(
    2,
    ({ sentence }) => sentence.includes("was removed from the cluster"),
    "it was removed",
  );
  assert.equal(all.length, 3);
  assert.notEqual((await ask(boxes, 2, "user", "add", "thief")).code, 0);
  assert.equal((await ask(boxes, 1, "user", "show", "thief")).code, 1);
  assert.match(await done(boxes, 2, "cluster", "leave", "box3", "--forget"), /works alone/);
  await verifies(boxes, 1);
});
