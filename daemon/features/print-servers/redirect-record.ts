// Records the original settings of redirected CUPS queues next to the CUPS configuration, so that they can be
// restored. Only root can read it, since device URIs may contain passwords.
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { z } from "zod";
import { replaceFile } from "#runtime/files.ts";
import { readJsonFile, type Stored } from "#runtime/formats/json-file.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";

/** A CUPS queue that has been redirected to print through a Quoin box, or is about to be. */
const redirectedQueue = z.object({
  /** The queue's original device URI, including any password. */
  device: z.string(),
  /** The queue and printer at the box. Absent if the queue's pages are only counted. */
  queue: z.string().exactOptional(),
  printer: z.string().exactOptional(),
  /** Set if the box's printer was created for this queue. */
  ownPrinter: z.literal(true).exactOptional(),
  /**
   * Set if the driver was replaced: "kept" if the original is saved next to this record, "none" if the queue
   * had no driver.
   */
  driver: z.enum(["kept", "none"]).exactOptional(),
  /** Set while the queue is paused for changing its device and driver. */
  paused: z.literal(true).exactOptional(),
});
export type RedirectedQueue = Stored<typeof redirectedQueue>;

/** A CUPS class that has been redirected to a printer pool on a box, or is about to be. */
const redirectedClass = z.object({
  /** The class's original members, in order. */
  members: z.array(z.string()),
  /** The CUPS queue that replaced the members and forwards to the pool. */
  forwarder: z.string(),
  /** The name of the box's queue for the printer pool that replaces the CUPS class. */
  queue: z.string(),
  /** Members that were redirected only because of this class, and are restored with it. */
  brought: z.array(z.string()),
});
export type RedirectedClass = Stored<typeof redirectedClass>;

async function readEntries<Entry>(file: string, entry: z.ZodType<Entry, Entry>) {
  const entries = await readJsonFile(file, z.record(z.string(), entry), "Put it back from a backup");
  return new Map(Object.entries(entries ?? {}));
}

export class RedirectRecord {
  readonly #cups: string;
  readonly #directory: string;
  readonly #queues: Map<string, RedirectedQueue>;
  readonly #classes: Map<string, RedirectedClass>;
  readonly #enqueue = createSerialQueue();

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

  /**
   * Loads the saved record of which CUPS queues and classes were redirected. `cups` is the CUPS configuration
   * directory, such as /etc/cups.
   */
  static async open(cups: string): Promise<RedirectRecord> {
    const queues = await readEntries(join(cups, "quoin/queues.json"), redirectedQueue);
    const classes = await readEntries(join(cups, "quoin/classes.json"), redirectedClass);
    return new RedirectRecord(cups, queues, classes);
  }

  get queues(): ReadonlyMap<string, RedirectedQueue> {
    return this.#queues;
  }

  /**
   * Records queues and resolves once that is on disk. Call it before changing them, so that they can always
   * be restored.
   */
  async add(queues: ReadonlyMap<string, RedirectedQueue>): Promise<void> {
    await mkdir(this.#directory, { recursive: true, mode: 0o700 });
    // On the first redirect, back up printers.conf for manual recovery. Later copies would already contain
    // the box's URIs.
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

  /** Records a class, or removes it if `redirected` is undefined. Resolves once that is on disk. */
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
    return this.#enqueue(write);
  }
}
