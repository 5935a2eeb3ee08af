// The driver for bank card readers of the kind built into vending machines. It speaks MDB, the
// vending-machine bus, through a Qibixx adapter, with the box in the role of the vending machine. An MDB sale
// has one amount, which is captured or refunded in full.
import { z } from "zod";
import { defineDriver } from "#devices/define.ts";
import { MdbAdapter } from "./adapter.ts";
import { CashlessMaster } from "./cashless-master.ts";
import { parseReaderLine, type ReaderLine } from "./codec.ts";

export const mdbCardTerminal = defineDriver({
  name: "mdb-card-terminal",
  kind: "card-terminal",
  over: "serial",
  fits: [],
  options: z.strictObject({
    /** How long a person has to present their card. */
    cardMs: z.int().min(5_000).max(300_000).default(60_000),
    /** Filled in from the site's currency. */
    currency: z.string().default("EUR"),
  }),
  openMs: 15_000,
  open: async ({ port, options, report, timers }) => {
    const adapter = new MdbAdapter<ReaderLine>(timers);
    const master = new CashlessMaster({ adapter, timers, ...options, lost: (fault) => report.lost(fault) });
    await adapter.open(port, parseReaderLine);
    try {
      await master.start();
    } catch (error) {
      await adapter.close();
      throw error;
    }
    report.ready(master);
    return master;
  },
});
