// Scans whose end is missing: why, and how their files and mails say so.
import type { CutReason } from "../../domain/scan.ts";
import { type Language, say } from "../../words/index.ts";
import type { Scan } from "./scan-store.ts";

/** Thrown by the pages of a scan that ends early for a known reason. */
export class ScanCutOff extends Error {
  override readonly name = "ScanCutOff";
  readonly reason: CutReason;

  constructor(reason: CutReason, message: string) {
    super(message);
    this.reason = reason;
  }
}

/** The name under which a scan leaves the box: `Scan (incomplete).pdf` where it was cut off. */
export function deliveredName({ name, isCut }: Pick<Scan, "name" | "isCut">, language: Language): string {
  if (!isCut) return name;
  const dot = name.lastIndexOf(".");
  const end = dot > 0 ? dot : name.length;
  return `${name.slice(0, end)} (${say(language, "scan.cut.mark")})${name.slice(end)}`;
}

/** The warning for the owner of a scan; undefined where it is whole. */
export function describeCut(
  { isCut, cutReason }: Pick<Scan, "isCut" | "cutReason">,
  language: Language,
): string | undefined {
  return isCut && say(language, cutReason ? `scan.cut.${cutReason}` : "portal.scans.cut");
}
