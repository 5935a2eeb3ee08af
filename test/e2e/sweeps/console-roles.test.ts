// Signs in to the console with each lesser role, follows its links and uses its search. The console must ask
// for nothing that the role may not see.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import { systemClock } from "../../../daemon/runtime/clock.ts";
import { say } from "../../../daemon/words/index.ts";
import { mustRequest } from "../../daemon/http/lesser-roles/school.ts";
import { openSchool } from "../../manual/school.ts";
import { needs } from "../../setup/tools.ts";
import { until } from "../box-process.ts";
import { openBrowser, openWindow, password, signInDirectly } from "../browser.ts";
// biome-ignore lint/correctness/useImportExtensions: what runs in a page is JavaScript, its types beside it
import { goTo, linkedPages } from "../in-page.mjs";

const scope = { sites: ["north"] };
const staff = {
  technician: { roles: ["technician"] },
  cashier: { roles: ["cashier"] },
  operator: { roles: ["operator"] },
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
/** Longer than the pages wait after a keystroke before they ask the box. */
const quietMs = 200;

/** Reduces an address to its kind of page, so that one record of each list is opened, with each of its tabs. */
function kindOf(address: string): string {
  const [path = "", search] = address.split("?");
  const query = new URLSearchParams(search);
  const record = /(?<=^\/admin\/(?:accounts|groups|departments|activities|sites|printers|budgets)\/).+/;
  return [path.replace(record, ""), query.get("tab"), query.has("open")].join(" ");
}

/** Collects a page's forbidden requests. `settle` waits until the page asks for nothing more. */
function watchRequests(page: Page) {
  const forbidden = new Set<string>();
  const pending = new Set<unknown>();
  let count = 0;
  page.on("request", (request) => {
    pending.add(request);
    count += 1;
  });
  page.on("requestfailed", (request) => pending.delete(request));
  page.on("response", (response) => {
    pending.delete(response.request());
    if (response.status() === 403)
      forbidden.add(`${page.url()} asks for ${response.url()}`.replaceAll(new URL(page.url()).origin, ""));
  });
  const settle = () =>
    until("the page's requests", async () => {
      const [before, wasIdle] = [count, pending.size === 0];
      await systemClock.sleep(quietMs);
      await page.evaluate("new Promise(requestAnimationFrame)");
      return (wasIdle && count === before) || undefined;
    });
  return { forbidden, settle };
}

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
    await t.test(`the console makes no forbidden request for ${login}`, async (visit) => {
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
      const addresses = new Map([[kindOf("/admin"), "/admin"]]);
      for (const address of addresses.values()) {
        await page.evaluate(goTo, address);
        await settle();
        for (const link of await page.evaluate(linkedPages))
          if (link.startsWith("/admin") && !addresses.has(kindOf(link))) addresses.set(kindOf(link), link);
      }
      visit.diagnostic(`${addresses.size} pages`);
      assert.ok(addresses.size > 1, "the menu leads to other pages");
      assert.deepEqual([...forbidden], []);
      await page.evaluate('fetch("/api/v1/settings").then(({ status }) => status)');
      await settle();
      assert.equal(forbidden.size, 1, "a forbidden request is noticed");
      await page.close();
    });
});
