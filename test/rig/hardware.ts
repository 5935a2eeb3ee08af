// Gives a box a disk that can fill up, or a clock that can be set. Only a box that such a fault will hit gets one.
import { execFile } from "node:child_process";
import { mkdir, rename, statfs, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { systemClock } from "#runtime/clock.ts";
import { newDirectory, removeDirectory } from "#test/e2e/support/box-process.ts";
import { needs, preloadFaketime } from "#test/setup/tools.ts";
import type { LastingFault, LastingKind } from "./plan.ts";
import type { Machine } from "./site.ts";

const run = promisify(execFile);
/** The disk is a tmpfs, which takes only the memory that is written to. */
const diskBytes = 16_000_000_000;
/** libfaketime reads its file again once more than one whole second has passed. */
const clockCacheMs = 2_000;

/** Says what this machine lacks to plant a kind of fault, if anything. */
export const hardwareNeeds = (kind: LastingKind): string | false =>
  kind === "disk" ? needs("root") : kind === "clock" && needs("faketime");

export class Hardware implements AsyncDisposable {
  readonly #directory: string;
  readonly #faults: readonly LastingFault[];
  readonly #mounts: string[] = [];

  private constructor(directory: string, faults: readonly LastingFault[]) {
    this.#directory = directory;
    this.#faults = faults;
  }

  static async prepare(faults: readonly LastingFault[]): Promise<Hardware> {
    return new Hardware(await newDirectory(), faults);
  }

  async buildMachine(box: number): Promise<Machine> {
    const has = (kind: LastingKind): boolean =>
      this.#faults.some((fault) => fault.kind === kind && fault.box === box);
    return {
      ...(has("disk") && { data: await this.#mountDisk(box) }),
      ...(has("clock") && { env: await this.#installClock(box) }),
    };
  }

  /** Shrinks the disk until `bytes` are free, or gives it its whole size again. */
  async leaveOnDisk(box: number, bytes?: number): Promise<void> {
    const disk = this.#diskOf(box);
    const { blocks, bfree, bsize } = await statfs(disk);
    const size = bytes === undefined ? diskBytes : (blocks - bfree) * bsize + bytes;
    await run("mount", ["-o", `remount,size=${size}`, disk]);
  }

  async setClockAhead(box: number, seconds: number): Promise<void> {
    const file = this.#clockOf(box);
    await writeFile(`${file}.new`, `+${seconds}s\n`);
    await rename(`${file}.new`, file);
    await systemClock.sleep(clockCacheMs);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const disk of this.#mounts) await run("umount", ["--lazy", disk]);
    await removeDirectory(this.#directory);
  }

  readonly #diskOf = (box: number): string => join(this.#directory, `disk${box}`);
  readonly #clockOf = (box: number): string => join(this.#directory, `clock${box}`);

  async #mountDisk(box: number): Promise<string> {
    const disk = this.#diskOf(box);
    await mkdir(disk);
    await run("mount", ["-t", "tmpfs", "-o", `size=${diskBytes}`, "tmpfs", disk]);
    this.#mounts.push(disk);
    const data = join(disk, "data");
    await mkdir(data, { mode: 0o700 });
    return data;
  }

  async #installClock(box: number): Promise<Record<string, string>> {
    await writeFile(this.#clockOf(box), "+0s\n");
    return {
      ...preloadFaketime(),
      FAKETIME_TIMESTAMP_FILE: this.#clockOf(box),
      FAKETIME_CACHE_DURATION: "1",
      FAKETIME_DONT_FAKE_MONOTONIC: "1",
    };
  }
}
