// Signs in to the console with each lesser role, follows its links, opens its forms and uses its search. The console
// must neither ask for nor link to anything that the role may not see.
import assert from "node:assert/strict";
import { test } from "node:test";
import { mustRequest } from "#test/daemon/http/lesser-roles/school.ts";
import { openSchool } from "#test/manual/school.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { openBrowser, openWindow, password, signInDirectly } from "../support/browser/browser.ts";
import { pressButtons, refuseChanges, walkPages, watchRequests } from "../support/browser/page-walk.ts";

const scope = { sites: ["north"] };
const staff = {
  technician: { roles: ["technician"] },
  cashier: { roles: ["cashier"] },
  operator: { roles: ["operator"] },
  secretary: { roles: ["secretary"] },
  auditor: { roles: ["auditor"] },
  director: { roles: ["director"] },
  head: { roles: ["department-head"], scope },
  "site-administrator": { roles: ["administrator"], scope },
  "department-administrator": { roles: ["administrator"], scope: { departments: ["maths"] } },
  "site-technician": { roles: ["technician"], scope },
  "site-cashier": { roles: ["cashier"], scope },
  "site-operator": { roles: ["operator"], scope },
  "site-auditor": { roles: ["auditor"], scope },
};
const commands = (["top-up", "grant", "release", "delete", "why"] as const).map((act) =>
  say("fr", `admin.find.${act}.example`),
);
/** Every table has these buttons, which open no form. */
const tableTools = [say("fr", "table.columns"), say("fr", "table.csv")];

test("the console makes no request that the signed-in role may not make", {
  skip: needs("chromium-headless-shell"),
  timeout: 3_600_000,
}, async (t) => {
  const [browser, { box }] = await Promise.all([openBrowser(t), openSchool(t)]);
  const call = (route: string, body?: object) =>
    mustRequest({ socketPath: `${box.data}/quoin.sock` }, route, body);
  await call("PUT sites/north", {});
  await call("PATCH users/amelie", { site: "north", department: "maths" });
  for (const { name, uri } of (await call("GET printers")).printers)
    await call(`PUT printers/${name}`, { uri, site: "north" });
  for (const [login, rights] of Object.entries(staff))
    await t.test(
      `the console makes no forbidden request for ${login}`,
      { timeout: 900_000 },
      async (visit) => {
        await call("POST users", { login });
        await call(`PUT users/${login}/password`, { password });
        await call(`PATCH users/${login}`, rights);
        const window = await openWindow(visit, browser);
        const { page } = window;
        const { forbidden, settle } = watchRequests(page);
        await signInDirectly(window, box, login);
        await page.goto(`${box.ready.http}/admin`);
        for (const text of ["hall", "badge amelie", ...commands, ""]) {
          await page.getByLabel(say("fr", "admin.find"), { exact: true }).first().fill(text);
          await settle();
        }
        await page.keyboard.press("Escape");
        const addresses: string[] = [];
        const deadEnds: string[] = [];
        // The tabs of a record share most of their buttons.
        const pressedByPath = new Map<string, string[]>();
        await refuseChanges(page);
        for await (const address of walkPages(page, ["/admin"], settle)) {
          addresses.push(address);
          if (await page.getByText(say("fr", "admin.nowhere.title")).isVisible()) deadEnds.push(address);
          const { pathname } = new URL(page.url());
          const pressed = pressedByPath.get(pathname) ?? [...tableTools];
          pressedByPath.set(pathname, pressed);
          await pressButtons(page, address, settle, pressed);
        }
        const labels = new Set([...pressedByPath.values()].flat());
        visit.diagnostic(`${addresses.length} pages, ${labels.size} buttons`);
        assert.ok(labels.size > tableTools.length, "the pages have buttons");
        assert.ok(addresses.length > 1, "the menu leads to other pages");
        assert.deepEqual([...forbidden, ...deadEnds], []);
        await page.evaluate('fetch("/api/v1/settings").then(({ status }) => status)');
        await settle();
        assert.equal(forbidden.size, 1, "a forbidden request is noticed");
        await page.close();
      },
    );
});
