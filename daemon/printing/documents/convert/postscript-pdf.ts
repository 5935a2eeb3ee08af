// Converts PostScript to PDF with Ghostscript.
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { usualPaper } from "#words/place-usage.ts";
import {
  buildTolerantRun,
  readReportedSettings,
  recordRequests,
  reportRequests,
} from "../driver-files/postscript-settings.ts";
import type { HeldDocument } from "../inspect/held-document.ts";
import type { Converter } from "./converter-interface.ts";
import { runConverter } from "./converter-program.ts";
import { clearPropertiesProgram } from "./pdf-properties.ts";

/**
 * The exit code that signals a document without pages. It must be -1 (255), because Ghostscript turns every
 * other code into 1.
 */
const emptyExitCode = 255;

const inputPath = "/proc/self/fd/3";

const ghostscriptArguments = (run: readonly string[]): readonly string[] => [
  // With -dSAFER, a document can access only the inspector's temporary folder.
  ..."-q -dSAFER -dBATCH -dNOPAUSE -sDEVICE=pdfwrite -dAutoRotatePages=/None -dPDFSETTINGS=/prepress".split(
    " ",
  ),
  // Redirect the document's own messages, so that they do not end up in the PDF on stdout.
  ..."-sstdout=%stderr -sOutputFile=%stdout%".split(" "),
  `--permit-file-read=${inputPath}`,
  "-c",
  ...recordRequests,
  ...run,
  // Without this check, pdfwrite turns a document without pages into one blank page.
  "-c",
  "currentpagedevice /PageCount get 0 eq { null -1 .quit } if",
  reportRequests,
  clearPropertiesProgram,
];

/**
 * Converts PostScript to PDF. A failure may only mean that the file called printer-specific procedures, so
 * the conversion is retried with those calls skipped.
 */
export const convertPostScript: Converter = async (document, gs, sandbox, limits) => {
  const onStderr = (report: string): void => limits.asks?.(readReportedSettings(report));
  const [width, height] = limits.paper ?? [];
  const paper =
    width && height
      ? [`-dDEVICEWIDTHPOINTS=${width}`, `-dDEVICEHEIGHTPOINTS=${height}`]
      : [`-sPAPERSIZE=${usualPaper()}`];
  const run = (...args: string[]): Promise<HeldDocument | Refusal> =>
    runConverter(
      sandbox,
      gs,
      [...paper, ...ghostscriptArguments(args)],
      document,
      { ...limits, onStderr: onStderr },
      { [emptyExitCode]: "document-empty" },
    );
  const output = await run("-f", inputPath);
  if (!isRefusal(output) || !["document-damaged", "document-unreadable"].includes(output.refused))
    return output;
  const second = await run("-c", buildTolerantRun(inputPath));
  // Only the first run reports the document's error.
  return isRefusal(second) && second.refused === "document-unreadable" ? output : second;
};
