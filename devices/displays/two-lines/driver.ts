// The driver for two-line character displays on a serial line, which show a terminal's messages.
import { z } from "zod";
import { defineDriver } from "#devices/define.ts";
import { displayInitBytes, encodeDisplayLines } from "./codec.ts";

export const twoLineDisplay = defineDriver({
  name: "two-line-display",
  kind: "display",
  over: "serial",
  // Most displays have the ids of a generic USB adapter, so the settings must name the device.
  fits: [],
  options: z.strictObject({
    baudRate: z.int().min(300).max(921_600).default(9600),
    columns: z.int().min(16).max(40).default(20),
    commands: z.enum(["esc-pos", "matrix-orbital"]).default("esc-pos"),
  }),
  open: async ({ port, options: { baudRate, columns, commands }, report }) => {
    const line = await port.open({ baudRate, dataBits: 8, parity: "none", stopBits: 1 }, () => undefined);
    await line.write(displayInitBytes[commands]);
    let pendingLines: readonly [string, string] | undefined;
    let writing: Promise<void> | undefined;
    // Write only the newest text, so that a slow serial connection skips outdated texts. Errors are ignored,
    // because the transport itself detects a lost connection.
    const write = async (): Promise<void> => {
      for (let next = pendingLines; next !== undefined; next = pendingLines) {
        pendingLines = undefined;
        await line.write(encodeDisplayLines(next, columns, commands)).catch(() => undefined);
      }
      writing = undefined;
    };
    const show = (lines: readonly [string, string]): void => {
      pendingLines = lines;
      writing ??= write();
    };
    const unfollow = report.follow(show);
    return {
      close: async () => {
        unfollow();
        show(["", ""]);
        await writing;
        await line.close();
      },
    };
  },
});
