// What the daemon and the recognition process tell each other. The process gets its task as an argument and
// the scan on descriptor 3, where it also writes the PDF. Before each page it writes an empty line to stdout
// and waits for one on stdin. Its last line is the report.
import type { DocumentFormat } from "#domain/jobs/document.ts";
import type { Sandbox } from "#runtime/sandbox.ts";
import type { RecognitionFailure, TextLayerFacts } from "../rules/scan-recognition.ts";

/** The sandbox, and the full paths of the programs that recognition runs. */
export interface RecognitionTools {
  readonly sandbox: Sandbox;
  readonly tesseract: string;
  readonly pdftoppm: string;
  readonly pdftotext: string;
  readonly pdfinfo: string;
  readonly tiff2pdf: string | undefined;
}

export interface RecognitionOptions {
  readonly format: DocumentFormat;
  readonly dropsBlankPages: boolean;
  readonly turnsPages: boolean;
}

export interface RecognitionTask extends RecognitionOptions {
  readonly tools: RecognitionTools;
}

export type PictureTools = Pick<RecognitionTools, "sandbox" | "tiff2pdf">;

/** The argument of the process that joins files. */
export interface JoinTask {
  readonly lengths: readonly number[];
  readonly tools: PictureTools;
}

export type RecognitionReport =
  | { readonly facts: TextLayerFacts; readonly scannedPages: number; readonly bytes: number }
  | { readonly failure: RecognitionFailure; readonly detail: string };

/** Thrown when a scan has to stay as it is, for a reason that its owner is told. */
export class NotRecognized extends Error {
  readonly failure: RecognitionFailure;

  constructor(failure: RecognitionFailure, message = "") {
    super(message);
    this.failure = failure;
  }
}
