// SNMP v3 users: a name, and keys derived from passwords, with which packets are signed and encrypted (RFC
// 3414, 3826, 7860). The passwords are not kept.
import { createCipheriv, createDecipheriv, createHash, createHmac, timingSafeEqual } from "node:crypto";
import type { SnmpAuthentication, SnmpReader } from "#domain/printers/printing.ts";
import { encodePacket, type Packet } from "./packet.ts";

interface SigningKey {
  readonly by: SnmpAuthentication;
  readonly key: Uint8Array;
}

export interface SnmpKeys {
  /** The authentication key. If absent, packets carry only the user's name. */
  readonly signs?: SigningKey;
  /** The privacy key. If absent, requests and responses are readable on the network. */
  readonly encrypts?: Uint8Array;
}

export interface SnmpUser extends SnmpKeys {
  readonly name: string;
}

export interface SnmpPasswords {
  readonly user: string;
  readonly authentication: SnmpAuthentication;
  /** An empty string means no password. */
  readonly password: string;
  readonly encryption: string;
}

/** For each authentication protocol: its hash, and how many octets of the digest are sent. */
const hashes = {
  sha256: { hash: "sha256", sent: 24 },
  sha1: { hash: "sha1", sent: 12 },
  md5: { hash: "md5", sent: 12 },
} as const satisfies Readonly<Record<SnmpAuthentication, { hash: string; sent: number }>>;

/** Derives a user's keys from the passwords; an empty one means no signature, or no encryption. */
export function deriveSnmpUser({
  user: name,
  authentication: by,
  password,
  encryption,
}: SnmpPasswords): SnmpUser {
  if (password === "") return { name };
  const signs = { by, key: passwordToKey(by, password) };
  return encryption === "" ? { name, signs } : { name, signs, encrypts: passwordToKey(by, encryption) };
}

const megabyte = 1024 * 1024;

/**
 * Derives a key by hashing a megabyte of the repeated password (RFC 3414 §2.6), which takes a few
 * milliseconds.
 */
const passwordToKey = (by: SnmpAuthentication, password: string): Uint8Array =>
  createHash(hashes[by].hash).update(Buffer.alloc(megabyte, password)).digest();

/**
 * Derives from a user's keys the keys for one SNMP agent, identified by its engine id (key localisation).
 * Each agent thus has different keys, and cannot read another agent's traffic.
 */
export function localizeKeys({ signs, encrypts }: SnmpUser, engine: Uint8Array): SnmpKeys {
  if (signs === undefined) return {};
  const localize = (key: Uint8Array): Uint8Array =>
    createHash(hashes[signs.by].hash).update(key).update(engine).update(key).digest();
  return {
    signs: { by: signs.by, key: localize(signs.key) },
    ...(encrypts ? { encrypts: localize(encrypts).subarray(0, 16) } : {}),
  };
}

const digestOf = (bytes: Uint8Array, { by, key }: SigningKey): Uint8Array =>
  createHmac(hashes[by].hash, key).update(bytes).digest().subarray(0, hashes[by].sent);

/**
 * Encodes a packet, and signs it if there is a key. The digest covers the whole packet, with zeros in the
 * digest's own place.
 */
export function encodeSignedPacket(
  packet: Omit<Parameters<typeof encodePacket>[0], "digest">,
  key: SigningKey | undefined,
): Uint8Array {
  const digest = new Uint8Array(key ? hashes[key.by].sent : 0);
  const bytes = encodePacket({ ...packet, digest });
  return key ? encodePacket({ ...packet, digest: digestOf(bytes, key) }) : bytes;
}

/**
 * Says whether a packet's digest was made with this key, compared in constant time. The packet must be
 * decoded from `bytes`.
 */
export function isSignedBy(bytes: Uint8Array, { digest }: Packet, key: SigningKey): boolean {
  if (digest.length !== hashes[key.by].sent) return false;
  const at = digest.byteOffset - bytes.byteOffset;
  return timingSafeEqual(digestOf(Uint8Array.from(bytes).fill(0, at, at + digest.length), key), digest);
}

export const saltOctets = 8;
const cipher = "aes-128-cfb";

type IvFields = Pick<Packet, "boots" | "time" | "salt">;

/** Builds the initialisation vector (RFC 3826 §3.1.2.1). */
function buildIv({ boots, time, salt }: IvFields): Uint8Array {
  const iv = Buffer.alloc(16);
  iv.writeUInt32BE(boots, 0);
  iv.writeUInt32BE(time, 4);
  iv.set(salt.subarray(0, saltOctets), 8);
  return iv;
}

/** Encrypts the data of a packet with AES (RFC 3826). */
export const encryptPdu = (plain: Uint8Array, key: Uint8Array, ivFields: IvFields): Uint8Array =>
  createCipheriv(cipher, key, buildIv(ivFields)).update(plain);

/** Decrypts the data of a packet, using the boots, time and salt in it. */
export const decryptPdu = (packet: Packet, key: Uint8Array): Uint8Array =>
  createDecipheriv(cipher, key, buildIv(packet)).update(packet.data);

/**
 * Converts a user to the form stored in a printer's record. The keys are encrypted, so no backup, log or page
 * shows them.
 */
export function encryptSnmpUser(
  { name: user, signs, encrypts }: SnmpUser,
  encrypt: (text: string) => string,
): SnmpReader {
  if (signs === undefined) return { user };
  const keys = encrypt([signs.key, encrypts ?? []].map((key) => Buffer.from(key).toString("hex")).join(" "));
  return { user, authentication: signs.by, ...(encrypts ? { encrypts: true } : {}), keys };
}

/** Decrypts the keys of a stored SNMP user. Returns undefined if another installation encrypted them. */
export function decryptSnmpUser(
  { user: name, authentication: by, keys }: SnmpReader,
  open: (sealed: string) => string | undefined,
): SnmpUser | undefined {
  if (by === undefined || keys === undefined) return { name };
  const [key, encrypts] = (open(keys) ?? "").split(" ").map((text) => Buffer.from(text, "hex"));
  if (!key?.length) return undefined;
  return { name, signs: { by, key }, ...(encrypts?.length ? { encrypts } : {}) };
}
