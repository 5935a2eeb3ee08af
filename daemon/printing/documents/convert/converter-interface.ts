// The interface and the limits of a converter to PDF.
import type { PaperSize } from "#domain/jobs/paper/paper-size.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Sandbox } from "#runtime/sandbox.ts";
import type { FileSettings } from "../driver-files/header-settings.ts";
import type { HeldDocument } from "../inspect/held-document.ts";
import type { ConverterLimits } from "./converter-program.ts";
import type { PdfConverters } from "./pdf-converters.ts";

export type PdfLimits = Omit<ConverterLimits, "onStderr"> & {
  readonly maxPages: number;
  /** Called with the print settings that the document itself requests and that the PDF does not carry. */
  readonly asks?: (settings: FileSettings) => void;
  /** Width and height in points of pages that name no size themselves. Default: A4. */
  readonly paper?: PaperSize;
  readonly place?: OfficePlace | undefined;
  /** The name of the job, for the fields of an office document that show the name of its file. */
  readonly title?: string | undefined;
  readonly onLayout?: (layout: OfficeLayout) => void;
};

/** What converting an office document shows of its author's layout. */
export interface OfficeLayout {
  readonly statedPages?: number | undefined;
  readonly replacedFont?: boolean;
  readonly linkedPicture?: boolean;
}

/** The locale and the time zone in which an office document is laid out. */
export interface OfficePlace {
  readonly locale: string;
  readonly zone: string;
}

type ConversionOutput = Iterable<Uint8Array> | HeldDocument | Refusal;

export type Converter = (
  document: HeldDocument,
  path: string,
  sandbox: Sandbox,
  limits: PdfLimits,
  converters: PdfConverters,
) => ConversionOutput | Promise<ConversionOutput>;
