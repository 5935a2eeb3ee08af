// Packs a folder as a container image of one layer. The archive is an OCI image layout that also has Docker's
// `manifest.json`, so that engines which know only one of the two formats load it.
import { execFileSync } from "node:child_process";
import { mkdir, mkdtemp, rename, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { dateOf } from "#runtime/clock.ts";
import type { Architecture } from "../architectures.ts";
import { digestOf } from "../build-command.ts";

interface Image {
  readonly architecture: Architecture;
  readonly tree: string;
  readonly tag: string;
  /** The `config` of an OCI image configuration. */
  readonly config: object;
  /** In seconds since 1970. No file is newer, so that equal folders give equal archives. */
  readonly madeAt: number;
}

interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}

const mediaTypeOf = (kind: string): string => `application/vnd.oci.image.${kind}`;
const blobPathOf = ({ digest }: Descriptor): string => `blobs/${digest.replace(":", "/")}`;

function writeTar(file: string, madeAt: number, content: readonly string[]): void {
  const fixed = ["--format=gnu", "--sort=name", "--numeric-owner", `--mtime=@${madeAt}`, "--clamp-mtime"];
  execFileSync("tar", ["--create", "--file", file, ...fixed, ...content], { stdio: ["ignore", 2, 2] });
}

async function addBlob(layout: string, kind: string, write: (file: string) => unknown): Promise<Descriptor> {
  const file = join(layout, "blob");
  await write(file);
  const blob = {
    mediaType: mediaTypeOf(kind),
    digest: `sha256:${await digestOf(file)}`,
    size: (await stat(file)).size,
  };
  await rename(file, join(layout, blobPathOf(blob)));
  return blob;
}

/** Fills `layout`, and returns the names in it. */
async function writeLayout(
  layout: string,
  { architecture, tree, tag, config, madeAt }: Image,
): Promise<readonly string[]> {
  await mkdir(join(layout, "blobs/sha256"), { recursive: true });
  const addJson = (kind: string, value: object): Promise<Descriptor> =>
    addBlob(layout, kind, (file) => writeFile(file, JSON.stringify(value)));
  // An engine without root cannot unpack device files, and apt's sources name folders of this machine.
  const content = ["--exclude=./dev/*", "--exclude=./etc/apt", "--directory", tree, "."];
  const layer = await addBlob(layout, "layer.v1.tar", (file) => writeTar(file, madeAt, content));
  const created = dateOf(madeAt * 1000).toISOString();
  const platform = { architecture: architecture.debian, os: "linux" };
  const configuration = await addJson("config.v1+json", {
    created,
    ...platform,
    config,
    rootfs: { type: "layers", diff_ids: [layer.digest] },
    history: [{ created, created_by: "npm run container" }],
  });
  const manifest = await addJson("manifest.v1+json", {
    schemaVersion: 2,
    mediaType: mediaTypeOf("manifest.v1+json"),
    config: configuration,
    layers: [layer],
  });
  // With `localhost/`, an engine that lacks the image never fetches a stranger's of the same name.
  const name = `localhost/quoin:${tag}`;
  const annotations = { "io.containerd.image.name": name, "org.opencontainers.image.ref.name": name };
  const files = {
    "oci-layout": { imageLayoutVersion: "1.0.0" },
    "index.json": {
      schemaVersion: 2,
      mediaType: mediaTypeOf("index.v1+json"),
      manifests: [{ ...manifest, platform, annotations }],
    },
    "manifest.json": [{ Config: blobPathOf(configuration), RepoTags: [name], Layers: [blobPathOf(layer)] }],
  };
  for (const [file, value] of Object.entries(files))
    await writeFile(join(layout, file), JSON.stringify(value));
  return [...Object.keys(files), "blobs"];
}

/** Writes the archive. A failure leaves a former one as it was. */
export async function writeImageArchive(file: string, image: Image): Promise<void> {
  const layout = await mkdtemp(`${file}.`);
  try {
    const names = await writeLayout(layout, image);
    writeTar(join(layout, "archive"), image.madeAt, ["--directory", layout, ...names]);
    await rename(join(layout, "archive"), file);
  } finally {
    await rm(layout, { recursive: true });
  }
}
