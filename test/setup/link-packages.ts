// Gives another checkout this one's packages, as hard links.
import { execFile } from "node:child_process";
import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";

/** Leaves out the caches, in which running tests make and remove files. */
export async function linkPackages(root: string, into: string): Promise<void> {
  const [from, to] = [join(root, "node_modules"), join(into, "node_modules")];
  const names = (await readdir(from)).filter((name) => name !== ".cache");
  await mkdir(to);
  await promisify(execFile)("cp", ["-al", ...names.map((name) => join(from, name)), to]);
}
