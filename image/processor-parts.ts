// Provides the processor-specific binaries for Quoin's Debian package. For this machine's processor they come
// from the checkout. For the other processor, the same versions are installed under `.image/`.
import { execFileSync, spawnSync } from "node:child_process";
import { copyFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import process from "node:process";
import { thisMachine } from "./host-packages.ts";

const root = join(import.meta.dirname, "..");
/** Maps Debian's name of a processor to Node's. */
const processors: Readonly<Record<string, string>> = { amd64: "x64", arm64: "arm64" };

/** Paths of everything in a package that is compiled for one processor. */
export interface ProcessorParts {
  /** Debian's name of the processor. */
  readonly architecture: string;
  /** Node's name of the processor. */
  readonly processor: string;
  /** Folder whose `node_modules` has the packages. */
  readonly project: string;
  readonly node: string;
  readonly etcd: string;
}

function fetchEtcd(...args: readonly string[]): string {
  const command = [join(root, "test/setup/bring-etcd.ts"), ...args];
  const first = spawnSync(process.execPath, command, { encoding: "utf8" });
  if (first.status === 0) return first.stdout.trim();
  // On a fresh machine apt names no mirror until it has fetched its lists.
  if (thisMachine.root) thisMachine.apt("update");
  return execFileSync(process.execPath, command, { encoding: "utf8" }).trim();
}

/** Returns the parts for a Debian architecture, by default this machine's, and fetches what is missing. */
export async function fetchProcessorParts(
  architecture = process.arch === "x64" ? "amd64" : "arm64",
): Promise<ProcessorParts> {
  const processor = processors[architecture];
  if (processor === undefined)
    throw new Error(`there is no package for ${architecture}: --arch is amd64 or arm64`);
  if (processor === process.arch)
    return { architecture, processor, project: root, node: process.execPath, etcd: fetchEtcd() };
  const project = join(root, ".image", architecture);
  await mkdir(project, { recursive: true });
  for (const file of ["package.json", "package-lock.json", ".npmrc"])
    await copyFile(join(root, file), join(project, file));
  const options = [
    "--no-save",
    "--ignore-scripts",
    "--omit=dev",
    `--cpu=${processor}`,
    `--prefix=${project}`,
  ];
  execFileSync("npm", ["install", ...options], { cwd: project, stdio: ["ignore", 2, 2] });
  const node = join(project, `node_modules/node-linux-${processor}/bin/node`);
  return { architecture, processor, project, node, etcd: fetchEtcd(architecture, join(project, "etcd")) };
}
