// Fuzzes an I/O module's Modbus TCP responses against the client that counts copies and dispenses cards. The
// client must never invent a count.
import { once } from "node:events";
import { type AddressInfo, BlockList, createServer } from "node:net";
import { DeviceFault } from "#devices/faults.ts";
import { openIoModule } from "#devices/transport/io-module.ts";
import { Chance } from "./chance.ts";
import { mutateBytes } from "./mutate.ts";

const inputs = 2;
const bytes = 8;
/**
 * Number of bytes in a Modbus TCP response before the counters: transaction, protocol, length, unit, function
 * and byte count.
 */
const headLength = 9;

/** The fake I/O module's pulse counters, and an optional `change` that corrupts its next response. */
interface ModuleState {
  readonly counters: Uint8Array;
  change?: ((answer: Uint8Array) => Uint8Array) | undefined;
}

let played: ModuleState = { counters: new Uint8Array(bytes) };

/**
 * Starts a fake Modbus I/O module on loopback and returns its port. After each corrupted response it closes
 * the connection, as if it had restarted.
 */
async function startFuzzedModule(): Promise<number> {
  const server = createServer((socket) => {
    socket.on("error", () => undefined);
    socket.on("data", (question: Buffer) => {
      const sound = Buffer.concat([
        question.subarray(0, 4),
        Uint8Array.of(0, 3 + bytes, 1, 4, bytes),
        played.counters,
      ]);
      const { change } = played;
      played.change = undefined;
      if (change) socket.end(change(sound));
      else socket.write(sound);
    });
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  server.unref();
  return (server.address() as AddressInfo).port;
}

let port: Promise<number> | undefined;

const countsIn = (counters: Uint8Array): string => {
  const view = new DataView(counters.buffer, counters.byteOffset, counters.length);
  return String(Array.from({ length: inputs }, (_, input) => view.getUint32(4 * input)));
};

/** Returns the offsets at which counters can start. A corrupted response may contain several headers. */
const findCounterOffsets = (sent: Uint8Array): number[] => {
  const head = Buffer.of(1, 4, bytes);
  const found = [headLength];
  for (let at = Buffer.from(sent).indexOf(head); at >= 0; at = Buffer.from(sent).indexOf(head, at + 1))
    found.push(at + head.length);
  return found;
};

/**
 * Fuzzes one response of the I/O module. Checks that any counter value that the client reads really appears
 * in that response, and that the client reads the next valid response correctly.
 */
export async function fuzzModuleAnswers(seed: number, index: number): Promise<boolean> {
  const chance = new Chance(seed, index);
  const counters = chance.bytes(bytes);
  let sent: Uint8Array = counters;
  played = { counters, change: (answer) => (sent = mutateBytes(answer, chance, 4)) };
  port ??= startFuzzedModule();
  const module = openIoModule(`127.0.0.1:${await port}`, () => new BlockList());
  const read = async (): Promise<string | undefined> => {
    try {
      return String(await module.counts(inputs));
    } catch (error) {
      if (error instanceof DeviceFault) return undefined;
      throw error;
    }
  };
  try {
    const first = await read();
    if (
      first !== undefined &&
      !findCounterOffsets(sent).some((at) => first === countsIn(sent.slice(at, at + bytes)))
    )
      throw new Error(`read ${first} in ${Buffer.from(sent).toString("hex")}`);
    // Retry once, because the first read may still use the connection that the module closed after its
    // corrupted response.
    const next = (await read()) ?? (await read());
    if (next !== countsIn(counters)) throw new Error(`then read ${next} instead of ${countsIn(counters)}`);
    return first !== undefined;
  } finally {
    module.close();
  }
}
