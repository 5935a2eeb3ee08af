// The driver for card dispensers that are wired to an isolated I/O module: a relay requests a card, one input
// counts the cards dispensed, and another signals that none are left.
import { z } from "zod";
import { defineDriver } from "#devices/define.ts";
import { toDeviceFault } from "#devices/faults.ts";

const contact = z.int().min(0).max(15);

const options = z.strictObject({
  /** Price of a card, such as 1.50. */
  price: z.number().min(0).max(1_000).default(0),
  /** The driver of the card reader at the dispenser's slot. Needed if the terminal has several readers. */
  reader: z.string().min(1).max(64).optional(),
  /** Number of the relay that requests a card. */
  give: contact.default(0),
  /** Number of the input that counts dispensed cards. */
  given: contact.default(0),
  /** Number of the input that signals an empty dispenser. */
  empty: contact.default(1),
  /** State of the `empty` contact when no cards are left. With `open`, a broken cable also reads as empty. */
  emptyWhen: z.enum(["closed", "open"]).default("closed"),
});

const pulseMs = 300;
const pollMs = 1_000;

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
    const pollStock = async (): Promise<void> => {
      const isClosed = (await module.levels(empty + 1))[empty] === true;
      const isStocked = isClosed !== (emptyWhen === "closed");
      if (closed || isStocked === hasCards) return;
      hasCards = isStocked;
      report.stocked(isStocked);
    };
    const schedulePoll = (): void => {
      cancel = timers.after(pollMs, () => {
        pollStock().then(
          () => void (closed || schedulePoll()),
          (error: unknown) => void (closed || report.lost(toDeviceFault(error))),
        );
      });
    };
    const close = async (): Promise<void> => {
      closed = true;
      cancel();
      module.close();
    };
    try {
      // Open the relay, in case the box was killed during a pulse and left it closed.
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
      await pollStock();
    } catch (error) {
      await close();
      throw error;
    }
    schedulePoll();
    return { close };
  },
});
