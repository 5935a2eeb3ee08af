// Tests bulk actions on jobs over HTTP: each job is handled separately, and failures are reported.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { requestApi, type ServedBox, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

const post = (it: ServedBox, path: string, body: unknown, key = "a-key-of-its-own") =>
  requestApi(it.socket, "POST", `/api/v1/${path}/acts`, { body, headers: { "idempotency-key": key } });

const idOf = async (it: ServedBox, login: string): Promise<UserId> =>
  (await requestApi(it.socket, "GET", `/api/v1/users/${login}`)).json.id;

test("an operator can reassign, move, release or delete several jobs in one request, which lists those that failed", async () => {
  await using it = await startFurnishedApi();
  await requestApi(it.socket, "POST", "/api/v1/users", { body: { login: "bob", name: "Bob" } });
  await requestApi(it.socket, "PUT", "/api/v1/queues/other", { body: { mode: "pull", printers: ["hall"] } });
  const ann = await idOf(it, "ann");
  const jobs = ["one", "two", "three"].map((title) => it.box.hold(title, ann).id);
  const [one = "", two = "", three = ""] = jobs;
  const assigned = await post(
    it,
    "jobs",
    { jobs: [one, two], what: { act: "assign", login: "bob", reason: "his" } },
    "assign-two",
  );
  assert.deepEqual(assigned.json, { done: [one, two], failed: [] });
  assert.equal((await requestApi(it.socket, "GET", `/api/v1/jobs/${one}`)).json.login, "bob");
  assert.equal(
    (await post(it, "jobs", { jobs, what: { act: "assign", login: "nobody", reason: "x" } }, "assign-none"))
      .status,
    404,
  );
  await post(it, "jobs", { jobs, what: { act: "move", queue: "other" } }, "move-three");
  const seen = (await requestApi(it.socket, "GET", `/api/v1/jobs/${three}`)).json;
  assert.deepEqual([seen.queue, seen.address, seen.places[0].printer], ["other", "192.0.2.7", "hall"]);
  const released = await post(it, "jobs", { jobs, what: { act: "release", printer: "hall" } }, "release-all");
  assert.deepEqual([released.json.done, released.json.reserved], [[three], 1_000]);
  assert.deepEqual(
    released.json.failed.map(({ name }: { name: string }) => name),
    ["one", "two"],
    "Bob has no credit",
  );
  const deleted = await post(it, "jobs", { jobs: [one, two], what: { act: "delete" } }, "delete-two");
  assert.deepEqual(deleted.json.done, [one, two]);
  const again = await post(it, "jobs", { jobs: [one], what: { act: "delete" } }, "delete-again");
  assert.equal(again.json.failed.length, 1);
});

test("a deleted job no longer says that it waits for its release", async () => {
  await using it = await startFurnishedApi();
  const { id } = it.box.hold("one", await idOf(it, "ann"));
  await post(it, "jobs", { jobs: [id], what: { act: "delete" } });
  const { state, reasons } = (await requestApi(it.socket, "GET", `/api/v1/jobs/${id}`)).json;
  assert.deepEqual({ state, reasons }, { state: "canceled", reasons: [] });
});

test("undoing a bulk deletion restores jobs, and reports those already destroyed", async () => {
  await using it = await startFurnishedApi();
  const ann = await idOf(it, "ann");
  const one = it.box.hold("one", ann).id;
  const two = it.box.hold("two", ann).id;
  const soon = await post(
    it,
    "jobs",
    { jobs: [one], what: { act: "delete", reason: "a double", undo: 60 } },
    "delete-soon",
  );
  const now = await post(
    it,
    "jobs",
    { jobs: [two], what: { act: "delete", reason: "a double" } },
    "delete-now",
  );
  assert.deepEqual([soon.json.pending, now.json.pending], [[one], []]);
  const kept = await post(it, "jobs", { jobs: [one, two], what: { act: "keep" } }, "keep-both");
  assert.deepEqual([kept.json.done, kept.json.failed.map(({ id }: { id: string }) => id)], [[one], [two]]);
});
