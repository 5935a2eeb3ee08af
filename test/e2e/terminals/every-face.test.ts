// Tests on a real box what a hurried person meets at each face of a terminal: the touch screen, the pages without
// scripts, and the keypad.

import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import type { Page } from "playwright-core";
import { buildDemoPdf } from "#demo/documents.ts";
import { systemClock } from "#runtime/clock.ts";
import { readingMs } from "#terminals/states-and-timeouts.ts";
import { untilMatch } from "#test/runner/deadline.ts";
import { needs } from "#test/setup/tools.ts";
import { addPerson, printJob, type TestBox, until } from "../support/box-process.ts";
import { openBrowser, openWindow, browserTestMs as timeout } from "../support/browser/browser.ts";
import { atBox } from "../support/browser/form-browser.ts";
import { openKioskScreen } from "../support/browser/kiosk-screen.ts";
import {
  fetchHeldJobs,
  pressKeys,
  readScreenText,
  startHall,
  tapCard,
  waitForEndedJobs,
  waitForPricedJobs,
  waitForScreen,
} from "../support/hall.ts";

const skip = needs("chromium-headless-shell");
const size = { width: 800, height: 480 };

/** A face at which Amélie has shown her card. All of them speak English. */
interface Face {
  read(): Promise<string>;
  printAll(): Promise<unknown>;
  openDocument(): Promise<unknown>;
  /** Returns the digit or the position of a choice. */
  locate(choice: string): Promise<unknown>;
  pressTwice(choice: string): Promise<unknown>;
  leave(): Promise<unknown>;
  picture(name: string): Promise<void>;
}

function drivePage(page: Page, picture: Face["picture"]): Omit<Face, "printAll" | "openDocument"> {
  const key = (name: string) => page.getByRole("button", { name: new RegExp(`^${name}`) });
  return {
    read: () => page.locator("body").innerText(),
    locate: (choice) => key(choice).boundingBox(),
    pressTwice: (choice) => key(choice).dblclick(),
    leave: () => key("Leave$").click(),
    picture,
  };
}

const faces: Readonly<Record<string, (t: TestContext, box: TestBox) => Promise<Face>>> = {
  async kiosk(t, box) {
    const { page, card, press, picture } = await openKioskScreen(t, box, { size, language: "en" });
    await card();
    return {
      ...drivePage(page, picture),
      printAll: () => press(/all$/i).then(() => press(/^Print \d/)),
      openDocument: () => press(/Essay/),
    };
  },
  async panel(t, box) {
    const { page, picture } = await openWindow(t, await openBrowser(t), { size });
    const { panelAddress } = await box.client.call("POST /api/v1/terminals/{terminal}/screens", {
      params: { terminal: "hall" },
    });
    await page.goto(atBox(box, panelAddress));
    await tapCard(box, "C0FFEE");
    await page.goto(new URL("/panel?language=en", page.url()).href);
    return {
      ...drivePage(page, (name) => picture(`panel-${name}`)),
      printAll: () => page.getByRole("button", { name: /^Print all/ }).click(),
      openDocument: () => page.getByRole("button", { name: "Continue" }).click(),
    };
  },
  async keypad(_t, box) {
    await tapCard(box, "C0FFEE");
    await waitForScreen(box, /to print/);
    const locate = async (choice: string) => (await readScreenText(box)).match(`(\\d) ${choice}`)?.[1] ?? "";
    return {
      read: () => readScreenText(box),
      printAll: () => pressKeys(box, "0##"),
      openDocument: () => pressKeys(box, "#"),
      locate,
      pressTwice: async (choice) => pressKeys(box, (await locate(choice)).repeat(2)),
      // A keypad has no key for it, but the next card ends the session.
      leave: () => tapCard(box, "BADA55"),
      picture: async () => undefined,
    };
  },
};

async function startWithDocuments(t: TestContext, titles: readonly string[], pages: number) {
  const hall = await startHall(t);
  await addPerson(hall.box, { login: "martin", name: "Mme Martin", card: "BADA55" });
  for (const title of titles) {
    const pdf = buildDemoPdf(Array.from({ length: pages }, () => ({ heading: title, lines: [] })));
    await printJob(hall.box.ready.ipp, pdf, "amelie", title);
  }
  await waitForPricedJobs(hall.box, titles.length);
  return hall;
}

const twoSided = { id: "paper", when: { pagesOver: 1 }, action: { do: "two-sided" } } as const;

