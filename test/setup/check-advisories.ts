// `npm run advisories [-- LIST.cdx.json…]`: checks the dependencies, and the components of the named builds.
// Ends with 0 if none has an advisory, 1 if some have, and 2 if anything could not be checked.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { findEtcd } from "#cluster/index.ts";
import { askOsv, auditLockFile } from "#image/components/advisories.ts";
import { listEtcd, listNode } from "#image/components/product.ts";

const root = join(import.meta.dirname, "../..");
const {
  values: { osv, registry },
  positionals: lists,
} = parseArgs({
  allowPositionals: true,
  options: { osv: { type: "string", default: "https://api.osv.dev/" }, registry: { type: "string" } },
});

async function report(subject: string, ask: () => Promise<string[]>): Promise<void> {
  try {
    const found = await ask();
    console.log([`${subject}: ${found.length > 0 ? "ADVISORIES" : "no advisories"}`, ...found].join("\n  "));
    if (found.length > 0) process.exitCode ??= 1;
  } catch (error) {
    console.log(`${subject}: NOT CHECKED, could not ask: ${String(error).trim()}`);
    process.exitCode = 2;
  }
}

await report("package-lock.json", () => auditLockFile(root, registry));
await report("webui/package-lock.json", () => auditLockFile(join(root, "webui"), registry));
await report("Node", () => askOsv(osv, listNode()));
await report("etcd", () => {
  const binary = findEtcd(join(root, ".etcd"), process.env["QUOIN_ETCD"], process.env["PATH"] ?? "");
  if (binary === undefined) throw new Error("there is no etcd here: run npm run etcd");
  return askOsv(osv, listEtcd(binary));
});
for (const list of lists)
  await report(list, () => askOsv(osv, JSON.parse(readFileSync(list, "utf8")).components));
if (lists.length === 0)
  console.log("For Debian's packages in an image or a container, name its .cdx.json file.");
