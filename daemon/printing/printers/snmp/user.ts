// SNMP v3 users: a name, and keys derived from passwords, with which packets are signed and encrypted (RFC 3414, 3826, 7860). The passwords
// are not kept.
import { createCipheriv, createDecipheriv, createHash, createHmac, timingSafeEqual } from "node:crypto";
import type { SnmpAuthentication, SnmpReader } from "../../../domain/printing.ts";
import { encodePacket, type Packet } from "./packet.ts";

interface SigningKey {
  readonly by: SnmpAuthentication;
  readonly key: Uint8Array;
}

export interface Keys {
  /** Absent: it only says its name. */
  readonly signs?: SigningKey;
  /** Absent: others in the network can read what is asked and answered. */
  readonly encrypts?: Uint8Array;
}

export interface SnmpUser extends Keys {
  readonly name: string;
}

export interface SnmpPasswords {
  readonly user: string;
  readonly authentication: SnmpAuthentication;
  /** "": none. */
  readonly password: string;
  readonly encryption: string;
}

/** The hash of each, and how many octets of it are sent along. */
const hashes = {
  sha256: { hash: "sha256", sent: 24 },
  sha1: { hash: "sha1", sent: 12 },
  md5: { hash: "md5", sent: 12 },
} as const satisfies Readonly<Record<SnmpAuthentication, { hash: string; sent: number }>>;

/** Derives a user's keys from the passwords; an empty one means no signature, or no encryption. */
export function snmpUser({ user: name, authentication: by, password, encryption }: SnmpPasswords): SnmpUser {
  if (password === "") return { name };
  const signs = { by, key: keyOf(by, password) };
  return encryption === "" ? { name, signs } : { name, signs, encrypts: keyOf(by, encryption) };
}

const megabyte = 1024 * 1024;

/** A megabyte of the password, over and over (RFC 3414 §2.6): some milliseconds. */
const keyOf = (by: SnmpAuthentication, password: string): Uint8Array =>
  createHash(hashes[by].hash).update(Buffer.alloc(megabyte, password)).digest();

/** The keys for this engine alone: an agent that learns its own can read no other one's. */
export function keysAt({ signs, encrypts }: SnmpUser, engine: Uint8Array): Keys {
  if (signs === undefined) return {};
  const local = (key: Uint8Array): Uint8Array =>
    createHash(hashes[signs.by].hash).update(key).update(engine).update(key).digest();
  return {
    signs: { by: signs.by, key: local(signs.key) },
    ...(encrypts ? { encrypts: local(encrypts).subarray(0, 16) } : {}),
  };
}

const digestOf = (bytes: Uint8Array, { by, key }: SigningKey): Uint8Array =>
  createHmac(hashes[by].hash, key).update(bytes).digest().subarray(0, hashes[by].sent);

/** Encodes a packet and signs it, where there is a key. The digest is of the whole packet, with zeros in its own place. */
export function sign(
  packet: Omit<Parameters<typeof encodePacket>[0], "digest">,
  key: SigningKey | undefined,
): Uint8Array {
  const digest = new Uint8Array(key ? hashes[key.by].sent : 0);
  const bytes = encodePacket({ ...packet, digest });
  return key ? encodePacket({ ...packet, digest: digestOf(bytes, key) }) : bytes;
}

/** Says whether a packet's digest was made with this key, compared in constant time. The packet must be decoded from `bytes`. */
export function isSignedBy(bytes: Uint8Array, { digest }: Packet, key: SigningKey): boolean {
  if (digest.length !== hashes[key.by].sent) return false;
  const at = digest.byteOffset - bytes.byteOffset;
  return timingSafeEqual(digestOf(Uint8Array.from(bytes).fill(0, at, at + digest.length), key), digest);
}

export const saltOctets = 8;
const cipher = "aes-128-cfb";

type Moment = Pick<Packet, "boots" | "time" | "salt">;

/** RFC 3826 §3.1.2.1 */
function vector({ boots, time, salt }: Moment): Uint8Array {
  const whole = Buffer.alloc(16);
  whole.writeUInt32BE(boots, 0);
  whole.writeUInt32BE(time, 4);
  whole.set(salt.subarray(0, saltOctets), 8);
  return whole;
}

/** Encrypts the data of a packet with AES (RFC 3826). */
export const encrypt = (plain: Uint8Array, key: Uint8Array, moment: Moment): Uint8Array =>
  createCipheriv(cipher, key, vector(moment)).update(plain);

/** Decrypts the data of a packet, by the boots, time and salt in it. */
export const decrypt = (packet: Packet, key: Uint8Array): Uint8Array =>
  createDecipheriv(cipher, key, vector(packet)).update(packet.data);

/** User as a printer's record keeps it: the keys are sealed, and no backup, log or page shows them. */
export function readerOf(
  { name: user, signs, encrypts }: SnmpUser,
  seal: (text: string) => string,
): SnmpReader {
  if (signs === undefined) return { user };
  const keys = seal([signs.key, encrypts ?? []].map((key) => Buffer.from(key).toString("hex")).join(" "));
  return { user, authentication: signs.by, ...(encrypts ? { encrypts: true } : {}), keys };
}

/** Opens the sealed keys of a stored SNMP user; undefined: they were sealed at another site. */
export function userOf(
  { user: name, authentication: by, keys }: SnmpReader,
  open: (sealed: string) => string | undefined,
): SnmpUser | undefined {
  if (by === undefined || keys === undefined) return { name };
  const [key, encrypts] = (open(keys) ?? "").split(" ").map((text) => Buffer.from(text, "hex"));
  if (!key?.length) return undefined;
  return { name, signs: { by, key }, ...(encrypts?.length ? { encrypts } : {}) };
}
