// Selects the program that test boxes run. A full test run uses a bundle, as the Debian package does; other
// runs use the source files.
import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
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
