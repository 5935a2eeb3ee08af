// Printer that no box prints to: a print server or a computer does, and its log is counted. It has a name, a price and its place in reports.
import type { Clock } from "../../../runtime/clock.ts";
import { Fault } from "../../../runtime/faults.ts";
import type { PrinterDevice } from "./contract.ts";

/** Says whether the path of a counted printer's address has exactly two parts. */
export const isCountedPath = (pathname: string): boolean => /^\/[^/]+\/[^/]+$/.test(pathname);

/** Creates a device that is always idle, takes no format, and fails every print. */
export function createCountedPrinter(clock: Clock): PrinterDevice {
  const notHere = (): Promise<never> =>
    Promise.reject(
      new Fault("printer-failed", "this printer is only counted", {
        retry: "never",
        trouble: "printer-cannot",
      }),
    );
  return {
    // Without a format it takes no document.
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
    print: notHere,
    recall: notHere,
  };
}
