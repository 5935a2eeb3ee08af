// Takes updates from the console and the command line, and orders them from the part of the image that may write the system.
import { createPublicKey, type KeyObject } from "node:crypto";
import { open, readdir, readFile, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import { type Refusal, refuse } from "../../../domain/refusal.ts";
import { makeDirectory, replaceFile } from "../../../runtime/files.ts";
import { longestHeader, openBundle, type Release, refusesRelease } from "../../../update-format/bundle.ts";
import { type Order, orderFile, type UpdateState } from "./orders.ts";

export interface Updates {
  /** Release of the image; undefined: this machine's own system updates the box. */
  running(): Promise<Release | undefined>;
  /** Result of the last update, or how far it is. */
  state(): Promise<UpdateState | undefined>;
  /** Takes a bundle, and has it installed. The box restarts some minutes later. */
  take(document: AsyncIterable<Uint8Array>): Promise<Release | Refusal>;
}

export interface UpdateParts {
  /** Folder for orders, in the data; undefined: this machine is no image. */
  readonly directory: string | undefined;
  readonly trialMinutes: () => number;
  readonly architecture: string;
  /** Folder with the image's `release.json`, and the keys that it trusts. */
  readonly system?: string;
  readonly stateFile?: string;
}

/** A slot, and a header. */
const mostBytes = 2 ** 31 + longestHeader;
const leftFree = 256 * 1024 ** 2;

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
    now: Release,
    document: AsyncIterable<Uint8Array>,
  ): Promise<Release | Refusal> => {
    await makeDirectory(folder);
    const file = join(folder, "quoin.update");
    const beginning = await write(file, document);
    if ("refused" in beginning) return beginning;
    const opened = openBundle(beginning, await keys());
    const problem =
      typeof opened === "string" ? opened : refusesRelease(opened.header, { ...now, architecture });
    if (problem !== undefined || typeof opened === "string")
      return refuse("update-unusable", { detail: `update-${problem}` });
    await replaceFile(
      join(folder, orderFile),
      JSON.stringify({ file, trialMinutes: trialMinutes() } satisfies Order),
    );
    return { version: opened.header.version, built: opened.header.built };
  };

  return {
    running,
    state,
    take: async (document) => {
      const now = await running();
      if (directory === undefined || now === undefined) return refuse("update-by-system");
      const last = await state();
      if (isUnderWay || last?.state === "writing" || last?.state === "trying")
        return refuse("update-under-way");
      isUnderWay = true;
      try {
        const taken = await take(directory, now, document);
        if ("refused" in taken) await rm(join(directory, "quoin.update"), { force: true });
        return taken;
      } finally {
        isUnderWay = false;
      }
    },
  };
}

/** Answers the beginning of what came. */
async function write(file: string, document: AsyncIterable<Uint8Array>): Promise<Buffer | Refusal> {
  await rm(file, { force: true });
  const out = await open(file, "wx", 0o600);
  const { bavail, bsize } = await statfs(file);
  const room = Math.min(mostBytes, bavail * bsize - leftFree);
  let bytes = 0;
  let beginning = Buffer.alloc(0);
  try {
    for await (const chunk of document) {
      bytes += chunk.length;
      if (beginning.length < longestHeader)
        beginning = Buffer.concat([beginning, chunk]).subarray(0, longestHeader);
      // The rest is read all the same: an earlier answer would not arrive.
      if (bytes <= room) await out.write(chunk);
    }
    await out.sync();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === "write") throw error;
    return refuse("update-unusable", { detail: "update-cut" }); // its sender went
  } finally {
    await out.close();
  }
  return bytes > room ? refuse("update-unusable", { detail: "update-no-room" }) : beginning;
}
