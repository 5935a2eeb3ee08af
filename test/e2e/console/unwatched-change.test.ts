// Tests the task that the console's home page shows after a script or a directory has harmed somebody.
import assert from "node:assert/strict";
import { test } from "node:test";
import { quietMs } from "#features/home/change-watcher.ts";
import type { InboxView } from "#features/home/service.ts";
import { cookieOf, requestApi } from "#test/daemon/http/api-fixture.ts";
import { passDeviceTime } from "#test/fakes/device-time.ts";
import { untilEqual } from "#test/runner/deadline.ts";
import { until } from "../support/box-process.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { addAdministrator, openConsole, password } from "../support/browser/console.ts";
import { startHall } from "../support/hall.ts";

test("a script raises a price, and an administrator reads who pays more and dismisses the task", {
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await passDeviceTime(quietMs + 1_000);
  const params = { price: "default" };
  await box.client.call("PUT /api/v1/prices/{price}", { params, body: { mono: 9_000 } });
  await passDeviceTime(quietMs + 1_000);

  const { page, picture, assertAccessible } = await openConsole(t, box);
  const task = page.getByRole("listitem").filter({ hasText: "Modifié par un script" });
  await task.getByRole("button", { name: "Voir les changements" }).click();
  assert.match((await task.getByRole("note").first().textContent()) ?? "", /Amélie.*→ 0,90/s);
  assert.equal(await task.count(), 1, "setting the box up is no such change");
  await picture("admin-home-change", true);
  await assertAccessible();
  await task.getByRole("button", { name: "Classer" }).click();
  await task.waitFor({ state: "detached" });
});

test("a push by SCIM takes somebody off their budget, and a task names them", async (t) => {
  const { box } = await startHall(t);
  const url = box.ready.http;
  const login = "nora@school.example";
  const scim = { url, token: String((await box.quoin("sources", "scim", "cloud"))["token"]) };
  const push = async (method: "POST" | "PUT", path: string, department: string): Promise<string> => {
    const body = {
      userName: login,
      "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User": { department },
    };
    const { json } = await requestApi(scim, method, `/scim/v2/Users${path}`, { body });
    const countMembers = async () =>
      (await box.client.call("GET /api/v1/users", { query: { department } })).users.length;
    await untilEqual("the push is applied", countMembers, 1);
    return json.id;
  };
  const id = await push("POST", "", "Registry");
  const params = { kind: "department", name: "Registry" } as const;
  await box.client.call("PATCH /api/v1/budgets/{kind}/{name}", {
    params,
    body: { pays: true, unlimited: true },
  });
  await addAdministrator(box);
  await passDeviceTime(quietMs + 1_000);
  await push("PUT", `/${id}`, "Library");
  await passDeviceTime(quietMs + 1_000);

  const session = await requestApi({ url }, "POST", "/api/v1/session", {
    body: { login: "odile", password },
  });
  const odile = { url, headers: { cookie: cookieOf(session) } };
  const task = await until("the task", async () => {
    const inbox: InboxView = (await requestApi(odile, "GET", "/api/v1/inbox")).json;
    return inbox.tasks.find((each) => each.kind === "change");
  });
  assert.match(task.cause, /cloud/);
  assert.match(task.consequences.harms[0]?.details.join() ?? "", /nora.*Registry/s);
});
