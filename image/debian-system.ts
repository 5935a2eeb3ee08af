// Installs Debian with Quoin's package in a folder: the common part of the disk image and the container.
import { execFileSync } from "node:child_process";
import { mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import process from "node:process";
import type { Architecture } from "./architectures.ts";
import { logProgress } from "./build-command.ts";
import { dependenciesOf, fetchPackages, indexPackages, isFileOfPackage } from "./disk/packages.ts";
import { runWithEmulator } from "./emulation.ts";
import { requirePackages } from "./host-packages.ts";

/** The uid and gid of the user quoin. It is fixed, so that an updated system can read the existing data. */
export const boxUserId = 800;

/** Checks that this machine can build a system, and installs the programs for it, `tools` among them. */
export function prepareMachine(
  purpose: string,
  architecture: Architecture,
  tools: readonly string[] = [],
): void {
  if (process.arch !== "x64") throw new Error(`${purpose} is built on x86-64 only, also for arm64`);
  if (process.getuid?.() !== 0)
    throw new Error(`${purpose} is built as root, because its files belong to root: use sudo`);
  // Files that the build writes into the system must be readable by the box's user.
  process.umask(0o022);
  const forProcessor =
    architecture.node === process.arch ? ["binutils"] : [`binutils-${architecture.gnu}`, "qemu-user-static"];
  requirePackages(purpose, [...forProcessor, "debian-archive-keyring", "dpkg-dev", "mmdebstrap", ...tools]);
}

/** Refuses a folder whose files are copied into a system with their modes, if its services could not read them. */
export function requireReadableByAll(folder: string): void {
  const hidden = execFileSync("find", [folder, "!", "-perm", "-o=r", "-print", "-quit"], {
    encoding: "utf8",
  });
  if (hidden !== "")
    throw new Error(`a box could not read ${hidden.trim()}: run chmod --recursive go+rX ${folder}`);
}

interface SystemPlan {
  readonly architecture: Architecture;
  /** The folder to install in. It is emptied first. */
  readonly tree: string;
  /** The folder that keeps Debian's packages between builds. */
  readonly packageCache: string;
  /** Packages besides Quoin's own and those that it depends on. */
  readonly packages: readonly string[];
  /** Packages to fetch without installing them. */
  readonly fetchOnly?: readonly string[];
  /** Hooks of mmdebstrap. Their shell finds this file's folder in $SOURCES, and the system's strip in $STRIP. */
  readonly hooks: readonly string[];
  /** In seconds since 1970. */
  readonly madeAt: number;
}

/** Builds Quoin's own package in a folder that apt can install from. */
async function buildOwnPackage(
  folder: string,
  { debian }: Architecture,
  env: NodeJS.ProcessEnv,
): Promise<string> {
  await rm(folder, { recursive: true, force: true });
  const made = execFileSync(
    process.execPath,
    [join(import.meta.dirname, "debian-package.ts"), "--quick", "--arch", debian, folder],
    { env, stdio: ["ignore", "pipe", 2] },
  );
  await indexPackages(folder);
  return made.toString().trim();
}

async function fillCache(
  { architecture, packageCache, fetchOnly = [] }: SystemPlan,
  names: readonly string[],
): Promise<void> {
  await mkdir(packageCache, { recursive: true });
  const cachedFiles = await readdir(packageCache);
  const missing = [...names, ...fetchOnly].filter(
    (name) => !cachedFiles.some((file) => isFileOfPackage(file, name, architecture)),
  );
  if (missing.length > 0) {
    logProgress(
      cachedFiles.length === 0
        ? "fetching Debian's packages (only this once)"
        : `fetching packages that are new here: ${missing.join(" ")}`,
    );
    await fetchPackages(packageCache, architecture, names, fetchOnly);
  }
  await indexPackages(packageCache);
}

const unusedFolders = ["man", "info", "locale", "doc", "lintian", "bug", "bash-completion", "zsh"];

export async function installSystem(plan: SystemPlan): Promise<void> {
  const { architecture, tree, packageCache, packages, hooks, madeAt } = plan;
  const env = {
    ...process.env,
    SOURCE_DATE_EPOCH: String(madeAt),
    SOURCES: import.meta.dirname,
    STRIP: `${architecture.gnu}-strip`,
  };
  const ownFolder = `${tree}-package`;
  const ownPackage = await buildOwnPackage(ownFolder, architecture, env);
  await fillCache(plan, [...packages, ...dependenciesOf(ownPackage, ["Depends"])]);
  logProgress("installing the system");
  await rm(tree, { recursive: true, force: true });
  const options = [
    "--quiet",
    "--mode=root",
    `--architectures=${architecture.debian}`,
    "--format=directory",
    "--variant=essential",
    ...unusedFolders.map((each) => `--dpkgopt=path-exclude=/usr/share/${each}/*`),
    "--dpkgopt=path-include=/usr/share/doc/*/copyright",
    // Skip the sync after every file: an interrupted build starts over anyway.
    "--dpkgopt=force-unsafe-io",
    `--include=${[...packages, "quoin"].join(",")}`,
    `--essential-hook=groupadd --root "$1" --system --gid ${boxUserId} quoin; useradd --root "$1" --system --uid ${boxUserId} --gid ${boxUserId} --home-dir /nonexistent --no-create-home --shell /usr/sbin/nologin quoin`,
    ...hooks,
    "",
    tree,
    ...[packageCache, ownFolder].map((folder) => `deb [trusted=yes] copy:${encodeURI(folder)} ./`),
  ];
  if (architecture.node === process.arch)
    execFileSync("mmdebstrap", options, { env, stdio: ["ignore", 2, 2] });
  else await runWithEmulator("mmdebstrap", ["--skip=check/qemu", ...options], env);
  await rm(ownFolder, { recursive: true });
}
