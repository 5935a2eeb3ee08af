// Role of this box, on its own disk: read before anything else, because it says where the true state is. Absent: it works alone.
import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import type { Actor } from "../domain/ledger.ts";
import { makeDirectory, replaceFile, syncDirectory } from "../runtime/files.ts";

/** Another box as last known: asked until this box's own copy of the state knows better. */
export interface KnownBox {
  readonly node: string;
  readonly addresses: readonly string[];
  readonly fingerprints: readonly string[];
}

export interface EtcdRole {
  /** Names of members and where they hear each other; what etcd is started with the first time. */
  readonly members: Readonly<Record<string, string>>;
  readonly joins: boolean;
  /** Tells this cluster's etcds from any others. */
  readonly token: string;
}

/**
 * Step that the next start does first. found: the box's own store moves into an etcd of its own. join: its former data gives way. vote: its
 * etcd learns and becomes a voter. observe: it votes no more. return: it follows the cluster that let it in again, and forgets the one it
 * knew. alone: it forgets the other members. leave: it is emptied. Each may be repeated until it is done.
 */
export type Step = "found" | "join" | "vote" | "observe" | "return" | "alone" | "leave";

export interface StoredRole {
  readonly role: "voter" | "observer";
  readonly node: string;
  readonly step?: Step;
  /** The life of the store that a step begins; of "observe": it is over. */
  readonly incarnation?: string;
  /** Author of the request. */
  readonly by?: Actor;
  readonly etcd?: EtcdRole;
  readonly boxes: readonly KnownBox[];
}

const directory = (data: string): string => join(data, "cluster");
const file = (data: string): string => join(directory(data), "place.json");

/** Paths of the cluster's authority, its key, this box's certificate and the list of revoked ones. */
export const clusterFiles = (data: string) => {
  const at = (name: string): string => join(directory(data), name);
  return { ca: at("ca.pem"), caKey: at("ca.key"), own: at("node.pem"), crl: at("revoked.pem") };
};

/** Reads this box's stored role; undefined: it works alone. */
export async function readRole(data: string): Promise<StoredRole | undefined> {
  const text = await readFile(file(data), "utf8").catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") return undefined;
    throw error;
  });
  return text === undefined ? undefined : (JSON.parse(text) as StoredRole);
}

/** Stores this box's role, durably: what the box is changes in this moment. */
export async function writeRole(data: string, place: StoredRole): Promise<void> {
  await makeDirectory(directory(data));
  await replaceFile(file(data), JSON.stringify(place));
}

/** Makes the box work alone: its own store is the truth again. Its role is removed last, so that a step that is cut short is repeated. */
export async function standAlone(data: string): Promise<void> {
  for (const name of ["etcd", "projection"]) await rm(join(data, name), { recursive: true, force: true });
  await rm(file(data), { force: true });
  if (existsSync(directory(data))) await syncDirectory(directory(data));
}

/** Removes everything of the cluster: the box begins anew. */
export async function leavePlace(data: string): Promise<void> {
  for (const path of [...Object.values(clusterFiles(data)), join(data, "journal")])
    await rm(path, { recursive: true, force: true });
  await standAlone(data);
  await rm(directory(data), { recursive: true, force: true });
}

/** Removes the store of a box that worked alone, which would be a second truth in a cluster. */
export async function removeOwnStore(data: string): Promise<void> {
  await rm(join(data, "store"), { recursive: true, force: true });
}
