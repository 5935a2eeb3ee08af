// Tests that the console's search answers to the names that Gespage and PaperCut give things.
import assert from "node:assert/strict";
import { test } from "node:test";
import { needs } from "#test/setup/tools.ts";
import { browserTestMs as timeout } from "../support/browser/browser.ts";
import { openConsole } from "../support/browser/console.ts";
import { shareHall } from "../support/hall.ts";

const shared = shareHall();

const names = `Print2me, Global Print2me, pull printing, popup, pop-up, agent, agent traqueur, serveur maître,
  surveillance, rechargement automatique, reprographe, IZLY, carte IZLY, iPDM, cPad, mode opérateur, profils de prix,
  profils lecteurs, Web Payment, Web-Payment, multi-paiements, DRC10, distributeur de cartes, carte magnétique,
  code d'activité, centre de coût, code d'impression, login associé, prépaiement, paiement à l'acte, Gespage Mobile,
  eFile, RBAC, suivi des économies, Find-Me, shared accounts, Mobility Print, Web Print, Print Deploy, user client,
  Site Server, Job Ticketing, print scripting, print archiving, release station, Gespage, PaperCut`.split(
  /,\s+/,
);

for (const [language, chapter] of [
  ["fr", "Vous venez de Gespage ou de PaperCut"],
  ["en", "Coming from Gespage or PaperCut"],
] as const)
  test(`each name leads to the manual's page, in ${language}`, {
    skip: needs("window"),
    timeout,
  }, async (t) => {
    const { page } = await openConsole(t, (await shared()).box, { language }, "/admin/reports");
    await page.getByRole("heading", { level: 1 }).waitFor();
    await page.keyboard.press("Control+k");
    const field = page.getByRole("combobox").first();
    const answer = page.getByRole("option").filter({ hasText: chapter }).first();
    for (const name of names) {
      await field.fill("zzzz");
      await answer.waitFor({ state: "detached" });
      await field.fill(name);
      await answer.waitFor().catch(() => assert.fail(`nothing answers to “${name}”`));
    }
    await field.fill("Print2me");
    await page.getByRole("option").first().click();
    assert.equal(new URL(page.url()).pathname, "/admin/queues");
  });
