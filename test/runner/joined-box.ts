// Chooses the program of the boxes in tests: joined in a few files for a whole run, as packages have it, else the sources.
import { writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { joinProgram } from "../../image/joined-program.ts";

const variable = "QUOIN_TEST_BOX";

const hostSource = join(import.meta.dirname, "../e2e/box-host.ts");

/** Program of a box and of its command line. */
export const boxProgram = (): string =>
  process.env[variable] ?? join(import.meta.dirname, "../../daemon/main.ts");

/** Program that runs several boxes. */
export const hostProgram = (): string => {
  const program = process.env[variable];
  return program === undefined ? hostSource : join(dirname(program), "host.js");
};

/** Environment for processes of tests whose boxes run this program. */
export const runningBoxes = (program: string): Readonly<Record<string, string>> => ({ [variable]: program });

/** Writes the joined program, and answers its path. Without a package.json Node reads each file twice to learn that it is a module. */
export async function joinBox(root: string): Promise<string> {
  const folder = join(root, "node_modules/.cache/joined-box");
  const program = await joinProgram(root, "daemon/main.ts", folder, { host: hostSource });
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }\n');
  return program;
}
