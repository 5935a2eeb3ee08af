// Generates the rotating presence code that is embedded in the QR code on a printer's screen. A phone that
// sends a valid presence code was at that screen in the last few minutes, so an old photograph of the QR code
// is useless.
import type { PrinterName } from "#domain/ids.ts";
import { isSameSecret } from "#runtime/crypto/same-secret.ts";
import type { TerminalsContext } from "./service.ts";

type Parts = Pick<TerminalsContext, "secrets" | "clock">;

const rotationIntervalMs = 5 * 60_000;
/**
 * The code in a printer's QR code changes at a fixed interval. This is the number of intervals for which each
 * code stays valid: long enough to sign in, preview a document and choose its pages.
 */
const validIntervals = 3;
const codeLength = 16;

/**
 * Derives the changing code that is part of a printer's QR code, for one time interval. Every box derives the
 * same code.
 */
const deriveCode = ({ secrets }: Parts, printer: PrinterName, interval: number): string =>
  secrets.codeIndex(`screen of ${printer}, ${interval}`).slice(-codeLength);

const currentInterval = ({ clock }: Parts): number => Math.floor(clock.now() / rotationIntervalMs);

/**
 * Returns the changing code in the QR code that a printer's screen shows now. It proves that a user was at
 * that screen recently.
 */
export const currentPresenceCode = (parts: Parts, printer: PrinterName): string =>
  deriveCode(parts, printer, currentInterval(parts));

/** Checks, in constant time, whether a code is the printer's current one or one of its last few. */
export function isValidPresenceCode(parts: Parts, printer: PrinterName, code: string): boolean {
  return Array.from({ length: validIntervals }, (_, ago) =>
    deriveCode(parts, printer, currentInterval(parts) - ago),
  ).some((expected) => isSameSecret(expected, code));
}
