// Tests approvals of prints on the command line, and what a person's export says of approvals and budgets.
import assert from "node:assert/strict";
import { test } from "node:test";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import type { User } from "#domain/people/user.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { type ServedBox, signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";
import { messageSentence } from "#words/messages.ts";

const findUser = ({ box }: ServedBox, login: string): User =>
  box.deps.accounting.query({ name: "user-by-login", login }) as User;

/** Every print needs Martin's yes, and Ann has asked for two. */
async function askTwice(it: ServedBox) {
  const [ann, martin] = [await signInBrowser(it, "ann"), await signInBrowser(it, "martin")];
  const action = { do: "approve", approver: { kind: "person", name: "martin" } } as const;
  const rules = [{ id: "all", when: {}, action }];
  it.box.world.must({ name: "set-rules", by: { kind: "operator", name: "cli" }, zone: "UTC", rules });
  const jobs = ["Essay", "Poster"].map((title) => it.box.hold(title, findUser(it, "ann").id).id);
  for (const job of jobs) await must(ann, `POST /me/jobs/${job}/approval`, { printer: "hall" });
  return { ann, martin, jobs };
}

test("an administrator lists pending print approvals and decides each once, in their own name", async () => {
  await using it = await startFurnishedApi();
  const { ann, jobs } = await askTwice(it);
  const run = (...words: string[]) => runQuoinInProcess(["print-approval", ...words, "--data", it.data]);
  const { stdout } = await run("list");
  assert.match(stdout, new RegExp(`${jobs[0]}/1 +ann +2 +0 +€0\\.10 +martin`));
  assert.doesNotMatch(stdout, /Essay/);
  assert.match(
    (await runQuoinInProcess(["job", "list", "--data", it.data])).stdout,
    /Awaiting approval from martin/i,
  );
  assert.equal((await run("approve", "Essay")).code, 2);
  assert.equal((await run("approve", `${jobs[0]}/1`)).code, 0);
  assert.equal((await run("decline", `${jobs[1]}/1`, "--reason", "Too long")).code, 0);
  assert.match((await run("approve", `${jobs[1]}/1`)).stderr, /already answered/);
  assert.match((await run("list")).stdout, /No print is waiting/);
  const data = it.box.deps.accounting.query({ name: "messages", user: findUser(it, "ann").id });
  assert.deepEqual(
    data.map((message) => messageSentence("en", message, "EUR", message.title ?? "")).toSorted(),
    ["An administrator approved “Essay”.", "An administrator declined “Poster”. Message: Too long"],
  );
  const release = async (job: string | undefined): Promise<string | undefined> =>
    (await ask(ann, `POST /me/jobs/${job}/release`, { printer: "hall", shown: 1_000 })).json.code;
  assert.deepEqual([await release(jobs[0]), await release(jobs[1])], [undefined, "rule-approval-declined"]);
});

test("the command line can approve printing the remaining pages of a stopped job", async () => {
  await using it = await startFurnishedApi();
  const { ann } = await askTwice(it);
  const first = it.box.hold("Thesis", findUser(it, "ann").id);
  const id = restIdOf(first.id);
  it.box.hold("Thesis", first.sender.user, { id });
  await must(ann, `POST /me/jobs/${id}/approval`, { printer: "hall" });
  const { code, stderr } = await runQuoinInProcess([
    "print-approval",
    "approve",
    `${id}/1`,
    "--data",
    it.data,
  ]);
  assert.equal(code, 0, stderr);
});

test("an administrator cannot approve their own print job when it needs approval", async () => {
  await using it = await startFurnishedApi();
  const { jobs } = await askTwice(it);
  const ann = await signInBrowser(it, "ann", ["administrator"]);
  const { status } = await ask(ann, `POST /print-approvals/${jobs[0]}`, { number: 1, approves: true });
  assert.equal(status, 403);
});

test("a person's data export has their payer, budgets and approval requests, but not the other party", async () => {
  await using it = await startFurnishedApi();
  const { martin, jobs } = await askTwice(it);
  await must(martin, `POST /me/approvals/${jobs[0]}`, { number: 1, approves: true });
  await must(it.socket, "PUT /departments/Lettres", { manager: "martin" });
  await must(it.socket, "PATCH /budgets/department/Lettres", {});
  await must(it.socket, "PUT /budgets/department/Lettres/members/ann");
  await must(it.socket, "PUT /payers/user/ann", { pays: "establishment" });
  const factsOf = (login: string) =>
    it.box.deps.accounting.query({ name: "paying-facts", user: findUser(it, login).id });
  const letters = { kind: "department", name: "Lettres" };
  assert.partialDeepStrictEqual(factsOf("ann"), { payer: { pays: "establishment" }, joined: [letters] });
  assert.deepEqual(
    factsOf("ann")
      .approvals.map(({ state }) => state)
      .toSorted(),
    ["approved", "asked"],
  );
  assert.deepEqual(factsOf("martin"), {
    joined: [],
    left: [],
    headed: [letters],
    approvals: [{ at: it.box.world.now, state: "approved", role: "approver", impressions: 2, price: 1_000 }],
  });
});

test("an approver is told when the colour behind a price is only estimated", async () => {
  await using it = await startFurnishedApi();
  const { ann } = await askTwice(it);
  const { document, sender } = it.box.hold("Plan", findUser(it, "ann").id);
  assert.ok(document?.facts);
  const { id } = it.box.hold("Map", sender.user, {
    document: { ...document, facts: { ...document.facts, estimated: true } },
  });
  await must(ann, `POST /me/jobs/${id}/approval`, { printer: "hall" });
  const { stdout } = await runQuoinInProcess(["print-approval", "list", "--data", it.data]);
  assert.deepEqual(stdout.match(/[\da-f-]{36}(?=.*colour estimated)/g), [id]);
});
