// Encodes SNMP questions and reads the answers (RFC 1157, RFC 3416): GetNext out, a response in, for v1 and v2c;
// `daemon/printing/printers/snmp/session.ts` has v3. PURE. The npm package `net-snmp` is not used: a changed byte in an answer ends its process.
import { encodeOid, integer, octets, type Reader, readStrictly, tags, type Value, wrap } from "./ber.ts";

/** Versions as the protocol numbers them. */
export const versions = { v1: 0, v2c: 1 } as const;
export type Version = (typeof versions)[keyof typeof versions];

/** Rows of a table, by the part of their identifiers behind the column, each with its columns in the order they were asked for. */
export type Rows = ReadonlyMap<string, readonly Value[]>;

export interface Binding {
  readonly oid: string;
  readonly value: Value;
}

export interface Answer {
  readonly requestId: number;
  /** 0: none. 2, noSuchName, is how v1 says that nothing follows. */
  readonly error: number;
  readonly bindings: readonly Binding[];
}

const getNext = 0xa1;
/** A report says why v3 gives no response. */
export const pdus = { response: 0xa2, report: 0xa8 } as const;

/** Asks for the instance after each of these, in the printer's order. */
export function encodeGetNext(
  version: Version,
  community: string,
  requestId: number,
  oids: readonly string[],
): Uint8Array {
  const name = octets(new TextEncoder().encode(community));
  return Uint8Array.from(wrap(tags.sequence, integer(version), name, getNextPdu(requestId, oids)));
}

/** Encodes the PDU of a GetNext request for these OIDs. */
export function getNextPdu(requestId: number, oids: readonly string[]): number[] {
  const bindings = oids.map((oid) => wrap(tags.sequence, encodeOid(oid), [tags.nothing, 0]));
  return wrap(getNext, integer(requestId), integer(0), integer(0), wrap(tags.sequence, ...bindings));
}

/** Decodes a response of v1 or v2c; undefined: this is no answer to a question. */
export const decodeAnswer = (bytes: Uint8Array): Answer | undefined =>
  readStrictly(bytes, (reader) => {
    const message = reader.inside(tags.sequence);
    message.number(tags.integer);
    message.body(tags.octets);
    return readPdu(message, pdus.response);
  });

/** Reads a PDU with this tag: its request id, its error status and its bindings. */
export function readPdu(message: Reader, tag: number): Answer {
  const pdu = message.inside(tag);
  const requestId = pdu.number(tags.integer);
  const error = pdu.number(tags.integer);
  pdu.number(tags.integer);
  const list = pdu.inside(tags.sequence);
  const bindings: Binding[] = [];
  while (list.more) {
    const binding = list.inside(tags.sequence);
    bindings.push({ oid: binding.oid(), value: binding.value() });
  }
  return { requestId, error, bindings };
}
