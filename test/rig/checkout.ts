// Creates a copy of this checkout with some lines replaced.

import { cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { linkPackages } from "#test/setup/link-packages.ts";

export interface Checkout extends AsyncDisposable {
  /** Path of the copy's `daemon/main.ts`. */
  readonly program: string;
}

/** A file, a text that occurs in it exactly once, and its replacement. */
export type Replacement = readonly [file: string, from: string, to: string];

const root = join(import.meta.dirname, "../..");

/** Creates the copy. Throws if a text to replace does not occur exactly once. */
export async function createPatchedCheckout(replaced: readonly Replacement[]): Promise<Checkout> {
  const planted = join(root, ".planted");
  await mkdir(planted, { recursive: true });
  const into = await mkdtemp(join(planted, "copy-"));
  for (const name of ["daemon", "cluster", "devices", "config", "package.json"])
    await cp(join(root, name), join(into, name), { recursive: true });
  await symlink(join(root, "webui"), join(into, "webui"));
  // Hard-link node_modules instead of symlinking it, because the sandboxed inspectors can read only their own
  // checkout.
  await linkPackages(root, into);
  await replaceTexts(into, replaced);
  return {
    program: join(into, "daemon/main.ts"),
    [Symbol.asyncDispose]: () => rm(into, { recursive: true, force: true }),
  };
}

export async function replaceTexts(into: string, replaced: readonly Replacement[]): Promise<void> {
  for (const [name, from, to] of replaced) {
    const text = await readFile(join(into, name), "utf8");
    if (text.split(from).length !== 2) throw new Error(`${name} should say once: ${from}`);
    await writeFile(
      join(into, name),
      text.replace(from, () => to),
    );
  }
}
