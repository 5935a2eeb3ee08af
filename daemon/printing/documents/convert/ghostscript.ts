// Builds Ghostscript's arguments for each conversion (its manual: Use.htm, Devices.htm). Pure; `daemon/printing/documents/convert/ghostscript-run.ts`
// runs it. Pages are fitted by PostScript's own rule (`-dPSFitPage`): with `-dPDFFitPage` Ghostscript 10.0 moves what is cut out of a
// larger page, and a part of it is lost.
import type { ConversionOrder, Target } from "../../../domain/conversion.ts";
import { backTransform, isRaster, upright } from "../../../domain/raster.ts";
import { layoutLine } from "./layout.ts";

/** Printed once for each side that is done, on the error output: what it makes is counted by it. */
export const sideDone = "quoin: side";

/** A page of A4 in colour at 600 dpi is drawn at once; larger ones in bands, which takes a quarter longer. */
const mostBitmapBytes = 128 * 1024 * 1024;

const resolution = ({ dpi }: ConversionOrder): string => `-r${dpi}`;

/** PWG 5102.4 §4.3.2.3: 18 is sGray, 19 sRGB. */
const raster = (making: ConversionOrder): string[] => [
  `-dcupsColorSpace=${making.gray ? 18 : 19}`,
  "-dcupsBitsPerColor=8",
  resolution(making),
];

/** PCL of both kinds: text keeps its shape at this resolution, which every printer since 1993 has. */
const finePcl = "-r600";

const devices: Readonly<Record<Target, (making: ConversionOrder) => readonly string[]>> = {
  "application/pdf": ({ gray }) => [
    "pdfwrite",
    ...(gray ? ["-sColorConversionStrategy=Gray", "-sProcessColorModel=DeviceGray"] : []),
  ],
  "image/pwg-raster": (making) => ["pwgraster", ...raster(making)],
  "image/urf": (making) => ["appleraster", ...raster(making)],
  "application/vnd.hp-PCLXL": ({ gray }) => [gray ? "pxlmono" : "pxlcolor", finePcl],
  "application/postscript": ({ gray }) => [
    "ps2write",
    ...(gray ? ["-sColorConversionStrategy=Gray", "-sProcessColorModel=DeviceGray"] : []),
  ],
  "application/PCLm": (making) => [
    making.gray ? "pclm8" : "pclm",
    resolution(making),
    `-dStripHeight=${making.stripHeight ?? 16}`,
  ],
  // Colour in PCL 5 is a picture of 300 dpi that lies across the paper (see lyingSheet). Only ljet4d leaves the size of the paper unsaid on backs, which would begin a new sheet.
  "application/vnd.hp-PCL": ({ gray, sides }) =>
    gray ? [sides === "one-sided" ? "ljet4" : "ljet4d", finePcl] : ["cljet5pr", "-r300"],
};

/** One start of Ghostscript. */
export interface GhostscriptRun {
  readonly args: readonly string[];
  /** Sides that must come of it. */
  readonly sides: number;
}

const common = [
  "-q",
  "-dSAFER",
  "-dBATCH",
  "-dNOPAUSE",
  "-dNOPROMPT",
  "-sstdout=%stderr",
  "-sOutputFile=-",
  "-dUseCropBox",
  `-dMaxBitmap=${mostBitmapBytes}`,
];

/**
 * Lists the runs of Ghostscript for a conversion. Each reads the path `document`, which holds the result of the one before; for the first,
 * the PDF that came. The result goes to the standard output.
 */
