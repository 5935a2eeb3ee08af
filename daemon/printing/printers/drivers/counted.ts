// A placeholder driver for a printer that no box prints to. A print server or a computer prints to it
// instead, and that machine's log is imported. In Quoin the printer only has a name, a price and a place in
// reports.
import type { Clock } from "#runtime/clock.ts";
import { printerFault } from "#runtime/faults.ts";
import type { PrinterDevice } from "./driver-interface.ts";

/**
 * Says whether a URI path has exactly two segments. That is required for a printer that is known only from
 * imported print logs.
 */
export const isCountedPath = (pathname: string): boolean => /^\/[^/]+\/[^/]+$/.test(pathname);

/** Creates a device that is always idle, accepts no format, and fails every print. */
export function createCountedPrinter(clock: Clock): PrinterDevice {
  const rejectPrint = (): Promise<never> =>
    Promise.reject(printerFault("this printer is only counted", "never", "printer-cannot"));
  return {
    // With no formats listed, no document can be sent to it.
    capabilities: async () => ({
      makeModel: "",
      formats: [],
      color: true,
      duplex: true,
      copies: 1,
      media: [],
      askedAt: clock.now(),
    }),
    status: async () => ({ state: "idle", reasons: [] }),
    print: rejectPrint,
    recall: rejectPrint,
  };
}
