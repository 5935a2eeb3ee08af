// Keeps the hashes of directory passwords on disk. They are spread over files by the end of the user's id, so
// that a sign-in rewrites one small file however many people there are.
import { mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import type { UserId } from "#domain/ids.ts";
import { type BackgroundFile, writeBehind } from "#runtime/files.ts";
import { readDispensableFile, type Stored } from "#runtime/formats/json-file.ts";
import type { Log } from "#runtime/logs/log.ts";

const rememberedPassword = z.object({
  hash: z.string(),
  /** When the directory last confirmed the password. */
  at: z.number(),
});
type RememberedPassword = Stored<typeof rememberedPassword>;
const passwordsFile = z.record(z.string(), rememberedPassword);

type Entry = [UserId, RememberedPassword];

interface Part {
  readonly passwords: Map<UserId, RememberedPassword>;
  readonly file: BackgroundFile;
}

export class RememberedPasswords {
  readonly #folder: string;
  readonly #parts = new Map<string, Part>();

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async open(data: string, log?: Pick<Log, "warn">): Promise<RememberedPasswords> {
    const folder = join(data, "remembered-passwords");
    const remembered = new RememberedPasswords(folder);
    await mkdir(folder, { recursive: true, mode: 0o700 }).catch(ignoreFailure);
    for (const name of await readdir(folder).catch(() => []))
      if (name.endsWith(".json"))
        for (const [user, password] of await readEntries(join(folder, name), log))
          remembered.#partOf(user).passwords.set(user, password);
    // Earlier releases keep all hashes in one file.
    const singleFile = `${folder}.json`;
    for (const [user, password] of await readEntries(singleFile, log)) remembered.set(user, password);
    await remembered.written;
    await rm(singleFile, { force: true });
    return remembered;
  }

  get(user: UserId): RememberedPassword | undefined {
    return this.#partOf(user).passwords.get(user);
  }

  *entries(): Iterable<Entry> {
    for (const { passwords } of this.#parts.values()) yield* passwords;
  }

  set(user: UserId, password: RememberedPassword): void {
    const part = this.#partOf(user);
    part.passwords.set(user, password);
    save(part);
  }

  delete(user: UserId): void {
    const part = this.#partOf(user);
    if (part.passwords.delete(user)) save(part);
  }

  /** Resolves when all pending writes have finished. */
  get written(): Promise<void> {
    return Promise.all(Array.from(this.#parts.values(), ({ file }) => file.written())).then(() => undefined);
  }

  #partOf(user: UserId): Part {
    const name = `${encodeURIComponent(user.slice(-2))}.json`;
    const part = this.#parts.get(name) ?? {
      passwords: new Map(),
      file: writeBehind(join(this.#folder, name), ignoreFailure),
    };
    this.#parts.set(name, part);
    return part;
  }
}

/** If the disk fails, the hashes just do not survive a restart. */
const ignoreFailure = (): void => undefined;

const save = ({ passwords, file }: Part): void =>
  file.write(() => JSON.stringify(Object.fromEntries(passwords)));

const readEntries = async (path: string, log?: Pick<Log, "warn">): Promise<Entry[]> =>
  Object.entries((await readDispensableFile(path, passwordsFile, log)) ?? {}) as Entry[];
