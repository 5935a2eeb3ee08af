// A card dispenser without hardware, which reads its cards by itself.
import { z } from "zod";
import { defineDriver } from "../../define.ts";

const first = 0x5eed_0001;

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
    let given = 0;
    report.ready({
      cents: Math.round(price * 100),
      countDispensed: async () => given,
      give: async () => {
        if (given === cards) return undefined;
        const card = (first + given++).toString(16).toUpperCase();
        if (given === cards) report.stocked(false);
        return card;
      },
    });
    report.stocked(cards > 0);
    return hand;
  },
});
