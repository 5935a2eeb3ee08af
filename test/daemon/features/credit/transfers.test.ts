// Tests that the giver of credit sees the receiver's name first, and that the receiver is told.
import assert from "node:assert/strict";
import { test } from "node:test";
import { signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { ask, must } from "#test/daemon/http/safeguards-fixture.ts";

test("a giver is shown the name for an exact login, of at most twenty people in a quarter of an hour", async () => {
  await using it = await startFurnishedApi();
  const hugo = await signInBrowser(it, "hugo");
  const lookUp = async (to: string) => (await ask(hugo, "POST /me/transfers/receiver", { to })).json;
  assert.equal((await lookUp("ann")).code, "transfers-off");
  await must(it.web, "PUT /transfers", { open: true });
  assert.deepEqual(await lookUp("Ann"), { login: "ann", name: "Ann Martin" });
  assert.deepEqual([(await lookUp("an")).code, (await lookUp("hugo")).code], ["no-such-thing", "bad-input"]);
  const codes = [];
  for (let n = 0; n < 20; n++) {
    await must(it.web, "POST /users", { login: `pupil${n}` });
    codes.push((await lookUp(`pupil${n}`)).code);
  }
  assert.deepEqual(codes, [...Array(19).fill(undefined), "locked"]);
  assert.equal((await lookUp("ann")).name, "Ann Martin");
});

test("the receiver is told who gave how much, in one message for each giver until it is read", async () => {
  await using it = await startFurnishedApi();
  const [ann, hugo] = [await signInBrowser(it, "ann"), await signInBrowser(it, "hugo")];
  await must(it.web, "PUT /transfers", { open: true });
  const give = (amount: number, key?: string) => ask(ann, "POST /me/transfers", { to: "hugo", amount }, key);
  const read = async (): Promise<{ id: string; sentence: string }[]> =>
    (await must(hugo, "GET /me/messages")).messages;
  for (const key of ["first-gift", "first-gift", "second-gift"]) await give(10_000, key);
  assert.equal((await give(90_000)).json.code, "bad-input");
  const [message, ...others] = await read();
  assert.deepEqual([message?.sentence, others], ["Ann Martin gave you €2.00 of credit.", []]);
  await must(hugo, `DELETE /me/messages/${encodeURIComponent(message?.id ?? "")}`);
  await give(5_000);
  assert.equal((await read())[0]?.sentence, "Ann Martin gave you €0.50 of credit.");
});
