// Tests the terminal without scripts over HTTP, with a real box.
import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { untilMatch } from "#test/runner/deadline.ts";
import { addPerson, printJob, type TestBox } from "../support/box-process.ts";
import {
  addPanelTerminal,
  amelieCode,
  atBox,
  type FormPage,
  openFormPage,
} from "../support/browser/form-browser.ts";
import { fetchHeldJobs, startHall, tapCard, waitForEndedJobs, waitForPricedJobs } from "../support/hall.ts";

async function startPanel(t: TestContext, titles: readonly string[]) {
  const { box, printer } = await startHall(t);
  for (const title of titles) await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await waitForPricedJobs(box, titles.length);
  return { box, printer, start: await openFormPage(atBox(box, await addPanelTerminal(box))) };
}

/** Gives Karim a card, and links a screen to the terminal that has the reader. */
async function openBesideReader(box: TestBox): Promise<FormPage> {
  await addPerson(box, { login: "karim", name: "Karim", card: "BEEF01" });
  const { panelAddress } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", {
    params: { terminal: "hall" },
  });
  return openFormPage(atBox(box, panelAddress));
}

const waitForText = (page: FormPage, pattern: RegExp) =>
  untilMatch("the page", async () => (await page.reload()).text, pattern);

test("Amélie types her code, is shown a changed price, and prints once with a form that is sent three times", async (t) => {
  const { box, printer, start } = await startPanel(t, ['<img src="x">', "Lettre"]);
  assert.doesNotMatch(start.html, /refresh/);
  const wrong = await start.press("Valider", { typed: "11112222" });
  assert.match(wrong.text, /Non reconnu/);
  assert.match(wrong.html, /"refresh" content="60;/);
  const list = await wrong.press("Valider", { typed: amelieCode });
  assert.match(list.text, /Amélie Crédit 5,00 €.*&lt;img src=.*\[Tout imprimer · 0,60 €\]/);
  assert.match(list.response.headers.get("cache-control") ?? "", /no-store/);

  await box.client.call("PUT /api/v1/prices/{price}", {
    params: { price: "default" },
    body: { mono: 1_000, color: 4_000 },
  });
  await waitForText(list, /1,20 €/);
  const again = await list.press("Tout imprimer");
  assert.match(again.text, /un prix a changé.*\[Tout imprimer · 1,20 €\]/);
  assert.equal((await fetchHeldJobs(box)).length, 2);

  const [printing] = await Promise.all([again.press("Imprimer"), again.press("Imprimer")]);
  await waitForText(printing, /3 pages imprimées · 0,60 € Au revoir, Amélie/);
  await (await printing.reload()).press("Ma liste");
  const rest = await again.press("Imprimer");
  assert.match(rest.text, /Crédit 4,40 €.*\[Tout imprimer · 0,60 €\]/);
  assert.deepEqual([(await waitForEndedJobs(box)).length, printer.paper.length], [1, 3]);
  assert.match((await rest.press("Quitter")).text, /Tapez votre code/);
});

test("a card opens the list by itself, and no earlier page shows or ends the next person's session", async (t) => {
  const { box } = await startPanel(t, ["Lettre"]);
  const waiting = await openBesideReader(box);
  const code = await waiting.press("Tapez votre code");
  assert.equal((await code.refresh()).text, waiting.text);
  await tapCard(box, "C0FFEE");
  const [list, sameList] = [await waiting.refresh(), await waiting.refresh()];
  assert.match(list.text, /Amélie.*Lettre/);

  await tapCard(box, "BEEF01");
  const stale = [
    await waiting.reload(),
    await list.reload(),
    await list.refresh(),
    await list.press("Quitter"),
    await sameList.press("Imprimer"),
    await code.press("Valider"),
  ];
  for (const { text } of stale) {
    assert.match(text, /Cette page a expiré/);
    assert.doesNotMatch(text, /Karim|Amélie/);
  }
  assert.match((await (await list.reload()).press("Continuer")).text, /Karim/);
  assert.equal((await fetchHeldJobs(box)).length, 1);
});

test("a code opens its owner's list over a card's unseen session, and Leave works on a page that has printed", async (t) => {
  const { box } = await startPanel(t, ["Lettre", "Affiche"]);
  const code = await (await openBesideReader(box)).press("Tapez votre code");
  await tapCard(box, "BEEF01");
  const list = await code.press("Valider", { typed: amelieCode });
  assert.match(list.text, /Amélie.*Lettre/);
  const printing = await list.press("Imprimer");
  assert.doesNotMatch((await list.press("Quitter")).text, /Amélie/);
  await tapCard(box, "BEEF01");
  assert.match((await printing.refresh()).text, /Karim/);
});

test("only a linked browser's own forms sign in, and the chosen language ends with the session", async (t) => {
  const { box, start } = await startPanel(t, []);
  const typed = amelieCode;
  const refused = [
    await openFormPage(start.response.url),
    await openFormPage(new URL("/panel?link=mistyped", box.ready.http)),
    await openFormPage(`${start.response.url}&page=x`, start.cookie),
    await start.press("Valider", { typed }, { cookie: "" }),
    await start.press("Valider", { typed }, { origin: "null" }),
    await start.press("Valider", { typed, token: "made.up" }),
    await start.press("Valider", { typed: "1".repeat(300) }),
  ];
  assert.deepEqual(
    refused.map(({ response }) => response.status),
    refused.map(() => 403),
  );
  const withKeys = await start.press("Valider", { typed: `${typed}#0##` });
  assert.match(withKeys.text, /Non reconnu/);

  await box.client.call("PUT /api/v1/users/{login}/password", {
    params: { login: "amelie" },
    body: { password: "zebrawalk" },
  });
  const english = await (await withKeys.press("English…")).press("English");
  const list = await (await english.press("I have no code")).press("Sign in", {
    login: "amelie",
    typed: "zebrawalk",
  });
  assert.match(list.text, /Amélie.*No document in your name/);
  assert.match((await list.press("Leave")).text, /Tapez votre code/);

  const params = { terminal: "copier" };
  for (const { id } of (await box.client.call("GET /api/v1/terminals/{terminal}/screens", { params }))
    .screens)
    await box.client.call("DELETE /api/v1/terminals/{terminal}/screens/{screen}", {
      params: { ...params, screen: id },
    });
  assert.match((await start.reload()).text, /liez un écran/);
});
