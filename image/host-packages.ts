// Installs the Debian packages that a build or a test needs on this machine, when run as root; otherwise names
// the command that installs them.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import process from "node:process";
import { logProgress } from "./build-command.ts";

/** Generous, because a mirror may be slow or another apt may hold the lock. */
const installTimeoutMs = 10 * 60_000;

export interface Machine {
  readonly root: boolean;
  readonly hasApt: boolean;
  readonly missing: () => string[];
  /** Runs `apt-get` with these arguments and returns its exit code. */
  readonly apt: (...args: string[]) => number;
  readonly say: (line: string) => void;
}

export const thisMachine: Omit<Machine, "missing"> = {
  root: process.getuid?.() === 0,
  hasApt: existsSync("/usr/bin/apt-get"),
  apt: (...args) =>
    spawnSync("apt-get", ["-qq", "-o", "DPkg::Lock::Timeout=120", "-o", "Dpkg::Use-Pty=0", ...args], {
      stdio: ["ignore", 2, 2],
      timeout: installTimeoutMs,
      // RUNLEVEL=1 keeps the installation from starting servers; each test starts the ones that it needs.
      env: { ...process.env, DEBIAN_FRONTEND: "noninteractive", RUNLEVEL: "1" },
    }).status ?? 1,
  say: logProgress,
};

export const isMissing = (name: string): boolean =>
  ![":amd64", ":arm64", ""].some((arch) => existsSync(`/var/lib/dpkg/info/${name}${arch}.md5sums`));

/** Installs what is missing, if this is root on a machine with apt, and returns what is still missing. */
export function installMissing({ root, hasApt, missing, apt, say }: Machine, purpose: string): string[] {
  const wanted = missing();
  if (wanted.length === 0 || !root || !hasApt) return wanted;
  say(`installing Debian packages for ${purpose}: ${wanted.join(" ")}`);
  apt("update"); // may fail without a network; the existing package lists may be enough
  apt("install", "-y", "--no-install-recommends", ...wanted);
  return missing();
}

export function describeRemedy({ root, hasApt }: Machine, packages: readonly string[]): string {
  const apt = root ? "apt-get" : "sudo apt-get";
  return hasApt
    ? `this brings them: ${apt} update && ${apt} install -y --no-install-recommends ${packages.join(" ")}`
    : "this machine has no apt-get; on Debian 12 they come from its main archive";
}

/** Installs packages that a command cannot do without. Throws, naming the remedy, if some stay missing. */
export function requirePackages(
  purpose: string,
  packages: readonly string[],
  machine: Machine = { ...thisMachine, missing: () => packages.filter(isMissing) },
): void {
  const left = installMissing(machine, purpose);
  if (left.length > 0)
    throw new Error(`${purpose} needs ${left.join(", ")}; ${describeRemedy(machine, left)}`);
}
