// Tests messages about a user's prints: they state the price or the missing credit, and never reach another
// user.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import type { User } from "#domain/people/user.ts";
import {
  requestApi,
  type ServedBox,
  signInBrowser,
  startFurnishedApi,
} from "#test/daemon/http/api-fixture.ts";

const by = { kind: "operator", name: "cli" } as const;
const annOf = ({ box }: ServedBox): UserId =>
  (box.deps.accounting.query({ name: "user-by-login", login: "ann" }) as User).id;
const stripIsolates = (text: string): string => text.replaceAll(/[\u2068\u2069]/g, "");

test("a user gets one dismissible message each for a print, low credit, and a forgotten or unreadable job", async () => {
  await using it = await startFurnishedApi();
  const events = { printed: "info", "credit-low": "confirm", expired: "info", refused: "info" } as const;
  it.box.world.must({ name: "set-notices", by, notices: { events, lowCredit: money(49_500) } });
  const ann = await signInBrowser(it, "ann");
  const ben = await signInBrowser(it, "ben");
  const job = it.box.hold("Essay \u202Efdp", annOf(it));
  const printed = await requestApi(ann, "POST", `/api/v1/me/jobs/${job.id}/release`, {
    body: { printer: "hall", shown: 1000 },
    headers: { "idempotency-key": "print-the-essay" },
  });
  assert.equal(printed.status, 200, printed.text);
  await new Promise(setImmediate);
  const forgotten = it.box.hold("Forgotten", annOf(it));
  it.box.world.must({
    name: "cancel-job",
    by: { kind: "box", name: "test" },
    job: forgotten.id,
    reason: "retention",
  });
  for (const [title, problem] of [
    ["Broken", "document-damaged"],
    ["Locked", "document-password-error"],
  ] as const) {
    const job = it.box.hold(title, annOf(it));
    const { facts: _facts, ...document } = job.document as NonNullable<typeof job.document>;
    it.box.world.must({ name: "describe-document", by, job: job.id, document: { ...document, problem } });
  }
  const messages = async (endpoint: typeof ann) =>
    (await requestApi(endpoint, "GET", "/api/v1/me/messages")).json.messages;
  const received: { id: string; notice: string; sentence: string }[] = await messages(ann);
  assert.deepEqual(
    received.map(({ notice, sentence }) => [notice, stripIsolates(sentence).slice(0, 46)]),
    [
      ["confirm", "Your credit went down to €4.90. Remember to ad"],
      ["info", "“Essay fdp” was printed at hall: 2 pages, €0.1"],
      ["info", "“Forgotten” expired. Send it again to print it"],
      ["info", "“Broken” can't be printed. This document is da"],
      ["info", "“Locked” has a password. Type it on your page "],
    ],
  );
  assert.deepEqual(await messages(ben), []);
  assert.equal(
    (await requestApi(ben, "DELETE", `/api/v1/me/messages/${encodeURIComponent(received[0]?.id ?? "")}`))
      .status,
    200,
  );
  assert.equal((await messages(ann)).length, 5, "nobody else's to confirm");
  for (const { id } of received)
    await requestApi(ann, "DELETE", `/api/v1/me/messages/${encodeURIComponent(id)}`);
  assert.deepEqual(await messages(ann), []);
});

test("the request for a document's password goes with its job", async () => {
  await using it = await startFurnishedApi();
  const ann = await signInBrowser(it, "ann");
  it.box.world.must({ name: "choose-notice", by, user: annOf(it), event: "refused", notice: "info" });
  const job = it.box.hold("Locked", annOf(it));
  const { facts: _facts, ...rest } = job.document as NonNullable<typeof job.document>;
  const document = { ...rest, problem: "document-password-error" } as const;
  const count = async () => (await requestApi(ann, "GET", "/api/v1/me/messages")).json.messages.length;
  it.box.world.must({ name: "describe-document", by, job: job.id, document });
  assert.equal(await count(), 1);
  const owner = { kind: "user", name: "ann" } as const;
  it.box.world.must({ name: "cancel-job", by: owner, job: job.id, reason: "opened with its password" });
  assert.equal(await count(), 0);
});

test("notification preferences follow the site's default unless the user overrides them", async () => {
  await using it = await startFurnishedApi();
  it.box.world.must({
    name: "set-notices",
    by,
    notices: { events: { printed: "info" }, lowCredit: money(0) },
  });
  const ann = await signInBrowser(it, "ann");
  const choose = async (notice: string) =>
    (await requestApi(ann, "PUT", "/api/v1/me/notices", { body: { event: "printed", notice } })).json
      .events[0];
  assert.deepEqual(await choose("confirm"), {
    event: "printed",
    notice: "confirm",
    usual: "info",
    own: true,
    mail: false,
  });
  assert.deepEqual(await choose("usual"), {
    event: "printed",
    notice: "info",
    usual: "info",
    own: false,
    mail: false,
  });
  assert.equal(
    (await requestApi(ann, "PUT", "/api/v1/me/notices", { body: { event: "rain", notice: "info" } })).json
      .code,
    "bad-input",
  );
});
