// The driver for readers on the network that write a line for each card, and for serial readers behind a
// converter to Ethernet.
import { readerOptions } from "#devices/card-options.ts";
import { defineDriver } from "#devices/define.ts";
import { emptyLine, splitReaderLines } from "#devices/transport/text-lines.ts";

export const networkLine = defineDriver({
  name: "network-line",
  kind: "reader",
  over: "network",
  fits: [],
  options: readerOptions({}),
  open: ({ port, options, report, timers }) => {
    let line = emptyLine;
    return port.open((bytes) => {
      const decoded = splitReaderLines(line, bytes, timers.monotonic());
      line = decoded.line;
      for (const text of decoded.lines) void report.read(text, options);
    });
  },
});
