// Format of an update: two lines of text, a signature, and the system as it is written into a slot. The signature covers the lines, and they
// hold the system's hash. Pure but for its hashes.
import { type KeyObject, sign, verify } from "node:crypto";

/** State of the sources that a system was built from; the later one of a version is the newer. */
export interface Release {
  readonly version: string;
  /** Seconds since 1970. */
  readonly built: number;
  /** Programs beside those of every box, such as `office`: an update must not take them away. */
  readonly edition?: string;
}

export interface BundleHeader extends Release {
  readonly architecture: string;
  readonly bytes: number;
  readonly sha256: string;
}

const magic = "quoin update 1\n";
/** No header comes near. */
export const longestHeader = 4096;

/** Writes the head of an update: its two lines of text, and their signature. */
export function headerOf(about: BundleHeader, key: KeyObject): Buffer {
  const { version, built, edition, architecture, bytes, sha256 } = about;
  const told = Buffer.from(
    `${magic}${JSON.stringify({ version, built, edition, architecture, bytes, sha256 })}\n`,
  );
  return Buffer.concat([told, Buffer.from(`${sign(null, told, key).toString("base64")}\n`)]);
}

export type BundleProblem = "no-bundle" | "unsigned" | "other-machine" | "other-edition" | "older";

export interface OpenedBundle {
  readonly header: BundleHeader;
  /** Offset at which the system begins. */
  readonly start: number;
}

/** Reads the header without its signature; undefined: the file is no bundle. */
export function headerIn(beginning: Uint8Array): BundleHeader | undefined {
  const [first, told = ""] = Buffer.from(beginning).subarray(0, longestHeader).toString("latin1").split("\n");
  try {
    return `${first}\n` === magic ? (JSON.parse(told) as BundleHeader) : undefined;
  } catch {
    return undefined;
  }
}

/** Reads the beginning of a file. Nothing of the header is looked at before one of the keys has signed it. */
export function openBundle(beginning: Uint8Array, keys: readonly KeyObject[]): OpenedBundle | BundleProblem {
  const bytes = Buffer.from(beginning).subarray(0, longestHeader);
  if (!bytes.subarray(0, magic.length).equals(Buffer.from(magic))) return "no-bundle";
  const toldEnd = bytes.indexOf("\n", magic.length) + 1;
  const start = bytes.indexOf("\n", toldEnd) + 1;
  if (toldEnd === 0 || start === 0) return "no-bundle";
  const told = bytes.subarray(0, toldEnd);
  const signature = Buffer.from(bytes.subarray(toldEnd, start - 1).toString("latin1"), "base64");
  if (!keys.some((key) => verify(null, told, key, signature))) return "unsigned";
  return { header: JSON.parse(told.subarray(magic.length).toString()) as BundleHeader, start };
}

/** Refuses what another kind of machine runs, and what is older than `running`. The same release again is welcome: it repairs a slot. */
export function refusesRelease(
  header: BundleHeader,
  running: Release & { readonly architecture: string },
): BundleProblem | undefined {
  if (header.architecture !== running.architecture) return "other-machine";
  if (header.edition !== running.edition) return "other-edition";
  return isOlder(header, running) ? "older" : undefined;
}

/** Says whether `one` is older than `other`: by version, and by the time of the build where the versions are equal. */
export function isOlder(one: Release, other: Release): boolean {
  const [numbers, others] = [one, other].map(({ version }) => version.split(".").map(Number)) as [
    number[],
    number[],
  ];
  const differs = others.findIndex((number, i) => number !== numbers[i]);
  return differs < 0 ? one.built < other.built : (numbers[differs] ?? 0) < (others[differs] ?? 0);
}
