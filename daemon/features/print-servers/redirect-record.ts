// Keeps beside a CUPS server's settings what its queues were before, for the way back. Readable by root only: devices may hold passwords.
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { replaceFile } from "../../runtime/files.ts";

/** Queue that prints through a box, or is about to. */
export interface RedirectedQueue {
  /** Former device of the queue, with its password. */
  readonly device: string;
  /** Queue and printer of the box. Absent: its pages are only counted. */
  readonly queue?: string;
  readonly printer?: string;
  /** The printer was added for this queue. */
  readonly ownPrinter?: true;
  /** Set where the driver was replaced. `kept`: the former one is beside this record; `none`: the queue had no driver. */
  readonly driver?: "kept" | "none";
  /** Paused while its device and its driver change. */
  readonly paused?: true;
}

/** Class that is a pool at a box, or is about to be. */
export interface RedirectedClass {
  /** Its former members, in their order. */
  readonly members: readonly string[];
  /** The queue of this server that took their place. */
  readonly forwarder: string;
  /** The pool at the box. */
  readonly queue: string;
  /** Members that were redirected only for this class, and go back with it. */
  readonly brought: readonly string[];
}

async function readEntries<T>(file: string): Promise<Map<string, T>> {
  const text = await readFile(file, "utf8").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return "{}";
    throw error;
  });
  return new Map(Object.entries(JSON.parse(text) as Record<string, T>));
}

export class RedirectRecord {
  readonly #cups: string;
  readonly #directory: string;
  readonly #queues: Map<string, RedirectedQueue>;
  readonly #classes: Map<string, RedirectedClass>;
  #writing: Promise<void> = Promise.resolve();

  private constructor(
    cups: string,
    queues: Map<string, RedirectedQueue>,
    classes: Map<string, RedirectedClass>,
  ) {
    this.#cups = cups;
    this.#directory = join(cups, "quoin");
    this.#queues = queues;
    this.#classes = classes;
  }

  /** `cups`: directory of its settings, such as /etc/cups. */
  static async open(cups: string): Promise<RedirectRecord> {
    const queues = await readEntries<RedirectedQueue>(join(cups, "quoin/queues.json"));
    return new RedirectRecord(
      cups,
      queues,
      await readEntries<RedirectedClass>(join(cups, "quoin/classes.json")),
    );
  }

  get queues(): ReadonlyMap<string, RedirectedQueue> {
    return this.#queues;
  }

  /** Durable when it resolves, so that the way back is known before a queue changes. */
  async add(queues: ReadonlyMap<string, RedirectedQueue>): Promise<void> {
    await mkdir(this.#directory, { recursive: true, mode: 0o700 });
    // The whole file is for people, should this record be lost. Later ones have devices of the box in them.
    if (this.#queues.size === 0)
      await replaceFile(
        join(this.#directory, "printers.conf"),
        await readFile(join(this.#cups, "printers.conf")),
      );
    for (const [name, queue] of queues) this.#queues.set(name, queue);
    await this.#write("queues.json", this.#queues);
  }

  async remove(name: string): Promise<void> {
    this.#queues.delete(name);
    await this.#write("queues.json", this.#queues);
  }

  get classes(): ReadonlyMap<string, RedirectedClass> {
    return this.#classes;
  }

  /** Durable when it resolves. undefined forgets the class. */
  async setClass(name: string, redirected: RedirectedClass | undefined): Promise<void> {
    await mkdir(this.#directory, { recursive: true, mode: 0o700 });
    if (redirected) this.#classes.set(name, redirected);
    else this.#classes.delete(name);
    await this.#write("classes.json", this.#classes);
  }

  #write(file: string, entries: ReadonlyMap<string, object>): Promise<void> {
    const write = (): Promise<void> =>
      replaceFile(
        join(this.#directory, file),
        `${JSON.stringify(Object.fromEntries(entries), undefined, 2)}\n`,
      );
    this.#writing = this.#writing.then(write, write);
    return this.#writing;
  }
}
