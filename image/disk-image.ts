// Writes `quoin-VERSION.img`, a disk image to flash on an x86-64 computer, and `quoin-VERSION.update`, the
// same system as an update for running boxes. Run `npm run image -- [--office] [--touch] [--fresh] [--twice]
// [--packages FOLDER] [--key FILE] [FOLDER]` as root, on Debian or Ubuntu.
import { execFileSync } from "node:child_process";
import { createHash, createPrivateKey, createPublicKey, generateKeyPairSync } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import process from "node:process";
import { pipeline } from "node:stream/promises";
import { parseArgs } from "node:util";
import { defined } from "../daemon/domain/defined.ts";
import { signUpdateHeader } from "../daemon/update-format/bundle.ts";
import about from "../package.json" with { type: "json" };
import { buildPackageList } from "./disk/licences.ts";
import {
  dependenciesOf,
  fetchPackages,
  indexPackages,
  loaderPackages,
  systemPackages,
  touchPackages,
} from "./disk/packages.ts";
import { slotBytes, writeDisk } from "./disk/partitions.ts";

const root = join(import.meta.dirname, "..");
const sources = join(import.meta.dirname, "disk");
const programs = {
  mmdebstrap: "mmdebstrap",
  mksquashfs: "squashfs-tools",
  mcopy: "mtools",
  "mkfs.vfat": "dosfstools",
  sfdisk: "fdisk",
  "dpkg-scanpackages": "dpkg-dev",
};

const { values, positionals } = parseArgs({
  options: {
    office: { type: "boolean" },
    touch: { type: "boolean" },
    fresh: { type: "boolean" },
    twice: { type: "boolean" },
    packages: { type: "string" },
    key: { type: "string" },
  },
  allowPositionals: true,
});
const out = resolve(positionals[0] ?? root);
const work = join(root, ".image");
const edition = (["office", "touch"] as const).filter((each) => values[each]).join("-") || undefined;
const withEdition = (name: string): string => (edition === undefined ? name : `${name}-${edition}`);
const packageCache = resolve(values.packages ?? join(work, withEdition("packages")));
/** The Debian packages to install besides Quoin's own. */
const extraPackages = values.touch ? [...systemPackages, ...touchPackages] : systemPackages;
const madeAt = Number(
  process.env["SOURCE_DATE_EPOCH"] ??
    execFileSync("git", ["log", "-1", "--format=%ct"], { cwd: root, encoding: "utf8" }),
);
const release = { version: about.version, built: madeAt, ...defined({ edition }) };

const logProgress = (line: string): void => void process.stderr.write(`quoin: ${line}\n`);

function checkPrerequisites(): void {
  if (process.getuid?.() !== 0) throw new Error("an image is built as root: its files belong to root");
  const missing = Object.entries(programs).filter(([program]) => {
    try {
      execFileSync("sh", ["-c", `command -v ${program}`], { stdio: "ignore" });
      return false;
    } catch {
      return true;
    }
  });
  if (missing.length > 0) throw new Error(`apt install ${missing.map(([, name]) => name).join(" ")}`);
}

/** Builds Quoin's own package in a folder that apt can install from. */
async function buildOwnPackage(): Promise<string> {
  const folder = join(work, "own");
  await rm(folder, { recursive: true, force: true });
  await mkdir(folder, { recursive: true });
  const env = { ...process.env, SOURCE_DATE_EPOCH: String(madeAt) };
  const made = execFileSync(
    process.execPath,
    [join(import.meta.dirname, "debian-package.ts"), "--quick", folder],
    {
      env,
      stdio: ["ignore", "pipe", 2],
    },
  );
  await indexPackages(folder);
  return made.toString().trim();
}

/**
 * Loads or creates the key that signs updates. Boxes trust any update signed with the private key. If that
 * key is lost, boxes installed from this image can never be updated.
 */
async function loadSigningKey(): Promise<ReturnType<typeof createPrivateKey>> {
  const file = values.key ?? join(work, "update-key.pem");
  const found = await readFile(file, "utf8").catch(() => undefined);
  if (found !== undefined) return createPrivateKey(found);
  if (values.key !== undefined) throw new Error(`${file} cannot be read`);
  const { privateKey } = generateKeyPairSync("ed25519");
  await writeFile(file, privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
  logProgress(`made a key for updates, ${file}: keep it safe`);
  return privateKey;
}

/** Writes the files that tell the system its release and which key its updates must be signed with. */
async function writeReleaseFiles(key: ReturnType<typeof createPrivateKey>): Promise<string> {
  const folder = join(work, "facts");
  await rm(folder, { recursive: true, force: true });
  await mkdir(join(folder, "update-keys"), { recursive: true });
  await writeFile(join(folder, "release.json"), `${JSON.stringify(release)}\n`);
  await writeFile(
    join(folder, "update-keys/image.pem"),
    createPublicKey(key).export({ type: "spki", format: "pem" }),
  );
  return folder;
}

async function digestOf(file: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file)) hash.update(chunk);
  return hash.digest("hex");
}

