// The folder of list files that serve as sources. For an uploaded file it also keeps who sent it, because the
// list is applied with that sender's rights, whoever has it read and whenever.
import { hash } from "node:crypto";
import { createReadStream } from "node:fs";
import { readdir, readFile, rm, stat, utimes } from "node:fs/promises";
import { join } from "node:path";
import { defined } from "#domain/defined.ts";
import type { LoginKeeper } from "#domain/people/erasure.ts";
import type { WaitingSender } from "#features/lists/index.ts";
import { ignoreMissing, makeDirectory, replaceFile } from "#runtime/files.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import { readUploadBytes } from "#runtime/sheets/sheet-reader.ts";
import type { SourceProblem } from "./source-problem.ts";

/** Only a missing file or folder counts as empty: an erasure must not skip one that cannot be read. */
function noneIfMissing(error: NodeJS.ErrnoException): never[] {
  if (error.code === "ENOENT") return [];
  throw error;
}

export interface ListFile {
  readonly bytes: Uint8Array;
  /** Changes whenever the file does. */
  readonly marker: string;
  /** Absent for a file that a program has put on the box's disk. */
  readonly sender?: WaitingSender;
}

export class ListFiles implements LoginKeeper {
  readonly #folder: string;
  /** Runs one access at a time, so that a reader never pairs one upload with the sender of another. */
  readonly #enqueue = createSerialQueue();

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Replaces a file. Its sender is on disk first, so that no crash leaves an upload without one. */
  save(file: string, bytes: Uint8Array, sender: WaitingSender): Promise<void> {
    return this.#enqueue(() => this.#write(file, bytes, sender));
  }

  /**
   * Replaces the content of a file, unless it has changed since it was read. It keeps its sender and its time,
   * which tells whom the logins in it stand for.
   */
  rewrite(file: string, { marker, sender }: ListFile, bytes: Uint8Array): Promise<void> {
    return this.#enqueue(async () => {
      if ((await this.markerOf(file)) !== marker) return;
      const path = join(this.#folder, file);
      const { atime, mtime } = await stat(path);
      await this.#write(file, bytes, sender);
      await utimes(path, atime, mtime);
      if (sender) await utimes(join(this.#sendersOf(file), hash("sha256", bytes)), atime, mtime);
    });
  }

  /** Lists the files, with the time at which each was written. */
  async list(): Promise<readonly { readonly file: string; readonly at: number }[]> {
    const entries = await readdir(this.#folder, { withFileTypes: true }).catch(noneIfMissing);
    const files = entries.filter((entry) => entry.isFile() && !entry.name.startsWith("."));
    const found = files.map(({ name }) =>
      stat(join(this.#folder, name)).then(
        ({ mtimeMs }) => [{ file: name, at: Math.floor(mtimeMs) }],
        noneIfMissing,
      ),
    );
    return (await Promise.all(found)).flat();
  }

  /** Reads a file together with its sender. */
  read(file: string): Promise<ListFile | SourceProblem> {
    return this.#enqueue(async () => {
      const path = join(this.#folder, file);
      const marker = await this.markerOf(file);
      if (marker === undefined) return { problem: "file-missing", detail: path };
      const bytes = await readUploadBytes(createReadStream(path));
      if (bytes === "too-large") return { problem: "list-too-large", marker };
      const sender = await readFile(join(this.#sendersOf(file), hash("sha256", bytes)), "utf8").catch(
        ignoreMissing,
      );
      return { bytes, marker, ...(sender === undefined ? {} : { sender: parseSender(sender) }) };
    });
  }

  /** Empties the name of each erased sender. The record stays, or the list would be trusted like the box. */
  forgetLogins(isErased: (login: string, at: number) => boolean): Promise<void> {
    return this.#enqueue(async () => {
      const entries = await readdir(this.#sendersOf(""), { recursive: true, withFileTypes: true }).catch(
        noneIfMissing,
      );
      for (const { parentPath, name } of entries.filter((entry) => entry.isFile())) {
        const path = join(parentPath, name);
        const sentAt = Math.floor((await stat(path)).mtimeMs);
        if (isErased(parseSender(await readFile(path, "utf8")).name, sentAt)) await replaceFile(path, "");
      }
    });
  }

  /** Returns a marker that changes whenever the file does, or undefined if the file is missing. */
  async markerOf(file: string): Promise<string | undefined> {
    const found = await stat(join(this.#folder, file)).catch(() => undefined);
    return found?.isFile() ? `${Math.round(found.mtimeMs)}:${found.size}` : undefined;
  }

  async #write(file: string, bytes: Uint8Array, sender: WaitingSender | undefined): Promise<void> {
    if (!sender) return replaceFile(join(this.#folder, file), bytes);
    const senders = this.#sendersOf(file);
    const digest = hash("sha256", bytes);
    await makeDirectory(senders);
    await replaceFile(join(senders, digest), formatSender(sender));
    await replaceFile(join(this.#folder, file), bytes);
    for (const earlier of await readdir(senders)) if (earlier !== digest) await rm(join(senders, earlier));
  }

  /** The folder that names a file's sender, under the hash of what they sent. No list's name begins with a dot. */
  #sendersOf = (file: string): string => join(this.#folder, ".senders", file);
}

function parseSender(text: string): WaitingSender {
  const [name = "", identity] = text.split("\n");
  return { kind: "operator", name, ...defined({ identity }) };
}

const formatSender = ({ name, identity }: WaitingSender): string =>
  identity === undefined ? name : `${name}\n${identity}`;
