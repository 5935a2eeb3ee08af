// An isolated I/O module on the network that speaks Modbus TCP: its inputs count pulses by themselves, also while the box is down, and its
// outputs are relays.
import type modbus from "modbus-serial";
import { DeviceFault } from "../faults.ts";
import { modelOf } from "./io-models.ts";
import type { ClosedAddresses } from "./closed-addresses.ts";

export interface IoModule {
  /** Pulses that each of the first `inputs` inputs has counted. */
  counts(inputs: number): Promise<readonly number[]>;
  /** Says of each of the first `inputs` inputs whether its contact is closed. */
  levels(inputs: number): Promise<readonly boolean[]>;
  set(output: number, isOn: boolean): Promise<void>;
  close(): void;
}

type ModbusClient = InstanceType<(typeof modbus)["default"]>;

const answerMs = 2_000;

/** Values of an answer. One that holds fewer than it was asked for is refused: a missing count is not 0. */
function whole<T>(data: readonly T[], length: number): readonly T[] {
  if (data.length < length) throw new Error(`${data.length} values instead of ${length}`);
  return data.slice(0, length);
}

/**
 * Opens the module at `address`: `host[:port][/model]`; the port is 502 unless given.
 * Connects with the first question, and anew after a fault.
 */
export function openIoModule(address: string, closed: ClosedAddresses): IoModule {
  const { host, port, model } = placeOf(address);
  let client: ModbusClient | undefined;
  /** Rejected once the module closes the connection: it answers no question that is open then. */
  let lost = new Promise<never>(() => undefined);
  const unlink = (): void => {
    client?.close(() => undefined);
    client = undefined;
  };
  const linked = async (): Promise<ModbusClient> => {
    if (client?.isOpen) return client;
    unlink();
    // Loaded with the first question: the library brings that of serial lines with it.
    const { default: library } = await import("modbus-serial");
    client = new library.default();
    client.setTimeout(answerMs);
    client.setID(model.unit);
    // The library gives these on to the socket, whose connection must not reach a closed address.
    const blockList = closed(port);
    await client.connectTCP(host, { port, socketOpts: { blockList }, blockList } as never);
    const { promise, reject } = Promise.withResolvers<never>();
    client.on("close", () => reject(new Error("the module closed the connection")));
    lost = promise;
    lost.catch(() => undefined);
    return client;
  };
  const asked = async <T>(ask: (client: ModbusClient) => Promise<T>): Promise<T> => {
    try {
      const module = await linked();
      return await Promise.race([ask(module), lost]);
    } catch (cause) {
      unlink();
      throw new DeviceFault("absent", address, { cause });
    }
  };
  return {
    counts: (inputs) =>
      asked(async (module) => {
        const data = whole((await module.readInputRegisters(model.counters, 2 * inputs)).data, 2 * inputs);
        return Array.from(
          { length: inputs },
          (_, input) => (data[2 * input] ?? 0) * 2 ** 16 + (data[2 * input + 1] ?? 0),
        );
      }),
    levels: (inputs) =>
      asked(async (module) => whole((await module.readDiscreteInputs(model.inputs, inputs)).data, inputs)),
    set: (output, isOn) =>
      asked(async (module) => void (await module.writeCoil(model.outputs + output, isOn))),
    close: unlink,
  };
}

function placeOf(address: string) {
  const { hostname, port, pathname } = new URL(`tcp://${address}`);
  return {
    host: hostname.replace(/^\[|\]$/g, ""),
    port: Number(port || 502),
    model: modelOf(pathname.slice(1)),
  };
}
