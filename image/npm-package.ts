// Writes `built/`, the tree that the npm package holds: the product without types, its pages built, what a box starts from
// joined in a few files. Node strips no types below node_modules.
import { existsSync } from "node:fs";
import { copyFile, cp, glob, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { stripTypeScriptTypes } from "node:module";
import { dirname, join } from "node:path";
import { joinProgram } from "./joined-program.ts";

const root = join(import.meta.dirname, "..");
const built = join(root, "built");

await rm(built, { recursive: true, force: true });
for await (const source of glob("{daemon,cluster,devices,config}/**/*.ts", { cwd: root }))
  await write(source);
for (const file of ["package.json", "cluster/etcd.proto", "daemon/books/verify-archive.py"])
  await copyFile(join(root, file), join(built, file));
await joinProgram(built, "daemon/main.js", join(built, "daemon/joined"));
await writeFile(join(built, "daemon/main.js"), '#!/usr/bin/env node\nimport "./joined/main.js";\n');
await cp(join(root, "webui/dist"), join(built, "webui/dist"), { recursive: true });

/** Types become spaces, so that a line in a stack trace is the source's own. */
async function write(source: string): Promise<void> {
  const text = stripTypeScriptTypes(await readFile(join(root, source), "utf8"));
  const target = join(built, source.replace(/\.ts$/, ".js"));
  await mkdir(dirname(target), { recursive: true });
  await writeFile(
    target,
    text.replace(/(["'])([^"'\n]+)\.ts\1/g, (_whole, quote, path) => quote + renamed(path, source) + quote),
  );
}

/** Every string that ends in .ts names a file beside its own: an import, a thread or a process. */
function renamed(path: string, source: string): string {
  if (!existsSync(join(root, dirname(source), `${path}.ts`)))
    throw new Error(`${source} names ${path}.ts, which is no file of the project`);
  return `${path}.js`;
}
