// Tests what each role reads first on the console's home page, and the offer that follows a second activity.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import {
  openBrowser,
  openWindow,
  password,
  signInDirectly,
  browserTestMs as timeout,
} from "../support/browser/browser.ts";
import { addAdministrator, openConsole } from "../support/browser/console.ts";
import { shareHall } from "../support/hall.ts";

const skip = needs("window");
const shared = shareHall();

async function call(route: string, body?: object) {
  const { box } = await shared();
  return mustRequest({ socketPath: `${box.data}/quoin.sock` }, route, body);
}

test("the console says who is not asked which activity pays, and one click has them asked", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await shared();
  for (const login of ["ann", "ben", "cy"]) await call("POST users", { login, activities: ["choir"] });
  const change = ["user", "change", "ann", "--activities", "choir,chess", "--data", box.data];
  assert.match((await runQuoinInProcess(change)).stdout, /ann --asks-activity/);
  const ben = await call("GET users/ben");
  const join = { users: [ben.id], what: { act: "join", kind: "activity", unit: "chess" } };
  assert.match(
    (await call("POST users/acts/preview", join)).changed[0].sentence,
    /not be asked|demandera pas/,
  );
  await call("POST users/acts", join);
  assert.equal((await call("GET users/ben")).activityUnasked, true);
  assert.match(JSON.stringify(await call("GET findings")), /activity-unasked/);

  const { page, picture } = await openConsole(t, box, {}, "/admin/activities");
  const offer = page.getByText("On ne demande pas à 2 personnes quelle activité paie");
  await offer.waitFor();
  await picture("activity-offer");
  await page.getByRole("button", { name: say("fr", "activity.ask") }).click();
  await page.getByText(say("fr", "activity.asked", { n: 2 })).waitFor();
  await offer.waitFor({ state: "detached" });
  assert.equal((await call("GET users/ben")).asksActivity, true);
  assert.equal((await call("GET users/cy")).asksActivity, undefined);

  // The offer also stands wherever a second activity is given: to one person, to many, and by a list.
  await call("PATCH users/cy", { activities: ["choir", "chess"] });
  for (const path of ["accounts", "activities/chess?tab=members", "sources", "accounts/cy?tab=settings"]) {
    await page.goto(new URL(`/admin/${path}`, box.ready.http).href);
    await page.getByRole("button", { name: say("fr", "activity.ask") }).waitFor();
  }
  await page.getByRole("button", { name: say("fr", "activity.ask") }).click();
  await page.getByText(say("fr", "activity.asked", { n: 1 })).waitFor();
  assert.equal((await call("GET users/cy")).asksActivity, true);
});

test("the home page answers the question of each of the reader's roles", { skip, timeout }, async (t) => {
  const { box } = await shared();
  await addAdministrator(box);
  await call("POST users", { login: "dora" });
  await call("PUT users/dora/password", { password });
  for (const name of ["Arts", "Maths"]) {
    await call(`PUT departments/${name}`, {});
    await call(`PATCH budgets/department/${name}`, { pays: true });
  }
  await call("POST budgets/department/Maths/allocations", { amount: 200_000, reason: "Year" });
  await call("PUT tills/desk", { title: "Accueil" });
  await call("POST tills/desk/opening", { float: 100_000 });
  await call("POST tills/desk/count", { cash: 95_000 });
  const window = await openWindow(t, await openBrowser(t));
  const { page } = window;
  const expectHome = async (roles: string[], ...sentences: string[]): Promise<void> => {
    await call("PATCH users/dora", { roles });
    await signInDirectly(window, box, "dora");
    await page.goto(`${box.ready.http}/admin`);
    for (const sentence of sentences) await page.getByText(sentence).first().waitFor();
  };

  await expectHome(["department-head"], "Vous ne dirigez aucun département");
  assert.equal(await page.getByText("0,00").count(), 0);
  await call("PUT departments/Maths", { manager: "dora" });
  await expectHome(["department-head"], "« Maths » peut encore payer", "20,00 €", "Encore incertain");
  assert.equal(await page.getByText("Arts").count(), 0);
  await expectHome(
    ["director", "auditor", "cashier"],
    "« Arts » est vide",
    "Comptes en ordre",
    "Voir le comptage",
    "Dernières modifications",
    "Mois par mois",
    "En cours",
    say("fr", "till.float"),
    "Encore incertain",
  );
  await window.picture("home-several-roles", true);
  await window.assertAccessible();
});
