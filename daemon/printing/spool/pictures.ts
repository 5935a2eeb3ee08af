// First pages as small pictures, each in a file beside its document and sealed with that document's own key: once the key is destroyed, no
// copy of the picture can be opened either.
import { access, readFile, unlink, writeFile } from "node:fs/promises";
import type { KeyObject } from "node:crypto";
import type { JobId } from "../../domain/ids.ts";
import type { Random } from "../../runtime/random.ts";
import { isMissing, readUpTo, withFile } from "./disk.ts";
import { nonceOfPicture, sealed, slotBytes, slotKey, type SpoolKeys, unseal } from "./format.ts";

export const pictureSuffix = ".picture";

export interface PicturesParts {
  readonly keys: SpoolKeys;
  readonly random: Random;
  readonly pathOf: (id: JobId, kind: "job" | "picture") => string;
  /** Jobs with a picture at start. */
  readonly ids: readonly JobId[];
}

const chanceBytes = 11;
const nonceBytes = 1 + chanceBytes;

/** Keeps, opens and removes the pictures of the spool's jobs. */
export class Pictures {
  readonly #parts: PicturesParts;
  readonly #kept: Set<JobId>;

  constructor(parts: PicturesParts) {
    this.#parts = parts;
    this.#kept = new Set(parts.ids);
  }

  has(id: JobId): boolean {
    return this.#kept.has(id);
  }

  /** Not synced: after a power cut a document may have lost its picture, and is printed all the same. */
  async keep(id: JobId, png: Uint8Array): Promise<void> {
    const { random, pathOf } = this.#parts;
    const key = await this.#keyOf(id);
    if (!key) return;
    const nonce = nonceOfPicture(random.bytes(chanceBytes));
    await writeFile(pathOf(id, "picture"), Buffer.concat([nonce, sealed(key, nonce, png)]), { mode: 0o600 });
    this.#kept.add(id);
    // The document was destroyed while its picture was written.
    if (!(await isThere(pathOf(id, "job")))) await this.remove(id);
  }

  /** undefined: there is none, or it cannot be opened. */
  async read(id: JobId): Promise<Uint8Array | undefined> {
    if (!this.has(id)) return undefined;
    const [key, record] = await Promise.all([
      this.#keyOf(id),
      readFile(this.#parts.pathOf(id, "picture")).catch(() => undefined),
    ]);
    return key && record && unseal(key, record.subarray(0, nonceBytes), record.subarray(nonceBytes));
  }

  async remove(id: JobId): Promise<void> {
    if (!this.#kept.delete(id)) return;
    await unlink(this.#parts.pathOf(id, "picture")).catch((error: unknown) => {
      if (!isMissing(error)) throw error;
    });
  }

  async #keyOf(id: JobId): Promise<KeyObject | undefined> {
    const slot = await withFile(this.#parts.pathOf(id, "job"), "r", (file) =>
      readUpTo(file, 0, slotBytes),
    ).catch(() => undefined);
    return slot && slotKey(this.#parts.keys, id, slot);
  }
}

const isThere = (path: string): Promise<boolean> =>
  access(path).then(
    () => true,
    () => false,
  );
