// Spoils what an I/O module answers by Modbus TCP, and has it read by the client that counts copies and gives cards out: no count may be made
// up.
import { once } from "node:events";
import { type AddressInfo, BlockList, createServer } from "node:net";
import { openIoModule } from "../../devices/transport/io-module.ts";
import { DeviceFault } from "../../devices/faults.ts";
import { Chance } from "./chance.ts";
import { spoilt } from "./mutate.ts";

const inputs = 2;
const bytes = 8;
/** Bytes before the counters: transaction, protocol, length, unit, function and the number of bytes that follow. */
const headLength = 9;

/** Counters of the module, which it sends as they are, or first spoilt by `change`. */
interface ModuleState {
  readonly counters: Uint8Array;
  change?: ((answer: Uint8Array) => Uint8Array) | undefined;
}

let played: ModuleState = { counters: new Uint8Array(bytes) };

/** Port of a module on loopback that restarts after each spoilt answer. */
async function startedModule(): Promise<number> {
  const server = createServer((socket) => {
    socket.on("error", () => undefined);
    socket.on("data", (question) => {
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

/** Places of the counters: behind the first head, and behind each further answer, since a spoilt one may hold several. */
const answersIn = (sent: Uint8Array): number[] => {
  const head = Buffer.of(1, 4, bytes);
  const found = [headLength];
  for (let at = Buffer.from(sent).indexOf(head); at >= 0; at = Buffer.from(sent).indexOf(head, at + 1))
    found.push(at + head.length);
  return found;
};

/** A count that is read stands in the answer, and whatever it was, the next answer is read as it is. */
export async function takesModuleAnswers(seed: number, index: number): Promise<boolean> {
  const chance = new Chance(seed, index);
  const counters = chance.bytes(bytes);
  let sent: Uint8Array = counters;
  played = { counters, change: (answer) => (sent = spoilt(answer, chance, 4)) };
  port ??= startedModule();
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
    if (first !== undefined && !answersIn(sent).some((at) => first === countsIn(sent.slice(at, at + bytes))))
      throw new Error(`read ${first} in ${Buffer.from(sent).toString("hex")}`);
    // The connection may end only now.
    const next = (await read()) ?? (await read());
    if (next !== countsIn(counters)) throw new Error(`then read ${next} instead of ${countsIn(counters)}`);
    return first !== undefined;
  } finally {
    module.close();
  }
}
