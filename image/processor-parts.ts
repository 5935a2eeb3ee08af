// Provides the processor-specific binaries for Quoin's Debian package. For this machine's processor they are
// the checkout's, and the Node that runs the build. For the other processor, the same versions are installed under `.image/`.
import { execFileSync, spawnSync } from "node:child_process";
import { copyFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import process from "node:process";
import type { Architecture } from "./architectures.ts";
import { thisMachine } from "./host-packages.ts";

const root = join(import.meta.dirname, "..");

/** Paths of everything in a package that is compiled for one processor. */
export interface ProcessorParts {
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

/** Returns the running Node. A distribution's build cannot be packed, because a box lacks its libraries. */
function findOwnNode(): string {
  const isShared = ([name, value]: [string, unknown]): boolean =>
    name.startsWith("node_shared") && value === true;
  if (Object.entries(process.config.variables).some(isShared))
    throw new Error(`${process.execPath} needs shared libraries: build with the Node from nodejs.org`);
  return process.execPath;
}

/** Unpacks the running version of Node for another processor into `folder`, and returns the program's path. */
function fetchNode(processor: string, folder: string): string {
  const wanted = `node-linux-${processor}@${process.versions.node}`;
  const archive = execFileSync("npm", ["pack", wanted], { cwd: folder, encoding: "utf8" }).trim();
  execFileSync("tar", ["-xzf", archive], { cwd: folder });
  return join(folder, "package/bin/node");
}

/** Returns the parts for an architecture, and fetches what is missing. */
export async function fetchProcessorParts({
  debian: architecture,
  node: processor,
}: Architecture): Promise<ProcessorParts> {
  if (processor === process.arch) return { project: root, node: findOwnNode(), etcd: fetchEtcd() };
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
  const node = fetchNode(processor, project);
  return { project, node, etcd: fetchEtcd(architecture, join(project, "etcd")) };
}
