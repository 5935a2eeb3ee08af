// Tests the terminal without scripts in QtWebKit, in today's Chromium, and at a box that is cut off.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { type TestContext, test } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { screens } from "#test/daemon/terminals/every-screen.ts";
import { drawPanelHtml } from "#test/daemon/terminals/panel-viewer.ts";
import { proxyLinks } from "#test/rig/proxies.ts";
import { Site, until } from "#test/rig/site.ts";
import { untilEqualInCluster, untilMatch } from "#test/runner/deadline.ts";
import { screenshotFolder } from "#test/setup/pictures.ts";
import { needs } from "#test/setup/tools.ts";
import { allLanguages } from "#words/index.ts";
import { furnishBox, printJob } from "../support/box-process.ts";
import { openConsole } from "../support/browser/console.ts";
import { addPanelTerminal, amelieCode, atBox, openFormPage } from "../support/browser/form-browser.ts";
import { fetchUser, startHall, waitForPricedJobs } from "../support/hall.ts";
import { annex, main } from "../support/two-boxes.ts";

const timeout = 300_000;
const inWebKit = {
  skip: needs("dist-packages/PyQt5/QtWebKit.abi3.so", "truetype/liberation/LiberationSans-Regular.ttf"),
  timeout,
};

function startWebKit(t: TestContext) {
  const driver = join(import.meta.dirname, "../support/browser/webkit-driver.py");
  const child = spawn("/usr/bin/python3", [driver], { stdio: ["pipe", "pipe", "inherit"] });
  t.after(() => void child.kill());
  const answers = createInterface(child.stdout)[Symbol.asyncIterator]();
  async function send(command: string, argument = ""): Promise<{ text: string; fits: boolean }> {
    child.stdin.write(`${JSON.stringify([command, argument])}\n`);
    return JSON.parse((await answers.next()).value ?? assert.fail(`QtWebKit ended at ${command}`));
  }
  mkdirSync(screenshotFolder, { recursive: true });
  return { send, picture: (name: string) => send("picture", join(screenshotFolder, `panel-${name}.png`)) };
}

test(
  "in QtWebKit Amélie signs in, sees the prices and prints, and Back then shows nothing of her",
  inWebKit,
  async (t) => {
    const { box, printer } = await startHall(t);
    const titles = [
      "Affiche du club théâtre",
      "Cartes d'Europe",
      "Lettre de stage",
      "Exposé sur les volcans",
    ];
    for (const title of titles) await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
    await waitForPricedJobs(box, titles.length);
    const { send, picture } = startWebKit(t);
    async function watch(pattern: RegExp): Promise<void> {
      if (!pattern.test((await send("await-reload")).text)) await watch(pattern);
    }
    await send("open", atBox(box, await addPanelTerminal(box)));
    await send("press", "Je n'ai pas de code");
    await picture("0-login");
    await send("press", "Retour");
    await send("type", amelieCode);
    await picture("1-code");
    assert.match((await send("enter")).text, /Amélie.*volcans.*0,30 €/);
    assert.ok((await picture("2-list")).fits);
    await send("press", "Imprimer");
    await picture("3-printing");
    await watch(/3 pages imprimées · 0,30 €/);
    await picture("4-goodbye");
    assert.equal(printer.paper.length, 3);
    await watch(/Tapez votre code/);
    for (let n = 0; n < 2; n++) assert.doesNotMatch((await send("back")).text, /Amélie/);
  },
);

test("in QtWebKit the sample screens fit 800 × 480 in every language", inWebKit, async (t) => {
  const { send, picture } = startWebKit(t);
  const tooLarge: string[] = [];
  for (const language of allLanguages)
    for (const [n, screen] of screens.entries()) {
      // These samples have every fault that a printer can report at once, and their page grows.
      if (screen.state === "job" && screen.row.stopped && screen.row.rest) continue;
      const name = `sample-${language}-${screen.state}-${n}`;
      const { fits } = await send("html", drawPanelHtml(screen, language));
      if (!fits) tooLarge.push(name);
      if (!fits || (language === "fr" && screens.find(({ state }) => state === screen.state) === screen))
        await picture(name);
    }
  assert.deepEqual(tooLarge, []);
});

test("the console shows the address, and Chromium's forms pass the check of their origin", {
  skip: needs("window"),
  timeout,
}, async (t) => {
  const { box } = await startHall(t);
  await addPanelTerminal(box);
  const { page, picture } = await openConsole(t, box, {}, "/admin/devices?open=copier");
  await page.getByRole("button", { name: "Lier un écran" }).click();
  const field = page.getByRole("textbox", { name: "Pour un copieur ou une vieille tablette" });
  await field.scrollIntoViewIfNeeded();
  await picture("panel-console");
  await page.goto(await field.inputValue());
  await page.getByTitle("Votre code").fill(amelieCode);
  await page.getByRole("button", { name: "Valider" }).click();
  await page.getByText("Amélie").waitFor();
});

test("a cut-off box links a panel and prints from it, and the print is charged once", {
  skip: needs("etcd"),
  timeout,
}, async () => {
  await using site = await Site.start({ boxes: 2, links: proxyLinks() });
  await site.formCluster(1);
  const [voter, observer] = [site.running(main), site.running(annex)];
  await furnishBox(voter, site.printer.uri);
  const { token } = await voter.client.call("POST /api/v1/users/{login}/queue-tokens", {
    params: { login: "amelie" },
    body: { queue: "school" },
  });
  const address = atBox(observer, await addPanelTerminal(voter));
  await until(async () => (await openFormPage(address)).response.ok, "the box knows the screen");
  await printJob(`${observer.ready.ipp}/school/${token}`, buildCalibrationPdf("Lettre"), "amelie", "Lettre");
  await waitForPricedJobs(voter, 1);
  await until(
    async () => (await site.view(annex))?.boxes.some(({ setAside }) => setAside),
    "credit is set aside",
  );
  await site.cutOff(annex);
  const start = await openFormPage(address);
  assert.match(start.text, /réseau/i);
  const printing = await (await start.press("Valider", { typed: amelieCode })).press("Imprimer");
  await untilMatch("the page", async () => (await printing.reload()).text, /3 pages imprimées · 0,30 €/);
  await site.reconnect();
  await untilEqualInCluster("her balance", async () => (await fetchUser(voter)).balance, 47_000);
});
