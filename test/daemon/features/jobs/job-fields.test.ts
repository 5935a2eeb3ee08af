// Tests custom fields on print jobs. A job is held until its required fields are filled in. The value of a
// field is recorded in the job history.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import { requestApi, signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";

const fields = [
  { name: "order", title: "Order no.", required: true },
  { name: "cost", title: "Cost centre", required: false, choices: ["A", "B"] },
];

test("a job's required custom field is asked for, validated and kept in the history", async () => {
  await using it = await startFurnishedApi();
  assert.equal((await requestApi(it.web, "PUT", "/api/v1/job-fields", { body: { fields } })).status, 200);
  const ann = await signInBrowser(it, "ann");
  const user = (it.box.deps.accounting.query({ name: "user-by-login", login: "ann" }) as User).id as UserId;
  const job = it.box.hold("Essay", user);
  const mine = async () => (await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs[0];
  assert.equal((await mine()).asked.fields, true);
  assert.deepEqual(
    (await mine()).extras.map(({ title }: { title: string }) => title),
    ["Order no.", "Cost centre"],
  );
  const print = (key: string) =>
    requestApi(ann, "POST", `/api/v1/me/jobs/${job.id}/release`, {
      body: { printer: "hall", shown: 1000 },
      headers: { "idempotency-key": `field-${key}-1` },
    });
  const refused = await print("none");
  assert.deepEqual([refused.status, refused.json.code], [409, "job-field-needed"]);
  assert.match(refused.json.detail, /Order no\./);
  const fill = (values: object) =>
    requestApi(ann, "PATCH", `/api/v1/me/jobs/${job.id}`, { body: { fields: values } });
  assert.equal((await fill({ cost: "C" })).status, 400, "only its choices");
  assert.equal((await fill({ colour: "red" })).status, 404, "no field of that name");
  assert.equal((await fill({ order: "PO-4711", cost: "B" })).status, 200);
  assert.equal((await fill({ cost: "" })).status, 200);
  assert.equal((await mine()).asked, undefined);
  assert.equal((await print("filled")).status, 200);
  const ended = (await requestApi(it.web, "GET", "/api/v1/jobs?ended=true")).json.jobs[0];
  assert.deepEqual(ended.fields, { order: "PO-4711" });
});

test("a waiting document says which typed code is unknown, and asks for an activity", async () => {
  await using it = await startFurnishedApi();
  const { accounting } = it.box.deps;
  const by = { kind: "operator", name: "cli" } as const;
  const description = { activityGroups: ["*"], needsActivity: true };
  await accounting.execute({ name: "set-establishment", by, description });
  await accounting.execute({ name: "set-unit", by, unit: { kind: "activity", name: "2421", code: "2421" } });
  const ann = await signInBrowser(it, "ann");
  const user = (accounting.query({ name: "user-by-login", login: "ann" }) as User).id as UserId;
  await accounting.execute({ name: "change-job", by, job: it.box.hold("Plans", user).id, activity: "2412" });
  const { asked } = (await requestApi(ann, "GET", "/api/v1/me/jobs")).json.jobs[0];
  assert.match(asked.doubt, /“2412” is unknown/);
  assert.deepEqual(asked.activities, ["2421"]);
});
