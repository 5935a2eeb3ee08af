// Writes `quoin-VERSION.img`, a disk to flash on an x86-64 computer, and `quoin-VERSION.update`, the same system for boxes that run already.
// `npm run image -- [--office] [--touch] [--fresh] [--twice] [--packages FOLDER] [--key FILE] [FOLDER]`, as root, on Debian or Ubuntu.
import { execFileSync } from "node:child_process";
import { createHash, createPrivateKey, createPublicKey, generateKeyPairSync } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import process from "node:process";
import { pipeline } from "node:stream/promises";
import { parseArgs } from "node:util";
import about from "../package.json" with { type: "json" };
import {
  dependenciesOf,
  fetchPackages,
  indexPackages,
  loaderPackages,
  systemPackages,
  touchPackages,
} from "./disk/packages.ts";
import { slotBytes, writeDisk } from "./disk/partitions.ts";
import { packageList } from "./disk/licences.ts";
import { defined } from "../daemon/domain/defined.ts";
import { headerOf } from "../daemon/update-format/bundle.ts";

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
const named = (name: string): string => (edition === undefined ? name : `${name}-${edition}`);
const kept = resolve(values.packages ?? join(work, named("packages")));
/** Packages beside Quoin's own. */
const wanted = values.touch ? [...systemPackages, ...touchPackages] : systemPackages;
const madeAt = Number(
  process.env["SOURCE_DATE_EPOCH"] ??
    execFileSync("git", ["log", "-1", "--format=%ct"], { cwd: root, encoding: "utf8" }),
);
const release = { version: about.version, built: madeAt, ...defined({ edition }) };

const say = (line: string): void => void process.stderr.write(`quoin: ${line}\n`);

function need(): void {
  if (process.getuid?.() !== 0) throw new Error("an image is built as root: its files belong to root");
  const lacking = Object.entries(programs).filter(([program]) => {
    try {
      execFileSync("sh", ["-c", `command -v ${program}`], { stdio: "ignore" });
      return false;
    } catch {
      return true;
    }
  });
  if (lacking.length > 0) throw new Error(`apt install ${lacking.map(([, name]) => name).join(" ")}`);
}

/** Quoin's own package, in a folder that apt can install from. */
async function ownPackage(): Promise<string> {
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

/** Returns the key that signs updates. Boxes trust any holder of its private half: keep it, or no box of this image can be updated. */
async function signingKey(): Promise<ReturnType<typeof createPrivateKey>> {
  const file = values.key ?? join(work, "update-key.pem");
  const found = await readFile(file, "utf8").catch(() => undefined);
  if (found !== undefined) return createPrivateKey(found);
  if (values.key !== undefined) throw new Error(`${file} cannot be read`);
  const { privateKey } = generateKeyPairSync("ed25519");
  await writeFile(file, privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
  say(`made a key for updates, ${file}: keep it safe`);
  return privateKey;
}

/** Writes the files by which the system knows its release, and whose updates it takes. */
async function facts(key: ReturnType<typeof createPrivateKey>): Promise<string> {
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
  const header = headerOf({ ...release, architecture: "x64", bytes, sha256: await digestOf(squashed) }, key);
  await writeFile(file, header);
  await pipeline(createReadStream(squashed), createWriteStream(file, { flags: "a" }));
}

/** The system as one file: read-only, with its kernel. */
async function system(own: string, given: string): Promise<string> {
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
      // A build that a power cut ends begins anew: it need not wait for the disk after every file.
      "--dpkgopt=force-unsafe-io",
      `--include=${[...wanted, "quoin", ...(values.office ? dependenciesOf(own, ["Recommends"]) : [])].join(",")}`,
      `--essential-hook=cp --recursive ${sources}/tree/etc/initramfs-tools "$1/etc/"`,
      // An update must find the data of the one before: the number of its user never changes.
      '--essential-hook=groupadd --root "$1" --system --gid 800 quoin; useradd --root "$1" --system --uid 800 --gid 800 --home-dir /nonexistent --no-create-home --shell /usr/sbin/nologin quoin',
      `--customize-hook=${sources}/customize.sh "$1" ${values.touch ? "touch" : ""} && cp --recursive --no-preserve=ownership ${given}/. "$1/usr/lib/quoin-system/"`,
      "",
      tree,
      `deb [trusted=yes] copy:${kept} ./`,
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

/** Answers the files that it wrote. */
async function build(folder: string): Promise<readonly string[]> {
  const own = await ownPackage();
  const names = [...wanted, ...dependenciesOf(own, values.office ? ["Depends", "Recommends"] : ["Depends"])];
  const there = await readdir(kept).catch(() => []);
  const lacking = names.filter((name) => !there.some((file) => file.startsWith(`${name}_`)));
  if (lacking.length > 0) {
    say(
      there.length === 0
        ? "fetching Debian's packages (only this once)"
        : `fetching packages that are new here: ${lacking.join(" ")}`,
    );
    await fetchPackages(kept, names, loaderPackages);
  }
  await indexPackages(kept);
  say("installing the system");
  const key = await signingKey();
  const squashed = await system(own, await facts(key));
  await mkdir(folder, { recursive: true });
  const name = named(`quoin-${about.version}`);
  const [image, update, list] = ["img", "update", "packages.txt"].map((end) =>
    join(folder, `${name}.${end}`),
  ) as [string, string, string];
  await writeFile(list, await packageList(join(work, "system"), kept));
  await writeUpdate(update, squashed, key);
  await writeDisk(image, { packages: kept, system: squashed, madeAt });
  return [image, update, list];
}

/** Builds all of it once more, and compares. */
async function mustBeEqual(files: readonly string[]): Promise<void> {
  const again = join(work, "again");
  for (const [i, file] of (await build(again)).entries()) {
    const [first = "", second] = [files[i], file];
    const digest = await digestOf(first);
    if (digest !== (await digestOf(second))) throw new Error(`${first} and ${second} differ`);
    say(`equal twice: ${digest}  ${first}`);
  }
  await rm(again, { recursive: true });
}

need();
await mkdir(work, { recursive: true });
if (values.fresh) await rm(kept, { recursive: true, force: true });
const files = await build(out);
if (values.twice) await mustBeEqual(files);
process.stdout.write(`${files[0]}\n`);
