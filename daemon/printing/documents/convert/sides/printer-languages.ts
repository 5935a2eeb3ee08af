// Translates the PDF of a job's sides to PostScript or PCL, with a program in a sandbox nested inside the
// inspector's. The output is passed on while the program writes it.
import { buffer } from "node:stream/consumers";
import type { ConversionSpec } from "#domain/jobs/conversion-plan.ts";
import { refuse } from "#domain/refusal.ts";
import { type HeldDocument, holdPieces, tmpfsDirectory } from "#printing/documents/inspect/held-document.ts";
import { PdfRefused } from "#printing/documents/inspect/pdf/pdfium-document.ts";
import { maxNestedCpuSeconds } from "#runtime/sandbox.ts";
import { type ConverterLimits, streamConverter } from "../converter-program.ts";
import type { PdfConverters } from "../pdf-converters.ts";
import { rewritePcl5 } from "../rewrite-pcl5.ts";
import { disarmForPdftops } from "./postscript-safety.ts";

const inputPath = "/proc/self/fd/3";
const commonArguments = ["-q", "-dSAFER", "-sstdout=%stderr", "-o", "-"];
const distilArguments = [...commonArguments, "-sDEVICE=pdfwrite", "-dSubsetFonts=false", inputPath];

const limits: ConverterLimits = {
  // An A3 colour page at 600 dpi is 210 MB, and with transparency it is rendered twice.
  addressBytes: 1536 * 1024 * 1024,
  // Limits Ghostscript's temporary files, which lie in memory.
  maxBytes: 512 * 1024 * 1024,
  cpuSeconds: maxNestedCpuSeconds,
};

/** Ghostscript prints this line after each side, so that a side that it leaves out is noticed. */
const sideDoneMarker = "quoin: side\n";

/** Throws PdfRefused if the program fails. `onSide` is called when Ghostscript has finished a side. */
export async function* translateSides(
  pdf: HeldDocument,
  spec: ConversionSpec,
  converters: PdfConverters,
  onSide: () => void,
): AsyncGenerator<Uint8Array> {
  const { target, gray, sides, impressions } = spec;
  const { pdftops, found, sandbox } = converters;
  const gs = found["application/postscript"];
  if (!gs || !pdftops) throw new PdfRefused(refuse("document-format-not-supported"));

  async function* run(
    program: string,
    args: readonly string[],
    input: HeldDocument,
    onProgress?: (text: string) => void,
  ): AsyncGenerator<Uint8Array> {
    const failure = yield* streamConverter(sandbox, program, args, input, { ...limits, onProgress });
    if (failure) throw new PdfRefused(failure);
  }
  if (target === "application/postscript") {
    await disarmForPdftops(pdf, async (pieces) => {
      using fonts = holdPieces(pieces, tmpfsDirectory);
      return await buffer(run(gs, distilArguments, fonts));
    });
    return yield* run(pdftops, ["-q", "-level2", "-origpagesizes", inputPath, "-"], pdf);
  }

  let sidesDone = 0;
  let unfinished = "";
  const output = run(gs, buildGhostscriptArguments(spec), pdf, (text) => {
    const parts = (unfinished + text).split(sideDoneMarker);
    unfinished = parts.pop()?.slice(-sideDoneMarker.length) ?? "";
    sidesDone += parts.length;
    if (parts.length > 0) onSide();
  });
  // Each of Ghostscript's PCL 5 drivers requests duplex either always or never. The colour driver also resets the
  // printer before each page, which starts a new sheet, and labels its rotated pages as portrait.
  const order = { sides, isJoined: !gray && sides !== "one-sided", liesAcross: !gray };
  yield* target === "application/vnd.hp-PCL" ? rewritePcl5(output, order) : output;
  if (sidesDone !== impressions) throw new PdfRefused(refuse("document-unreadable"));
}

/** Names Ghostscript's device and its options (Devices.htm in its manual). */
function chooseDevice({ target, gray, sides }: ConversionSpec): readonly string[] {
  // 600 dpi keeps text sharp, and every printer since 1993 supports it.
  // Pictures are run-length coded, because JPEG needs PCL XL 2.0 and printers do not reliably say whether they have
  // that. `-dCompressMode=2` would also apply JPEG to screenshots and text (docs/printing.md, "PCL").
  if (target === "application/vnd.hp-PCLXL") return [gray ? "pxlmono" : "pxlcolor", "-r600"];
  // Only ljet4d omits the paper size command on the back of a sheet, where it would start a new sheet.
  return gray ? [sides === "one-sided" ? "ljet4" : "ljet4d", "-r600"] : ["cljet5pr", "-r300"];
}

function buildGhostscriptArguments(spec: ConversionSpec): string[] {
  const { target, gray, sides, sheet } = spec;
  const [device, ...options] = chooseDevice(spec);
  // The colour driver of PCL 5 only takes paper long edge first. It also clips 109 dots at the top, where printers
  // clip 50, and 68 at the left, so its pages are shrunk slightly.
  const isAcross = target === "application/vnd.hp-PCL" && !gray;
  const shrink =
    "/BeginPage { pop matrix currentmatrix [ 0.98 0 0 0.98 58 0 ] matrix concatmatrix setmatrix }";
  const countSides = `/EndPage { exch pop 2 ne dup { (${sideDoneMarker}) print flush } if }`;
  return [
    ...commonArguments,
    // Holds A4 in colour at 600 dpi. Larger pages are rendered in bands, which takes 25 % longer.
    `-dMaxBitmap=${128 * 1024 * 1024}`,
    `-sDEVICE=${device}`,
    ...options,
    `-dDuplex=${sides !== "one-sided"}`,
    `-dTumble=${sides === "two-sided-short-edge"}`,
    ...(isAcross && sheet
      ? ["-dFIXEDMEDIA", "-dPSFitPage", `-dDEVICEWIDTHPOINTS=${sheet[1]}`, `-dDEVICEHEIGHTPOINTS=${sheet[0]}`]
      : []),
    ...["-c", `<< ${countSides} ${isAcross ? shrink : ""} >> setpagedevice`, "-f", inputPath],
  ];
}
