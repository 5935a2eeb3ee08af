// The driver for card dispensers with contacts, behind an isolated I/O module: a relay asks for a card, one input counts those given, and
// another says that there are none left.
import { z } from "zod";
import { defineDriver } from "../../define.ts";
import { deviceFault } from "../../faults.ts";

const contact = z.int().min(0).max(15);

const options = z.strictObject({
  /** Price of a card, such as 1.50. */
  price: z.number().min(0).max(1_000).default(0),
  /** Driver of the reader at the slot, where the terminal has several. */
  reader: z.string().min(1).max(64).optional(),
  /** Relay that asks for a card. */
  give: contact.default(0),
  /** Input that counts cards. */
  given: contact.default(0),
  /** Input that says that it is empty. */
  empty: contact.default(1),
  /** `open`: the contact opens when the last card is gone, and so does a cable that breaks. */
  emptyWhen: z.enum(["closed", "open"]).default("closed"),
});

const pulseMs = 300;
const lookEveryMs = 1_000;

export const cardDispenser = defineDriver({
  name: "card-dispenser",
  kind: "dispenser",
  over: "contacts",
  fits: [],
  options,
  open: async ({ port, options: { price, reader, give, given, empty, emptyWhen }, report, timers }) => {
    const module = port.open();
    let hasCards: boolean | undefined;
    let cancel = (): void => undefined;
    let closed = false;
    const look = async (): Promise<void> => {
      const isClosed = (await module.levels(empty + 1))[empty] === true;
      const now = isClosed !== (emptyWhen === "closed");
      if (closed || now === hasCards) return;
      hasCards = now;
      report.stocked(now);
    };
    const lookLater = (): void => {
      cancel = timers.after(lookEveryMs, () => {
        look().then(
          () => void (closed || lookLater()),
          (error: unknown) => void (closed || report.lost(deviceFault(error))),
        );
      });
    };
    const close = async (): Promise<void> => {
      closed = true;
      cancel();
      module.close();
    };
    try {
      // A box that was killed amid a pulse left the relay closed.
      await module.set(give, false);
      report.ready({
        cents: Math.round(price * 100),
        ...(reader === undefined ? {} : { reader }),
        countDispensed: async () => (await module.counts(given + 1))[given] ?? 0,
        give: async () => {
          await module.set(give, true);
          await new Promise<void>((resolve) => void timers.after(pulseMs, resolve));
          await module.set(give, false);
          return undefined;
        },
      });
      await look();
    } catch (error) {
      await close();
      throw error;
    }
    lookLater();
    return { close };
  },
});
