// The driver for vending machines, over MDB through a Qibixx adapter. The box acts as the machine's card
// reader, and pays from the user's credit.
import { z } from "zod";
import { defineDriver } from "#devices/define.ts";
import { MdbAdapter } from "./adapter.ts";
import { CashlessSlave } from "./cashless-slave.ts";
import { type MachineLine, parseMachineLine } from "./codec.ts";

export const mdbVending = defineDriver({
  name: "mdb-vending",
  kind: "vending",
  over: "serial",
  fits: [],
  options: z.strictObject({}),
  openMs: 30_000,
  open: async ({ port, report, timers }) => {
    const adapter = new MdbAdapter<MachineLine>(timers);
    const slave = new CashlessSlave(adapter, timers, report);
    await adapter.open(port, parseMachineLine);
    try {
      await slave.start();
    } catch (error) {
      await adapter.close();
      throw error;
    }
    report.ready(slave);
    return slave;
  },
});
