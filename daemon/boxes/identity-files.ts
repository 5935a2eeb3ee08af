// Keys and certificates of a node, as files: etcd reads them itself, with every connection.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { KeyAndCertificate, NodeIdentity } from "../../cluster/index.ts";
import { makeDirectory, replaceFile } from "../runtime/files.ts";
import { dirname } from "node:path";
import { clusterFiles } from "./box-role.ts";

/** Reads this node's key and certificate, and the certificate of the cluster's authority. */
export async function readIdentity(data: string, node: string): Promise<NodeIdentity> {
  const files = clusterFiles(data);
  const [ca = "", own = ""] = await Promise.all([files.ca, files.own].map((name) => readFile(name, "utf8")));
  const begin = own.indexOf("-----BEGIN CERTIFICATE-----");
  return { node, ca, key: own.slice(0, begin), certificate: own.slice(begin) };
}

/** Stores a node's identity, key and certificate in one file: a box that dies between the two would have a key that fits nothing. */
export async function writeIdentity(data: string, { ca, key, certificate }: NodeIdentity): Promise<void> {
  const files = clusterFiles(data);
  await makeDirectory(dirname(files.ca));
  await replaceFile(files.ca, ca);
  await replaceFile(files.own, `${key.trimEnd()}\n${certificate.trimEnd()}\n`);
}

/** Below the data directory: what a backup carries, so that boxes which know their cluster know it again. */
export const authorityOfCluster: readonly string[] = ["cluster/ca.pem", "cluster/ca.key"];

/** Reads the cluster's authority with its key, which only voters have. */
export async function readCa(data: string): Promise<KeyAndCertificate | undefined> {
  const files = clusterFiles(data);
  if (!existsSync(files.caKey)) return undefined;
  return { key: await readFile(files.caKey, "utf8"), certificate: await readFile(files.ca, "utf8") };
}

/** Stores the key of the cluster's authority, whole or not at all. */
export const writeCaKey = (data: string, key: string): Promise<void> =>
  replaceFile(clusterFiles(data).caKey, key);
/** Stores the list of revoked certificates, whole or not at all. */
export const writeCrl = (data: string, crl: string): Promise<void> =>
  replaceFile(clusterFiles(data).crl, crl);
