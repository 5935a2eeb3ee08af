// Learns how a printer counts from one small print with known pages: 3 pages, both sides, 2 copies, one page in colour. Where several ways
// of counting fit, the printer stays uncalibrated and its counts unverified. A count of one copy is a way of counting only where the sheets
// show that both came out; otherwise the box makes the copies for this printer.
import type { Evidence, EvidenceProfile } from "../../domain/evidence.ts";
import { forFormat } from "../../domain/format-support.ts";
import type { ReservationId } from "../../domain/ids.ts";
import type { Ticket } from "../../domain/document.ts";
import { type Capabilities, type Feature, lacking } from "../../domain/printing.ts";
import type { Clock } from "../../runtime/clock.ts";
import { plainPdf } from "../documents/plain-pdf.ts";
import type { JobWatcher, PrinterDevice, PrintOrder } from "./drivers/contract.ts";

/** Reason why nothing was learnt. `lacks`: the printer cannot print the test page as required. */
export type CalibrationFailure =
  | "lacks"
  | "passes-on"
  | "not-finished"
  | "nothing-counted"
  | "ambiguous"
  | "counts-in-no-known-way";

export interface Calibration {
  readonly profile?: EvidenceProfile;
  readonly why?: CalibrationFailure;
  /** Evidence of the last test print. */
  readonly evidence?: Evidence;
  /** IPP attributes the printer lacks, with `lacks`. */
  readonly lacks?: readonly Feature[];
}

const pages = 3;

export interface TestPrint {
  readonly copies: number;
  readonly duplex: boolean;
}

type CountingRule = Omit<EvidenceProfile, "calibratedAt">;

/** Ways in which a counter may run, with the number that each shows for one copy. */
const waysToCount = (
  duplex: boolean,
): readonly { readonly shows: number; readonly counting: CountingRule }[] => [
  { shows: pages, counting: { perCopy: false, countsBlankBacks: false } },
  ...(duplex
    ? [
        { shows: pages + (pages % 2), counting: { perCopy: false, countsBlankBacks: true } },
        {
          shows: sheetsInCopy(duplex),
          counting: { perCopy: false, countsBlankBacks: false, inSheets: true as const },
        },
      ]
    : []),
];

const sheetsInCopy = (duplex: boolean): number => (duplex ? Math.ceil(pages / 2) : pages);

/** The profile that alone explains the count. */
export function deriveProfile(
  evidence: Evidence,
  { copies, duplex }: TestPrint,
): CountingRule | Exclude<CalibrationFailure, "lacks" | "passes-on"> {
  if (evidence.final !== "completed") return "not-finished";
  const { impressions, sheets } = evidence;
  const hasAllSheets = sheets === copies * sheetsInCopy(duplex);
  if (!impressions) {
    if (hasAllSheets) return { perCopy: false, countsBlankBacks: false };
    return sheets === sheetsInCopy(duplex)
      ? { perCopy: false, countsBlankBacks: false, singleCopies: true }
      : "nothing-counted";
  }
  const ways = waysToCount(duplex);
  const ofAllCopies = ways
    .filter(({ shows }) => shows * copies === impressions)
    .map(({ counting }) => counting);
  // Sheets in one counter that the other contradicts are no way of counting.
  const ofOneCopy = ways
    .filter(
      ({ shows, counting }) => copies > 1 && shows === impressions && !(hasAllSheets && counting.inSheets),
    )
    .map(
      ({ counting }): CountingRule =>
        hasAllSheets
          ? { ...counting, perCopy: true, copiesProven: true }
          : { ...counting, singleCopies: true },
    );
  const [only, another] = [...ofAllCopies, ...ofOneCopy];
  if (only === undefined) return "counts-in-no-known-way";
  return another === undefined ? only : "ambiguous";
}

export interface CalibrationDeps {
  readonly device: PrinterDevice;
  readonly clock: Clock;
  /** A new identity for each print, never that of a reservation. */
  readonly reference: () => ReservationId;
}

/** Prints once; where 2 copies leave two explanations (4: sides of one copy with its blank back, or sheets of both), once more with 3. */
export async function calibrate(
  { device, clock, reference }: CalibrationDeps,
  following: Pick<JobWatcher, "progress" | "signal">,
): Promise<Calibration> {
  const capabilities = await device.capabilities(following.signal);
  if (capabilities.passesOn) return { why: "passes-on" };
  const support = forFormat(capabilities, "application/pdf");
  const maxCopies = Math.min(support.copies, 3);
  // Copies that it announces for other formats, such as photographs, stay untested.
  const untested = maxCopies === 1 && capabilities.copies > 1 ? { singleCopies: true as const } : {};
  for (const copies of maxCopies < 2 ? [1] : [2, 3].slice(0, maxCopies - 1)) {
    const print = { copies, duplex: support.duplex };
    const order = testOrder(print, capabilities, reference());
    const lacks = lacking(order.ticket, order.format, capabilities);
    if (lacks.length > 0) return { why: "lacks", lacks };
    const evidence = await device.print(order, { ...following, started: async () => undefined });
    const derived = deriveProfile(evidence, print);
    if (typeof derived === "object")
      return {
        profile: { ...derived, ...untested, calibratedAt: clock.now(), source: evidence.source },
        evidence,
      };
    if (derived !== "ambiguous" || copies === maxCopies) return { why: derived, evidence };
  }
  return { why: "ambiguous" };
}

function testOrder(
  { copies, duplex }: TestPrint,
  capabilities: Capabilities,
  reference: ReservationId,
): PrintOrder {
  const bytes = testDocument();
  const color: Ticket["color"] =
    capabilities.color && capabilities.colorModes?.includes("color") ? "color" : "auto";
  return {
    reference,
    title: "Quoin calibration",
    user: "quoin",
    format: "application/pdf",
    bytes: bytes.length,
    ticket: { copies, sides: duplex ? "two-sided-long-edge" : "one-sided", color, numberUp: 1 },
    expected: { impressions: pages * copies, copies, duplex },
    inOneJob: true,
    document: async function* () {
      yield bytes;
    },
  };
}

/** Three A4 pages, the second in colour. */
export const testDocument = (title = "Quoin calibration"): Uint8Array =>
  plainPdf(
    Array.from(
      { length: pages },
      (_, i) => `${i === 1 ? "1 0 0 rg " : ""}BT /F 24 Tf 72 720 Td (${title} ${i + 1}/${pages}) Tj ET`,
    ),
  );
