// Finds inks that a document calls by name, such as Magenta or a spot colour. Ghostscript keeps them when it
// writes grey PDF or PostScript, and a printer that has such an ink prints with it.
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";

const singleInk = /\[\/Separation\s*\/(?!(?:Black|None)\s)\S+\s/;
/** Ghostscript's PostScript cannot set several inks at all: it prints an error page instead. */
const severalInks = /\[\/DeviceN\s*\[/;

/** Enough for a match that lies across two chunks. */
const overlapLength = 512;

/** Says whether Ghostscript's output for a grey job has inks that would spoil the print. */
export async function hasNamedInks(
  { gray, target, isStrictlyGray }: ConversionSpec,
  read: () => AsyncIterable<Uint8Array>,
): Promise<boolean> {
  const isAtRisk =
    target === "application/postscript" ? gray : target === "application/pdf" && isStrictlyGray;
  if (!isAtRisk) return false;
  let text = "";
  for await (const chunk of read()) {
    text = text.slice(-overlapLength) + Buffer.from(chunk).toString("latin1");
    if (severalInks.test(text) || (isStrictlyGray && singleInk.test(text))) return true;
  }
  return false;
}
