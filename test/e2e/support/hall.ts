// The standard end-to-end fixture, a "hall": a box with a fake printer, a terminal and a user, stopped when
// the test ends. Also has helpers that operate the terminal.

import { after, type TestContext } from "node:test";
import type { JobRow } from "#domain/money/ledger.ts";
import type { UserView } from "#features/people/routes/users.ts";
import { type FakePrinter, type FakePrinterOptions, startFakePrinter } from "#test/fakes/printer.ts";
import { untilMatch } from "#test/runner/deadline.ts";
import {
  type BoxProcess,
  type BoxProcessOptions,
  fetchEndedJobs,
  furnishBox,
  removeDirectory,
  startBoxProcess,
  type TestBox,
  until,
} from "./box-process.ts";
import { startHostedBox } from "./hosted-box.ts";

export interface Hall<Box extends TestBox = TestBox> {
  readonly box: Box;
  readonly printer: FakePrinter;
}

interface HallOptions {
  readonly printer?: FakePrinterOptions;
  readonly box?: Pick<BoxProcessOptions, "config">;
}

interface OwnHallOptions {
  readonly printer?: FakePrinterOptions;
  readonly box?: BoxProcessOptions;
}

type CleanupContext = { after(end: () => Promise<void>): void };

/**
 * Starts the standard test setup, a box and a fake printer. The box runs in a process shared with other
 * tests' boxes.
 */
export async function startHall(t: CleanupContext, options: HallOptions = {}): Promise<Hall> {
  const [box, printer] = await Promise.all([
    startHostedBox(options.box?.config),
    startFakePrinter(options.printer),
  ]);
  t.after(async () => {
    await box.stop();
    await printer.close();
    await removeDirectory(box.data);
  });
  await furnishBox(box, printer.uri);
  return { box, printer };
}

/**
 * Starts the fixture with a box in its own process, so that the test can kill it, restart it, limit it or
 * read its log.
 */
export async function startHallInOwnProcess(
  t: CleanupContext,
  options: OwnHallOptions = {},
): Promise<Hall<BoxProcess>> {
  const [box, printer] = await Promise.all([startBoxProcess(options.box), startFakePrinter(options.printer)]);
  t.after(async () => {
    await box.kill();
    await printer.close();
    await removeDirectory(box.data);
  });
  await furnishBox(box, printer.uri);
  return { box, printer };
}

/**
 * Shares one fixture among the tests of a file that do not disturb each other, because starting a box costs
 * as much as a short test. The box stops after the last test.
 */
export function shareHall(options: HallOptions = {}): () => Promise<Hall> {
  const ends: (() => Promise<void>)[] = [];
  let shared: Promise<Hall> | undefined;
  after(async () => {
    for (const end of ends) await end();
  });
  return () => (shared ??= startHall({ after: (end) => void ends.push(end) }, options));
}

/** Restarts a box on the same data directory, and stops it when the test ends. */
export async function restartBoxProcess(
  t: TestContext,
  data: string,
  options: BoxProcessOptions = {},
): Promise<BoxProcess> {
  const box = await startBoxProcess({ ...options, data });
  t.after(() => box.kill());
  return box;
}

export const fetchUser = (box: TestBox, login = "amelie"): Promise<UserView> =>
  box.client.call("GET /api/v1/users/{login}", { params: { login } });

/** Waits until `jobs` jobs have ended, and returns their ledger rows. */
export const waitForEndedJobs = (box: TestBox, jobs = 1): Promise<JobRow[]> =>
  until("the end of a job", async () => {
    const rows = await fetchEndedJobs(box);
    return rows.length >= jobs ? rows : undefined;
  });

export const fetchHeldJobs = async (box: TestBox) =>
  (await box.client.call("GET /api/v1/jobs", { query: { held: "true" } })).jobs;

/** Waits until `count` held jobs are priced. */
export const waitForPricedJobs = (box: TestBox, count: number) =>
  until("prices", async () => {
    const jobs = (await fetchHeldJobs(box)).filter(({ price }) => price !== undefined);
    return jobs.length >= count ? jobs : undefined;
  });

const params = { terminal: "hall" };

/** Returns the text on the terminal's screen as one line. */
export const readScreenText = async (box: TestBox): Promise<string> => {
  const { lines } = await box.client.call("GET /api/v1/terminals/{terminal}/screen", { params });
  return lines.join(" ").replaceAll(/[ ─]+/g, " ");
};

export const pressKeys = (box: TestBox, typed: string): Promise<unknown> =>
  box.client.call("POST /api/v1/terminals/{terminal}/keys", { params, body: { keys: typed } });

/** Waits until the terminal's screen matches the pattern, and returns its text. */
export const waitForScreen = (box: TestBox, pattern: RegExp): Promise<string> =>
  untilMatch("the terminal's screen", () => readScreenText(box), pattern);

/**
 * Presses * until the terminal asks for a card. One press may not do: a screen that cannot have been read
 * yet, such as a voucher's, ignores keys.
 */
export async function returnToIdleScreen(box: TestBox): Promise<void> {
  const pressAndRead = async (): Promise<string> => {
    await pressKeys(box, "*");
    return readScreenText(box);
  };
  await untilMatch("the idle screen", pressAndRead, /Hold up your card/);
}

export const tapCard = (box: TestBox, card: string): Promise<unknown> =>
  box.client.call("POST /api/v1/terminals/{terminal}/card", { params, body: { number: card } });

export async function releaseWithCard(box: TestBox, card = "C0FFEE"): Promise<void> {
  await tapCard(box, card);
  await printAll(box);
}

/**
 * Releases all jobs at the terminal, once. While the cluster elects a new leader, the terminal may refuse the
 * card; this helper then shows it again, as a user would.
 */
export async function releaseWithRetries(box: TestBox, card = "C0FFEE"): Promise<void> {
  await until("the terminal to take the card", async () => {
    if (/Hold up your card/.test(await readScreenText(box))) await tapCard(box, card);
    return /to print|Message/.test(await readScreenText(box)) ? true : undefined;
  });
  await printAll(box);
}

/** Prints all jobs at the terminal: postpones any messages, and waits until every listed job has a price. */
async function printAll(box: TestBox): Promise<void> {
  const messagePattern = /Message \d+ of \d+/;
  while (
    messagePattern.test(
      await waitForScreen(box, new RegExp(`to print.*(0\\.\\d\\d|last seen)|${messagePattern.source}`)),
    )
  )
    await pressKeys(box, "*");
  await pressKeys(box, "0##");
}
