// Builds Ghostscript's arguments for each conversion (see Use.htm and Devices.htm in its manual). Pure;
// `daemon/printing/documents/convert/ghostscript-run.ts` runs them. Pages are fitted with `-dPSFitPage`,
// because with `-dPDFFitPage` Ghostscript 10.0 shifts cropped pages and cuts part of them off.
import type { ConversionSpec, TargetFormat } from "#domain/jobs/conversion-plan.ts";
import { backTransform, isRaster, uprightTransform } from "#domain/printers/raster.ts";
import { buildLayoutProgram } from "./n-up.ts";
import { clearPropertiesProgram } from "./pdf-properties.ts";

/** The line that Ghostscript is made to print on stderr after each side, so that the sides can be counted. */
export const sideDoneMarker = "quoin: side";

/**
 * Large enough to render an A4 colour page at 600 dpi in one piece. Larger pages are rendered in bands, which
 * takes 25 % longer.
 */
const maxBitmapBytes = 128 * 1024 * 1024;

const resolutionArgument = ({ dpi }: ConversionSpec): string => `-r${dpi}`;

/** Options for the raster devices. Colour space 18 is sGray and 19 is sRGB (PWG 5102.4 §4.3.2.3). */
const rasterArguments = (conversion: ConversionSpec): string[] => [
  `-dcupsColorSpace=${conversion.gray ? 18 : 19}`,
  "-dcupsBitsPerColor=8",
  resolutionArgument(conversion),
];

/** Resolution for PCL 5 and PCL XL: 600 dpi keeps text sharp, and every printer since 1993 supports it. */
const pclResolution = "-r600";

/**
 * Annotations are drawn into the page, because a kept one keeps its colour. Objects stay uncompressed, so that
 * `named-inks.ts` can read them.
 */
const grayArguments = [
  "-sColorConversionStrategy=Gray",
  "-sProcessColorModel=DeviceGray",
  "-dPreserveAnnots=false",
  "-dWriteObjStms=false",
];

const devices: Readonly<Record<TargetFormat, (conversion: ConversionSpec) => readonly string[]>> = {
  "application/pdf": ({ gray }) => ["pdfwrite", ...(gray ? grayArguments : [])],
  "image/pwg-raster": (conversion) => ["pwgraster", ...rasterArguments(conversion)],
  "image/urf": (conversion) => ["appleraster", ...rasterArguments(conversion)],
  "application/vnd.hp-PCLXL": ({ gray }) => [gray ? "pxlmono" : "pxlcolor", pclResolution],
  "application/postscript": ({ gray }) => ["ps2write", ...(gray ? grayArguments : [])],
  "application/PCLm": (conversion) => [
    conversion.gray ? "pclm8" : "pclm",
    resolutionArgument(conversion),
    `-dStripHeight=${conversion.stripHeight ?? 16}`,
  ],
  // Colour PCL 5 is rendered as a 300 dpi image in landscape (see `landscapeSheetArguments`). Grey PCL 5 uses
  // Ghostscript's ljet4d device for duplex. Only ljet4d omits the paper size command on the back of a sheet,
  // where that command would start a new sheet.
  "application/vnd.hp-PCL": ({ gray, sides }) =>
    gray ? [sides === "one-sided" ? "ljet4" : "ljet4d", pclResolution] : ["cljet5pr", "-r300"],
};

/** One invocation of Ghostscript. */
export interface GhostscriptRun {
  readonly args: readonly string[];
  /** The number of printed sides that this Ghostscript invocation must produce. */
  readonly sides: number;
}

const commonArguments = [
  "-q",
  "-dSAFER",
  "-dBATCH",
  "-dNOPAUSE",
  "-dNOPROMPT",
  "-sstdout=%stderr",
  "-sOutputFile=-",
  "-dUseCropBox",
  // By default, pdfwrite turns each page to the direction of most of its text.
  "-dAutoRotatePages=/None",
  `-dMaxBitmap=${maxBitmapBytes}`,
];

/**
 * Lists the Ghostscript invocations that a conversion needs. Each reads the path `document` and writes to
 * stdout. The first reads the original PDF, and each later one reads the previous one's output.
 */
