// Lets an extra follow what a driver and a printer say to each other during one print.
import { AsyncLocalStorage } from "node:async_hooks";
import type { PrinterName } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import type { Message } from "#ipp-protocol/message.ts";
import type { PrinterDevice, PrintOrder } from "./drivers/driver-interface.ts";
import type { PjlMessage } from "./drivers/pjl/pjl-messages.ts";

export interface IppExchange {
  readonly request: Message;
  /** When the request began (monotonic ms). */
  readonly askedAt: number;
  /** How much of its document the network took. */
  readonly bytes?: number | undefined;
  readonly answer?: Message;
  readonly error?: unknown;
  /** The box itself ended the request. */
  readonly isGivenUp?: boolean;
}

/** `noise` is no whole PJL message. The printer has `ended` a line; the box has `finished` or `dropped` it. */
export const lineEvents = [
  "unreachable",
  "opened",
  "noise",
  "ended",
  "broken",
  "finished",
  "dropped",
] as const;

/** One event on a raw port, a USB cable or an LPD connection. */
export interface LineExchange {
  /** The same for all events of one connection. */
  readonly line?: symbol;
  readonly event?: (typeof lineEvents)[number];
  /** Commands, or the length of a piece of the document. */
  readonly sent?: string | number;
  /** A number is LPD's acknowledgement. */
  readonly received?: PjlMessage | number;
}

export interface WatchedPrint {
  note(exchange: IppExchange | LineExchange): void;
  end(outcome: { readonly evidence?: Evidence; readonly error?: unknown }): void;
}

export type WatchPrint = (
  printer: PrinterName,
  order: PrintOrder,
  signal: AbortSignal,
) => WatchedPrint | undefined;

const current = new AsyncLocalStorage<WatchedPrint | undefined>();

/** The print for which the calling code runs. A poll of the same printer meanwhile belongs to none. */
export const findWatchedPrint = (): WatchedPrint | undefined => current.getStore();

/** Notes that a connection has been opened, and returns the function that notes its events. */
export function watchLine(): (exchange: LineExchange) => void {
  const watched = findWatchedPrint();
  const line = Symbol();
  watched?.note({ line, event: "opened" });
  return (exchange) => watched?.note({ ...exchange, line });
}

export const withPrintWatcher = (
  device: PrinterDevice,
  name: PrinterName,
  watch: WatchPrint,
): PrinterDevice => ({
  ...device,
  async print(order, watcher) {
    const watched = watch(name, order, watcher.signal);
    // What a listener does on hearing of progress is no part of the print.
    const progress = AsyncLocalStorage.bind(watcher.progress);
    try {
      const evidence = await current.run(watched, () => device.print(order, { ...watcher, progress }));
      watched?.end({ evidence });
      return evidence;
    } catch (error) {
      watched?.end({ error });
      throw error;
    }
  },
});
