// Tests unlocking a password-protected PDF. With the right password, its pages are counted and it becomes an
// ordinary PDF. No inspector process keeps the password.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { isRefusal } from "#domain/refusal.ts";
import { createInspection } from "#printing/documents/inspect/inspector-pool.ts";
import { systemClock } from "#runtime/clock.ts";
import { fixture } from "#test/fixtures/make.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { quietLog } from "./inspection-fixture.ts";

const inspection = createInspection({ clock: systemClock, log: quietLog, settings: { idleMs: 50 } });
after(() => inspection.close());

async function* asSingleChunk(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

const unlockFixture = async (name: string, password: string) => {
  const bytes = readFileSync((await fixture(name)).path);
  return inspection.unlock(() => asSingleChunk(bytes), bytes.length, password);
};

for (const name of ["user-aes256.pdf", "user-aes128.pdf", "user-rc4-40.pdf"]) {
  test(`${name} opens only with its exact password`, async () => {
    assert.deepEqual(await unlockFixture(name, "Secret"), { refused: "document-password-error" });
    const open = await unlockFixture(name, "secret");
    assert.ok(!isRefusal(open));
    assert.deepEqual(
      open.facts.pages.map(({ color }) => color),
      [false, true, false],
    );
    const bytes = open.pdf.slice(0, open.pdf.length);
    open.pdf.close();
    const again = await inspection.inspect("application/pdf", () => asSingleChunk(bytes), bytes.length);
    assert.ok(!isRefusal(again) && again.pages.length === 3, "it needs none any more");
  });
}

test("a document analysis process that received a password exits after that document", async () => {
  await inspection.idle();
  const open = await unlockFixture("user-aes256.pdf", "secret");
  assert.ok(!isRefusal(open));
  open.pdf.close();
  await untilEqual("the inspectors to end", () => inspection.inspectors().length, 0);
});
