// Tests signing in with a directory password: at the terminal's screen, in the portal, and while the
// directory is down.
import { test } from "node:test";
import { baseOf, readerOf, readerPassword, startSlapd } from "#test/fakes/directories/slapd.ts";
import { needs } from "#test/setup/tools.ts";
import { say } from "#words/index.ts";
import { until } from "../support/box-process.ts";
import { openBrowser, openWindow, sizes, browserTestMs as timeout } from "../support/browser/browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import { tab } from "../support/browser/portal-person.ts";
import { startHall } from "../support/hall.ts";

const skip = needs("chromium-headless-shell", "slapd", "openssl");
const realm = "lycee";

test("a directory password works during a directory outage, but only for users who signed in before", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  const server = await startSlapd({
    [realm]: {
      people: [
        { uid: "zoe", name: "Zoé Lang" },
        { uid: "leo", name: "Léo Roy" },
      ],
    },
  });
  let isAway = false;
  const leave = async (): Promise<void> => {
    if (!isAway) await server[Symbol.asyncDispose]();
    isAway = true;
  };
  t.after(leave);
  const params = { source: "lycee" };
  const directory = {
    preset: "openldap",
    address: server.secure,
    authority: server.certificate,
    account: readerOf(realm),
    base: baseOf(realm),
  } as const;
  await box.client.call("PUT /api/v1/sources/{source}", {
    params,
    body: { title: "Lycée", directory, password: readerPassword },
  });
  await box.client.call("POST /api/v1/sources/{source}/runs", { params, body: {} });
  await until("the people of the directory", async () => {
    const { users } = await box.client.call("GET /api/v1/users", {});
    return users.some(({ login }) => login === "leo") && users.some(({ login }) => login === "zoe")
      ? true
      : undefined;
  });

  const kiosk = await openKioskScreen(t, box, { size: sizes.kiosk });
  await kiosk.press(say("fr", "kiosk.login"));
  await kiosk.page.getByRole("textbox", { name: say("fr", "kiosk.login.name") }).waitFor();
  for (const typed of ["zoe", "zoe secret"]) {
    await kiosk.page.keyboard.type(typed);
    await kiosk.page.keyboard.press("Enter");
  }
  await kiosk.page.getByRole("heading", { name: "Aucun document à votre nom" }).waitFor();

  const { page, picture } = await openWindow(t, await openBrowser(t), { size: "phone" });
  const enter = async (login: string): Promise<void> => {
    await page.goto(box.ready.http);
    await page.getByLabel("Identifiant").fill(login);
    await page.getByLabel("Mot de passe", { exact: true }).fill(`${login} secret`);
    await page.getByRole("button", { name: "Se connecter" }).click();
  };
  await leave();
  await enter("leo");
  await page.getByText(say("fr", "refused.directory-away")).waitFor();
  await picture("sign-in-directory-away");
  await enter("zoe");
  await tab(page, "portal.account").waitFor();
});
