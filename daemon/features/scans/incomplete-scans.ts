// Incomplete scans: why they were cut off, and how their file names and emails say so.
import type { CutReason } from "#domain/jobs/scans/scan.ts";
import { type Language, say } from "#words/index.ts";
import type { Scan } from "./scan-store.ts";

/** Thrown by a scan's page stream when it ends early for a known reason. */
export class ScanCutOff extends Error {
  override readonly name = "ScanCutOff";
  readonly reason: CutReason;

  constructor(reason: CutReason, message: string) {
    super(message);
    this.reason = reason;
  }
}

/** The file name under which a scan is delivered, such as `Scan (incomplete).pdf` if it was cut off. */
export function deliveredScanName({ name, isCut }: Pick<Scan, "name" | "isCut">, language: Language): string {
  if (!isCut) return name;
  const dot = name.lastIndexOf(".");
  const end = dot > 0 ? dot : name.length;
  return `${name.slice(0, end)} (${say(language, "scan.cut.mark")})${name.slice(end)}`;
}

/** The warning for the owner of an incomplete scan, or undefined if it is complete. */
export function describeCut(
  { isCut, cutReason }: Pick<Scan, "isCut" | "cutReason">,
  language: Language,
): string | undefined {
  return isCut && say(language, cutReason ? `scan.cut.${cutReason}` : "portal.scans.cut");
}