async function writeUpdate(
  file: string,
  squashed: string,
  key: ReturnType<typeof createPrivateKey>,
): Promise<void> {
  const { size: bytes } = await stat(squashed);
  const header = signUpdateHeader(
    { ...release, architecture: "x64", bytes, sha256: await digestOf(squashed) },
    key,
  );
  await writeFile(file, header);
  await pipeline(createReadStream(squashed), createWriteStream(file, { flags: "a" }));
}

/** Builds the system, with its kernel, as one read-only squashfs file. */
async function buildSystem(ownPackageFile: string, releaseFolder: string): Promise<string> {
  const tree = join(work, "system");
  const file = join(work, "system.squashfs");
  await rm(tree, { recursive: true, force: true });
  const env = { ...process.env, SOURCE_DATE_EPOCH: String(madeAt) };
  const leaveOut = ["man", "info", "locale", "doc", "lintian", "bug", "bash-completion", "zsh"].map(
    (each) => `--dpkgopt=path-exclude=/usr/share/${each}/*`,
  );
  execFileSync(
    "mmdebstrap",
    [
      "--quiet",
      "--mode=root",
      "--format=directory",
      "--variant=essential",
      ...leaveOut,
      "--dpkgopt=path-include=/usr/share/doc/*/copyright",
      // Skip the sync after every file: an interrupted build starts over anyway.
      "--dpkgopt=force-unsafe-io",
      `--include=${[...extraPackages, "quoin", ...(values.office ? dependenciesOf(ownPackageFile, ["Recommends"]) : [])].join(",")}`,
      `--essential-hook=cp --recursive ${sources}/tree/etc/initramfs-tools "$1/etc/"`,
      // Fix the quoin user's uid, so that an updated system can still read the existing data.
      '--essential-hook=groupadd --root "$1" --system --gid 800 quoin; useradd --root "$1" --system --uid 800 --gid 800 --home-dir /nonexistent --no-create-home --shell /usr/sbin/nologin quoin',
      `--customize-hook=${sources}/customize.sh "$1" ${values.touch ? "touch" : ""} && cp --recursive --no-preserve=ownership ${releaseFolder}/. "$1/usr/lib/quoin-system/"`,
      "",
      tree,
      `deb [trusted=yes] copy:${packageCache} ./`,
      `deb [trusted=yes] copy:${join(work, "own")} ./`,
    ],
    { env, stdio: ["ignore", 2, 2] },
  );
  await rm(file, { force: true });
  const packing = [
    "-comp",
    "gzip",
    "-no-xattrs",
    "-noappend",
    "-quiet",
    "-no-progress",
    "-all-time",
    String(madeAt),
    "-mkfs-time",
    String(madeAt),
  ];
  execFileSync("mksquashfs", [tree, file, ...packing], { stdio: ["ignore", 2, 2] });
  const { size } = await stat(file);
  if (size > slotBytes) throw new Error(`the system has ${size} bytes, and a slot ${slotBytes}`);
  return file;
}

/** Builds the image, the update and the package list, and returns their paths. */
async function build(folder: string): Promise<readonly string[]> {
  const ownPackageFile = await buildOwnPackage();
  const names = [
    ...extraPackages,
    ...dependenciesOf(ownPackageFile, values.office ? ["Depends", "Recommends"] : ["Depends"]),
  ];
  const cachedFiles = await readdir(packageCache).catch(() => []);
  const missing = names.filter((name) => !cachedFiles.some((file) => file.startsWith(`${name}_`)));
  if (missing.length > 0) {
    logProgress(
      cachedFiles.length === 0
        ? "fetching Debian's packages (only this once)"
        : `fetching packages that are new here: ${missing.join(" ")}`,
    );
    await fetchPackages(packageCache, names, loaderPackages);
  }
  await indexPackages(packageCache);
  logProgress("installing the system");
  const key = await loadSigningKey();
  const squashed = await buildSystem(ownPackageFile, await writeReleaseFiles(key));
  await mkdir(folder, { recursive: true });
  const name = withEdition(`quoin-${about.version}`);
  const [image, update, list] = ["img", "update", "packages.txt"].map((end) =>
    join(folder, `${name}.${end}`),
  ) as [string, string, string];
  await writeFile(list, await buildPackageList(join(work, "system"), packageCache));
  await writeUpdate(update, squashed, key);
  await writeDisk(image, { packages: packageCache, system: squashed, madeAt });
  return [image, update, list];
}

/** Checks that the build is reproducible: builds everything again and compares. */
async function checkReproducible(files: readonly string[]): Promise<void> {
  const again = join(work, "again");
  for (const [i, file] of (await build(again)).entries()) {
    const [first = "", second] = [files[i], file];
    const digest = await digestOf(first);
    if (digest !== (await digestOf(second))) throw new Error(`${first} and ${second} differ`);
    logProgress(`equal twice: ${digest}  ${first}`);
  }
  await rm(again, { recursive: true });
}

checkPrerequisites();
await mkdir(work, { recursive: true });
if (values.fresh) await rm(packageCache, { recursive: true, force: true });
const files = await build(out);
if (values.twice) await checkReproducible(files);
process.stdout.write(`${files[0]}\n`);
