// In any engine: a visitor sends a document, and Amélie prints in the portal and at the terminal.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import { hallConfig, printJob, type TestBox, until } from "#test/e2e/support/box-process.ts";
import {
  fetchUser,
  startHall,
  tapCard,
  waitForEndedJobs,
  waitForPricedJobs,
} from "#test/e2e/support/hall.ts";
import { untilMatch } from "#test/runner/deadline.ts";
import { password, sizes } from "../browser.ts";
import type { Engine } from "./engine.ts";

/** Examines a screen. Its name begins with `visitor`, `portal` or `terminal`. */
type Examine = (name: string) => Promise<void>;

type Person = ReturnType<typeof actIn>;

export async function printEverywhere(t: TestContext, engine: Engine, examine: Examine): Promise<void> {
  const { box, printer } = await startHall(t, { box: { config: `${hallConfig}visits: { open: true }\n` } });
  const params = { login: "amelie" };
  await box.client.call("PUT /api/v1/users/{login}/password", { params, body: { password } });
  await box.client.call("PATCH /api/v1/users/{login}", { params, body: { moreTime: true } });
  for (const title of ["Exposé", "Rapport de stage"])
    await printJob(box.ready.ipp, buildCalibrationPdf(title), "amelie", title);
  await waitForPricedJobs(box, 2);
  const person = actIn(engine, examine);
  await printInPortal(box, person);
  await engine.resize(sizes.kiosk);
  await printAtTerminal(box, person);
  assert.deepEqual([printer.paper.length, (await fetchUser(box)).balance], [6, 44_000]);
  await sendAsVisitor(box, person);
}

async function printInPortal(box: TestBox, { open, sees, press, type }: Person): Promise<void> {
  await open(box.ready.http);
  await sees(/Se connecter/, "portal-sign-in");
  await type("[autocomplete~=username]", "amelie");
  await type("[type=password]", password);
  await press(/^Se connecter$/);
  await sees(/Imprimer 3 pages à hall · 0,30 €/, "portal-price");
  await press(/Options d'impression/);
  await sees(/Exemplaires/, "portal-options");
  await press(/Imprimer 3 pages/);
  await waitForEndedJobs(box);
  await press(/Historique/);
  await sees(/4,70 €.*2 pages en noir et blanc/, "portal-history");
  await press(/Compte et crédit/);
  await sees(/Mot de passe/, "portal-account");
}

async function printAtTerminal(box: TestBox, { open, sees, press, evaluate }: Person): Promise<void> {
  const params = { terminal: "hall" };
  await evaluate("localStorage.setItem('quoin-simulation', 'no')");
  await open((await box.client.call("POST /api/v1/terminals/{terminal}/screens", { params })).address);
  await sees(/Présentez votre carte/, "terminal-idle");
  await press(/Identifiant et mot de passe/);
  await sees(/a z e r t y|a b c/i, "terminal-keyboard");
  await tapCard(box, "C0FFEE");
  await press(/Exposé|Rapport de stage/);
  await sees(/Imprimer 3 pages.*0,30 €/, "terminal-price");
  await press(/Options/);
  await sees(/Retour/, "terminal-options");
  await press(/Retour/);
  await press(/Imprimer 3 pages/);
  await sees(/3 pages imprimées · 0,30 €/);
  await waitForEndedJobs(box, 2);
}

async function sendAsVisitor(box: TestBox, { open, sees, press, evaluate }: Person): Promise<void> {
  // Under its other name, the box does not get Amélie's cookie.
  await open(`http://localhost:${new URL(box.ready.http).port}/guest`);
  await sees(/Choisir un document/, "visitor-start");
  // A computer gets one more sentence, and engines without a screen disagree on whether they have a mouse.
  await evaluate(
    `((real) => { document.defaultView.matchMedia = (query) => real(query.replace("(pointer: fine)", "all")); })(matchMedia.bind(window))`,
  );
  await evaluate(`((field, chosen) => {
    chosen.items.add(new File([new Uint8Array([${[...buildCalibrationPdf("Billet")]}])], "Billet.pdf"));
    field.files = chosen.files;
    field.dispatchEvent(new Event("change", { bubbles: true }));
  })(document.querySelector("[type=file]"), new DataTransfer())`);
  await sees(/Billet.*Noir 0,15 €.*Exemplaires/, "visitor-price");
  await press(/Continuer/);
  await sees(/Votre code \d/, "visitor-code");
}

/** Says that nothing is loading, and that the page has not changed for a moment. */
const isAtRest = `((now, state) => {
  if (document.lastState !== state) Object.assign(document, { lastState: state, changedAt: now });
  return now - document.changedAt > 500 && document.fonts.status === "loaded" &&
    !document.querySelector(".mantine-Skeleton-root, [data-loading], [data-settling=true]");
})(Date.now(), [document.querySelectorAll("*").length, innerWidth, performance.getEntries().length].join())`;

export const waitForRest = ({ evaluate }: Engine): Promise<unknown> =>
  until("the page to rest", async () => (await evaluate(isAtRest)) || undefined);

function actIn(engine: Engine, examine: Examine) {
  const { open, evaluate } = engine;
  const readText = () => evaluate<string>("document.body.innerText.replace(/\\s+/g, ' ')");
  return {
    open,
    evaluate,
    async sees(text: RegExp, screen?: string): Promise<void> {
      await untilMatch("the page", readText, text);
      if (screen === undefined) return;
      await waitForRest(engine);
      await examine(screen);
    },
    /** Presses a control once a finger could: nothing may cover it. */
    async press(label: RegExp): Promise<void> {
      const attempt = `[...document.querySelectorAll("button:enabled, a")].some((control) => {
        const names = [control.getAttribute("aria-label") ?? "", control.textContent];
        if (!names.some((name) => ${label}.test(name.replace(/\\s+/g, " ")))) return false;
        control.scrollIntoView({ block: "center" });
        const { x, y, width, height } = control.getBoundingClientRect();
        if (!control.contains(document.elementFromPoint(x + width / 2, y + height / 2))) return false;
        control.click();
        return true;
      })`;
      await until(`${label} to press`, async () => (await evaluate(attempt)) || undefined);
    },
    type: (field: string, text: string) =>
      evaluate(`((field) => {
        Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value").set.call(field, "${text}");
        field.dispatchEvent(new Event("input", { bubbles: true }));
      })(document.querySelector("${field}"))`),
  };
}
