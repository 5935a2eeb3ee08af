// Tests scan destinations. A stored password is sent only to the file server that it was entered for, and a
// scan that arrives by mail is accepted only once.
import assert from "node:assert/strict";
import { test } from "node:test";
import { refuse } from "../../../../daemon/domain/refusal.ts";
import type { Scanner } from "../../../../daemon/domain/jobs/scan.ts";
import type { ReceivedMail } from "../../../../daemon/runtime/mail/received/received-mail.ts";
import { takeMailedScans } from "../../../../daemon/features/scans/mail-scans.ts";
import type { BoxParts } from "../../../fakes/api-parts.ts";
import { partial } from "../../../fakes/partial.ts";
import { requestApi, startFurnishedApi } from "../../http/api-fixture.ts";

test("a stored password is never sent to a different file server", async () => {
  await using it = await startFurnishedApi();
  const put = (folder: object) => requestApi(it.web, "PUT", "/api/v1/scanning", { body: { folder } });
  assert.equal((await put({ path: "//files/scans/{login}", user: "scan", password: "secret" })).status, 200);
  assert.equal((await put({ path: "//files/other/{login}" })).json.folder.password, true);
  assert.equal((await put({ path: "//elsewhere/scans" })).status, 400);
  assert.equal((await put({ path: "//files:1445/scans" })).status, 400);
  assert.equal((await put({ path: "//elsewhere/scans", password: "another" })).status, 200);
});

test("if one scan in a mail exceeds the storage space, none is kept, so that the mail can be retried", async () => {
  const there = new Set<string>();
  let isFull = true;
  const scans = {
    take: async ({ name }: { name: string }) => {
      if (isFull && name === "b") return refuse("spool-full");
      there.add(name);
      return { id: name };
    },
    remove: async (id: string) => void there.delete(id),
  };
  const deps = { scans, log: { warn: () => undefined } } as unknown as BoxParts;
  const mail = partial<ReceivedMail>({
    unread: [],
    documents: ["a", "b"].map((title) => partial({ title, content: Buffer.from(title) })),
  });
  assert.equal(await takeMailedScans(deps, mail, { name: "copier" } as Scanner), "later");
  assert.deepEqual([...there], []);
  isFull = false;
  assert.equal(await takeMailedScans(deps, mail, { name: "copier" } as Scanner), "done");
  assert.deepEqual([...there], ["a", "b"]);
});
