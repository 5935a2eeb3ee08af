// Tests the suspense account over the command line: its list, its finding, and the clearing of a row.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ReservationId, revenueAccount, rowId, suspenseAccount } from "#domain/ids.ts";
import { money } from "#domain/money/money.ts";
import { contraLeg } from "#state/decide/money/legs.ts";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { must } from "#test/daemon/http/safeguards-fixture.ts";
import { byBox as by } from "#test/daemon/state/school.ts";

test("a print in suspense is a finding until it is charged, to today's payer if its row names none", async () => {
  await using it = await startFurnishedApi();
  const quoin = (...words: string[]) => runQuoinInProcess([...words, "--data", it.data]);
  await signInBrowser(it, "ann");
  const { id: user } = await must(it.socket, "PATCH /users/ann", { department: "Lettres" });
  await must(it.socket, "PATCH /budgets/department/Lettres", { pays: true });
  const job = it.box.hold("Essay", user).id;
  const reservation = `${job}.attic.1.1` as ReservationId;
  const id = rowId(`settle.${reservation}`, 0);
  const legs = [contraLeg(suspenseAccount, money(5_000)), contraLeg(revenueAccount, money(-5_000))];
  const row = { id, at: it.box.world.now, by, box: by.name, legs, user, login: "ann", job, reservation };
  it.box.world.apply(new Map([[`/k/row/${id}`, { ...row, kind: "charge", suspense: "release-over" }]]));
  assert.match(
    (await quoin("ledger", "suspense")).stdout,
    /ann +Lettres .*€0\.50 +Print reported[\s\S]*1 entry/,
  );
  assert.match((await quoin("doctor")).stdout, /booked to nobody: €0\.50/);

  const clear = (how: string) => quoin("ledger", "clear", id, how, "--reason", "checked");
  for (const _ of [1, 2]) assert.match((await clear("payer")).stdout, /is cleared/);
  assert.match((await clear("written-off")).stderr, /isn't in suspense/);
  assert.equal((await must(it.socket, "GET /budgets/department/Lettres")).balance, -5_000);
  assert.match((await quoin("ledger", "suspense")).stdout, /Nothing is in suspense/);
  assert.doesNotMatch((await quoin("doctor")).stdout, /booked to nobody/);
});
