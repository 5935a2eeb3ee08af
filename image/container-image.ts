// Writes `quoin-VERSION.container.tar`, an image that Podman and Docker load, and its list of components. It
// needs neither a registry nor a container engine. Run `npm run container -- [--arch arm64] [--office] [--fresh]
// [--packages FOLDER] [FOLDER]` as root, on Debian for x86-64.
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import about from "#package.json" with { type: "json" };
import { parseArchitecture } from "./architectures.ts";
import { digestOf, endFailuresWithSentence, requireBuildTime } from "./build-command.ts";
import { formatCycloneDx } from "./components/cyclonedx.ts";
import { listSystemPackages } from "./components/debian.ts";
import { readProductComponents } from "./components/product.ts";
import { writeImageArchive } from "./container/archive.ts";
import { boxUserId, installSystem, prepareMachine } from "./debian-system.ts";
import { containerPackages, emptyCache, officePackages } from "./disk/packages.ts";

/** How an engine runs the image. */
const config = {
  // By number, so that an engine can tell that it is not root without reading the image.
  User: `${boxUserId}:${boxUserId}`,
  // tini passes signals on, and reaps the children of converters that were killed.
  Entrypoint: ["/usr/bin/tini", "--", "/usr/bin/quoin"],
  Cmd: ["run", "--config", "/etc/quoin/quoin.yaml"],
  Env: [
    "PATH=/usr/sbin:/usr/bin",
    "NODE_COMPILE_CACHE=/var/cache/quoin",
    "MALLOC_ARENA_MAX=1",
    "MALLOC_MMAP_THRESHOLD_=1048576",
  ],
  WorkingDir: "/",
  Volumes: { "/var/lib/quoin": {} },
  ExposedPorts: { "8443/tcp": {}, "8631/tcp": {}, "7443/tcp": {}, "2380/tcp": {} },
  StopSignal: "SIGTERM",
  Labels: {
    "org.opencontainers.image.title": "Quoin",
    "org.opencontainers.image.description": about.description,
    "org.opencontainers.image.version": about.version,
  },
};

endFailuresWithSentence();
const { values, positionals } = parseArgs({
  options: {
    arch: { type: "string" },
    office: { type: "boolean" },
    fresh: { type: "boolean" },
    packages: { type: "string" },
  },
  allowPositionals: true,
});
const architecture = parseArchitecture(values.arch);
const root = join(import.meta.dirname, "..");
const out = resolve(positionals[0] ?? root);
const tree = join(root, ".image/container");
const packageCache = resolve(
  values.packages ?? join(root, `.image/packages-container${architecture.fileSuffix}`),
);
const editionSuffix = values.office ? "-office" : "";
const tag = `${about.version}${editionSuffix}`;
const madeAt = requireBuildTime(values);

prepareMachine("the container", architecture);
await mkdir(out, { recursive: true });
if (values.fresh) await emptyCache(packageCache);
await installSystem({
  architecture,
  tree,
  packageCache,
  packages: [...containerPackages, ...(values.office ? officePackages : [])],
  hooks: ['--customize-hook="$SOURCES/container/customize.sh" "$1"'],
  madeAt,
});
const file = join(out, `quoin-${about.version}${architecture.fileSuffix}${editionSuffix}.container.tar`);
await writeImageArchive(file, { architecture, tree, tag, config, madeAt });
const components = [...readProductComponents(tree), ...listSystemPackages(tree)];
await writeFile(
  `${file}.cdx.json`,
  formatCycloneDx({ type: "container", madeAt, sha256: await digestOf(file) }, components),
);
await rm(tree, { recursive: true });
process.stdout.write(`${file}\n`);
