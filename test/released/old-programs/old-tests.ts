// Runs a release's end-to-end tests with that release's own runner.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { TestOptions } from "#test/runner/node-tests.ts";
import type { FileResult } from "#test/runner/results.ts";
import { repeatAfterDeadlines } from "#test/runner/second-run.ts";
import { sweepEnv } from "#test/runner/sweeps.ts";
import type { OldCheckout } from "./checkout.ts";
import type { Outcome } from "./differences.ts";

/** A variable that is undefined is removed from the environment. */
type Options = Omit<TestOptions, "env"> & { readonly env: NodeJS.ProcessEnv };

interface OldRunner {
  runTests(root: string, files: readonly string[], options: Options): Promise<readonly FileResult[]>;
}

/** As in a whole run of today's tests, which mostly wait. */
const together = { concurrency: 4, filesTogether: 40 };

/** `show` receives the runner's report on each file, with its time and the stacks of its failures. */
export async function runOldTests(
  old: OldCheckout,
  files: readonly string[],
  show: (report: string) => void = () => {},
): Promise<Outcome[]> {
  const runner: OldRunner = await import(pathToFileURL(join(old.root, "test/runner/node-tests.ts")).href);
  // The old tests take their one small case, as in CI.
  const withoutSweep = Object.fromEntries(Object.keys(sweepEnv).map((name) => [name, undefined]));
  const options = { env: { ...withoutSweep, ...old.env }, show };
  const first = await runner.runTests(old.root, files, { ...options, ...together });
  const { results } = await repeatAfterDeadlines(first, (file) => runner.runTests(old.root, [file], options));
  return results.map(({ file, failures, skipped }) => ({
    program: file,
    differences: failures.map((failure) => failure.replace(`${file}: `, "")),
    skipped,
  }));
}
