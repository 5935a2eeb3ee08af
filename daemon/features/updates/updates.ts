// Accepts updates from the console and the command line, and hands them to the root-owned updater for
// installation.
import { createPublicKey, type KeyObject } from "node:crypto";
import { open, readdir, readFile, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import { type Refusal, refuse } from "../../domain/refusal.ts";
import { makeDirectory, replaceFile } from "../../runtime/files.ts";
import {
  findReleaseProblem,
  maxUpdateHeaderBytes,
  openBundle,
  type Release,
} from "../../update-format/bundle.ts";
import { type UpdateRequest, type UpdateState, updateRequestFile } from "./updater-requests.ts";

export interface Updates {
  /**
   * Returns the release of the running appliance image. Returns undefined if this machine is not an
   * appliance; the host operating system then takes care of updates.
   */
  running(): Promise<Release | undefined>;
  /** The progress or result of the latest update. */
  state(): Promise<UpdateState | undefined>;
  /** Verifies an update file and requests its installation. The box reboots a few minutes later. */
  take(document: AsyncIterable<Uint8Array>): Promise<Release | Refusal>;
}

export interface UpdateParts {
  /** The folder for update files and install requests. Undefined if this machine is not an appliance. */
  readonly directory: string | undefined;
  readonly trialMinutes: () => number;
  readonly architecture: string;
  /** Folder with the image's `release.json`, and the keys that it trusts. */
  readonly system?: string;
  readonly stateFile?: string;
}

/** The size of the largest update file: a full system partition plus the file's header. */
const maxUpdateBytes = 2 ** 31 + maxUpdateHeaderBytes;
const reservedFreeBytes = 256 * 1024 ** 2;

export function openUpdates(parts: UpdateParts): Updates {
  const {
    directory,
    trialMinutes,
    architecture,
    system = "/usr/lib/quoin-system",
    stateFile = "/var/lib/quoin-system/update.json",
  } = parts;
  let isUnderWay = false;
  const running = async (): Promise<Release | undefined> =>
    directory === undefined
      ? undefined
      : (JSON.parse(await readFile(join(system, "release.json"), "utf8")) as Release);
  const keys = async (): Promise<readonly KeyObject[]> => {
    const folder = join(system, "update-keys");
    return Promise.all(
      (await readdir(folder)).map(async (name) => createPublicKey(await readFile(join(folder, name)))),
    );
  };
  const state = async (): Promise<UpdateState | undefined> => {
    const text = await readFile(stateFile, "utf8").catch(() => undefined);
    return text === undefined ? undefined : (JSON.parse(text) as UpdateState);
  };

  const take = async (
    folder: string,
    current: Release,
    document: AsyncIterable<Uint8Array>,
  ): Promise<Release | Refusal> => {
    await makeDirectory(folder);
    const file = join(folder, "quoin.update");
    const beginning = await saveUpload(file, document);
    if ("refused" in beginning) return beginning;
    const opened = openBundle(beginning, await keys());
    const problem =
      typeof opened === "string" ? opened : findReleaseProblem(opened.header, { ...current, architecture });
    if (problem !== undefined || typeof opened === "string")
      return refuse("update-unusable", { detail: `update-${problem}` });
    await replaceFile(
      join(folder, updateRequestFile),
      JSON.stringify({ file, trialMinutes: trialMinutes() } satisfies UpdateRequest),
    );
    return { version: opened.header.version, built: opened.header.built };
  };

  return {
    running,
    state,
    take: async (document) => {
      const current = await running();
      if (directory === undefined || current === undefined) return refuse("update-by-system");
      const last = await state();
      if (isUnderWay || last?.state === "writing" || last?.state === "trying")
        return refuse("update-under-way");
      isUnderWay = true;
      try {
        const outcome = await take(directory, current, document);
        if ("refused" in outcome) await rm(join(directory, "quoin.update"), { force: true });
        return outcome;
      } finally {
        isUnderWay = false;
      }
    },
  };
}

/** Saves an upload to a file and returns its first bytes, which contain the header. */
async function saveUpload(file: string, document: AsyncIterable<Uint8Array>): Promise<Buffer | Refusal> {
  await rm(file, { force: true });
  const out = await open(file, "wx", 0o600);
  const { bavail, bsize } = await statfs(file);
  const room = Math.min(maxUpdateBytes, bavail * bsize - reservedFreeBytes);
  let bytes = 0;
  let beginning = Buffer.alloc(0);
  try {
    for await (const chunk of document) {
      bytes += chunk.length;
      if (beginning.length < maxUpdateHeaderBytes)
        beginning = Buffer.concat([beginning, chunk]).subarray(0, maxUpdateHeaderBytes);
      // Keep reading after running out of room, because the client would not receive an earlier response.
      if (bytes <= room) await out.write(chunk);
    }
    await out.sync();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === "write") throw error;
    return refuse("update-unusable", { detail: "update-cut" }); // the upload was interrupted
  } finally {
    await out.close();
  }
  return bytes > room ? refuse("update-unusable", { detail: "update-no-room" }) : beginning;
}
