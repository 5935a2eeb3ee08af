// A simulated card dispenser, which reads the numbers of its cards itself.
import { z } from "zod";
import { defineDriver } from "#devices/define.ts";

const firstCardNumber = 0x5eed_0001;

export const simulatedDispenser = defineDriver({
  name: "simulated-dispenser",
  kind: "dispenser",
  over: "hand",
  fits: [],
  options: z.strictObject({
    price: z.number().min(0).max(1_000).default(0),
    cards: z.int().min(0).max(1_000).default(20),
  }),
  open: async ({ port, options: { price, cards }, report }) => {
    const hand = await port.open({});
    let dispensed = 0;
    report.ready({
      cents: Math.round(price * 100),
      countDispensed: async () => dispensed,
      give: async () => {
        if (dispensed === cards) return undefined;
        const card = (firstCardNumber + dispensed++).toString(16).toUpperCase();
        if (dispensed === cards) report.stocked(false);
        return card;
      },
    });
    report.stocked(cards > 0);
    return hand;
  },
});
