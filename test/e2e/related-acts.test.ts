// Tests that everyday tasks can be begun at the tab where a newcomer looks for them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { say } from "../../daemon/words/index.ts";
import { needs } from "../setup/tools.ts";
import { browserTestMs as timeout } from "./browser.ts";
import { openConsole } from "./console.ts";
import { shareHall } from "./hall.ts";

const skip = needs("window");
const shared = shareHall();

test("an administrator gives a role from Security, and opens a grant's account from Budgets", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await shared();
  await box.client.call("POST /api/v1/users", { body: { login: "yvonne", name: "Yvonne Roy" } });
  const { page, picture } = await openConsole(t, box, {}, "/admin/security");
  await page.getByRole("link", { name: say("fr", "find.act.role") }).click();
  await page.locator("[role=dialog] input:focus").fill("yvo");
  await page.getByRole("combobox", { name: say("fr", "find.who") }).press("Enter");
  await page.getByRole("checkbox", { name: say("fr", "roles.cashier") }).waitFor();

  await page.goto(new URL("/admin/budgets?add=1", box.ready.http).href);
  await page.getByRole("combobox", { name: say("fr", "budget.open.for") }).fill("Erasmus");
  await page.getByRole("button", { name: say("fr", "budget.open.new", { name: "Erasmus" }) }).click();
  await page.getByRole("button", { name: say("fr", "budget.open.go") }).click();
  await page.getByText(say("fr", "budget.empty"), { exact: true }).waitFor();
  await picture("new-budget");
  const { budgets } = await box.client.call("GET /api/v1/budgets", { query: {} });
  assert.deepEqual(
    budgets.map(({ purse }) => purse),
    ["activity:Erasmus"],
  );
});

test("Enter chooses nobody while several people match what was typed", { skip, timeout }, async (t) => {
  const { box } = await shared();
  for (const login of ["zoe.blanc", "zoe.noir"])
    await box.client.call("POST /api/v1/users", { body: { login, name: login } });
  const { page } = await openConsole(t, box, {}, "/admin/security");
  await page.getByRole("link", { name: say("fr", "find.act.role") }).click();
  const field = page.getByRole("combobox", { name: say("fr", "find.who") });
  await field.fill("zoe");
  await field.press("Enter");
  await page.getByRole("option", { name: "zoe.noir" }).click();
  await page.getByRole("checkbox", { name: say("fr", "roles.cashier") }).waitFor();
  assert.match(page.url(), /zoe\.noir/);
});