export function planGhostscriptRuns(conversion: ConversionSpec, document: string): readonly GhostscriptRun[] {
  const { layout, pageRanges: _, ...rest } = conversion;
  if (!layout) return [{ args: finalArguments(conversion, document), sides: conversion.impressions }];
  const paper = sheetArguments(conversion);
  const flat = [
    "-sDEVICE=ps2write",
    "-dPSFitPage",
    ...(layout.order ? [`--permit-file-read=${document}`] : rangeArguments(conversion)),
  ];
  const pages = layout.order ? pageOrderArguments(layout.order, document) : ["-f", document];
  return [
    {
      args: [
        ...commonArguments,
        ...flat,
        ...paper,
        "-c",
        `<< ${countSidesProcedure} >> setpagedevice`,
        ...pages,
      ],
      sides: layout.pages,
    },
    {
      args: [
        ...commonArguments,
        "-sDEVICE=pdfwrite",
        ...paper,
        "-c",
        buildLayoutProgram(conversion, sideDoneMarker),
        "-f",
        document,
      ],
      sides: conversion.impressions / conversion.copies,
    },
    { args: finalArguments(rest, document), sides: conversion.impressions },
  ];
}

/**
 * Makes Ghostscript write a PDF that prints like its input: annotations become part of the page, and pictures
 * lose nothing.
 */
const faithfulPdfArguments = [
  "-dPreserveAnnots=false",
  "-dAutoFilterColorImages=false",
  "-dAutoFilterGrayImages=false",
  "-dColorImageFilter=/FlateEncode",
  "-dGrayImageFilter=/FlateEncode",
];

/**
 * Lists the steps of a conversion with a watermark. The runs before `stamp` write a PDF with one page for each
 * side of one copy. The last run is needed even for a printer of PDF, because the stamped file still holds the
 * unstamped pages as an earlier revision.
 */
export function planStampedRuns(
  conversion: ConversionSpec,
  document: string,
): readonly (GhostscriptRun | "stamp")[] {
  const { layout, pageRanges: _, ...finished } = conversion;
  const { sheet: __, zoom: _zoom, ...unfitted } = conversion;
  const { copies, impressions } = conversion;
  const toRun = (spec: ConversionSpec): GhostscriptRun => ({
    args: [
      ...(spec.target === "application/pdf" ? faithfulPdfArguments : []),
      ...finalArguments(spec, document),
    ],
    sides: spec.impressions,
  });
  const before = layout
    ? planGhostscriptRuns(conversion, document).slice(0, -1)
    : [
        toRun({
          ...unfitted,
          target: "application/pdf",
          back: "normal",
          gray: false,
          copies: 1,
          impressions: impressions / copies,
        }),
      ];
  return [...before, "stamp", toRun(finished)];
}

/**
 * Lists the steps of a conversion in which each side becomes a grey picture. `plan` gives the steps that lay out
 * the sides.
 */
export function planGrayPictures(
  conversion: ConversionSpec,
  document: string,
  plan: typeof planStampedRuns,
): (GhostscriptRun | "stamp")[] {
  const { layout: _, pageRanges: __, zoom: _zoom, ...finished } = conversion;
  const sides = conversion.impressions / conversion.copies;
  const draw = ["-sDEVICE=pdfimage8", "-r300", "-c", `<< ${countSidesProcedure} >> setpagedevice`];
  return [
    ...plan(
      { ...conversion, target: "application/pdf", gray: false, copies: 1, impressions: sides },
      document,
    ),
    { args: [...commonArguments, ...draw, "-f", document], sides },
    ...planGhostscriptRuns(finished, document),
  ];
}

const countSidesProcedure = `/EndPage { exch pop 2 ne dup { (${sideDoneMarker}\\n) print flush } if }`;

/**
 * Arguments that print pages in any order, which `-sPageList` cannot do. Each page number is a separate
 * argument, because the system limits one argument to 128 KB.
 */
const pageOrderArguments = (order: readonly number[], document: string): string[] => [
  `(${document}) (r) file runpdfbegin [`,
  ...order.map(String),
  "] { dup 0 eq { pop showpage } { pdfgetpage pdfshowpage } ifelse } forall runpdfend",
];

const sheetArguments = ({ sheet }: Pick<ConversionSpec, "sheet">): string[] =>
  sheet ? ["-dFIXEDMEDIA", `-dDEVICEWIDTHPOINTS=${sheet[0]}`, `-dDEVICEHEIGHTPOINTS=${sheet[1]}`] : [];