export function runsFor(making: ConversionOrder, document: string): readonly GhostscriptRun[] {
  const { layout, pageRanges: _, ...rest } = making;
  if (!layout) return [{ args: finalArguments(making, document), sides: making.impressions }];
  const paper = sheetArguments(making);
  const flat = [
    "-sDEVICE=ps2write",
    "-dPSFitPage",
    ...(layout.order ? [`--permit-file-read=${document}`] : rangeArguments(making)),
  ];
  const pages = layout.order ? inOrder(layout.order, document) : ["-f", document];
  return [
    {
      args: [...common, ...flat, ...paper, "-c", `<< ${counting} >> setpagedevice`, ...pages],
      sides: layout.pages,
    },
    {
      args: [...common, "-sDEVICE=pdfwrite", ...paper, "-c", layoutLine(making, sideDone), "-f", document],
      sides: making.impressions / making.copies,
    },
    { args: finalArguments(rest, document), sides: making.impressions },
  ];
}

const counting = `/EndPage { exch pop 2 ne dup { (${sideDone}\\n) print flush } if }`;

/** Its list of pages takes them upwards only. Each number is an argument: the system takes 128 KB in one. */
const inOrder = (order: readonly number[], document: string): string[] => [
  `(${document}) (r) file runpdfbegin [`,
  ...order.map(String),
  "] { dup 0 eq { pop showpage } { pdfgetpage pdfshowpage } ifelse } forall runpdfend",
];

const sheetArguments = ({ sheet }: Pick<ConversionOrder, "sheet">): string[] =>
  sheet ? ["-dFIXEDMEDIA", `-dDEVICEWIDTHPOINTS=${sheet[0]}`, `-dDEVICEHEIGHTPOINTS=${sheet[1]}`] : [];

/**
 * Says whether pages lie across. The driver for colour in PCL 5 takes paper with its long edge first only: pages are turned to the left,
 * and the document says so (conversion.ts).
 */
export const liesAcross = ({ target, gray }: ConversionOrder): boolean =>
  target === "application/vnd.hp-PCL" && !gray;

const lyingSheet = ({ sheet }: ConversionOrder): string[] =>
  sheetArguments(sheet ? { sheet: [sheet[1], sheet[0]] } : {});

/** Makes pages a little smaller: that driver leaves out 109 dots at the head of a page, where printers leave out 50, and 68 at its left. */
const whole = "/BeginPage { pop matrix currentmatrix [ 0.98 0 0 0.98 58 0 ] matrix concatmatrix setmatrix }";

const rangeArguments = ({ pageRanges }: ConversionOrder): string[] =>
  pageRanges ? [`-sPageList=${pageRanges.map(([from, to]) => `${from}-${to}`).join(",")}`] : [];

function finalArguments(making: ConversionOrder, document: string): readonly string[] {
  const { target, sheet, sides, copies } = making;
  const [device, ...options] = devices[target](making);
  return [
    ...common,
    `-sDEVICE=${device}`,
    ...options,
    `-dDuplex=${sides !== "one-sided"}`,
    // With Tumble the device for PCLm turns backs by itself, whatever the printer wants.
    `-dTumble=${sides === "two-sided-short-edge" && target !== "application/PCLm"}`,
    // The page is turned and shrunk to fit: what lies across comes out of a printer that takes upright sheets only.

    ...(liesAcross(making) ? lyingSheet(making) : sheetArguments(making)),
    ...(sheet ? ["-dPSFitPage"] : []),
    ...rangeArguments(making),
    "-c",
    `<< ${counting} ${liesAcross(making) ? whole : turnBacks(making)} >> setpagedevice`,
    "-f",
    ...Array.from({ length: copies }, () => document),
  ];
}

/** Backs of PWG and Apple raster are turned afterwards, by `rewrite-raster.ts`. */
function turnBacks({ target, sides, back }: ConversionOrder): string {
  const transform = backTransform(back, sides);
  if (isRaster(target) || transform === upright) return "";
  const [across, down] = transform;
  // The edges are in the sheet's own dots, whichever way the page lies on it.
  const [right, bottom] = [across, down].map((way, i) =>
    way === 1 ? "0" : `currentpagedevice /HWSize get ${i} get`,
  );
  const turned = `matrix currentmatrix [ ${across} 0 0 ${down} ${right} ${bottom} ] matrix concatmatrix setmatrix`;
  return `/BeginPage { 2 mod 1 eq { ${turned} } if }`;
}
