// Tests that the print bar, a message and a release by staff each name everything that keeps a job from printing.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { User } from "#domain/people/user.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";
import { setQuota } from "#test/daemon/state/limits/counted-jobs.ts";
import { byBox } from "#test/daemon/state/school.ts";

const userOf = ({ box }: ServedBox, login: string): User["id"] =>
  (box.deps.accounting.query({ name: "user-by-login", login }) as User).id;

/** Ben has no credit, and his quota is too small for the job. Nothing proves that he sent it. */
function holdBlockedJob(it: ServedBox) {
  const user = userOf(it, "ben");
  setQuota(it.box.world, { kind: "user", name: user }, { pages: 1 });
  return it.box.hold("Essay", user, {
    sender: { user, named: "ben", address: "10.0.0.7", strength: "named" },
  });
}

const quotaAndCredit = /quota.*€0\.10/;

test("the price of several jobs names every obstacle of one that is left out", async () => {
  await using it = await startFurnishedApi();
  const ben = await signInBrowser(it, "ben");
  const [place] = (await requestApi(ben, "GET", `/api/v1/me/quote?jobs=${holdBlockedJob(it).id}`)).json
    .places;
  assert.match(place.refused[0].sentence, quotaAndCredit);
});

test("the owner's message names every obstacle, which a sender with a mere name does not learn", async () => {
  await using it = await startFurnishedApi();
  const ben = await signInBrowser(it, "ben");
  const { id: job, title } = holdBlockedJob(it);
  await must(ben, "PUT /me/notices", { event: "refused", notice: "info" });
  const [refusal = assert.fail()] = it.box.deps.accounting.query({ name: "job-obstacles", job });
  it.box.world.must({ name: "tell-refusal", by: byBox, user: userOf(it, "ben"), job, title, refusal });
  const { messages } = (await requestApi(ben, "GET", "/api/v1/me/messages")).json;
  assert.match(messages[0].sentence, quotaAndCredit);
  assert.deepEqual(it.box.deps.accounting.query({ name: "job-obstacles", job, forSender: true }), []);
});

test("staff who release a job read its obstacles in the third person", async () => {
  await using it = await startFurnishedApi();
  await must(it.socket, "POST /users", { login: "ben" });
  const { json } = await ask(it.socket, `POST /jobs/${holdBlockedJob(it).id}/release`, { printer: "hall" });
  assert.deepEqual(
    [json.sentence, ...json.obstacles.map(({ sentence }: { sentence: string }) => sentence)],
    [
      "Too little of the quota is left.",
      "Too little of the quota is left.",
      "€0.10 of credit is also missing. Paying is not enough.",
    ],
  );
});

test("`job release` names a rule's question and a missing field, and takes both answers", async () => {
  await using it = await startFurnishedApi();
  await must(it.socket, "PUT /job-fields", { fields: [{ name: "room", title: "Room", required: true }] });
  await must(it.socket, "PUT /rules", { rules: [{ id: "sure", when: {}, action: { do: "ask" } }] });
  const job = it.box.hold("Essay", userOf(it, "ann")).id;
  const release = (...options: string[]) =>
    runQuoinInProcess(["job", "release", job, "--printer", "hall", ...options, "--data", it.data]);
  const refused = await release();
  assert.match(refused.stderr, /“Room” is empty/);
  assert.match(refused.stderr, /A rule asks/);
  assert.equal((await release("--field", "room=B=12", "--agree")).code, 0);
  assert.deepEqual((await must(it.socket, `GET /jobs/${job}`)).fields, { room: "B=12" });
});

test("the list of ended jobs tells a whole refund from a partial one", async () => {
  await using it = await startFurnishedApi();
  for (const [title, refund] of [["Kept"], ["Part", { pages: 1 }], ["Whole", {}]] as const) {
    const job = it.box.hold(title, userOf(it, "ann")).id;
    await runQuoinInProcess(["job", "release", job, "--printer", "hall", "--data", it.data]);
    if (refund) await must(it.socket, `PUT /jobs/${job}/refund`, { ...refund, reason: "streaks" });
  }
  const { jobs } = await must(it.socket, "GET /jobs?ended=true");
  assert.deepEqual(
    jobs.map(({ refund }: { refund?: string }) => refund),
    ["whole", "part", undefined],
  );
});
