// Tests what `quoin sources` says of a reading.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Client } from "#cli/client.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";

test("a reading's preview says what closed accounts lose, only if somebody would leave", async (t) => {
  const none = { n: 0, names: [] as string[] };
  const view = { read: 3, added: none, changed: none, left: none, asks: false, refused: [] };
  t.mock.method(Client.prototype, "call", async () => view);
  const preview = async (): Promise<string> =>
    (await runQuoinInProcess(["sources", "run", "staff", "--dry-run"])).stdout;
  assert.doesNotMatch(await preview(), /Closed accounts/);
  view.left = { n: 1, names: ["Kim Room"] };
  assert.match(await preview(), /- Kim Room\nClosed accounts lose their waiting documents and roles/);
});
