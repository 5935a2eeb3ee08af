// Tests that the credit in a list is booked as what it is (taken, offered or carried over), and undone likewise.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isMoneyRow } from "#domain/money/ledger.ts";
import { toWebhookEvent } from "#features/integrations/webhooks/events.ts";
import { type ServedBox, startTestApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";

const list = "login;credit\nlina;12,50";

/** Describes each money row by its webhook event, its contra account and its amount. */
const describeRows = ({ box }: ServedBox): string[] =>
  box.world.rows.filter(isMoneyRow).map((row) => {
    const { type, data } = toWebhookEvent(row) as { type: string; data: Record<string, unknown> };
    return [type, data["movement"], row.legs[1]?.account, data["amount"]].join(" ");
  });

for (const [query, booking, own] of [
  ["", "money.corrected correction adjustments", 125_000],
  ["?creditAs=carried-over", "money.corrected carry-over carried-over", 125_000],
  ["?creditAs=taken", "money.added top-up cash", 125_000],
  ["?creditAs=offered", "money.corrected grant grants", 0],
] as const)
  test(`an import${query} books ${booking} once, and its undo uses the same account`, async () => {
    await using it = await startTestApi();
    await must(it.web, "POST /users", { login: "lina" });
    const { id } = await must(it.web, `POST /imports${query}`, list);
    await must(it.web, "POST /imports?creditAs=taken", list);
    const lina = await must(it.web, "GET /users/lina");
    assert.deepEqual([lina.own, lina.balance], [own, 125_000]);
    assert.deepEqual(await must(it.web, `DELETE /imports/${id}`), { undone: 1, kept: 0 });
    assert.deepEqual(describeRows(it), [`${booking} 125000`, `${booking} -125000`]);
  });

test("a balance imported from a previous system is paid out to a user who leaves, but free credit is not", async () => {
  await using it = await startTestApi();
  await must(it.web, "POST /imports?creditAs=carried-over", list);
  await must(it.web, "POST /imports?creditAs=offered&same=2=", "login;credit\nnoe;3");
  assert.equal((await must(it.web, "GET /ledger/statements/lina")).rows[0].means, "carried-over");
  for (const login of ["lina", "noe"]) await must(it.web, `DELETE /users/${login}`);
  assert.equal((await must(it.web, "GET /pay-outs")).total, 125_000);
});

test("a negative balance is booked neither as free credit, nor for an account without a limit", async () => {
  await using it = await startTestApi();
  const debts = "login;credit;limited\nlina;-2;no\nnoe;3;yes";
  const offered = await must(it.web, "POST /imports/preview?creditAs=offered&same=3=", debts);
  assert.deepEqual([offered.added, offered.credit.after], [2, 30_000]);
  assert.match(offered.refused[0].why, /debt of lina is left out/);
  for (const query of ["creditAs=taken&creditUntil=2099-01-01", "creditAs=offered&creditUntil=2001-01-01"])
    assert.equal((await ask(it.web, `POST /imports?${query}`, debts)).json.code, "bad-input");
  const carried = await must(it.web, "POST /imports?creditAs=carried-over", debts);
  assert.deepEqual([carried.added, carried.credit.after], [2, 30_000]);
});

test("a synced user list remembers whether its credit is paid or free when a later upload does not say", async () => {
  await using it = await startTestApi();
  await must(it.web, "PUT /sources/pupils", { list: { file: "pupils.csv", creditAs: "taken" } });
  assert.equal((await must(it.web, "POST /sources/pupils/file", list)).list.creditAs, "taken");
  assert.equal(
    (await must(it.web, "POST /sources/new/file?creditAs=offered", list)).list.creditAs,
    "offered",
  );
});
