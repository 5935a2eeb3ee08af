// Tests SCIM on a real box: people whom the identity service sends get an account, and those whom it disables leave.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { needs } from "#test/setup/tools.ts";
import { until } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { fetchUser, startHall } from "../support/hall.ts";

test("users pushed by SCIM get accounts, and disabled ones are closed", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const { page, picture, assertAccessible } = await openConsole(t, box, { language: "en" }, "/admin/sources");
  const form = page.getByRole("dialog");
  const press = (name: string) => form.getByRole("button", { name, exact: true }).click();
  await page.getByRole("button", { name: "Add a directory", exact: true }).click();
  await form.getByText("SCIM", { exact: true }).click();
  await form.getByLabel("Name", { exact: true }).fill("entra");
  await page.setViewportSize(sizes.phone);
  await picture("admin-source-scim-new");
  await press("Add a directory");
  await press("Make a token");
  let token = await form.getByLabel("Token", { exact: true }).inputValue();
  const address = await form.getByLabel("SCIM address", { exact: true }).inputValue();
  await picture("admin-source-scim");
  await assertAccessible();

  const push = async (method: string, path: string, body?: object) => {
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/scim+json" };
    const response = await fetch(`${address}${path}`, {
      method,
      headers,
      body: body ? JSON.stringify(body) : null,
    });
    return { status: response.status, ...((await response.json()) as { id: string }) };
  };
  const nora = await push("POST", "/Users", {
    userName: "nora@school.example",
    displayName: "Nora Vidal",
    title: "Delegate",
  });
  await push("POST", "/Groups", { displayName: "Year 9", members: [{ value: nora.id }] });
  const findNora = () => fetchUser(box, "nora").catch(() => undefined);
  await until("Nora in her class", async () =>
    (await findNora())?.groups?.includes("Year 9") ? true : undefined,
  );
  await page.setViewportSize(sizes.desk);
  await press("Show who has arrived");
  await form.getByText("Received, but not used for any field: title.", { exact: true }).waitFor();
  await picture("admin-source-scim-arrived");
  const exported = await page.request.get(new URL("/api/v1/users/nora/data", address).href);
  assert.match(await exported.text(), /Delegate/);

  const replaced = await box.quoin("sources", "scim", "entra", "--new-token", "--field", "comment=title");
  assert.deepEqual([replaced["unused"], Number((await push("GET", "/Users")).status)], [[], 401]);
  token = String(replaced["token"]);
  const { id } = await fetchUser(box, "nora");
  await push("PATCH", `/Users/${nora.id}`, {
    Operations: [{ op: "Replace", path: "active", value: "False" }],
  });
  await until("Nora's leaving", async () => ((await fetchUser(box, id)).closed ? true : undefined));
  await box.quoin("privacy", "erase", id, "--yes");
  assert.equal(Number((await push("GET", `/Users/${nora.id}`)).status), 404);
});

test("an erased person leaves her colleagues' pushed records, and a later push does not bring her back", async (t) => {
  const { box } = await startHall(t);
  await box.client.call("PUT /api/v1/sources/{source}", { params: { source: "entra" }, body: { scim: {} } });
  const { token } = await box.quoin("sources", "scim", "entra", "--new-token");
  const send = async (method: string, path: string, body?: object) => {
    const client = { url: box.ready.http, token: String(token) };
    const { status, text } = await requestApi(client, method, `/scim/v2/Users${path}`, { body });
    assert.ok(status < 300, text);
    return JSON.parse(text);
  };
  const enterprise = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";
  const displayName = "Quitterie Verlaine";
  const boss = await send("POST", "", { userName: "qverlaine@school.example", displayName });
  const junior = {
    userName: "junior@school.example",
    displayName: "Jo Junior",
    title: "Assistant to Quitterie Verlaine",
    [enterprise]: { department: "Arts", manager: { value: boss.id, displayName: "Ms Verlaine" } },
  };
  const { id } = await send("POST", "", junior);
  await until("her account", () => fetchUser(box, "qverlaine").catch(() => undefined));
  await box.quoin("privacy", "erase", "qverlaine", "--yes");

  const assertCleaned = (user: Record<string, unknown>): void =>
    assert.deepEqual(
      [user["displayName"], user["title"], user[enterprise]],
      ["Jo Junior", "Assistant to …", { department: "Arts" }],
    );
  assertCleaned(
    await until("the colleague's record to be rewritten", async () => {
      const user = await send("GET", `/${id}`);
      return user.title === junior.title ? undefined : user;
    }),
  );
  assertCleaned(await send("PUT", `/${id}`, junior));
  const byAddress = { department: "Arts", manager: { value: "qverlaine", displayName } };
  assertCleaned(await send("PUT", `/${id}`, { ...junior, [enterprise]: byAddress }));

  const namesake = await send("POST", "", { userName: "qv2@school.example", displayName });
  const manager = { value: namesake.id, displayName };
  const managed = await send("PUT", `/${id}`, { ...junior, [enterprise]: { manager } });
  assert.deepEqual([namesake.displayName, managed[enterprise]], [displayName, { manager }]);
});
