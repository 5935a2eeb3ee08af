// Encodes and decodes the envelope of SNMP v3 packets (RFC 3412 §6, RFC 3414 §2.4), whether or not they are
// signed and encrypted. Pure.
import { berTags, encodeElement, encodeInteger, encodeOctets, readStrictly } from "./ber.ts";

export interface Packet {
  /** The message id, which a response shares with its request. */
  readonly id: number;
  readonly isSigned: boolean;
  readonly isEncrypted: boolean;
  readonly engine: Uint8Array;
  readonly boots: number;
  readonly time: number;
  readonly digest: Uint8Array;
  readonly salt: Uint8Array;
  /** The scoped PDU (engine id, context and PDU), or its ciphertext if the packet is encrypted. */
  readonly data: Uint8Array;
}

const version = 3;
/** The User-based Security Model. */
const userBased = 3;
const signed = 1;
const encrypted = 2;
const reportable = 4;
/** The largest UDP payload. */
const maxPacketBytes = 65_507;

/** Encodes a packet with the digest and data as given. It neither signs nor encrypts. */
export function encodePacket(packet: Packet & { readonly user: string }): Uint8Array {
  const { id, isSigned, isEncrypted, engine, boots, time, user, digest, salt, data } = packet;
  const flags = reportable | (isSigned ? signed : 0) | (isEncrypted ? encrypted : 0);
  const header = encodeElement(
    berTags.sequence,
    encodeInteger(id),
    encodeInteger(maxPacketBytes),
    encodeOctets([flags]),
    encodeInteger(userBased),
  );
  const name = encodeOctets(new TextEncoder().encode(user));
  const security = encodeElement(
    berTags.sequence,
    encodeOctets(engine),
    encodeInteger(boots),
    encodeInteger(time),
    name,
    encodeOctets(digest),
    encodeOctets(salt),
  );
  return Uint8Array.from(
    encodeElement(
      berTags.sequence,
      encodeInteger(version),
      header,
      encodeOctets(security),
      isEncrypted ? encodeOctets(data) : data,
    ),
  );
}

/**
 * Decodes an SNMP v3 packet; undefined if the bytes are not one. The result's fields are views into `bytes`.
 */
export const decodePacket = (bytes: Uint8Array): Packet | undefined =>
  readStrictly(bytes, (reader) => {
    const message = reader.inside(berTags.sequence);
    if (message.number(berTags.integer) !== version) return undefined;
    const header = message.inside(berTags.sequence);
    const id = header.number(berTags.integer);
    header.number(berTags.integer);
    const flags = header.body(berTags.octets)[0] ?? 0;
    if (header.number(berTags.integer) !== userBased) return undefined;
    const security = message.inside(berTags.octets).inside(berTags.sequence);
    const engine = security.body(berTags.octets);
    const boots = security.number(berTags.integer);
    const time = security.number(berTags.integer);
    security.body(berTags.octets);
    const digest = security.body(berTags.octets);
    const salt = security.body(berTags.octets);
    const isEncrypted = (flags & encrypted) !== 0;
    const data = isEncrypted ? message.body(berTags.octets) : message.rest;
    if ([boots, time].some((value) => value < 0 || value > 0x7fff_ffff)) return undefined;
    return { id, isSigned: (flags & signed) !== 0, isEncrypted, engine, boots, time, digest, salt, data };
  });
