// The process that joins the files of a split scan, in the sandbox. They come on stdin, and the PDF goes to stdout.
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { sniffFormat } from "#printing/documents/format-detection.ts";
import type { PdfFile } from "#printing/documents/inspect/pdf/pdf-file.ts";
import { holdWhole, wrapInPdf } from "./pictures.ts";
import type { JoinTask } from "./protocol.ts";
import { openScan } from "./scanned-pages.ts";
import { writeJoinedPdf } from "./searchable-pdf.ts";

const { lengths, tools } = JSON.parse(process.argv[2] ?? "") as JoinTask;

async function openFile(bytes: Uint8Array): Promise<PdfFile> {
  const format = sniffFormat(bytes);
  const isPicture = format === "image/tiff" || format === "image/jpeg";
  return openScan(isPicture ? await wrapInPdf(await holdWhole([bytes]), format, tools) : bytes);
}

let rest = await buffer(process.stdin);
const files: PdfFile[] = [];
for (const length of lengths) {
  files.push(await openFile(rest.subarray(0, length)));
  rest = rest.subarray(length);
}
await pipeline(writeJoinedPdf(files), process.stdout);
