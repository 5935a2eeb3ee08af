// Finds which devices are on a ccTalk line, by a simple poll of each address that their kinds have by default.
import type { Ports, SerialLine, Timers } from "#devices/driver-interface.ts";
import { CctalkBus, lineSettings, simplePoll } from "./bus.ts";
import type { ChecksumKind } from "./codec.ts";

/** The devices that answered, as options of the driver. The address 0 means that there is none. */
export interface CoinLine {
  readonly acceptor: number;
  readonly validator: number;
  readonly validatorCheck: ChecksumKind;
  readonly hoppers: readonly { readonly address: number }[];
}

const usualAddresses = { acceptor: 2, validator: 40, hoppers: [3, 4, 5, 6, 7, 8, 9, 10] } as const;

/** Resolves to undefined if nothing on the line takes money. Throws DeviceFault. */
export async function surveyCoinLine(port: Ports["serial"], timers: Timers): Promise<CoinLine | undefined> {
  const bus = new CctalkBus(timers, (bytes) => line.write(bytes));
  const line: SerialLine = await port.open(lineSettings, bus.receive);
  // Each silent address costs half a second, so only the first poll, which may meet stray bytes, is repeated.
  const answers = async (address: number, check: ChecksumKind, tries = 1): Promise<boolean> =>
    (await bus.send({ address, check }, simplePoll, [], tries)) !== "silent";
  try {
    const hasAcceptor = await answers(usualAddresses.acceptor, "sum", 3);
    const usesCrc = await answers(usualAddresses.validator, "crc");
    const usesSum = !usesCrc && (await answers(usualAddresses.validator, "sum"));
    if (!hasAcceptor && !usesCrc && !usesSum) return undefined;
    const hoppers: { address: number }[] = [];
    for (const address of usualAddresses.hoppers)
      if (await answers(address, "sum")) hoppers.push({ address });
    return {
      acceptor: hasAcceptor ? usualAddresses.acceptor : 0,
      validator: usesCrc || usesSum ? usualAddresses.validator : 0,
      validatorCheck: usesSum ? "sum" : "crc",
      hoppers,
    };
  } finally {
    await line.close();
  }
}
