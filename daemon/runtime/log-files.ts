// Keeps the log in the data directory, so that it can be read after a restart and in the console: files of bounded size, the oldest
// deleted. Written synchronously, a line at a time, so that a crash has told its reason; a full disk costs the line, never the box.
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
import { makeDirectory } from "./files.ts";

/** Size of a log file, which is read as a whole while the box does nothing else. */
const mostFileBytes = 1024 ** 2;
/** 32 MB in all: months of a quiet box, and little of a small SD card. */
const mostFiles = 32;

/** Opens the log's folder in the data directory. Throws Fault config-invalid. */
export async function keepLog(data: string): Promise<LogFiles> {
  const directory = join(data, "log");
  await makeDirectory(directory);
  return new LogFiles(directory);
}

/** The numbered files of the log: appends to the newest, and begins another when it is full. */
export class LogFiles {
  readonly #directory: string;
  #number: number;
  #bytes: number;

  constructor(directory: string) {
    this.#directory = directory;
    this.#number = this.#numbers().at(-1) ?? 1;
    this.#bytes = statSync(this.#path(this.#number), { throwIfNoEntry: false })?.size ?? 0;
  }

  /** Never throws: a full disk costs the line here, not on stderr. A process that is killed loses nothing, a power cut the last seconds. */
  write(line: string): void {
    try {
      appendFileSync(this.#path(this.#number), line, { mode: 0o600 });
      this.#bytes += Buffer.byteLength(line);
      if (this.#bytes >= mostFileBytes) this.#turn();
    } catch {
      // stderr has it
    }
  }

  /** Whole lines, newest first, a file at a time. */
  async *newestFirst(): AsyncGenerator<string> {
    for (const number of this.#numbers().reverse()) yield* (await this.#lines(number)).reverse();
  }

  /** The first line that is still kept. */
  async oldest(): Promise<string | undefined> {
    return (await this.#lines(this.#numbers()[0] ?? this.#number))[0];
  }

  /** Deletes the lines that are over, a file at a time. */
  async forget(isOver: (line: string) => boolean, breathe: () => Promise<void>): Promise<void> {
    for (const number of this.#numbers()) {
      await breathe();
      const text = readFileSync(this.#path(number), "utf8");
      const lines = text.split("\n");
      const left = lines.filter((line) => line === "" || !isOver(line));
      if (left.length === lines.length) continue;
      const kept = left.join("\n");
      if (number === this.#number) this.#bytes = Buffer.byteLength(kept);
      else if (kept.trim() === "") {
        rmSync(this.#path(number), { force: true });
        continue;
      }
      writeFileSync(`${this.#path(number)}.new`, kept, { mode: 0o600 });
      renameSync(`${this.#path(number)}.new`, this.#path(number));
    }
  }

  /** Lines of a file; none of one that was just deleted. */
  async #lines(number: number): Promise<string[]> {
    const text = await readFile(this.#path(number), "utf8").catch(() => "");
    return text.split("\n").filter((line) => line !== "");
  }

  #numbers(): number[] {
    return readdirSync(this.#directory)
      .flatMap((name) => /^(\d{1,9})\.ndjson$/.exec(name)?.[1] ?? [])
      .map(Number)
      .sort((a, b) => a - b);
  }

  #path = (number: number): string => join(this.#directory, `${number}.ndjson`);

  #turn(): void {
    this.#number += 1;
    this.#bytes = 0;
    for (const number of this.#numbers().slice(0, 1 - mostFiles)) rmSync(this.#path(number), { force: true });
  }
}
