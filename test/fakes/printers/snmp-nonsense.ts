// A fake SNMP agent that sends malformed responses, which the real snmpd cannot be made to send.
import { createSocket } from "node:dgram";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { encodeSignedPacket, encryptPdu, type SnmpKeys } from "#printing/printers/snmp/user.ts";

/** Encodes one BER element. */
export const berElement = (
  tag: number,
  ...parts: readonly (Uint8Array | readonly number[])[]
): Uint8Array => {
  const body = Buffer.concat(parts.map((part) => Uint8Array.from(part)));
  return Buffer.concat([Uint8Array.of(tag, 0x82, body.length >> 8, body.length & 0xff), body]);
};

/** A parsed SNMP request: its id and its OIDs, still encoded. */
interface SnmpRequest {
  readonly id: Uint8Array;
  readonly oids: readonly Uint8Array[];
}

/** Parses a request; handles only the form that our own client sends. */
function parseRequest(bytes: Uint8Array): SnmpRequest {
  const parts = (of: Uint8Array): Uint8Array[] => {
    const found: Uint8Array[] = [];
    for (let at = 0; at < of.length;) {
      const long = (of[at + 1] ?? 0) & 0x80 ? (of[at + 1] ?? 0) & 0x7f : 0;
      const start = at + 2 + long;
      const length =
        long === 0
          ? (of[at + 1] ?? 0)
          : [...of.subarray(at + 2, start)].reduce((sum, byte) => sum * 256 + byte, 0);
      found.push(of.subarray(start, start + length));
      at = start + length;
    }
    return found;
  };
  const none = new Uint8Array();
  const pdu = parts(parts(parts(bytes)[0] ?? none)[2] ?? none);
  return { id: pdu[0] ?? none, oids: parts(pdu[3] ?? none).map((binding) => parts(binding)[0] ?? none) };
}

export const buildSnmpResponse = (id: Uint8Array, bindings: readonly Uint8Array[], error = 0): Uint8Array =>
  berElement(0x30, berElement(2, [1]), berElement(4, Buffer.from("public")), pduOf(id, bindings, error));

export const pduOf = (id: Uint8Array, bindings: readonly Uint8Array[], error = 0, tag = 0xa2): Uint8Array =>
  berElement(
    tag,
    berElement(2, id),
    berElement(2, [error]),
    berElement(2, [0]),
    berElement(0x30, ...bindings),
  );

export const agentEngine = Buffer.from("a printer's engine");

/** Wraps a PDU in an SNMPv3 message, signed and encrypted with whichever keys are given. */
export function wrapInSnmpV3(
  pdu: Uint8Array,
  id: number,
  { signs, encrypts }: SnmpKeys,
  at = { boots: 3, time: 700 },
): Uint8Array {
  const salt = Buffer.alloc(encrypts ? 8 : 0);
  const plain = berElement(0x30, berElement(4, agentEngine), berElement(4), pdu);
  const data = encrypts ? encryptPdu(plain, encrypts, { ...at, salt }) : plain;
  const packet = {
    ...at,
    id,
    engine: agentEngine,
    user: "",
    salt,
    data,
    isSigned: signs !== undefined,
    isEncrypted: encrypts !== undefined,
  };
  return encodeSignedPacket(packet, signs);
}

/** Builds a usmStats report PDU for the given counter: 2 not in time window, 4 unknown engine id. */
export const buildUsmReport = (counter: number): Uint8Array =>
  pduOf(
    Uint8Array.of(0),
    [berElement(0x30, berElement(6, [0x2b, 6, 1, 6, 3, 15, 1, 1, counter, 0]), berElement(0x41, [1]))],
    0,
    0xa8,
  );

export interface FaultyAgent {
  readonly port: number;
  readonly asked: number;
  close(): Promise<void>;
}

export async function startFaultyAgent(
  answer: (question: SnmpRequest) => Uint8Array | undefined,
  { host, port }: { readonly host: string; readonly port: number } = { host: "127.0.0.1", port: 0 },
): Promise<FaultyAgent> {
  const socket = createSocket("udp4");
  let requestCount = 0;
  socket.on("message", (bytes, { port, address }) => {
    requestCount++;
    const response = answer(parseRequest(bytes));
    if (response !== undefined) socket.send(response, port, address);
  });
  socket.bind(port, host);
  await once(socket, "listening");
  return {
    port: (socket.address() as AddressInfo).port,
    get asked() {
      return requestCount;
    },
    async close() {
      socket.close();
      await once(socket, "close");
    },
  };
}
