// A ccTalk hopper: gives coins of one value, and counts them for life.
import type { Hopper } from "../../cash.ts";
import type { Timers } from "../../contract.ts";
import type { Bus, BusAddress } from "./bus.ts";
import { centsOf, numberIn } from "./codec.ts";

const commands = { serial: 242, coin: 171, given: 168, status: 166, enable: 164, give: 167 } as const;
/** Byte that the enabling command requires, against a hopper that starts by accident. */
const enabling = 165;

/** A hopper gives several coins in a second; one that is empty stops by itself. */
const lookMs = 100;
const mostMs = 30_000;

/** Opens the hopper at this address; undefined: its coins are none of this country's. Throws DeviceFault. */
export async function openHopper(bus: Bus, address: number, country: string, timers: Timers): Promise<Hopper | undefined> {
  const at: BusAddress = { address, check: "sum" };
  const name = await bus.sure(at, commands.coin);
  const cents = name && centsOf(name, country);
  if (cents === undefined) return undefined;
  const serial = (await bus.sure(at, commands.serial)) ?? new Uint8Array(3);
  /** Waits until the hopper has stopped: it goes on giving when the box that ordered it has died. */
  const stands = async (): Promise<void> => {
    for (const end = timers.monotonic() + mostMs; timers.monotonic() < end; ) {
      const [, remaining = 0] = (await bus.sure(at, commands.status)) ?? [];
      if (remaining === 0) return;
      await new Promise<void>((resolve) => timers.after(lookMs, resolve));
    }
  };
  return {
    name: `hopper ${address}`,
    cents,
    given: async () => {
      await stands();
      return numberIn((await bus.sure(at, commands.given)) ?? new Uint8Array());
    },
    give: async (coins) => {
      await bus.ask(at, commands.enable, [enabling]);
      // The order is sent once: a second would give twice. The hopper's life count tells what came of it.
      await bus.ask(at, commands.give, [...serial, coins], true).catch(() => undefined);
      await stands();
    },
  };
}
