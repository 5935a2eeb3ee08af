// Answers a repeated request as it answered the first, without running its handler again. Browsers and proxies resend a
// request whose connection broke. This serves the routes that do not store their Idempotency-Key with their commands.
import { createHash, hash } from "node:crypto";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { minuteMs } from "#domain/time-units.ts";
import type { Clock } from "#runtime/clock.ts";

/** Answers may hold secrets and names, so they stay in memory, and only a little longer than any client retries. */
const keptMs = 5 * minuteMs;
const maxKeptBytes = 8 * 1024 ** 2;
/** What an answer takes besides its body. */
const overheadBytes = 1024;

type Upload = AsyncIterable<Uint8Array>;

export interface Success {
  readonly chunks: readonly Buffer[];
  readonly headers: Readonly<Record<string, string | number | string[]>>;
}

interface Kept {
  readonly success: Success;
  readonly at: number;
  readonly bytes: number;
  /** Absent unless the handler read an uploaded file to its end. */
  readonly fileHash: string | undefined;
}

export class RepeatedRequests {
  readonly #clock: Pick<Clock, "monotonic">;
  readonly #running = new Map<string, Promise<void>>();
  /** The oldest comes first. */
  readonly #kept = new Map<string, Kept>();
  #keptBytes = 0;

  constructor(clock: Pick<Clock, "monotonic">) {
    this.#clock = clock;
  }

  /**
   * `identity` is all that makes two requests the same, except for the uploaded file. A repeat waits for the first
   * request, and is handled itself if that was refused, since its caller may have confirmed their password meanwhile.
   */
  async answerOnce(
    identity: unknown,
    file: Upload | undefined,
    handle: (file: Upload | undefined) => Promise<Success | Refusal>,
  ): Promise<Success | Refusal> {
    const id = hash("sha256", JSON.stringify(identity));
    while (this.#running.has(id)) await this.#running.get(id);
    this.#forgetOld();
    const kept = this.#kept.get(id);
    if (kept) return (await isSameFile(file, kept.fileHash)) ? kept.success : refuse("command-conflict");
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#running.set(id, promise);
    try {
      let fileHash: string | undefined;
      const outcome = await handle(file && hashWhileRead(file, (digest) => (fileHash = digest)));
      if (!isRefusal(outcome)) this.#keep(id, outcome, fileHash);
      return outcome;
    } finally {
      this.#running.delete(id);
      resolve();
    }
  }

  #keep(id: string, success: Success, fileHash: string | undefined): void {
    const bytes = overheadBytes + sumBy(success.chunks, (chunk) => chunk.length);
    this.#kept.set(id, { success, at: this.#clock.monotonic(), bytes, fileHash });
    this.#keptBytes += bytes;
    this.#forgetOld();
  }

  /** The latest answer stays however large it is. */
  #forgetOld(): void {
    for (const [id, { at, bytes }] of this.#kept) {
      const hasRoom = this.#keptBytes <= maxKeptBytes || this.#kept.size === 1;
      if (hasRoom && this.#clock.monotonic() - at < keptMs) return;
      this.#kept.delete(id);
      this.#keptBytes -= bytes;
    }
  }
}

async function* hashWhileRead(file: Upload, report: (digest: string) => void): Upload {
  const hasher = createHash("sha256");
  for await (const chunk of file) {
    hasher.update(chunk);
    yield chunk;
  }
  report(hasher.digest("hex"));
}

async function isSameFile(file: Upload | undefined, fileHash: string | undefined): Promise<boolean> {
  if (!file || fileHash === undefined) return true;
  const hasher = createHash("sha256");
  for await (const chunk of file) hasher.update(chunk);
  return hasher.digest("hex") === fileHash;
}
