// The driver for card readers of vending machines, over MDB with the adapter of Qibixx: the box is the machine. MDB knows one amount, which
// is taken whole or given back whole.
import { z } from "zod";
import type { CardPayControls } from "../../cashless.ts";
import { defineDriver } from "../../define.ts";
import { DeviceFault } from "../../faults.ts";
import { hear, noLine, type ReaderLine, readerLine, written } from "./codec.ts";

/** A reader answers its adapter in seconds. */
const answerMs = 10_000;

/** Adapter through USB, where the rate does not matter. */
export const lineSettings = { baudRate: 115_200, dataBits: 8, parity: "none", stopBits: 1 } as const;

export const mdbCardTerminal = defineDriver({
  name: "mdb-card-terminal",
  kind: "card-terminal",
  over: "serial",
  fits: [],
  options: z.strictObject({
    /** Time for which a person may look for their card. */
    cardMs: z.int().min(5_000).max(300_000).default(60_000),
  }),
  open: async ({ port, options, report, timers }) => {
    let buffer = noLine;
    let waits: { readonly until: (line: ReaderLine) => boolean; readonly end: (line?: ReaderLine) => void } | undefined;
    let asked = 0;
    const line = await port.open(lineSettings, (bytes) => {
      const heard = hear(buffer, bytes);
      buffer = heard.line;
      for (const told of heard.lines.map(readerLine)) {
        if (told?.is === "found") void say("D,READER,1");
        if (told?.is === "reset" && asked > 0) report.lost(new DeviceFault("gone", "the card reader was without power"));
        if (told && waits?.until(told)) waits.end(told);
      }
    });
    const say = (text: string): Promise<void> => line.write(Uint8Array.from(Buffer.from(`${text}\r\n`)));
    const answer = async (text: string, until: (line: ReaderLine) => boolean, ms = answerMs): Promise<ReaderLine | undefined> => {
      const { promise, resolve } = Promise.withResolvers<ReaderLine | undefined>();
      waits = { until, end: resolve };
      const cancel = timers.after(ms, () => resolve(undefined));
      await say(text);
      const told = await promise;
      cancel();
      waits = undefined;
      return told;
    };
    const controls: CardPayControls = {
      authorise: async (cents) => {
        asked = cents;
        const told = await answer(`D,REQ,${written(cents)},1`, ({ is }) => is === "approved" || is === "denied", options.cardMs);
        if (told?.is === "approved" && told.cents === cents) return true;
        asked = 0;
        // Another amount than the one that was asked for, or no card in time.
        if (told?.is !== "denied") await answer("D,END,-1", ({ is }) => is === "idle");
        return false;
      },
      finish: async (taken) => {
        const told = await answer(taken ? "D,END" : "D,END,-1", ({ is }) => is === "idle");
        asked = 0;
        return told !== undefined;
      },
      cancel: async () => waits?.end(),
    };
    const ready = await answer("D,2", ({ is }) => is === "idle");
    if (!ready) {
      await line.close();
      throw new DeviceFault("broken", "no card reader answers the MDB adapter");
    }
    report.ready(controls);
    return line;
  },
});
