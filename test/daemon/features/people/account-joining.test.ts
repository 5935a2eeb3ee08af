// Tests the joining of an account in which more documents wait than one transaction of the store can move.
import assert from "node:assert/strict";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import type { PrinterName, UserId } from "#domain/ids.ts";
import { isRefusal } from "#domain/refusal.ts";
import { joinAccounts } from "#features/people/account-joining.ts";
import type { Command } from "#state/commands.ts";
import { ann, openBooksFixture } from "#test/daemon/books/books-fixture.ts";
import { buildDocumentFacts, operator as by, byBox, jobOf, pages } from "#test/daemon/state/school.ts";

test("an account with 600 waiting documents is joined, and all of them go with it", async () => {
  await using folder = await mkdtempDisposable(join(tmpdir(), "quoin-joining-"));
  const { accounting, close } = await openBooksFixture(folder.path, undefined, { findsReferences: true });
  await using _open = { [Symbol.asyncDispose]: close };
  const must = async (command: Command) => assert.equal(isRefusal(await accounting.execute(command)), false);
  const [into, printer] = ["u-twin" as UserId, "hall" as PrinterName];
  await must({ name: "add-user", by, user: into, login: "twin", displayName: "Ann", limited: true });
  await must({ name: "set-printer", by, printer, uri: "folder:/srv/hall" });
  const queue = { name: pages, mode: "pull", printers: [printer] } as const;
  await must({ name: "set-queue", by, queue, makeDefault: true });
  const jobs = Array.from({ length: 600 }, (_, n) => jobOf(`j${n + 1}`, buildDocumentFacts(1), "named", ann));
  await Promise.all(jobs.map((job) => must({ name: "accept-job", by: byBox, job })));
  assert.partialDeepStrictEqual(await joinAccounts(accounting, { by, from: ann, into }), {
    joinedFrom: [ann],
  });
  assert.deepEqual(
    [ann, into].map((user) => accounting.query({ name: "jobs", user }).length),
    [0, 600],
  );
});
