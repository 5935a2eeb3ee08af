// A simulated coin acceptor, bill validator and hoppers; a command inserts coins. The real driver talks ccTalk
// to them.
import { defineDriver } from "#devices/define.ts";
import { cctalkOptions, openCctalk } from "./driver.ts";
import { CashMachine } from "./machine.ts";

export const simulatedCoins = defineDriver({
  name: "simulated-coins",
  kind: "cash",
  over: "hand",
  fits: [],
  options: cctalkOptions.pick({ refused: true }),
  open: async ({ port, options: { refused }, report, timers }) => {
    const machine = new CashMachine(() => timers.monotonic());
    const hand = await port.open({ insert: async (cents) => machine.insert(cents) });
    const hoppers = machine.hoppers.map(({ at }) => at);
    const options = { ...cctalkOptions.parse({ validator: 40, hoppers }), refused };
    const line = {
      open: async (_settings: unknown, onData: (bytes: Uint8Array) => void) => ({
        write: async (bytes: Uint8Array) => void timers.after(1, () => onData(machine.receive(bytes))),
        close: async () => undefined,
      }),
    };
    const device = await openCctalk({ port: line, options, report, timers });
    return {
      close: async () => {
        await device.close();
        await hand.close();
      },
    };
  },
});
