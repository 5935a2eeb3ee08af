// Holds a document's unencrypted bytes during inspection: in process memory while small, then in an unnamed
// tmpfs file. Nothing reaches a disk, and nothing is left after kill -9.
import { closeSync, constants, ftruncateSync, openSync, readSync, writeSync } from "node:fs";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { ByteSource } from "./pdf/pdf-syntax.ts";

export interface HoldingLimits {
  readonly maxBytes: number;
  /** The tmpfs directory for large documents. If undefined, everything stays in process memory. */
  readonly directory: string | undefined;
}

/**
 * Linux's O_TMPFILE, which Node does not export. It is this bit plus O_DIRECTORY, whose value depends on the
 * architecture (open(2)).
 */
const unnamedFile = 0o20000000 | constants.O_DIRECTORY;

/** Below this size, keeping the bytes in the process is cheaper than the system calls for a file. */
const maxInProcessBytes = 8 * 1024 * 1024;

export const tmpfsDirectory = "/dev/shm";

/** Says whether unnamed files can be created in this directory. */
export function supportsUnnamedFiles(directory: string): boolean {
  try {
    closeSync(openUnnamed(directory));
    return true;
  } catch {
    return false;
  }
}

/** Collects a document's bytes for inspection; refuses one beyond `maxBytes`. */
export async function holdDocument(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  limits: HoldingLimits,
): Promise<HeldDocument | Refusal> {
  const held = new HeldDocument(limits.directory);
  try {
    for await (const chunk of chunks) {
      if (held.length + chunk.length > limits.maxBytes) {
        held.close();
        return refuse("document-too-large", { unpacked: limits.maxBytes });
      }
      held.append(chunk);
    }
    return held;
  } catch (error) {
    held.close();
    throw error;
  }
}

export function holdPieces(pieces: Iterable<Uint8Array>, directory: string | undefined): HeldDocument {
  const held = new HeldDocument(directory);
  for (const piece of pieces) held.append(piece);
  return held;
}

const pieceBytes = 256 * 1024;

/** Streams a held document in pieces. Each is a copy, which outlasts the document. */
export async function* streamHeldDocument(document: HeldDocument): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < document.length; at += pieceBytes) yield document.slice(at, at + pieceBytes).slice();
}

const openUnnamed = (directory: string): number => openSync(directory, constants.O_RDWR | unnamedFile, 0o600);

/** Begins empty, and is filled piece by piece. */
export class HeldDocument implements ByteSource, Disposable {
  /** See `HoldingLimits`. */
  readonly directory: string | undefined;
  #memory: Uint8Array = new Uint8Array(64 * 1024);
  #length = 0;
  #fd: number | undefined;

  constructor(directory: string | undefined) {
    this.directory = directory;
  }

  get length(): number {
    return this.#length;
  }

  append(bytes: Uint8Array): void {
    if (
      this.#fd === undefined &&
      this.#length + bytes.length > maxInProcessBytes &&
      this.directory !== undefined
    )
      this.file();
    if (this.#fd !== undefined) writeAll(this.#fd, bytes, this.#length);
    else {
      if (this.#length + bytes.length > this.#memory.length) {
        const larger = new Uint8Array(Math.max(this.#memory.length * 2, this.#length + bytes.length));
        larger.set(this.#memory.subarray(0, this.#length));
        this.#memory = larger;
      }
      this.#memory.set(bytes, this.#length);
    }
    this.#length += bytes.length;
  }

  /** Discards everything beyond this length. */
  truncate(length: number): void {
    this.#length = Math.min(this.#length, length);
    if (this.#fd !== undefined) ftruncateSync(this.#fd, this.#length);
  }

  slice(start: number, end: number): Uint8Array {
    const until = Math.min(end, this.#length);
    if (this.#fd === undefined) return this.#memory.subarray(start, Math.max(start, until));
    const bytes = new Uint8Array(Math.max(0, until - start));
    readAll(this.#fd, bytes, start);
    return bytes;
  }

  /**
   * Returns the descriptor of a seekable file, for programs that open /proc/self/fd/N. Throws if the machine
   * has no memory file system.
   */
  file(): number {
    if (this.#fd !== undefined) return this.#fd;
    if (this.directory === undefined) throw new Error("no memory file system");
    const fd = openUnnamed(this.directory);
    try {
      writeAll(fd, this.#memory.subarray(0, this.#length), 0);
    } catch (error) {
      closeSync(fd);
      throw error;
    }
    this.#fd = fd;
    this.#memory = new Uint8Array(0);
    return fd;
  }

  close(): void {
    if (this.#fd !== undefined) closeSync(this.#fd);
    this.#fd = undefined;
    this.#memory = new Uint8Array(0);
    this.#length = 0;
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

function writeAll(fd: number, bytes: Uint8Array, at: number): void {
  for (let done = 0; done < bytes.length;) done += writeSync(fd, bytes, done, bytes.length - done, at + done);
}

function readAll(fd: number, target: Uint8Array, at: number): void {
  for (let done = 0; done < target.length;) {
    const bytesRead = readSync(fd, target, done, target.length - done, at + done);
    if (bytesRead === 0) throw new Error("memory file is shorter than it was");
    done += bytesRead;
  }
}
