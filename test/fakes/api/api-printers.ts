// Scripted printers for API tests. A printer whose URI contains "silent" does not answer.
import type { Accounting } from "#accounting.ts";
import type { CountedPages } from "#domain/printers/unexplained-pages.ts";
import type { BoxStatus } from "#features/diagnosis/status.ts";
import type { PrinterCondition } from "#printing/printers/printer-monitor.ts";
import type { Clock } from "#runtime/clock.ts";
import { Fault } from "#runtime/faults.ts";
import { box } from "#test/daemon/state/world.ts";
import type { BoxParts } from "./api-parts.ts";

/** A printer's condition, with its name as a plain string. */
export type FakeCondition = Omit<PrinterCondition, "name"> & { readonly name: string };

/** What a test has set. It is read at each call, so a test can change it at any time. */
interface PrinterScript {
  readonly conditions: ReadonlyMap<string, FakeCondition>;
  readonly counted: ReadonlyMap<string, CountedPages>;
  readonly status: Partial<BoxStatus>;
}

export function createFakePrinters(
  fake: PrinterScript,
  followers: Set<() => void>,
  { query, execute }: Pick<Accounting, "query" | "execute">,
  clock: Clock,
): BoxParts["printers"] {
  return {
    pollNow: async () => undefined,
    identify: async () => undefined,
    verify: async () => undefined,
    readMeter: async () => undefined,
    openPorts: async () => [],
    follow: (changed) => {
      followers.add(changed);
      return () => followers.delete(changed);
    },
    condition: (name) =>
      fake.status.printers?.find((each) => each.name === name) ??
      (fake.conditions.get(name) as PrinterCondition | undefined) ?? {
        name,
        state: "unknown",
        reasons: [],
      },
    conditions: () => fake.status.printers ?? ([...fake.conditions.values()] as PrinterCondition[]),
    counted: (device) => fake.counted.get(device),
    refuses: () => undefined,
    probe: async (printer) => {
      const uri = query({ name: "printer", printer })?.uri ?? "";
      if (uri.includes("silent")) throw new Fault("printer-failed", "no answer", { retry: "later" });
      const capabilities = {
        makeModel: "Test 3000",
        formats: ["application/pdf"],
        color: true,
        duplex: true,
        copies: 99,
        media: ["iso_a4_210x297mm"],
        askedAt: clock.now(),
      };
      await execute({ name: "report-printer", by: { kind: "box", name: box }, printer, capabilities });
      return capabilities;
    },
    testPage: async () => ({ done: true }),
    calibrate: async (printer) => {
      const evidence = { perCopy: false, countsBlankBacks: false, calibratedAt: clock.now() };
      await execute({ name: "report-printer", by: { kind: "box", name: box }, printer, evidence });
      return undefined;
    },
    answerCalibration: async () => undefined,
    habitsOf: (printer) => query({ name: "printer", printer })?.habits ?? [],
  };
}
