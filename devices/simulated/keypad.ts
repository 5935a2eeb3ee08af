// A simulated number pad, whose keys are pressed by commands. Otherwise an ordinary driver.
import { z } from "zod";
import { defineDriver } from "../define.ts";

export const simulatedKeypad = defineDriver({
  name: "simulated-keypad",
  kind: "keypad",
  over: "hand",
  fits: [],
  options: z.strictObject({}),
  open: ({ port, report }) => port.open({ press: (key) => report.key(key) }),
});
