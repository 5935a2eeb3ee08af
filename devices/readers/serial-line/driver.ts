// The driver for card readers on a serial port, real or over USB. Most send a line of text for each card. An
// ELATEC TWN4 with Simple Protocol firmware must be polled instead, although it has the same USB ids as a
// TWN4 that sends lines.
import { z } from "zod";
import { readerOptions } from "#devices/card-options.ts";
import { closeOnFailure } from "#devices/card-polling.ts";
import { defineDriver } from "#devices/define.ts";
import { DeviceFault } from "#devices/faults.ts";
import type { FoundPort } from "#devices/transport/port.ts";
import { emptyLine, splitReaderLines } from "#devices/transport/text-lines.ts";
import { Twn4Link } from "./twn4.ts";
import { isVersionResponse } from "./twn4-codec.ts";

const twn4 = { vendorId: 0x09d8, productId: 0x0420 };

/**
 * Guesses a card reader's protocol from its USB vendor id and name, so that only ELATEC's readers are sent a
 * test command. The USB name of an ELATEC reader includes its firmware, where "PRS" stands for ELATEC's
 * Simple Protocol.
 */
function guessProtocol({ vendorId, name = "" }: Partial<FoundPort> = {}): "lines" | "twn4" | "either" {
  if (vendorId !== twn4.vendorId && !name.includes("TWN4")) return "lines";
  return /PRS\d/.test(name) ? "twn4" : "either";
}

export const serialLine = defineDriver({
  name: "serial-line",
  kind: "reader",
  over: "serial",
  fits: [twn4],
  options: readerOptions({
    protocol: z.enum(["auto", "lines", "twn4"]).default("auto"),
    baudRate: z.int().min(300).max(921_600).default(9600),
    dataBits: z.union([z.literal(7), z.literal(8)]).default(8),
    parity: z.enum(["none", "even", "odd"]).default("none"),
    stopBits: z.union([z.literal(1), z.literal(2)]).default(1),
  }),
  open: async ({ port, options, report, timers }) => {
    const { protocol: chosen, baudRate, dataBits, parity, stopBits, ...rules } = options;
    const protocol = chosen === "auto" ? guessProtocol(await port.identify?.()) : chosen;
    let line = emptyLine;
    let link: Twn4Link | undefined;
    const handleLine = (text: string | undefined): void => {
      if (link) link.receive(text);
      // This is a late reply to the command that tested for ELATEC's Simple Protocol, not a card number.
      // Report the reader as lost, so that it is reopened and tested again.
      else if (protocol === "either" && isVersionResponse(text))
        report.lost(new DeviceFault("reader-silent", "ELATEC TWN4"));
      else void report.read(text, rules);
    };
    const opened = await port.open({ baudRate, dataBits, parity, stopBits }, (bytes) => {
      const decoded = splitReaderLines(line, bytes, timers.monotonic());
      line = decoded.line;
      for (const text of decoded.lines) handleLine(text);
    });
    if (protocol === "lines") return opened;
    return closeOnFailure(opened, async () => {
      link = new Twn4Link(opened, timers);
      if (await link.probe()) return link.poll({ rules, report, timers });
      if (protocol === "twn4") throw new DeviceFault("reader-mode", "ELATEC TWN4");
      link = undefined;
      return opened;
    });
  },
});
