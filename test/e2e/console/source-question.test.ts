// Tests the question "Is it the same?" in the console, and the renaming of a department and a group by hand.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type LdapScript,
  type ScriptedEntry,
  startScriptedLdap,
} from "#test/fakes/directories/scripted-ldap.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { followToMainBox } from "../support/browser/console.ts";
import { moveTo, shareConsole } from "../support/browser/shared-console.ts";
import { fetchUser, shareHall } from "../support/hall.ts";

const shared = shareHall();
const consoleOn = shareConsole(shared);
const skip = needs("window");

const listStaff = (departmentNumber: string, idOfZoe: string): ScriptedEntry[] => [
  ...["marc", "sophie"].map((uid) => ({ dn: `uid=${uid}`, entryUUID: uid, uid, departmentNumber })),
  { dn: "uid=zoe", entryUUID: idOfZoe, uid: "zoe", displayName: "Zoé Dorval" },
];

test("a directory's questions come one after the other, and the lines follow the chosen answer", {
  skip,
  timeout,
}, async () => {
  const { box } = await shared();
  const script: LdapScript = { pages: [listStaff("Scolarité", "old")] };
  using server = await startScriptedLdap(script);
  await box.client.call("PUT /api/v1/sources/{source}", {
    params: { source: "univ" },
    body: {
      title: "ldap.valcreuse.example",
      directory: { address: server.address, startTls: false, base: "dc=univ", preset: "openldap" },
    },
  });
  await box.quoin("sources", "run", "univ");
  const params = { kind: "department", name: "Scolarité" } as const;
  await box.client.call("PATCH /api/v1/budgets/{kind}/{name}", { params, body: { pays: true } });
  await box.client.call("POST /api/v1/budgets/{kind}/{name}/allocations", {
    params,
    body: { amount: 200_000, reason: "year" },
    once: "first-allocation",
  });
  const { id } = await fetchUser(box, "zoe");
  script.pages = [listStaff("Service des études", "new")];
  await box.quoin("sources", "run", "univ");

  const { page, picture, assertAccessible } = await consoleOn("/admin/sources?open=univ");
  const main = await followToMainBox(page, box);
  const pictures = async (name: string): Promise<void> => {
    await picture(name);
    await page.setViewportSize(sizes.phone);
    await picture(`${name}-phone`);
    await page.setViewportSize(sizes.desk);
  };
  const press = (name: string): Promise<void> => page.getByRole("button", { name }).click();
  const panel = page.getByRole("region", { name: "Ce que cela change" });
  await panel.getByText("Scolarité → Service des études").waitFor();
  await pictures("source-question");
  await assertAccessible();
  await panel.getByRole("radio", { name: /^Non/ }).click();
  await panel.getByText("2 personnes changent de département").waitFor();
  await panel.getByText(/Le budget Scolarité ne pourrait plus dépenser/).waitFor();
  await pictures("source-question-no");

  await press("Plus tard");
  await panel.getByRole("radio", { name: /^Non, c.est quelqu/ }).click();
  await panel.getByText("1 personne arrive").waitFor();
  await pictures("source-question-person");
  await press("Plus tard");
  await press("Répondre aux 2 questions");
  await press("Renommer le département");
  const samePerson = panel.getByRole("radio", { name: /^Oui, c.est la même personne.*définitif/ });
  await samePerson.waitFor();
  assert.equal(await panel.getByRole("radio", { checked: true }).count(), 0);
  await samePerson.click();
  await press("Garder un seul compte");
  await page.getByRole("dialog").getByText("À jour", { exact: true }).waitFor();
  const unit = await main.client.call("GET /api/v1/departments/{name}", { params: { name: params.name } });
  assert.deepEqual([unit.title, (await fetchUser(main, "zoe")).id], ["Service des études", id]);
});

test("an operator renames a department and a group by hand", { skip, timeout }, async () => {
  const { box } = await shared();
  const { page } = await consoleOn("/admin/accounts");
  const params = { name: "Arts" };
  for (const kind of ["departments", "groups"] as const) {
    await box.client.call(`PUT /api/v1/${kind}/{name}`, { params, body: {} });
    await moveTo(page, `/admin/${kind}/Arts`);
    await page.getByRole("button", { name: /^Modifier\W+Nom affiché/ }).click();
    await page.getByRole("textbox", { name: "Nom affiché" }).fill("Beaux-arts");
    await page.getByRole("button", { name: "Enregistrer" }).click();
    await page.getByRole("button", { name: "Renommer", exact: true }).click();
    const fetchTitle = async () => (await box.client.call(`GET /api/v1/${kind}/{name}`, { params })).title;
    await untilEqual("the new name", fetchTitle, "Beaux-arts");
  }
});
