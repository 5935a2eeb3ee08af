// Selects the program that test boxes run. A full test run uses a bundle, as the Debian package does; other
// runs use the source files.
import { writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { dirname, join } from "node:path";
import threads, { type WorkerOptions } from "node:worker_threads";
import { bundleProgram } from "#image/joined-program.ts";

const variable = "QUOIN_TEST_BOX";

const hostSource = "test/e2e/support/box-host.ts";
const answerPipeSource = "test/runner/answer-pipe.ts";

/** Returns the entry point of a box and of its command line. */
export const boxProgram = (): string =>
  process.env[variable] ?? join(import.meta.dirname, "../../daemon/main.ts");

/** Returns the entry point of the process that hosts several boxes. */
export const hostProgram = (): string => chooseBundled("host.js", hostSource);

/** Returns the option with which Node passes a box's answers to `checkAnswersOf`. */
export const answerPipeOption = (): string => `--import=${chooseBundled("answer-pipe.js", answerPipeSource)}`;

function chooseBundled(name: string, source: string): string {
  const program = process.env[variable];
  return program === undefined ? join(import.meta.dirname, "../..", source) : join(dirname(program), name);
}

/**
 * In a run with a bundle, makes the sources that this process has loaded start their threads from it. A thread
 * is started for each uploaded list or exported file, and would spend half of its time loading its modules.
 */
export function startThreadsFromBundle(): void {
  const program = process.env[variable];
  if (program === undefined) return;
  const daemon = new URL("../../daemon/", import.meta.url).href;
  const toBundled = (script: string | URL): string | URL => {
    const name = String(script).startsWith(daemon) && /([\w-]+-thread)\.ts$/.exec(String(script))?.[1];
    return name ? join(dirname(program), `${name}.js`) : script;
  };
  class BundledWorker extends threads.Worker {
    constructor(script: string | URL, options?: WorkerOptions) {
      super(toBundled(script), options);
    }
  }
  Object.assign(threads, { Worker: BundledWorker });
  syncBuiltinESMExports();
}

/** Returns the environment that makes test processes start their boxes from `program`. */
export const boxProgramEnv = (program: string): Readonly<Record<string, string>> => ({ [variable]: program });

/**
 * Bundles the program and returns its path. It adds a package.json, without which Node parses each file twice
 * to detect that it is a module.
 */
export async function bundleTestBox(root: string, name = "joined-box"): Promise<string> {
  const folder = join(root, "node_modules/.cache", name);
  const program = await bundleProgram(root, "daemon/main.ts", folder, {
    host: join(root, hostSource),
    "answer-pipe": join(root, answerPipeSource),
  });
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }\n');
  return program;
}
