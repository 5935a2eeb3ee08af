// SNMP v3 packets (RFC 3412 §6, RFC 3414 §2.4): the frame of a question or an answer, signed and encrypted or not. PURE.
import { integer, octets, readStrictly, tags, wrap } from "./ber.ts";

export interface Packet {
  /** The same in a question and in what answers it. */
  readonly id: number;
  readonly isSigned: boolean;
  readonly isEncrypted: boolean;
  readonly engine: Uint8Array;
  readonly boots: number;
  readonly time: number;
  readonly digest: Uint8Array;
  readonly salt: Uint8Array;
  /** Engine, context and PDU; where they are encrypted, their cipher text. */
  readonly data: Uint8Array;
}

const version = 3;
/** The User-based Security Model. */
const userBased = 3;
const signed = 1;
const encrypted = 2;
const reportable = 4;
/** Largest packet of a socket. */
const mostOctets = 65_507;

/** Encodes a packet with the digest and the data that it is given: it neither signs nor encrypts. */
export function encodePacket(packet: Packet & { readonly user: string }): Uint8Array {
  const { id, isSigned, isEncrypted, engine, boots, time, user, digest, salt, data } = packet;
  const flags = reportable | (isSigned ? signed : 0) | (isEncrypted ? encrypted : 0);
  const header = wrap(tags.sequence, integer(id), integer(mostOctets), octets([flags]), integer(userBased));
  const name = octets(new TextEncoder().encode(user));
  const security = wrap(
    tags.sequence,
    octets(engine),
    integer(boots),
    integer(time),
    name,
    octets(digest),
    octets(salt),
  );
  return Uint8Array.from(
    wrap(tags.sequence, integer(version), header, octets(security), isEncrypted ? octets(data) : data),
  );
}

/** Decodes a packet; undefined: this is something else. Its fields are views of these very bytes. */
export const decodePacket = (bytes: Uint8Array): Packet | undefined =>
  readStrictly(bytes, (reader) => {
    const message = reader.inside(tags.sequence);
    if (message.number(tags.integer) !== version) return undefined;
    const header = message.inside(tags.sequence);
    const id = header.number(tags.integer);
    header.number(tags.integer);
    const flags = header.body(tags.octets)[0] ?? 0;
    if (header.number(tags.integer) !== userBased) return undefined;
    const security = message.inside(tags.octets).inside(tags.sequence);
    const engine = security.body(tags.octets);
    const boots = security.number(tags.integer);
    const time = security.number(tags.integer);
    security.body(tags.octets);
    const digest = security.body(tags.octets);
    const salt = security.body(tags.octets);
    const isEncrypted = (flags & encrypted) !== 0;
    const data = isEncrypted ? message.body(tags.octets) : message.rest;
    if ([boots, time].some((value) => value < 0 || value > 0x7fff_ffff)) return undefined;
    return { id, isSigned: (flags & signed) !== 0, isEncrypted, engine, boots, time, digest, salt, data };
  });
