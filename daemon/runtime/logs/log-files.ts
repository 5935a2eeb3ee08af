// Stores the log in rotating files in the data directory, for the console and for reading after a restart.
// Lines are written synchronously so that a crash's reason is kept; on a full disk they are dropped.
import {
  appendFileSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { yieldToEventLoop } from "../event-loop.ts";
import { makeDirectory } from "../files.ts";

/** Maximum size of a log file. Small, because processing one blocks the event loop. */
const maxFileBytes = 1024 ** 2;
/** 32 MB in total: months of a quiet box's log, and a small part of an SD card. */
const maxFiles = 32;

/**
 * Opens the files of the data directory's log folder whose names begin with `prefix`. Throws the Fault
 * config-invalid if the folder cannot be created.
 */
export async function openLogFiles(data: string, prefix = ""): Promise<LogFiles> {
  const directory = join(data, "log");
  await makeDirectory(directory);
  return new LogFiles(directory, prefix);
}

/** The numbered log files. Appends to the newest and starts a new one when it is full. */
export class LogFiles {
  readonly #directory: string;
  readonly #prefix: string;
  #number: number;
  #bytes: number;

  constructor(directory: string, prefix: string) {
    this.#prefix = prefix;
    this.#directory = directory;
    this.#number = this.#numbers().at(-1) ?? 1;
    this.#bytes = statSync(this.#path(this.#number), { throwIfNoEntry: false })?.size ?? 0;
  }

  /**
   * Appends a line and never throws; on a full disk the line only reaches stderr. Nothing is synced, so a
   * power cut loses the last seconds.
   */
  write(line: string): void {
    try {
      appendFileSync(this.#path(this.#number), line, { mode: 0o600 });
      this.#bytes += Buffer.byteLength(line);
      if (this.#bytes >= maxFileBytes) this.#rotate();
    } catch {
      // The line was still written to stderr.
    }
  }

  /** Yields the lines, newest first, reading one file at a time. */
  async *newestFirst(): AsyncGenerator<string> {
    for (const number of this.#numbers().reverse()) yield* (await this.#lines(number)).reverse();
  }

  /** The first line that is still kept. */
  async oldest(): Promise<string | undefined> {
    return (await this.#lines(this.#numbers()[0] ?? this.#number))[0];
  }

  /** Deletes the expired lines. */
  async forget(isExpired: (line: string) => boolean): Promise<void> {
    for (const number of this.#numbers()) {
      await yieldToEventLoop();
      const text = readFileSync(this.#path(number), "utf8");
      const lines = text.split("\n");
      const left = lines.filter((line) => line === "" || !isExpired(line));
      if (left.length === lines.length) continue;
      const remainingText = left.join("\n");
      if (number === this.#number) this.#bytes = Buffer.byteLength(remainingText);
      else if (remainingText.trim() === "") {
        rmSync(this.#path(number), { force: true });
        continue;
      }
      writeFileSync(`${this.#path(number)}.new`, remainingText, { mode: 0o600 });
      renameSync(`${this.#path(number)}.new`, this.#path(number));
    }
  }

  /** Reads a file's lines; empty if the file has just been deleted. */
  async #lines(number: number): Promise<string[]> {
    const text = await readFile(this.#path(number), "utf8").catch(() => "");
    return text.split("\n").filter((line) => line !== "");
  }

  #numbers(): number[] {
    return readdirSync(this.#directory)
      .filter((name) => name.startsWith(this.#prefix))
      .flatMap((name) => /^(\d{1,9})\.ndjson$/.exec(name.slice(this.#prefix.length))?.[1] ?? [])
      .map(Number)
      .sort((a, b) => a - b);
  }

  #path = (number: number): string => join(this.#directory, `${this.#prefix}${number}.ndjson`);

  #rotate(): void {
    this.#number += 1;
    this.#bytes = 0;
    for (const number of this.#numbers().slice(0, 1 - maxFiles)) rmSync(this.#path(number), { force: true });
  }
}
