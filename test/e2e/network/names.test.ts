// Tests that records which hold only a login are shown with the person's name, but not after an erasure, to a
// later holder of the login, or beyond an operator's scope.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ApiBrowser } from "../support/browser/api-browser.ts";
import { password } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

test("people who made a change or a credit transfer are shown by name, unless erased or outside the viewer's scope", async (t) => {
  const { box } = await startHall(t);
  const signIn = async (login: string, name: string, change: object) => {
    const params = { login };
    await box.client.call("POST /api/v1/users", { body: { login, name, limited: true } });
    await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
    await box.client.call("PATCH /api/v1/users/{login}", { params, body: change });
    const browser = new ApiBrowser(box);
    await browser.signIn(login);
    return async (method: string, path: string, body?: object) => {
      const { status, json } = await browser.send(method, path, body);
      assert.equal(status, 200, `${path}: ${JSON.stringify(json)}`);
      return json;
    };
  };
  await box.quoin("user", "change", "amelie", "--department", "Maths");
  const odile = await signIn("odile", "Odile Marchand", { roles: ["administrator"] });
  const boss = await signIn("boss", "Bernard Roy", { roles: ["administrator"] });
  const scope = { sites: [], departments: ["Maths"] };
  const auditor = await signIn("aude", "Aude Vidal", { roles: ["auditor"], scope });
  await odile("PUT", "transfers", { open: true });
  await odile("POST", "users/odile/top-ups", { amount: 10_000, reason: "cash" });
  assert.equal((await odile("POST", "me/transfers", { to: "amelie", amount: 10_000 })).toName, "Amélie");
  await odile("POST", "users/amelie/top-ups", { amount: 20_000, reason: "cash" });
  await odile("PUT", "rules", { rules: [], version: 0 });
  await odile("PATCH", "settings", { values: { "spool.holdHours": "30" } });
  const readAll = async (reader: typeof odile, more: readonly string[] = []): Promise<string[]> =>
    Promise.all(
      ["ledger/statements/amelie", "ledger/entries", "audit/changes", ...more].map(async (path) =>
        JSON.stringify(await reader("GET", path)),
      ),
    );
  const more = ["rules", "settings", "audit/sign-ins"];

  const [topUp, transfer] = (await boss("GET", "ledger/statements/amelie")).rows;
  assert.deepEqual([topUp.by, topUp.byName], ["odile", "Odile Marchand"]);
  assert.deepEqual([transfer.reason, transfer.transferNames], ["odile → amelie", "Odile Marchand → Amélie"]);
  const { entries } = await boss("GET", "audit/changes?about=amelie");
  assert.match(entries[0].sentence, /^Odile Marchand .*Amélie /);
  assert.deepEqual([entries[0].by, entries[0].about], ["odile", "amelie"]);
  for (const answer of await readAll(boss, more)) assert.match(answer, /Odile Marchand/);

  for (const answer of await readAll(auditor)) {
    assert.match(answer, /odile/);
    assert.doesNotMatch(answer, /Marchand/);
  }

  await box.quoin("privacy", "erase", "odile", "--yes");
  await box.client.call("POST /api/v1/users", { body: { login: "odile", name: "Odile Nouvelle" } });
  for (const answer of await readAll(boss, more))
    assert.doesNotMatch(
      answer.replace(/added Odile Nouvelle|ajouté Odile Nouvelle/, ""),
      /Marchand|Nouvelle/,
    );
});
