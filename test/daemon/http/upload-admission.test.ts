// Tests that a box holds only so many uploaded files at once, and refuses the next before reading it.

import assert from "node:assert/strict";
import { mkdir, rm, truncate, writeFile } from "node:fs/promises";
import { type ClientRequest, request } from "node:http";
import { join } from "node:path";
import { test } from "node:test";
import { UploadAdmission } from "#http/admission/upload-admission.ts";
import { ManualClock } from "#test/fakes/clock.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { ask, type Caller, must, startWithTwoAdministrators } from "./safeguards-fixture.ts";

const largest = String(20 * 1024 * 1024);

const announce = (length?: string, destroy = (): void => undefined) => ({
  headers: { "content-length": length },
  complete: false,
  socket: { bytesRead: 0 },
  destroy,
});

test("when uploads are at their limit, the slowest one of the greediest caller is dropped, and a single slow connection stays", async () => {
  const clock = new ManualClock();
  const uploads = new UploadAdmission(clock);
  const dropped: number[] = [];
  const callers = ["modem", "room", "room", "room", "hall", "hall"];
  for (const [n, caller] of callers.entries()) {
    const upload = announce(largest, () => void dropped.push(n));
    void uploads.admit(caller, upload, () => new Promise(() => undefined));
    upload.socket.bytesRead = n * 10_000;
    upload.complete = n === 1;
  }
  clock.advance(5_000);
  const send = (caller: string) => uploads.admit(caller, announce(largest), async () => "read");
  assert.deepEqual(await send("hall"), { refused: "uploads-busy" });
  assert.equal(await send("boss"), "read");
  assert.deepEqual(dropped, [2]);
});

test("one caller gets at most half of the upload capacity, and a failed upload frees its share", async () => {
  const uploads = new UploadAdmission(new ManualClock());
  const { promise: reading, reject } = Promise.withResolvers<never>();
  const hold = (caller: string, length?: string) => uploads.admit(caller, announce(length), () => reading);
  const isAdmitted = async (caller: string): Promise<boolean> =>
    (await uploads.admit(caller, announce("10"), async () => true)) === true;
  const held = [hold("ann", largest), hold("ann", largest), hold("ann")];
  assert.deepEqual([await isAdmitted("ann"), await isAdmitted("bob")], [false, true]);
  held.push(...Array.from({ length: 200 }, () => hold("computers", "5000")));
  assert.equal(await isAdmitted("computers"), true);
  held.push(hold("bob", String(10 * 1024 * 1024)));
  assert.equal(await isAdmitted("eve"), false);
  reject(new Error("the client is gone"));
  await Promise.allSettled(held);
  assert.equal(await isAdmitted("ann"), true);
});

/** Begins the largest upload, and sends only its first line. */
function beginUpload(caller: Caller): ClientRequest {
  assert.ok("url" in caller && "headers" in caller);
  const headers = { ...caller.headers, "content-length": largest, "idempotency-key": crypto.randomUUID() };
  const sent = request(`${caller.url}/api/v1/imports`, { method: "POST", headers, agent: false });
  sent.on("error", () => undefined).write("login\n");
  return sent;
}

test("a caller's fourth concurrent large upload is refused until the others are aborted", async () => {
  await using site = await startWithTwoAdministrators();
  const slow = [1, 2, 3, 4].map(() => beginUpload(site.boss));
  const status = await Promise.race(
    slow.map(
      (sent) => new Promise((resolve) => sent.on("response", ({ statusCode }) => resolve(statusCode))),
    ),
  );
  assert.equal(status, 503);
  const { json } = await ask(site.boss, "POST /imports", "login\nzoe\n");
  assert.equal(json.code, "uploads-busy");
  assert.match(JSON.stringify(json), /Too many files|Trop de fichiers/);
  await must(site.other, "POST /imports", "login\nyann\n");
  for (const sent of slow) sent.destroy();
  await untilEqual(
    "room for an upload",
    async () => (await ask(site.boss, "POST /imports", "login\nzoe\n")).status,
    200,
  );
});

test("no import is queued for approval while pending ones fill their disk quota", async () => {
  await using site = await startWithTwoAdministrators();
  await site.switchOnApprovals();
  const waiting = join(site.it.data, "approvals", "earlier.sealed");
  await mkdir(join(site.it.data, "approvals"), { recursive: true });
  await writeFile(waiting, "");
  await truncate(waiting, 256 * 1024 * 1024);
  const send = async () => (await ask(site.boss, "POST /imports", "login,credit\nrich,900\n")).json.code;
  assert.equal(await send(), "waiting-lists-full");
  await rm(waiting);
  assert.equal(await send(), "approval-needed");
});
