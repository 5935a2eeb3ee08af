// An SNMP agent on loopback that answers GetNext of version 2c with the values of a recording.
import { createSocket } from "node:dgram";
import { once } from "node:events";
import type { Recording } from "#features/recordings/file-format.ts";
import {
  berTags,
  encodeElement,
  encodeInteger,
  encodeOctets,
  encodeOid,
  readStrictly,
} from "#printing/printers/snmp/ber.ts";
import { pduTags, readPdu } from "#printing/printers/snmp/codec.ts";

type AgentValue = NonNullable<Recording["snmp"]>[string] | { readonly counter: number };
export type AgentValues = Record<string, AgentValue>;

export interface RecordedAgent extends Disposable {
  readonly port: number;
  /** The ports from which it was asked. A box opens another for each reading. */
  readonly clients: Set<number>;
}

const getNext = 0xa1;
const counter32 = 0x41;
const endOfMib = [0x82, 0];

function encodeValue(value: AgentValue): number[] {
  if (typeof value === "string") return encodeOctets(Buffer.from(value));
  if (typeof value === "number") {
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64BE(BigInt.asIntN(64, BigInt(value)));
    return encodeElement(berTags.integer, bytes);
  }
  if ("counter" in value) return encodeInteger(value.counter).with(0, counter32);
  return "oid" in value ? encodeOid(value.oid) : encodeOctets(Buffer.from(value.hex, "hex"));
}

const sortKeyOf = (oid: string): string => oid.replace(/\d+/g, (arc) => arc.padStart(10, "0"));

/** `values` are read at each request, so the caller can change them. Without any, the agent is silent. */
export async function startRecordedAgent(values: AgentValues | undefined): Promise<RecordedAgent> {
  const order = Object.keys(values ?? {})
    .map((oid) => ({ oid, key: sortKeyOf(oid) }))
    .sort((a, b) => (a.key < b.key ? -1 : 1));
  const encodeNext = (asked: string): number[] => {
    const after = sortKeyOf(asked);
    const next = order.find(({ key }) => key > after)?.oid;
    const value = values?.[next ?? ""];
    return encodeElement(
      berTags.sequence,
      encodeOid(next ?? asked),
      value === undefined ? endOfMib : encodeValue(value),
    );
  };
  const clients = new Set<number>();
  const socket = createSocket("udp4", (bytes, from) => {
    const response = readStrictly(bytes, (reader) => {
      const message = reader.inside(berTags.sequence);
      const head = [
        encodeInteger(message.number(berTags.integer)),
        encodeOctets(message.body(berTags.octets)),
      ];
      const { requestId, bindings } = readPdu(message, getNext);
      const list = encodeElement(berTags.sequence, ...bindings.map(({ oid }) => encodeNext(oid)));
      const pdu = encodeElement(pduTags.response, ...[requestId, 0, 0].map(encodeInteger), list);
      return encodeElement(berTags.sequence, ...head, pdu);
    });
    clients.add(from.port);
    if (response && values) socket.send(Uint8Array.from(response), from.port, from.address);
  });
  await once(socket.bind(0, "127.0.0.1"), "listening");
  return { port: socket.address().port, clients, [Symbol.dispose]: () => void socket.close() };
}
