// Carries the keys for cards, codes and PINs to a box that joins: without them no user could sign in there.
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { isPeoplesKey } from "../runtime/secrets.ts";
import { makeDirectory, replaceFile } from "../runtime/files.ts";

/** Reads the keys with which users' secrets are stored: file name → content in base64. */
export async function peoplesKeys(data: string): Promise<Record<string, string>> {
  const directory = join(data, "secrets");
  const names = (await readdir(directory)).filter(isPeoplesKey);
  return Object.fromEntries(
    await Promise.all(
      names.map(async (name) => [name, (await readFile(join(directory, name))).toString("base64")]),
    ),
  );
}

/** Stores the cluster's keys for users' secrets in place of this box's own, with which nothing was written yet. */
export async function takePeoplesKeys(data: string, keys: Readonly<Record<string, string>>): Promise<void> {
  const directory = join(data, "secrets");
  await makeDirectory(directory);
  for (const [name, content] of Object.entries(keys))
    if (isPeoplesKey(name)) await replaceFile(join(directory, name), Buffer.from(content, "base64"));
}
