// `npm run etcd`: downloads the etcd that a cluster needs, unless it is already installed, and prints its
// path. `-- ARCHITECTURE FOLDER` unpacks the one for another architecture, for packaging.
import { join } from "node:path";
import { fetchEtcd, findEtcd, unpackEtcd } from "#cluster/etcd/etcd-binary.ts";

const folder = join(import.meta.dirname, "../..", ".etcd");
const [architecture, into] = process.argv.slice(2);
try {
  if (into !== undefined) console.log(unpackEtcd(into, architecture));
  else
    console.log(findEtcd(folder, process.env["QUOIN_ETCD"], process.env["PATH"] ?? "") ?? fetchEtcd(folder));
} catch (error) {
  console.error(`quoin: ${error instanceof Error ? error.message : error}`);
  process.exitCode = 3;
}
