// Writes `quoin_VERSION_ARCH.deb` for x86-64 or arm64: the product as image/npm-package.ts builds it, its packages, the pinned Node
// and etcd, and a hardened service. `npm run deb -- [--arch amd64|arm64] [--quick] [FOLDER]`; --quick leaves out compression.
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { chmod, copyFile, cp, lstat, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join, relative, sep } from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import about from "../package.json" with { type: "json" };
import { partsFor } from "./processor-parts.ts";

const root = join(import.meta.dirname, "..");
const sources = join(import.meta.dirname, "debian");
const tree = join(root, "built", "debian");
const { values, positionals } = parseArgs({
  options: { arch: { type: "string" }, quick: { type: "boolean" } },
  allowPositionals: true,
});
const { architecture, processor, project, node, etcd } = await partsFor(values.arch);

/** Programs without which a box refuses a kind of document, and the letters of plain text. */
const needs = [
  "adduser",
  "bubblewrap",
  "fonts-dejavu-core",
  "ghostscript",
  "libc6 (>= 2.28)",
  "libheif-examples",
  "libtiff-tools",
  "passwd",
  "poppler-utils",
  "util-linux",
  // Readers and keypads are opened through these.
  "libpcsclite1",
  "libstdc++6",
  "libudev1",
  "libusb-1.0-0",
];
/** Office documents, scans into people's folders, PC/SC readers, and rights on devices that are plugged in. */
const recommended = [
  "libccid",
  "libreoffice-calc",
  "libreoffice-impress",
  "libreoffice-writer",
  "pcscd",
  "smbclient",
  "udev",
];

interface LockedPackage {
  readonly dev?: boolean;
  readonly devOptional?: boolean;
}

/** Folders of the packages that run in a box, below the project's. */
async function productPackages(): Promise<readonly string[]> {
  const lock = JSON.parse(await readFile(join(project, "node_modules/.package-lock.json"), "utf8")) as {
    readonly packages: Readonly<Record<string, LockedPackage>>;
  };
  // A checkout works without the libraries of card readers; a box that lacks one could never get it.
  const lacking = Object.keys(about.optionalDependencies).filter(
    (name) => !name.startsWith("node-linux-") && lock.packages[`node_modules/${name}`] === undefined,
  );
  if (lacking.length > 0)
    throw new Error(`${lacking.join(", ")} is not installed: run npm install --include=optional`);
  return Object.entries(lock.packages).flatMap(([path, { dev, devOptional }]) =>
    dev || devOptional ? [] : [path],
  );
}

async function put(from: string, to: string, mode = 0o644): Promise<void> {
  const target = join(tree, to);
  await mkdir(dirname(target), { recursive: true });
  await copyFile(from, target);
  await chmod(target, mode);
}

/** Compiled parts for other systems and processors, which packages bring along. */
const otherMachines = new RegExp(`/prebuilds/(?!(\\w+-)?linux-${processor}$)[^/]+$`);

/** Sources, descriptions, tests and copies for browsers, which packages bring along and no box reads. */
const unread =
  /\.(map|[mc]?ts|md|markdown|c|cc|cpp|h|hh|musl\.node)$|\.(base64-\w+|standalone|bc)\.js$|jschardet\/dist\/|pdfmake\/build\/|koffi\/(lib|vendor|src\/abi)\/|\/musl_\w+\//;
const unreadFolders = new Set(["test", "tests", "docs", "examples", "example", "benchmark", "benchmarks"]);
const licence = /licen[cs]e|copying|notice/i;

/** Says whether a box may need this file of a package, which lies in the folder `of`. */
function isRead(file: string, of: string): boolean {
  const path = relative(of, file);
  if (licence.test(basename(path))) return true;
  const abi = /\.abi(\d+)\./.exec(path)?.[1];
  return (
    !unread.test(file) &&
    !unreadFolders.has(path.split(sep)[0] ?? "") &&
    (abi === undefined || abi === process.versions.modules)
  );
}

