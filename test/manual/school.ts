// Starts the demo school on a real box for the manual's screenshots. It has the same history on whatever day
// it runs, plus today's held jobs.
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { buildDemoPdf } from "#demo/documents.ts";
import { generateDemoEvents } from "#demo/events.ts";
import { playEvents } from "#demo/history.ts";
import { openLettersBudget, setPupilGrantPlan } from "#demo/limits.ts";
import { openPastBox } from "#demo/past-box.ts";
import { heldDocuments, type SchoolPrinter, schoolMembers, settingsOf, smallSchool } from "#demo/school.ts";
import { enrolMembers, historyStartOf, operator, setUpSchool } from "#demo/school-setup.ts";
import { operations } from "#ipp-protocol/codes.ts";
import { dateOf, systemClock } from "#runtime/clock.ts";
import { systemRandom } from "#runtime/random.ts";
import { sendIpp } from "#test/daemon/ipp/ipp-client.ts";
import {
  type BoxProcess,
  newDirectory,
  printJob,
  removeDirectory,
  startBoxProcess,
  until,
} from "#test/e2e/support/box-process.ts";
import type { CleanupContext } from "#test/e2e/support/browser/browser.ts";
import { waitForPricedJobs } from "#test/e2e/support/hall.ts";

export const password = "un mot de passe assez long";
/** Login of the administrator for each language. */
export const administratorLogins = { fr: "bernard", en: "c.martin" } as const;
/**
 * Day of the week that the demo school's generated printing history assigns to tomorrow. It is always
 * Saturday, so that screenshots taken on any day show the same weekdays.
 */
const saturday = 6;
/** The simulated history uses the school holidays that precede this date. */
const holidaysOf = Date.UTC(2026, 11, 19);

export interface School {
  readonly box: BoxProcess;
  /** Simulates a problem at a printer; without `trouble`, repairs the printer. */
  setPrinterTrouble(printer: string, trouble?: "jam" | "empty" | "off"): Promise<void>;
}

/** Starts the school's box, and stops it when `t` ends. */
export async function openSchool(t: CleanupContext): Promise<School> {
  const data = await newDirectory();
  t.after(() => removeDirectory(data));
  const paper = join(data, "paper");
  await mkdir(paper);
  await generateHistory(data, paper);
  // Provide a network directory as on an appliance, so that the box offers to change its network.
  const network = join(data, "network");
  await mkdir(network);
  const config = `${settingsOf(smallSchool)}network:\n  directory: ${JSON.stringify(network)}\n`;
  const box = await startBoxProcess({
    data,
    config,
    args: ["--https", "127.0.0.1:0", "--ipps", "127.0.0.1:0"],
  });
  t.after(() => box.kill());
  // The English screenshots have an administrator of their own.
  await box.client.call("PATCH /api/v1/users/{login}", {
    params: { login: administratorLogins.en },
    body: { roles: ["administrator"] },
  });
  // Confirm the clock, so that the pages do not depend on whether this machine's clock is synchronised.
  await box.client.call("POST /api/v1/clock/confirmation", { body: { now: systemClock.now() } });
  const hinder = await createTroubleControl(box);
  await hinder("profs", "jam");
  for (const { login, title, leaves } of heldDocuments)
    await printJob(box.ready.ipp, buildDemoPdf(leaves), login, title);
  // From another computer, since the portal's offer to claim it would change by the minute.
  await sendIpp(Number(new URL(box.ready.ipp).port), {
    code: operations.printJob,
    from: "127.0.0.12",
    user: "poste-12",
    document: buildDemoPdf([{ heading: "?", lines: [] }]),
  });
  await waitForPricedJobs(box, heldDocuments.length);
  return { box, setPrinterTrouble: hinder };
}

/**
 * Generates the demo school's printing history. The history ends yesterday. Whatever the time of day, all of
 * it falls within the last thirty days, which is the period that the pages show.
 */
async function generateHistory(data: string, paper: string): Promise<void> {
  const now = dateOf(systemClock.now()).setHours(0, 0, 0, 0);
  const midnight = now + 24 * 60 * 60_000;
  const uriOf = ({ name, query }: SchoolPrinter): string => `simulated:${join(paper, name)}${query}`;
  const past = await openPastBox(data, historyStartOf(smallSchool, midnight), {
    clock: systemClock,
    random: systemRandom,
  });
  const parts = {
    past,
    school: smallSchool,
    random: systemRandom,
    now,
    midnight,
    weekday: saturday,
    holidaysOf,
    password,
    uriOf,
  };
  setUpSchool(parts);
  const userOf = await enrolMembers(parts);
  playEvents(parts, userOf, generateDemoEvents(smallSchool, parts));
  // The free credit and the budget start only today, so that no balance depends on the day of the month.
  setPupilGrantPlan(past, now, operator);
  openLettersBudget(past, now, operator, userOf("c.martin"));
  await past.save();
}

/**
 * Returns a function that gives a simulated printer a problem, such as a paper jam. The function
 * authenticates as the kiosk screen of a print terminal, as the demo's simulation controls do.
 */
async function createTroubleControl({ client, ready }: BoxProcess): Promise<School["setPrinterTrouble"]> {
  const { token } = await client.call("POST /api/v1/terminals/{terminal}/screens", {
    params: { terminal: "hall" },
  });
  const json = { "content-type": "application/json" };
  const bound = await fetch(`${ready.http}/api/v1/kiosk`, {
    method: "POST",
    headers: json,
    body: JSON.stringify({ token }),
  });
  const cookie = bound.headers.get("set-cookie")?.split(";")[0] ?? "";
  return async (printer, trouble) => {
    const body = JSON.stringify(trouble === undefined ? {} : { trouble });
    const url = `${ready.http}/api/v1/kiosk/simulation/printers/${printer}`;
    const answer = await fetch(url, {
      method: "PUT",
      headers: { ...json, cookie, "quoin-csrf": "kiosk" },
      body,
    });
    if (!answer.ok) throw new Error(`no hand on ${printer}: ${await answer.text()}`);
    await until(`${printer} to be seen so`, async () => {
      const { state } = await client.call("GET /api/v1/printers/{printer}", { params: { printer } });
      return (state === "idle") === (trouble === undefined) || undefined;
    });
  };
}

export const cardOf = (login: string): string =>
  schoolMembers.find((member) => member.login === login)?.card ?? "";
