// Measures how much more memory the box can take: what the machine has, or what a container's limit leaves.
import { readFileSync } from "node:fs";
import { freemem, totalmem } from "node:os";

export const mebibyte = 1024 * 1024;

/** A box with less free memory spares it, at the cost of some speed. */
export const tightBytes = 1024 * mebibyte;

function readSystemFile(path: string): string | undefined {
  try {
    return readFileSync(path, "latin1");
  } catch {
    return undefined;
  }
}

/**
 * The memory of this process's control group that the kernel cannot take back. Node's `availableMemory` also counts
 * cached files, which fill any limit after a while.
 */
export function readGroupUsage(read = readSystemFile): number | undefined {
  const groups = read("/proc/self/cgroup") ?? "";
  const oldGroup = /^\d+:memory:(.*)$/m.exec(groups)?.[1];
  const group = oldGroup ?? /^0::(.*)$/m.exec(groups)?.[1] ?? "";
  const root = oldGroup === undefined ? "/sys/fs/cgroup" : "/sys/fs/cgroup/memory";
  // A container may see its own group as the root.
  const figures = read(`${root}${group}/memory.stat`) ?? read(`${root}/memory.stat`);
  return figures
    ?.matchAll(oldGroup === undefined ? /^(?:anon|shmem) (\d+)$/gm : /^total_(?:rss|shmem) (\d+)$/gm)
    .reduce((sum, [, bytes]) => sum + Number(bytes), 0);
}

/** Cached files count as free. */
export function readFreeMemory(): number {
  const limit = process.constrainedMemory();
  if (limit === 0 || limit >= totalmem()) return freemem();
  return Math.max(0, Math.min(freemem(), limit - (readGroupUsage() ?? process.memoryUsage.rss())));
}
