// Strips a printer driver's job commands from a file, leaving only the pages. Such commands could print pages
// that were not counted. They reach a printer only when the driver's file is passed through to it almost
// unchanged (see `passthrough-stream.ts`).
import { passThroughFormats } from "#domain/jobs/document.ts";
import { uel } from "#printing/printers/drivers/pjl/pjl.ts";
import { mayFollowDocument } from "./file-reader.ts";
import { type DocumentPiece, splitDriverFile } from "./splitter.ts";

/**
 * Streams the first document in a driver's file. Any further PCL documents in the file were counted together
 * with the first, so they are streamed too, each after a PJL `ENTER LANGUAGE` command.
 */
export async function* stripDriverCommands(file: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let first: DocumentPiece | undefined;
  for await (const piece of splitDriverFile(file)) {
    if (piece.kind !== "document") continue;
    if (first !== undefined && piece.isFirst) {
      if (
        !passThroughFormats.some((format) => format === piece.format) ||
        !mayFollowDocument(first.format, piece.format)
      )
        return;
      yield Buffer.from(
        `${uel}@PJL ENTER LANGUAGE=${piece.format === "application/vnd.hp-PCLXL" ? "PCLXL" : "PCL"}\r\n`,
        "latin1",
      );
    }
    first ??= piece;
    yield piece.bytes;
  }
}
