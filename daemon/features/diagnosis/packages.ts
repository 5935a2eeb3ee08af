// Lists the packages that are installed with the box, with their licences.
import { join } from "node:path";
import { z } from "zod";
import { readDispensableFile } from "#runtime/formats/json-file.ts";
import { packagesFolder } from "#runtime/installation.ts";
import type { PackageView } from "./routes/about.ts";

/** Limit on the packages that are read, several times the number that a box has. */
const maxPackages = 2_000;
/** Number of files read concurrently, kept low because a small box has other work to do. */
const batchSize = 16;

const lockFile = z.object({ packages: z.record(z.string(), z.object({ dev: z.boolean().optional() })) });
const packageFile = z.object({
  name: z.string().optional(),
  version: z.string().optional(),
  /** Older packages give the licence as an object. */
  license: z
    .string()
    .or(z.object({ type: z.string() }))
    .optional(),
});

/**
 * Lists the installed packages by name, without development dependencies. The packages used by the web pages
 * are listed only on a machine where the pages were built; on a box they are bundled into the pages.
 */
export async function listInstalledPackages(from = packagesFolder): Promise<PackageView[]> {
  const directories = [
    ...(await listPackageDirectories(from)),
    ...(await listPackageDirectories(join(from, "webui"))),
  ].slice(0, maxPackages);
  const found = new Map<string, PackageView>();
  while (directories.length > 0)
    for (const info of await Promise.all(directories.splice(0, batchSize).map(readPackageInfo)))
      if (info) found.set(`${info.name}@${info.version}`, info);
  return [...found.values()].sort((a, b) =>
    a.name < b.name ? -1 : a.name > b.name ? 1 : a.version < b.version ? -1 : 1,
  );
}

/**
 * Lists the directories of the production packages in npm's record of what it installed. Empty if there is no
 * record.
 */
async function listPackageDirectories(directory: string): Promise<string[]> {
  const lock = join(directory, "node_modules/.package-lock.json");
  const { packages = {} } = (await readDispensableFile(lock, lockFile)) ?? {};
  return Object.entries(packages).flatMap(([path, { dev }]) => (dev ? [] : [join(directory, path)]));
}

/**
 * Reads a package's name, version and licence. Returns undefined if it is not installed, such as a package
 * for another platform.
 */
async function readPackageInfo(directory: string): Promise<PackageView | undefined> {
  const info = await readDispensableFile(join(directory, "package.json"), packageFile);
  if (!info) return undefined;
  const { name = "", version = "", license } = info;
  return { name, version, license: typeof license === "string" ? license : (license?.type ?? "") };
}
