// Deletes what files of a box still hold of erased people: the records of imports that can be taken back name them.
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { UserId } from "../../domain/ids.ts";
import { replaceFile } from "../../runtime/files.ts";

/** The value without the entries of lists that are about such a person. */
function without(value: unknown, isErased: (user: UserId) => boolean): unknown {
  const isTheirs = (entry: unknown): boolean => {
    const user = typeof entry === "object" && entry !== null && "user" in entry ? entry.user : entry;
    return typeof user === "string" && isErased(user as UserId);
  };
  if (Array.isArray(value)) return value.filter((entry) => !isTheirs(entry));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([field, part]) => [field, without(part, isErased)]));
}

export async function forgetInImports(data: string, isErased: (user: UserId) => boolean): Promise<void> {
  const directory = join(data, "imports");
  for (const name of await readdir(directory).catch(() => [])) {
    if (!name.endsWith(".json")) continue;
    const text = await readFile(join(directory, name), "utf8").catch(() => "");
    if (text === "") continue;
    const left = JSON.stringify(without(JSON.parse(text), isErased));
    if (left !== text) await replaceFile(join(directory, name), left);
  }
}
