// Reduces a driver's file to its pages. A sender's own commands could print pages that were not counted, so a printer gets none of them,
// unless the file passes as an original (`original.ts`).
import { drawnByPrinters } from "../../../domain/document.ts";
import { uel } from "../../printers/drivers/pjl.ts";
import { mayFollow } from "./file-reader.ts";
import { type DocumentPiece, piecesOfFile } from "./splitter.ts";

/** Streams the first document of a file. Further ones in PCL were counted with it, and follow after a change of language. */
export async function* withoutCommands(file: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let first: DocumentPiece | undefined;
  for await (const piece of piecesOfFile(file)) {
    if (piece.kind !== "document") continue;
    if (first !== undefined && piece.isFirst) {
      if (
        !drawnByPrinters.some((format) => format === piece.format) ||
        !mayFollow(first.format, piece.format)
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