/**
 * Says whether pages must be rendered in landscape. Ghostscript's colour PCL 5 driver only takes paper long
 * edge first. So the pages are rotated to the left, and conversion.ts then marks the document as landscape.
 */
export const needsLandscape = ({ target, gray }: ConversionSpec): boolean =>
  target === "application/vnd.hp-PCL" && !gray;

const landscapeSheetArguments = ({ sheet }: ConversionSpec): string[] =>
  sheetArguments(sheet ? { sheet: [sheet[1], sheet[0]] } : {});

/**
 * Shrinks pages slightly, because the colour PCL 5 driver clips 109 dots at the top (printers clip only 50)
 * and 68 at the left.
 */
const shrinkProcedure = "pop matrix currentmatrix [ 0.98 0 0 0.98 58 0 ] matrix concatmatrix setmatrix";

const rangeArguments = ({ pageRanges }: ConversionSpec): string[] =>
  pageRanges ? [`-sPageList=${pageRanges.map(([from, to]) => `${from}-${to}`).join(",")}`] : [];

/** The longest side of a page in Ghostscript, in points. */
const maxPageLength = 524_287;

/** Replaces the device's papers by one range of sizes. Ghostscript turns a page that fits it only sideways. */
const maxWidthArguments = (conversion: ConversionSpec): string[] =>
  conversion.maxWidth && !needsLandscape(conversion)
    ? [
        "<< /InputAttributes << currentpagedevice /InputAttributes get { pop null } forall >>",
        `dup 0 << /PageSize [ 1 1 ${conversion.maxWidth} ${maxPageLength} ] >> put >> setpagedevice`,
      ]
    : [];

function finalArguments(conversion: ConversionSpec, document: string): readonly string[] {
  const { target, sheet, sides, copies } = conversion;
  const [device, ...options] = devices[target](conversion);
  return [
    ...commonArguments,
    `-sDEVICE=${device}`,
    ...options,
    `-dDuplex=${sides !== "one-sided"}`,
    // Never set Ghostscript's Tumble option for PCLm, because its PCLm device would then rotate the back
    // sides itself, whatever the printer expects.
    `-dTumble=${sides === "two-sided-short-edge" && target !== "application/PCLm"}`,
    // Rotate and shrink pages to fit, so that landscape pages print on printers that take only portrait
    // sheets.

    ...(needsLandscape(conversion) ? landscapeSheetArguments(conversion) : sheetArguments(conversion)),
    ...(sheet ? ["-dPSFitPage"] : []),
    ...rangeArguments(conversion),
    "-c",
    `<< ${countSidesProcedure} ${buildBeginPage(conversion)} >> setpagedevice`,
    ...maxWidthArguments(conversion),
    "-f",
    ...Array.from({ length: copies }, () => document),
    ...(target === "application/pdf" ? ["-c", clearPropertiesProgram] : []),
  ];
}

/** Returns the PostScript that positions each page before it is drawn. It gets the page's index on the stack. */
function buildBeginPage(conversion: ConversionSpec): string {
  const placing = needsLandscape(conversion) ? shrinkProcedure : buildFlipBacksProcedure(conversion);
  if (conversion.zoom === undefined) return placing && `/BeginPage { ${placing} }`;
  const zoom = conversion.zoom.toFixed(5);
  const centre = "currentpagedevice /HWSize get { 2 div } forall itransform";
  return `/BeginPage { ${centre} 2 copy translate ${zoom} dup scale neg exch neg exch translate ${placing || "pop"} }`;
}

/**
 * Returns the PostScript that flips the back of each sheet as the printer expects. Empty for PWG and Apple
 * raster, because `rewrite-raster.ts` flips those pages later.
 */
function buildFlipBacksProcedure({ target, sides, back }: ConversionSpec): string {
  const transform = backTransform(back, sides);
  if (isRaster(target) || transform === uprightTransform) return "";
  const [across, down] = transform;
  // The offsets are in device pixels, so they do not depend on the page's orientation.
  const [right, bottom] = [across, down].map((direction, i) =>
    direction === 1 ? "0" : `currentpagedevice /HWSize get ${i} get`,
  );
  const turned = `matrix currentmatrix [ ${across} 0 0 ${down} ${right} ${bottom} ] matrix concatmatrix setmatrix`;
  return `2 mod 1 eq { ${turned} } if`;
}