/** Nested packages are copied with those that hold them, and chosen by themselves. */
async function putPackage(path: string): Promise<void> {
  const from = join(project, path);
  const to = join(tree, "usr/lib/quoin", path);
  // Packages for other processors are not installed here.
  const isHere = await lstat(from).then(
    () => true,
    () => false,
  );
  if (!isHere || /node_modules\/node-linux-/.test(path)) return;
  const runsHere = (file: string): boolean => isRead(file, from) && !otherMachines.test(file);
  await cp(from, to, {
    recursive: true,
    filter: (file) => file !== join(from, "node_modules") && runsHere(file),
  });
}

async function bytesIn(folder: string): Promise<number> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const sizes = entries
    .filter((entry) => entry.isFile())
    .map(async (entry) => (await lstat(join(entry.parentPath, entry.name))).size);
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}

const control = (bytes: number): string => `Package: quoin
Version: ${about.version}
Architecture: ${architecture}
Maintainer: Quoin <quoin@localhost>
Installed-Size: ${Math.ceil(bytes / 1024)}
Depends: ${needs.join(", ")}
Recommends: ${recommended.join(", ")}
Section: net
Priority: optional
Description: print management: counts, holds, releases and charges every page
 A box that takes print jobs from any device, holds them until their owner
 shows a card, prints them and charges what came out. Its console is a web page.
`;

await rm(join(root, "built"), { recursive: true, force: true });
await import("./npm-package.ts");
for (const folder of ["cluster", "config", "daemon", "devices", "webui", "package.json"])
  await cp(join(root, "built", folder), join(tree, "usr/lib/quoin", folder), { recursive: true });
for (const path of await productPackages()) await putPackage(path);
await put(node, "usr/lib/quoin/bin/node", 0o755);
await put(etcd, "usr/lib/quoin/bin/etcd", 0o755);
for (const [name, licence] of [
  ["node", join(dirname(node), "../LICENSE")],
  ["etcd", join(dirname(etcd), "../share/doc/etcd-server/copyright")],
] as const)
  if (existsSync(licence)) await put(licence, `usr/lib/quoin/bin/${name}.LICENSE`);

await put(join(sources, "quoin.sh"), "usr/bin/quoin", 0o755);
await put(join(sources, "quoin.service"), "lib/systemd/system/quoin.service");
for (const unit of ["quoin-keyboards.path", "quoin-keyboards.service", "quoin-display@.service"])
  await put(join(sources, unit), `lib/systemd/system/${unit}`);
await put(join(sources, "keyboards"), "usr/lib/quoin/bin/keyboards", 0o755);
await put(join(sources, "apparmor"), "usr/share/quoin/apparmor");
await put(join(sources, "pcscd.rules"), "usr/share/polkit-1/rules.d/60-quoin-pcscd.rules");
await put(join(sources, "modprobe.conf"), "lib/modprobe.d/quoin.conf");
await put(join(sources, "quoin.yaml"), "etc/quoin/quoin.yaml");
await put(join(root, "image/udev/70-quoin-devices.rules"), "lib/udev/rules.d/70-quoin-devices.rules");
for (const [file, name] of [
  ["README.md", "README.md"],
  ["config/SETTINGS.md", "SETTINGS.md"],
  ["LICENSE", "copyright"],
] as const)
  await put(join(root, file), `usr/share/doc/quoin/${name}`);
for (const script of ["postinst", "prerm", "postrm"])
  await put(join(sources, script), `DEBIAN/${script}`, 0o755);
await writeFile(join(tree, "DEBIAN/conffiles"), "/etc/quoin/quoin.yaml\n");
await writeFile(join(tree, "DEBIAN/control"), control(await bytesIn(tree)));

const file = join(positionals[0] ?? root, `quoin_${about.version}_${architecture}.deb`);
const packing = values.quick ? ["-Znone"] : ["-Zxz", "-z6"];
execFileSync("dpkg-deb", ["--root-owner-group", ...packing, "--build", tree, file], {
  stdio: ["ignore", 2, 2],
});
await rm(join(root, "built"), { recursive: true, force: true });
process.stdout.write(`${file}\n`);
