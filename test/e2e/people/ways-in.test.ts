// Follows an office whose people come without passwords, and whose administrator has his usual login.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { startOidcProvider } from "#test/fakes/sign-in/oidc-provider.ts";
import { needs } from "#test/setup/tools.ts";
import { hallConfig, mainBoxOf, type TestBox, until } from "../support/box-process.ts";
import { sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { addAdministrator, openConsole, submitSignIn } from "../support/browser/console.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { fetchUser, startHall } from "../support/hall.ts";

async function startOffice(t: TestContext): Promise<TestBox> {
  const { box } = await startHall(t, { box: { config: `${hallConfig}names: [localhost]\n` } });
  await addAdministrator(box);
  await box.client.call("PUT /api/v1/sources/{source}", { params: { source: "entra" }, body: { scim: {} } });
  const { token } = await box.quoin("sources", "scim", "entra", "--new-token");
  await requestApi({ url: mainBoxOf(box).ready.http, token: String(token) }, "POST", "/scim/v2/Users", {
    body: { userName: "odile@office.example", displayName: "Odile Vidal" },
  });
  await until("the shared login", async () => (await listSentences(box, "login-shared"))[0]);
  return box;
}

const listSentences = async (box: TestBox, code: string): Promise<string[]> =>
  (await box.client.call("GET /api/v1/findings")).findings.flatMap((each) =>
    each.code === code ? each.sentence : [],
  );

test("a person with the administrator's login is named, and gets it once he has taken another", async (t) => {
  const box = await startOffice(t);
  const twin = await fetchUser(box, "odile@entra");
  assert.match((await listSentences(box, "login-shared")).join(), /Odile Vidal \(odile@entra\)/);
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "odile" },
    body: { login: "odile-admin" },
  });
  assert.deepEqual(await listSentences(box, "login-shared"), []);
  assert.equal((await fetchUser(box, "odile")).id, twin.id);
  assert.deepEqual((await fetchUser(box, "odile-admin")).roles, ["administrator"]);
});

test("the console says that people cannot sign in, without a service and with one that refuses the box", {
  skip: needs("chromium-headless-shell"),
  timeout,
}, async (t) => {
  const box = await startOffice(t);
  const { page, picture } = await openConsole(t, box, { language: "en" }, "/admin/first-run/ready");
  const show = async (text: string | RegExp, name: string): Promise<void> => {
    await page.getByText(text).first().waitFor();
    for (const size of ["phone", "desk"] as const) {
      await page.setViewportSize(sizes[size]);
      await picture(`ways-in-${name}-${size}`);
    }
  };
  await show("1 person can't sign in", "ready");
  await page.goto(`${box.ready.http}/admin`);
  await page.getByRole("button", { name: /^Show the .*other/ }).click();
  await show("1 person has no way to sign in.", "home");

  const oidc = await startOidcProvider({ odile: {} });
  t.after(() => oidc.close());
  const offer = (secret: string) =>
    box.client.call("PUT /api/v1/sign-in-services/{service}", {
      params: { service: "office" },
      body: { kind: "oidc", address: oidc.issuer, client: oidc.client, secret, offered: true },
    });
  const countShutOut = async () =>
    (await box.client.call("GET /api/v1/first-run/school", { query: { readiness: true } })).readiness
      ?.withoutSignIn;
  await offer("expired");
  assert.deepEqual(await listSentences(box, "service-needed"), []);

  // The console was opened at the box's address, and the trial runs under its name.
  await page.goto(`${box.ready.http}/admin/sign-in?open=office`);
  await show(/The trial runs at http:\/\/localhost/, "elsewhere");
  await page.getByRole("link", { name: "Try it" }).click();
  await submitSignIn(page, "odile", "en");
  await page.getByRole("link", { name: "Try it" }).click();
  await page.getByLabel("User").fill("odile");
  await page.getByRole("button", { name: "Log in" }).click();
  await until("the finding", async () => (await listSentences(box, "service-failing"))[0]);
  await page.goto(new URL("/admin/sign-in", page.url()).href);
  await show("Not working", "list");
  assert.equal(await countShutOut(), 1);
  await offer(oidc.secret);
  assert.deepEqual([await listSentences(box, "service-failing"), await countShutOut()], [[], 0]);
});

test("the console warns that a role would shut a person out, and the terminal that the service's password fails", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const box = await startOffice(t);
  const oidc = await startOidcProvider({});
  t.after(() => oidc.close());
  const params = { service: "office" };
  const { issuer: address, client, secret } = oidc;
  await box.client.call("PUT /api/v1/sign-in-services/{service}", {
    params,
    body: { kind: "oidc", title: "Microsoft", address, client, secret, offered: true },
  });
  const { page, picture } = await openConsole(
    t,
    box,
    { language: "en" },
    "/admin/accounts/amelie?edit=roles",
  );
  await page.getByRole("checkbox", { name: "Operator" }).check();
  await page.getByText("With a role, this person can't sign in").scrollIntoViewIfNeeded();
  await picture("role-shuts-out");
  await box.client.call("PUT /api/v1/sign-in-services/{service}", { params, body: { forOperators: true } });
  assert.equal((await fetchUser(box)).roleNeedsPassword, undefined);

  const screen = await openKioskScreen(t, box, { size: { width: 800, height: 480 } });
  await screen.press("Identifiant et mot de passe");
  await screen.page.getByText("Pas de mot de passe Microsoft ici.").waitFor();
  await screen.picture("kiosk-service-password");
});
