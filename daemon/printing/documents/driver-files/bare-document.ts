// Strips the job commands from a driver's file, leaving only its pages. Such commands could print pages that
// were not counted, so a printer gets none unless the file is sent as an original (`original.ts`).
import { passThroughFormats } from "../../../domain/document.ts";
import { uel } from "../../printers/drivers/pjl.ts";
import { mayFollowDocument } from "./file-reader.ts";
import { type DocumentPiece, splitDriverFile } from "./splitter.ts";

/**
 * Streams the first document of a file. Further PCL documents were counted with it, so they follow, each
 * after an ENTER LANGUAGE command.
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
