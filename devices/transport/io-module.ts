// An isolated I/O module on the network that speaks Modbus TCP. Its inputs count pulses on their own, even
// while the box is down, and its outputs are relays.
import type modbus from "modbus-serial";
import { DeviceFault } from "../faults.ts";
import type { ClosedAddresses } from "./closed-addresses.ts";
import { findIoModel } from "./io-models.ts";

export interface IoModule {
  /** Pulses that each of the first `inputs` inputs has counted. */
  counts(inputs: number): Promise<readonly number[]>;
  /** Says for each of the first `inputs` inputs whether its contact is closed. */
  levels(inputs: number): Promise<readonly boolean[]>;
  set(output: number, isOn: boolean): Promise<void>;
  close(): void;
}

type ModbusClient = InstanceType<(typeof modbus)["default"]>;

const responseTimeoutMs = 2_000;

/**
 * Returns the first `length` values of a Modbus response. Throws if there are fewer, so that a missing
 * counter value is never taken for 0.
 */
function requireLength<T>(data: readonly T[], length: number): readonly T[] {
  if (data.length < length) throw new Error(`${data.length} values instead of ${length}`);
  return data.slice(0, length);
}

/**
 * Opens the module at `address`, `host[:port][/model]`, with port 502 by default. Connects on the first
 * request, and again after a fault.
 */
export function openIoModule(address: string, closed: ClosedAddresses): IoModule {
  const { host, port, model } = parseAddress(address);
  let client: ModbusClient | undefined;
  /** Rejects when the module closes the connection, so that pending requests fail instead of hanging. */
  let lost = new Promise<never>(() => undefined);
  const disconnect = (): void => {
    client?.close(() => undefined);
    client = undefined;
  };
  const connect = async (): Promise<ModbusClient> => {
    if (client?.isOpen) return client;
    disconnect();
    // Import lazily, because the library also loads the serial port library.
    const { default: library } = await import("modbus-serial");
    client = new library.default();
    client.setTimeout(responseTimeoutMs);
    client.setID(model.unit);
    // The library passes these options to the socket, which must not connect to a blocked address.
    const blockList = closed(port);
    const options = { port, socketOpts: { blockList }, blockList };
    await client.connectTCP(host, options);
    const { promise, reject } = Promise.withResolvers<never>();
    client.on("close", () => reject(new Error("the module closed the connection")));
    lost = promise;
    lost.catch(() => undefined);
    return client;
  };
  const withConnection = async <T>(operation: (client: ModbusClient) => Promise<T>): Promise<T> => {
    try {
      const module = await connect();
      return await Promise.race([operation(module), lost]);
    } catch (cause) {
      disconnect();
      throw new DeviceFault("absent", address, { cause });
    }
  };
  return {
    counts: (inputs) =>
      withConnection(async (module) => {
        const data = requireLength(
          (await module.readInputRegisters(model.counters, 2 * inputs)).data,
          2 * inputs,
        );
        return Array.from(
          { length: inputs },
          (_, input) => (data[2 * input] ?? 0) * 2 ** 16 + (data[2 * input + 1] ?? 0),
        );
      }),
    levels: (inputs) =>
      withConnection(async (module) =>
        requireLength((await module.readDiscreteInputs(model.inputs, inputs)).data, inputs),
      ),
    set: (output, isOn) =>
      withConnection(async (module) => void (await module.writeCoil(model.outputs + output, isOn))),
    close: disconnect,
  };
}

function parseAddress(address: string) {
  const { hostname, port, pathname } = new URL(`tcp://${address}`);
  return {
    host: hostname.replace(/^\[|\]$/g, ""),
    port: Number(port || 502),
    model: findIoModel(pathname.slice(1)),
  };
}
