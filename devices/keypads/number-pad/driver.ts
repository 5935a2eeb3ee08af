// The driver for USB number pads, on which codes and PINs are typed. Each key is passed on at once; none is
// stored, counted or logged.
import { z } from "zod";
import { defineDriver } from "#devices/define.ts";
import { nothingDown } from "#devices/transport/keyboard-report.ts";
import { decodePadKeys } from "./codec.ts";

export const numberPad = defineDriver({
  name: "number-pad",
  kind: "keypad",
  over: "hid",
  // Every maker uses different ids, and an ordinary keyboard must not be mistaken for a pad, so the settings
  // must name the device.
  fits: [],
  options: z.strictObject({}),
  open: ({ port, report }) => {
    let down = nothingDown;
    return port.open((bytes) => {
      const decoded = decodePadKeys(down, bytes);
      down = decoded.down;
      for (const key of decoded.keys) void report.key(key);
    });
  },
});
