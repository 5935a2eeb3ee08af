// Tests setting page or money quotas, grants of credit and activities (such as projects, to which prints are
// charged) on the command line of a real box. Also tests that they are enforced at the box's printers.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { buildDemoPdf } from "#demo/documents.ts";
import { type CommandResult, runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import {
  furnishBox,
  newDirectory,
  printJob,
  removeDirectory,
  until,
  waitForPricedJob,
} from "../support/box-process.ts";
import { type HostedBox, startHostedBox } from "../support/hosted-box.ts";

let box: HostedBox;
let paper: string;
before(async () => {
  box = await startHostedBox();
  paper = await newDirectory();
  await furnishBox(box, `folder:${paper}`);
});
after(async () => {
  await box.stop();
  await removeDirectory(paper);
  await removeDirectory(box.data);
});

const runCommand = (...args: string[]): Promise<CommandResult> =>
  runQuoinInProcess([...args, "--data", box.data]);
const send = async (title: string, pages: number): Promise<string> => {
  const leaves = Array.from({ length: pages }, (_, i) => ({ heading: `${title}, page ${i + 1}`, lines: [] }));
  await printJob(box.ready.ipp, buildDemoPdf(leaves), "amelie", title);
  return String(await waitForPricedJob(box));
};
const usedPages = async (who: string): Promise<number> =>
  (await runCommand("quota", "show", who, "--json")).json.pages.used;

test("a print counts against all three quotas that apply to it, or, if one is exhausted, is refused and counts against none", async () => {
  const owners = ["user:amelie", "department:Physics", "activity:P-2026"] as const;
  assert.equal(
    (await runCommand("user", "change", "amelie", "--department", "Physics", "--activities", "P-2026,P-2027"))
      .code,
    0,
  );
  for (const [i, pages] of ["20", "50", "5"].entries())
    assert.equal(
      (await runCommand("quota", "set", owners[i] as string, "--pages", pages, "--period", "year")).code,
      0,
    );
  const six = await send("Six pages", 6);
  const refused = await runCommand(
    "job",
    "release",
    six,
    "--printer",
    "hall",
    "--activity",
    "P-2026",
    "--json",
  );
  assert.equal(refused.code, 1);
  assert.match(refused.json.detail, /P-2026/);
  assert.deepEqual(await Promise.all(owners.map(usedPages)), [0, 0, 0]);
  assert.equal(
    (await runCommand("job", "release", six, "--printer", "hall", "--activity", "P-9")).code,
    1,
    "no activity of hers",
  );
  assert.equal((await runCommand("job", "delete", six)).code, 0);
  const five = await send("Five pages", 5);
  assert.equal(
    (await runCommand("job", "release", five, "--printer", "hall", "--activity", "P-2026")).code,
    0,
  );
  assert.deepEqual(await Promise.all(owners.map(usedPages)), [5, 5, 5]);
});

test("free credit is spent first, shown separately and refunded as free credit", async () => {
  const given = await runCommand(
    "grant",
    "add",
    "amelie",
    "0.10",
    "--until",
    "2099-08-31",
    "--reason",
    "new term",
    "--json",
  );
  assert.equal(given.code, 0, given.stderr);
  const shown = async () => (await runCommand("user", "show", "amelie", "--json")).json;
  const before = await shown();
  assert.deepEqual(before.grants, [{ amount: 1_000, until: "2099-08-31" }]);
  const number = await send("Two pages", 2);
  const { charged } = (
    await runCommand("job", "release", number, "--printer", "hall", "--activity", "P-2027", "--json")
  ).json;
  const after = await shown();
  assert.deepEqual([after.grants, after.own], [[], before.own - (charged - 1_000)]);
  assert.equal((await runCommand("job", "refund", number, "--reason", "streaks")).code, 0);
  const again = await until("the refund", async () => {
    const now = await shown();
    return now.grants.length > 0 ? now : undefined;
  });
  assert.deepEqual([again.own, again.grants], [before.own, before.grants]);
  assert.equal((await runCommand("ledger", "verify", "--json")).json.ok, true);
});

test("a group's recurring free credit is given at once, shows its next date and can be stopped", async () => {
  assert.equal((await runCommand("user", "change", "amelie", "--groups", "pupils")).code, 0);
  assert.equal((await runCommand("grant", "set", "pupils", "2.00", "--period", "month")).code, 0);
  const user = (await runCommand("user", "show", "amelie", "--json")).json;
  assert.equal(user.nextGrant.amount, 20_000);
  assert.ok(user.grants.some(({ amount }: { amount: number }) => amount === 20_000));
  assert.equal((await runCommand("grant", "remove", "pupils")).code, 0);
  assert.equal((await runCommand("user", "show", "amelie", "--json")).json.nextGrant, undefined);
});

test("a user can go negative by exactly their allowed overdraft", async () => {
  const { spendable } = (await runCommand("user", "show", "amelie", "--json")).json;
  assert.equal((await runCommand("user", "change", "amelie", "--overdraft", "1.00")).code, 0);
  assert.equal((await runCommand("user", "show", "amelie", "--json")).json.spendable, spendable + 10_000);
});
