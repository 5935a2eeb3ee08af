// Makes a second checkout of this code in which some lines are changed.
import { execFile } from "node:child_process";
import { cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";

export interface Checkout extends AsyncDisposable {
  /** Its `daemon/main.ts`. */
  readonly program: string;
}

/** File, a place that is in it once, and what stands there instead. */
export type Replacement = readonly [file: string, from: string, to: string];

const run = promisify(execFile);
const root = join(import.meta.dirname, "../..");

/** Throws where a place is not in its file once. */
export async function checkoutWith(replaced: readonly Replacement[]): Promise<Checkout> {
  const planted = join(root, ".planted");
  await mkdir(planted, { recursive: true });
  const into = await mkdtemp(join(planted, "copy-"));
  for (const name of ["daemon", "cluster", "devices", "config", "package.json"])
    await cp(join(root, name), join(into, name), { recursive: true });
  await symlink(join(root, "webui"), join(into, "webui"));
  // The same files under another name: who looks into documents may read its own checkout only.
  await run("cp", ["-al", join(root, "node_modules"), into]);
  for (const [name, from, to] of replaced) {
    const text = await readFile(join(into, name), "utf8");
    if (text.split(from).length !== 2) throw new Error(`${name} should say once: ${from}`);
    await writeFile(
      join(into, name),
      text.replace(from, () => to),
    );
  }
  return {
    program: join(into, "daemon/main.ts"),
    [Symbol.asyncDispose]: () => rm(into, { recursive: true, force: true }),
  };
}
