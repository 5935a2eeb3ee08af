// Unchanging ids of people in a directory, and the ids of users that are derived from them. Pure but for the hash.
import { createHash } from "node:crypto";
import type { SourceName, UserId } from "../../../domain/ids.ts";
import { attributesOf, type DirectoryOptions } from "./directory-options.ts";

/** Attributes that hold a person's unchanging id in this directory. */
export const idAttributes = (options: Pick<DirectoryOptions, "attributes" | "preset">): readonly string[] =>
  attributesOf(options, "id");

/** Microsoft stores the first three fields of a UUID with their bytes reversed. */
const order = [3, 2, 1, 0, 5, 4, 7, 6, 8, 9, 10, 11, 12, 13, 14, 15];
const isGuid = (attribute: string): boolean => attribute.toLowerCase() === "objectguid";

const uuidText = (hex: string): string =>
  hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*$/, "$1-$2-$3-$4-$5");

/** `195f3990-b51a-4a1b-9e96-…` of the sixteen bytes of an objectGUID. */
export const guidText = (bytes: Uint8Array): string =>
  uuidText(Buffer.from(order.map((at) => bytes[at] ?? 0)).toString("hex"));

/** Value by which a server finds an id: bytes where the attribute holds bytes. */
export function binaryId(attribute: string, id: string): Buffer | string {
  if (!isGuid(attribute)) return id;
  const bytes = Buffer.from(id.replaceAll("-", ""), "hex");
  return Buffer.from(order.map((at) => bytes[at] ?? 0));
}

/**
 * Id of the user whom a source knows under `personId`: the same at every box, and again when they return. `returnedAt`: another one, for a
 * user whose account was removed.
 */
export const userIdOf = (source: SourceName, personId: string, returnedAt?: number): UserId => {
  const hash = createHash("sha256")
    .update(JSON.stringify([source, personId, ...(returnedAt === undefined ? [] : [returnedAt])]))
    .digest("hex");
  // Version 8 of RFC 9562: a UUID of a hash.
  return uuidText(`${hash.slice(0, 12)}8${hash.slice(13, 16)}a${hash.slice(17)}`) as UserId;
};
