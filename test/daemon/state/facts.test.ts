// Tests what a box tells the followers of its state, such as a terminal's open list.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { BoxAccounting } from "#accounting.ts";
import { followProjection } from "#cluster/index.ts";
import { testStart } from "#test/fakes/clock.ts";
import { until } from "#test/runner/deadline.ts";
import { openBooksFixture } from "../books/books-fixture.ts";

test("a box that sees no ledger rows still reports a new quota and new credit", async (t) => {
  const directory = mkdtempSync(join(tmpdir(), "quoin-facts-"));
  const { store, accounting: voter, topUp, close } = await openBooksFixture(directory);
  const replica = followProjection({ store, projection: store.projection });
  const follow = replica.follow.bind(replica);
  replica.follow = (listener) =>
    follow(({ revision, changes }) =>
      listener({ revision, changes: changes.filter(({ key }) => key.startsWith("/q/")) }),
    );
  const observer = new BoxAccounting({ now: () => testStart, store, replica, propose: () => assert.fail() });
  t.after(async () => {
    observer.close();
    await replica.close();
    await close();
    rmSync(directory, { recursive: true });
  });
  const kinds: string[] = [];
  observer.follow(({ kind }) => kinds.push(kind));
  await voter.execute({
    name: "set-quota",
    by: { kind: "operator", name: "cli" },
    quota: { owner: { kind: "group", name: "pupils" }, limits: { pages: 10 }, span: "month", zone: "UTC" },
  });
  await topUp("cash", 500);
  await until("both changes", async () => kinds[1]);
  assert.deepEqual(kinds, ["limits", "limits"]);
});