for (const [name, openFace] of Object.entries(faces)) {
  test(`at the ${name}, choices keep their places, a double press answers once, and who leaves is told`, {
    skip,
    timeout,
  }, async (t) => {
    const titles = ["Essay", "A poster for the open day, with the timetable of every workshop", "Letter"];
    const activities = ["Chess", "Choir", "Drama"];
    const { box, printer } = await startWithDocuments(t, titles, 1);
    for (const activity of activities)
      await box.client.call("PUT /api/v1/activities/{name}", { params: { name: activity }, body: {} });
    await box.client.call("PATCH /api/v1/users/{login}", {
      params: { login: "amelie" },
      body: { activities, asksActivity: true },
    });
    const face = await openFace(t, box);
    await face.printAll();
    const places: unknown[] = [];
    for (const [n, answer] of ["Drama", "Choir", undefined].entries()) {
      const question = new RegExp(`What is “${titles[n]}” for\\?`);
      await untilMatch("the question", face.read, question);
      await systemClock.sleep(readingMs);
      assert.match(await face.read(), question);
      await face.picture(`question-${n}`);
      places.push(await Promise.all(activities.map(face.locate)));
      assert.equal(printer.paper.length, 0);
      await (answer ? face.pressTwice(answer) : face.leave());
    }
    assert.deepEqual(places, [places[0], places[0], places[0]]);
    const printed = await waitForEndedJobs(box, 2);
    assert.deepEqual(printed.map(({ activity }) => activity).sort(), ["Choir", "Drama"]);
    await tapCard(box, "C0FFEE");
    assert.match(await waitForScreen(box, /Letter/), /Message 1 of 1/);
  });

  test(`at the ${name}, an approval and missing credit are said together, and no payment is asked for`, {
    skip,
    timeout,
  }, async (t) => {
    const { box } = await startWithDocuments(t, ["Essay"], 102);
    const action = { do: "approve", approver: { kind: "person", name: "martin" } } as const;
    await box.client.call("PUT /api/v1/rules", {
      body: { rules: [twoSided, { id: "long", when: { pagesOver: 50 }, action }] },
    });
    const face = await openFace(t, box);
    await face.openDocument();
    const text = await untilMatch("the document", face.read, /Paying alone/);
    await face.picture("obstacles");
    assert.match(text, /Mme Martin.*Credit is also €0\.10 short/s);
    assert.doesNotMatch(text, /Not enough credit|Insert/);
  });
}

test("the options show the sides that a rule has decided, and what is chosen there outlasts the session", {
  skip,
  timeout,
}, async (t) => {
  const { box } = await startWithDocuments(t, ["Essay"], 4);
  await box.client.call("PUT /api/v1/rules", { body: { rules: [twoSided] } });
  const { page, card, press, shows } = await openKioskScreen(t, box, { size, language: "en" });
  await card();
  await press("Options");
  await shows("Essay", "ruled-sides");
  assert.match(await page.getByRole("button", { name: /sided/, pressed: true }).innerText(), /^Two-sided/);
  assert.equal(await page.getByRole("button", { name: "One-sided" }).isDisabled(), true);
  await page.getByRole("button", { name: /one more/i }).dblclick();
  await waitForScreen(box, /Copies 3/);
  await press(/^Leave/);
  await until("the options to be stored", async () =>
    (await fetchHeldJobs(box)).find(({ impressions }) => impressions !== 4),
  );
  await card();
  assert.match(await waitForScreen(box, /Essay/), /4 pages × 3/);
});

test("a jam in the middle of a sheet shows the count that is charged", async (t) => {
  const { box, printer } = await startWithDocuments(t, ["Essay"], 8);
  await box.client.call("PUT /api/v1/rules", { body: { rules: [twoSided] } });
  printer.jam(3);
  await tapCard(box, "C0FFEE");
  await waitForScreen(box, /to print/);
  await pressKeys(box, "##");
  await untilMatch("the jam", () => readScreenText(box), /Pages printed: 2 of 8.*jam/i);
  await pressKeys(box, "3");
  assert.equal((await waitForEndedJobs(box))[0]?.impressions, 2);
});

test("no credit is asked for while a budget may still pay, or while the printer needs a PIN", async (t) => {
  const { box, printer } = await startWithDocuments(t, ["Essay"], 102);
  const openDocument = async (): Promise<string> => {
    await tapCard(box, "BADA55");
    await tapCard(box, "C0FFEE");
    await waitForScreen(box, /Essay/);
    await pressKeys(box, "#");
    return waitForScreen(box, /Copies/);
  };
  const setPin = (pinNeeded: boolean) =>
    box.client.call("PUT /api/v1/printers/{printer}", {
      params: { printer: "hall" },
      body: { uri: printer.uri, pinNeeded },
    });
  assert.match(await openDocument(), /Not enough credit/);
  await setPin(true);
  const withoutPin = await openDocument();
  assert.match(withoutPin, /PIN.*Credit is also €0\.10 short/);
  assert.doesNotMatch(withoutPin, /Not enough credit/);

  await setPin(false);
  const activities = ["Chess", "Choir"];
  for (const name of activities)
    await box.client.call("PUT /api/v1/activities/{name}", { params: { name }, body: {} });
  await box.quoin("budget", "set", "activity:Choir", "--pays");
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: "amelie" },
    body: { activities, asksActivity: true },
  });
  assert.doesNotMatch(await openDocument(), /Not enough credit/);
  await pressKeys(box, "#");
  await waitForScreen(box, /What is “Essay” for/);
});
