// Reads the free and total bytes of the file system that holds a path.
import { statfs } from "node:fs/promises";

export async function readDiskSpace(path: string): Promise<{ free: number; total: number }> {
  const { bavail, blocks, bsize } = await statfs(path);
  return { free: bavail * bsize, total: blocks * bsize };
}
