// The changing part of the QR code on a printer's screen. A phone that sends it back was in front of that screen a few minutes ago; a
// photograph taken home says nothing.
import { timingSafeEqual } from "node:crypto";
import type { PrinterName } from "../../domain/ids.ts";
import type { TerminalsContext } from "./service.ts";

type Parts = Pick<TerminalsContext, "secrets" | "clock">;

const changesEveryMs = 5 * 60_000;
/** Time to sign in, look at a document and choose its pages. */
const lastsFor = 3;
const length = 16;

/** The same at every box of the site. */
const codeAt = ({ secrets }: Parts, printer: PrinterName, turn: number): string =>
  secrets.codeIndex(`screen of ${printer}, ${turn}`).slice(-length);

const turnOf = ({ clock }: Parts): number => Math.floor(clock.now() / changesEveryMs);

/** Code that the screen of a printer shows now. */
export const presenceCode = (parts: Parts, printer: PrinterName): string =>
  codeAt(parts, printer, turnOf(parts));

/** Says whether a code is the printer's present one or one of its last few; each is compared in constant time. */
export function isShownNow(parts: Parts, printer: PrinterName, code: string): boolean {
  const given = Buffer.from(code);
  return Array.from({ length: lastsFor }, (_, ago) =>
    Buffer.from(codeAt(parts, printer, turnOf(parts) - ago)),
  ).some((shown) => shown.length === given.length && timingSafeEqual(shown, given));
}
