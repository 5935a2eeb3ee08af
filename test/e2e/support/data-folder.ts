// Reads the files of a running box.
import { readFileSync } from "node:fs";

/** Returns every byte of a file as a character. The box renames and deletes files while they are searched. */
export function readIfThere(path: string): string {
  try {
    return readFileSync(path, "latin1");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return "";
    throw error;
  }
}
