// Provides the etcd for tests: the same one that a box runs, downloaded once per checkout.
import { join } from "node:path";
import { fetchEtcd, findEtcd } from "#cluster/etcd/etcd-binary.ts";

const folder = join(import.meta.dirname, "../..", ".etcd");

let found: string | undefined;

/** Returns the path of a recent enough etcd, or undefined. */
export const etcdBinary = (): string | undefined =>
  (found ??= findEtcd(folder, process.env["QUOIN_ETCD"], process.env["PATH"] ?? ""));

/** Downloads etcd if needed. Returns the reason if it is still unavailable. */
export function installEtcd(say: (line: string) => void): string | undefined {
  if (etcdBinary() !== undefined) return undefined;
  say("fetching etcd for the tests of the cluster");
  try {
    found = fetchEtcd(folder);
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
