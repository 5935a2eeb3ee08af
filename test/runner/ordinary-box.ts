// The switch that gives the everyday tests an ordinary box of a cluster instead of a box that works alone.
// `QUOIN_BOX=ordinary` sets it for every file of a run, and a whole run sets it for the files that it draws.
import { createHash } from "node:crypto";
import { notAtOrdinaryBox, notEveryday } from "./lone-box-tests.ts";

const switchVariable = "QUOIN_BOX";
const drawnVariable = "QUOIN_TEST_DRAWN";
const folder = "test/e2e/";

const wanted = process.env[switchVariable];
if (wanted && wanted !== "ordinary") throw new Error(`${switchVariable} is "${wanted}", and not "ordinary"`);
const drawn = process.env[drawnVariable]?.split(" ") ?? [];

export const ordinaryBoxEnv: Readonly<Record<string, string>> = { [switchVariable]: "ordinary" };

export const drawnFilesEnv = (files: readonly string[]): Readonly<Record<string, string>> => ({
  [drawnVariable]: files.join(" "),
});

const isListed = (list: typeof notEveryday, test: string): boolean =>
  Object.values(list).some((starts) => starts.some((start) => test.startsWith(folder + start)));

const isEveryday = (test: string): boolean => test.startsWith(folder) && !isListed(notEveryday, test);

/** Takes a file, or a test's full name, which begins with its file. */
export const runsAtOrdinaryBox = (test: string): boolean =>
  isEveryday(test) && !isListed(notAtOrdinaryBox, test);

/**
 * Draws a tenth of the everyday files. A file's lot depends only on its name, so a new file changes no other's,
 * and ten seeds in a row draw every file once.
 */
export const drawTenth = (files: readonly string[], seed: number): string[] =>
  files
    .filter(runsAtOrdinaryBox)
    .filter((file) => (createHash("sha256").update(file).digest().readUInt32BE() + seed) % 10 === 0);

let running = "";

/** Notes the file or the full name of the test that runs now, because a fixture is not told for whom it starts. */
export function noteRunningTest(test: string): void {
  running = test;
}

export const isEverydayTestRunning = (): boolean => isEveryday(running);

/** Whether the running test gets an ordinary box. */
export const usesOrdinaryBox = (): boolean =>
  runsAtOrdinaryBox(running) && (wanted === "ordinary" || drawn.includes(running.split(" > ")[0] ?? ""));
