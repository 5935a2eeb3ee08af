// Writes `quoin-VERSION.img`, a disk image to flash on a computer, and `quoin-VERSION.update`, the same system
// as an update for running boxes. Run `npm run image -- [--arch arm64] [--office] [--touch] [--fresh] [--twice]
// [--packages FOLDER] [--key FILE] [FOLDER]` as root, on Debian for x86-64.
import { execFileSync } from "node:child_process";
import { createPrivateKey, createPublicKey, generateKeyPairSync } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { mkdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import process from "node:process";
import { pipeline } from "node:stream/promises";
import { parseArgs } from "node:util";
import { defined } from "#domain/defined.ts";
import about from "#package.json" with { type: "json" };
import { signUpdateHeader } from "#update-format/bundle.ts";
import { parseArchitecture } from "./architectures.ts";
import { digestOf, endFailuresWithSentence, logProgress, requireBuildTime } from "./build-command.ts";
import { formatCycloneDx, formatPackageTable } from "./components/cyclonedx.ts";
import { listLoaderPackages, listSystemPackages } from "./components/debian.ts";
import { readProductComponents } from "./components/product.ts";
import { installSystem, prepareMachine, requireReadableByAll } from "./debian-system.ts";
import { loaderPackagesOf } from "./disk/loader.ts";
import { emptyCache, officePackages, systemPackages, touchPackages } from "./disk/packages.ts";
import { slotBytes, writeDisk } from "./disk/partitions.ts";

const root = join(import.meta.dirname, "..");

endFailuresWithSentence();
const { values, positionals } = parseArgs({
  options: {
    arch: { type: "string" },
    office: { type: "boolean" },
    touch: { type: "boolean" },
    fresh: { type: "boolean" },
    twice: { type: "boolean" },
    packages: { type: "string" },
    key: { type: "string" },
  },
  allowPositionals: true,
});
const architecture = parseArchitecture(values.arch);
const out = resolve(positionals[0] ?? root);
const work = join(root, ".image");
const edition = (["office", "touch"] as const).filter((each) => values[each]).join("-") || undefined;
const variant = `${architecture.fileSuffix}${edition === undefined ? "" : `-${edition}`}`;
const packageCache = resolve(values.packages ?? join(work, `packages${variant}`));
/** The Debian packages to install besides Quoin's own. */
const packages = [
  `linux-image-${architecture.debian}`,
  ...systemPackages,
  ...(values.touch ? touchPackages : []),
  ...(values.office ? officePackages : []),
];
const tree = join(work, `system${architecture.fileSuffix}`);
const madeAt = requireBuildTime(values);
const release = { version: about.version, built: madeAt, ...defined({ edition }) };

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
async function writeReleaseFiles(key: ReturnType<typeof createPrivateKey>): Promise<void> {
  const folder = join(tree, "usr/lib/quoin-system");
  await mkdir(join(folder, "update-keys"), { recursive: true });
  await writeFile(join(folder, "release.json"), `${JSON.stringify(release)}\n`);
  await writeFile(
    join(folder, "update-keys/image.pem"),
    createPublicKey(key).export({ type: "spki", format: "pem" }),
  );
}

async function writeUpdate(
  file: string,
  squashed: string,
  key: ReturnType<typeof createPrivateKey>,
): Promise<void> {
  const { size: bytes } = await stat(squashed);
  const header = signUpdateHeader(
    { ...release, architecture: architecture.node, bytes, sha256: await digestOf(squashed) },
    key,
  );
  await writeFile(file, header);
  await pipeline(createReadStream(squashed), createWriteStream(file, { flags: "a" }));
}

/** Builds the system, with its kernel, as one read-only squashfs file. */
async function buildSystem(key: ReturnType<typeof createPrivateKey>): Promise<string> {
  const file = `${tree}.squashfs`;
  const hooks = [
    '--essential-hook=cp --recursive "$SOURCES/disk/tree/etc/initramfs-tools" "$1/etc/"',
    `--customize-hook="$SOURCES/disk/customize.sh" "$1" ${values.touch ? "touch" : ""}`,
  ];
  const fetchOnly = loaderPackagesOf(architecture).map(({ name }) => name);
  await installSystem({ architecture, tree, packageCache, packages, fetchOnly, hooks, madeAt });
  await writeReleaseFiles(key);
  await rm(file, { force: true });
  const packing = [
    // The GRUB of installed boxes is never updated, and reads the kernel from this file: it knows xz, but no zstd.
    "-comp",
    "xz",
    // This filter, which GRUB knows too, makes programs about a twentieth smaller.
    ...(architecture.debian === "amd64" ? ["-Xbcj", "x86"] : []),
    "-b",
    "512K",
    "-no-xattrs",
    "-noappend",
    "-quiet",
    "-no-progress",
    "-all-time",
    String(madeAt),
    "-mkfs-time",
    String(madeAt),
  ];
  // mksquashfs refuses to be given the time twice.
  const env = { ...process.env, SOURCE_DATE_EPOCH: undefined };
  execFileSync("mksquashfs", [tree, file, ...packing], { env, stdio: ["ignore", 2, 2] });
  const { size } = await stat(file);
  if (size > slotBytes) throw new Error(`the system has ${size} bytes, and a slot ${slotBytes}`);
  return file;
}

/** Builds the image, the update and the lists of components, and returns their paths. */
async function build(folder: string): Promise<readonly string[]> {
  await mkdir(folder, { recursive: true });
  const key = await loadSigningKey();
  const squashed = await buildSystem(key);
  const name = `quoin-${about.version}${variant}`;
  const [image, update, list] = ["img", "update", "packages.txt"].map((end) =>
    join(folder, `${name}.${end}`),
  ) as [string, string, string];
  const components = [
    ...readProductComponents(tree),
    ...listSystemPackages(tree),
    ...(await listLoaderPackages(tree, packageCache, architecture)),
  ];
  await writeFile(list, formatPackageTable(components));
  await writeUpdate(update, squashed, key);
  await writeDisk(image, { architecture, packages: packageCache, tree, system: squashed, madeAt });
  const cycloneDx = `${image}.cdx.json`;
  await writeFile(
    cycloneDx,
    formatCycloneDx({ type: "firmware", madeAt, sha256: await digestOf(image) }, components),
  );
  return [image, update, list, cycloneDx];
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

requireReadableByAll(join(import.meta.dirname, "disk"));
prepareMachine("the image", architecture, [
  "device-tree-compiler",
  "dosfstools",
  "fdisk",
  "mtools",
  "squashfs-tools",
]);
await mkdir(work, { recursive: true });
if (values.fresh) await emptyCache(packageCache);
const files = await build(out);
if (values.twice) await checkReproducible(files);
process.stdout.write(`${files[0]}\n`);
