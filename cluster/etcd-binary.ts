// Finds the etcd for this machine. npm has none, and Debian bookworm's loses changes: the one of a later Debian is fetched from the mirror
// this machine already uses and unpacked beside the project, where no service is registered and nothing needs root.
import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { StoreUnavailable } from "./store.ts";

/** Older ones lose watch events, so that a box would show a balance that is not so, or do not know a flag that a member is started with. */
const oldestVersion = "3.5.14";
/** First version of etcd with flags that were never tried with a member. */
const firstUntried = "3.7.0";
export const supportedVersions = `${oldestVersion} or later, below ${firstUntried}`;
/** The first Debian whose etcd is new enough; its program runs on the one before, too. */
const suite = "trixie";
const keyring = "/usr/share/keyrings/debian-archive-keyring.gpg";
/** 21 MB over a slow line. */
const fetchTimeoutMs = 10 * 60_000;

/** Path of the unpacked program, under this folder of the project. */
const unpacked = join("usr", "bin", "etcd");

/** Says whether this version of etcd is among the {@link supportedVersions}. */
export const isSupported = (version: string): boolean =>
  isSince(version, oldestVersion) && !isSince(version, firstUntried);

/** Says whether `version` is `first` or a later one. */
export function isSince(version: string, first: string): boolean {
  const [have, least] = [version, first].map((text) => text.split(".").map(Number)) as [number[], number[]];
  const differs = least.findIndex((number, i) => number !== have[i]);
  return differs < 0 || (have[differs] ?? 0) > (least[differs] ?? 0);
}

/** Runs a binary to read its version of etcd; undefined: it is not there, or no etcd. */
export function versionOf(binary: string): string | undefined {
  const { stdout } = spawnSync(binary, ["--version"], { encoding: "utf8", timeout: 10_000, env: {} });
  return /^etcd Version: (\d+\.\d+\.\d+)/m.exec(stdout ?? "")?.[1];
}

/** Reads the version of an etcd binary. Throws {@link StoreUnavailable} when the binary is none, too old or too new. */
export function supportedVersionOf(binary: string): string {
  const version = versionOf(binary);
  if (version === undefined) throw new StoreUnavailable(`${binary} is not etcd, or does not run here`);
  if (!isSupported(version))
    throw new StoreUnavailable(`${binary} is etcd ${version}; Quoin needs ${supportedVersions}`);
  return version;
}

/**
 * Finds the first etcd that a member can be run with: `named` (which must do), the one unpacked in `folder`, one of the machine's PATH.
 * Throws {@link StoreUnavailable} when the named one is not etcd, too old or too new.
 */
export function findEtcd(folder: string, named: string | undefined, path: string): string | undefined {
  if (named !== undefined) {
    supportedVersionOf(named);
    return named;
  }
  const places = [
    join(folder, unpacked),
    ...path.split(delimiter).map((directory) => join(directory, "etcd")),
  ];
  return places.find((place) => existsSync(place) && isSupported(versionOf(place) ?? "0"));
}

/** The mirror of Debian's main archive that this machine's apt is set to, from its own list of what it would fetch. */
export function mirrorOf(targets: string, codename: string): string | undefined {
  return targets
    .split("\n")
    .map((line) => line.split(" "))
    .find(([, of, component]) => of === codename && component === "main")?.[0];
}

/** Fetches and unpacks Debian's etcd in `folder`. Throws {@link StoreUnavailable} with a sentence when this machine cannot. */
export function fetchEtcd(folder: string): string {
  unpackEtcd(folder);
  const binary = findEtcd(folder, undefined, "");
  if (binary === undefined)
    throw new StoreUnavailable(
      `the etcd of Debian ${suite} does not run here, or is not ${supportedVersions}`,
    );
  return binary;
}

/** Unpacks the etcd of a Debian architecture, by default this machine's, in `folder`, and returns its path. Throws like {@link fetchEtcd}. */
export function unpackEtcd(folder: string, architecture?: string): string {
  const codename = /^VERSION_CODENAME=(\w+)$/m.exec(readFileSync("/etc/os-release", "utf8"))?.[1] ?? "";
  const targets = run("apt-get", [
    "indextargets",
    "--format",
    "$(REPO_URI) $(CODENAME) $(COMPONENT)",
    "Created-By: Packages",
  ]);
  const mirror = mirrorOf(targets, codename);
  if (mirror === undefined)
    throw new StoreUnavailable("apt names no mirror of Debian here: name an etcd binary with QUOIN_ETCD");
  const work = join(folder, "fetching");
  rmSync(work, { recursive: true, force: true });
  for (const place of ["lists/partial", "archives/partial", "new"])
    mkdirSync(join(work, place), { recursive: true });
  const signed = existsSync(keyring) ? `Signed-By: ${keyring}\n` : "";
  writeFileSync(
    join(work, "source.sources"),
    `Types: deb\nURIs: ${mirror}\nSuites: ${suite}\nComponents: main\n${signed}`,
  );
  // apt with folders of its own: what this machine installs, and from where, stays as it is.
  const own = {
    "Dir::State": work,
    "Dir::State::lists": join(work, "lists"),
    "Dir::State::status": "/dev/null",
    "Dir::Cache": work,
    "Dir::Etc::sourcelist": join(work, "source.sources"),
    "Dir::Etc::sourceparts": "-",
    "APT::Sandbox::User": "",
    ...(architecture && { "APT::Architecture": architecture, "APT::Architectures": architecture }),
  };
  const options = Object.entries(own).flatMap(([name, value]) => ["-o", `${name}=${value}`]);
  run("apt-get", ["-qq", ...options, "update"], work);
  run("apt-get", ["-qq", ...options, "download", "etcd-server"], work);
  const [archive] = readdirSync(work).filter((name) => name.endsWith(".deb"));
  if (archive === undefined) throw new StoreUnavailable(`${mirror} has no etcd-server in ${suite}`);
  run("dpkg-deb", ["-x", archive, "new"], work);
  rmSync(join(folder, "usr"), { recursive: true, force: true });
  renameSync(join(work, "new", "usr"), join(folder, "usr"));
  rmSync(work, { recursive: true });
  return join(folder, unpacked);
}

function run(program: string, args: readonly string[], cwd?: string): string {
  const ran: SpawnSyncReturns<string> = spawnSync(program, args, {
    encoding: "utf8",
    timeout: fetchTimeoutMs,
    ...(cwd === undefined ? {} : { cwd }),
  });
  if (ran.status === 0) return ran.stdout;
  const why = ran.error?.message ?? ran.stderr.trim().split("\n").at(-1);
  throw new StoreUnavailable(
    `etcd could not be fetched: ${program} ${args.at(-1)}: ${why}. Name a binary with QUOIN_ETCD`,
  );
}
