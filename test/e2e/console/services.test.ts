// Tests the states of a box's services, and that their tests try the real thing and are remembered.

import assert from "node:assert/strict";
import { mkdtemp, readdir, rm, truncate } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import type { ServiceName } from "#features/diagnosis/routes/services.ts";
import { startSmtpServer } from "#test/fakes/mail/smtp-server.ts";
import { untilEqualInCluster } from "#test/runner/deadline.ts";
import { shareHall } from "../support/hall.ts";

const shared = shareHall();
const call = async () => (await shared()).box.client;
const read = async (name: ServiceName) =>
  (await (await call()).call("GET /api/v1/services", {})).services.find((each) => each.name === name);
const run = async (name: ServiceName) =>
  (await call()).call("POST /api/v1/services/{name}/test", { params: { name } });
const set = async (values: Record<string, string>) =>
  (await call()).call("PATCH /api/v1/settings", { body: { values } });

test("a service that is not configured is shown as off and has no connection test", async () => {
  const { names } = await (await call()).call("GET /api/v1/unused-services", {});
  for (const name of ["directory", "payment", "scans", "print-room", "vouchers", "copiers"] as const) {
    assert.ok(names.includes(name), name);
    assert.equal((await read(name))?.state, "off");
    await assert.rejects(run(name), /nothing to test|rien à tester/);
  }
});

test("the list of services shows vouchers as enabled once a batch of vouchers exists", async () => {
  await (await call()).call("POST /api/v1/vouchers", {
    body: { title: "Prize", amount: 20_000, count: 3 },
  });
  assert.deepEqual(
    (await read("vouchers"))?.facts.map(({ text }) => text),
    ["1", "0", "€6.00"],
  );
});

test("the mail connection test sends a mail, and its saved result is cleared when a mail setting changes", async () => {
  const server = await startSmtpServer();
  await set({
    "mail.server": "127.0.0.1",
    "mail.port": String(server.port),
    "mail.encryption": "none",
    "mail.sender": "print@school.example",
  });
  assert.equal((await read("mail"))?.test, undefined);
  await run("mail");
  assert.deepEqual((await server.mail()).to, ["print@school.example"]);
  assert.equal((await read("mail"))?.test?.passed, true);
  await server[Symbol.asyncDispose]();
  const failed = await run("mail");
  assert.deepEqual([failed.state, failed.test?.passed], ["needs", false]);
  const { findings } = await (await call()).call("GET /api/v1/findings", {});
  assert.ok(findings.some(({ code, subject }) => code === "test-failed" && subject === "mail"));
  await set({ "mail.sender": "other@school.example" });
  assert.equal((await read("mail"))?.test, undefined);
});

test("the backup test reads the stored file, and notices when it is cut short or gone", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "quoin-backups-"));
  t.after(() => rm(folder, { recursive: true }));
  await (await call()).call("PUT /api/v1/nightly-backup", { body: { folder } });
  await untilEqualInCluster("the first backup is made", async () => (await read("backup"))?.canTest, true);
  assert.equal((await run("backup")).test?.passed, true);
  const file = join(folder, (await readdir(folder)).find((name) => name.endsWith(".backup")) ?? "");
  await truncate(file, 600);
  assert.equal((await run("backup")).state, "needs");
  await rm(file);
  assert.equal((await run("backup")).test?.passed, false);
});

test("the guest printing check fails if its queue does not exist", async () => {
  await set({ "visits.open": "true", "visits.queue": "nowhere" });
  assert.equal((await run("guests")).test?.passed, false);
  await set({ "visits.queue": "" });
  assert.equal((await run("guests")).test?.passed, true);
});
