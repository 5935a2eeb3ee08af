// Text recognition of scans: its outcomes and its limits.

/** Reasons why a scan stays as the scanner made it. */
export const recognitionFailures = [
  "no-program", // Tesseract, its languages, poppler or the sandbox is missing
  "own-text", // the scanner has recognised the text itself
  "protected", // the PDF is encrypted or signed
  "format", // a PDF cannot hold the file's pictures unchanged
  "too-large",
  "busy", // it waited too long behind other scans
  "failed",
] as const;
export type RecognitionFailure = (typeof recognitionFailures)[number];

export const recognitionStates = ["waiting", "done", ...recognitionFailures] as const;
export type RecognitionState = (typeof recognitionStates)[number];

/** What recognition made of a scan. */
export interface TextLayerFacts {
  readonly words: number;
  readonly droppedPages: number;
  readonly turnedPages: number;
  /** The file is a PDF/A-2b, and says so. */
  readonly pdfA: boolean;
}

/** At a few seconds a page, a longer scan would keep all others waiting for more than half an hour. */
export const maxRecognizedPages = 500;
/** The scan and its new PDF are both in memory, because neither may lie on a disk unencrypted. */
export const maxRecognizedBytes = 200_000_000;
