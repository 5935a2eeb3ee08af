// Answers SNMP at a printer's address as no agent should: snmpd itself cannot be made to.
import { createSocket } from "node:dgram";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { encrypt, type Keys, sign } from "../../daemon/printing/printers/snmp/user.ts";

/** One element of BER. */
export const element = (tag: number, ...parts: readonly (Uint8Array | readonly number[])[]): Uint8Array => {
  const body = Buffer.concat(parts.map((part) => Uint8Array.from(part)));
  return Buffer.concat([Uint8Array.of(tag, 0x82, body.length >> 8, body.length & 0xff), body]);
};

/** Question: its id, and the identifiers as they were written. */
interface Question {
  readonly id: Uint8Array;
  readonly oids: readonly Uint8Array[];
}

/** Reads only what our own questions look like. */
function questionIn(bytes: Uint8Array): Question {
  const parts = (of: Uint8Array): Uint8Array[] => {
    const found: Uint8Array[] = [];
    for (let at = 0; at < of.length; ) {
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

export const answerTo = (id: Uint8Array, bindings: readonly Uint8Array[], error = 0): Uint8Array =>
  element(0x30, element(2, [1]), element(4, Buffer.from("public")), pduOf(id, bindings, error));

export const pduOf = (id: Uint8Array, bindings: readonly Uint8Array[], error = 0, tag = 0xa2): Uint8Array =>
  element(tag, element(2, id), element(2, [error]), element(2, [0]), element(0x30, ...bindings));

export const agentEngine = Buffer.from("a printer's engine");

/** Answers by version 3, signed and encrypted as this user wants it; without a user, neither. */
export function securely(
  pdu: Uint8Array,
  id: number,
  { signs, encrypts }: Keys,
  at = { boots: 3, time: 700 },
): Uint8Array {
  const salt = Buffer.alloc(encrypts ? 8 : 0);
  const plain = element(0x30, element(4, agentEngine), element(4), pdu);
  const data = encrypts ? encrypt(plain, encrypts, { ...at, salt }) : plain;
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
  return sign(packet, signs);
}

/** usmStats, by the number of what is wrong: 2 the time, 4 the engine. */
export const reportOf = (what: number): Uint8Array =>
  pduOf(
    Uint8Array.of(0),
    [element(0x30, element(6, [0x2b, 6, 1, 6, 3, 15, 1, 1, what, 0]), element(0x41, [1]))],
    0,
    0xa8,
  );

export interface Liar {
  readonly port: number;
  readonly asked: number;
  close(): Promise<void>;
}

export async function startLiar(
  answer: (question: Question) => Uint8Array | undefined,
  { host, port }: { readonly host: string; readonly port: number } = { host: "127.0.0.1", port: 0 },
): Promise<Liar> {
  const socket = createSocket("udp4");
  let asked = 0;
  socket.on("message", (bytes, { port, address }) => {
    asked++;
    const said = answer(questionIn(bytes));
    if (said !== undefined) socket.send(said, port, address);
  });
  socket.bind(port, host);
  await once(socket, "listening");
  return {
    port: (socket.address() as AddressInfo).port,
    get asked() {
      return asked;
    },
    async close() {
      socket.close();
      await once(socket, "close");
    },
  };
}
