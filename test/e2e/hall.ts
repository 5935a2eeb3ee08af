// Furnished box with its fake printer and a user at its terminal, gone when the test ends.
import { after, type TestContext } from "node:test";
import type { UserView } from "../../daemon/features/people/routes/users.ts";
import type { JobRow } from "../../daemon/domain/ledger.ts";
import { type FakePrinter, type FakePrinterOptions, startFakePrinter } from "../fakes/printer.ts";
import {
  type BoxProcess,
  type BoxProcessOptions,
  endedJobs,
  furnish,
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

type Ending = { after(end: () => Promise<void>): void };

/** The box shares its process with those of other tests. */
export async function hall(t: Ending, options: HallOptions = {}): Promise<Hall> {
  const [box, printer] = await Promise.all([
    startHostedBox(options.box?.config),
    startFakePrinter(options.printer),
  ]);
  t.after(async () => {
    await box.stop();
    await printer.close();
    await removeDirectory(box.data);
  });
  await furnish(box, printer.uri);
  return { box, printer };
}

/** The box has a process of its own, which a test may kill, start again, limit or listen to. */
export async function ownHall(t: Ending, options: OwnHallOptions = {}): Promise<Hall<BoxProcess>> {
  const [box, printer] = await Promise.all([startBoxProcess(options.box), startFakePrinter(options.printer)]);
  t.after(async () => {
    await box.kill();
    await printer.close();
    await removeDirectory(box.data);
  });
  await furnish(box, printer.uri);
  return { box, printer };
}

/**
 * One furnished box for those tests of a file that leave alone what the others look at: a box costs as much as a short test. It ends with the
 * last of them.
 */
export function sharedHall(options: HallOptions = {}): () => Promise<Hall> {
  const ends: (() => Promise<void>)[] = [];
  let shared: Promise<Hall> | undefined;
  after(async () => {
    for (const end of ends) await end();
  });
  return () => (shared ??= hall({ after: (end) => void ends.push(end) }, options));
}

/** Starts a box again on the same data, and ends it with the test. */
export async function again(
  t: TestContext,
  data: string,
  options: BoxProcessOptions = {},
): Promise<BoxProcess> {
  const box = await startBoxProcess({ ...options, data });
  t.after(() => box.kill());
  return box;
}

export const person = (box: TestBox, login = "amelie"): Promise<UserView> =>
  box.client.call("GET /api/v1/users/{login}", { params: { login } });

/** The rows of ended jobs, once there are so many. */
export const printed = (box: TestBox, jobs = 1): Promise<JobRow[]> =>
  until("the end of a job", async () => {
    const rows = await endedJobs(box);
    return rows.length >= jobs ? rows : undefined;
  });

export const heldJobs = async (box: TestBox) =>
  (await box.client.call("GET /api/v1/jobs", { query: { held: "true" } })).jobs;

/** Waits until so many held jobs have their price. */
export const pricedJobs = (box: TestBox, count: number) =>
  until("prices", async () => {
    const jobs = (await heldJobs(box)).filter(({ price }) => price !== undefined);
    return jobs.length >= count ? jobs : undefined;
  });

const params = { terminal: "hall" as never };

/** Text of the terminal, as one line. */
export const screen = async (box: TestBox): Promise<string> => {
  const { lines } = await box.client.call("GET /api/v1/terminals/{terminal}/screen", { params });
  return lines.join(" ").replaceAll(/[ ─]+/g, " ");
};

export const keys = (box: TestBox, typed: string): Promise<unknown> =>
  box.client.call("POST /api/v1/terminals/{terminal}/keys", { params, body: { keys: typed } });

/** The screen, once it says this. */
export async function says(box: TestBox, what: RegExp): Promise<string> {
  let now = "";
  const look = async () => {
    now = await screen(box);
    return what.test(now) ? now : undefined;
  };
  return until(`the terminal to say ${what}`, look).catch((error: Error) => {
    throw new Error(`${error.message}; it says: ${now}`, { cause: error });
  });
}

const hold = (box: TestBox, card: string): Promise<unknown> =>
  box.client.call("POST /api/v1/terminals/{terminal}/card", { params, body: { number: card } });

export async function release(box: TestBox, card = "C0FFEE"): Promise<void> {
  await hold(box, card);
  await printAll(box);
}

/** Signs in repeatedly, as users do while the leading voter is replaced and the terminal asks to try again. */
export async function insist(box: TestBox, card = "C0FFEE"): Promise<void> {
  await until("the terminal to take the card", async () => {
    if (/Hold up your card/.test(await screen(box))) await hold(box, card);
    return /to print|Message/.test(await screen(box)) ? true : undefined;
  });
  await printAll(box);
}

/** Prints all jobs: messages are left for later, and every job on the list needs its price first. */
async function printAll(box: TestBox): Promise<void> {
  const told = /Message \d+ of \d+/;
  while (told.test(await says(box, new RegExp(`to print.*(0\\.\\d\\d|last seen)|${told.source}`))))
    await keys(box, "*");
  await keys(box, "0##");
}
