// Capabilities of a printer for one format. Many announce 99 copies, which holds for photographs, and print a raster once.
import type { EvidenceProfile } from "./evidence.ts";

/** The capabilities that differ between formats. */
export interface FormatSupport {
  readonly copies?: number;
  readonly duplex?: boolean;
  readonly numberUp?: readonly number[];
  readonly pageRanges?: boolean;
}

/** The part of a printer's capabilities that this file reads. */
export interface FormatCapabilities {
  readonly copies: number;
  /** Differences for single formats, by their names in lower case. Read them with {@link forFormat}. */
  readonly byFormat?: Readonly<Record<string, FormatSupport>>;
  /** The box makes all copies, whatever the printer announces. Never stored: {@link trustedCapabilities} takes it from the calibration. */
  readonly singleCopies?: true;
}

/** Printers print these page by page as they arrive, and keep nothing from which to make a second copy. */
const streamedFormats: readonly string[] = ["image/pwg-raster", "image/urf", "application/pclm"];

/** Says whether printers print this format as it arrives. */
export const isStreamed = (format: string): boolean => streamedFormats.includes(format.toLowerCase());

/** Returns a printer's capabilities for one format. Of a streamed format it makes one copy, unless its record says more for that format. */
export function forFormat<T extends FormatCapabilities>(printer: T, format: string): T {
  const support = printer.byFormat?.[format.toLowerCase()];
  if (isStreamed(format)) return { ...printer, copies: 1, ...support };
  return support ? { ...printer, ...support } : printer;
}

/** Returns the number of copies that one job may ask of a printer. */
export const maxCopiesOf = (printer: FormatCapabilities, format: string): number =>
  printer.singleCopies ? 1 : forFormat(printer, format).copies;

/** Says whether a calibration counted one copy of two, and took that for the printer's way of counting without looking at its sheets. */
export const hasUnprovenCopies = (profile: EvidenceProfile | undefined): boolean =>
  profile?.perCopy === true && !profile.copiesProven;

/** Returns a printer's capabilities, without copies where its calibration did not see them come out. */
export function trustedCapabilities<T extends FormatCapabilities>(
  printer: { readonly capabilities?: T; readonly evidence?: EvidenceProfile } | undefined,
): T | undefined {
  const { capabilities, evidence } = printer ?? {};
  return capabilities && (evidence?.singleCopies || hasUnprovenCopies(evidence))
    ? { ...capabilities, singleCopies: true }
    : capabilities;
}
