// Streams the file of a raw queue to its printer byte for byte, except for the title and the sender's names in its
// headers.
import type { DriverOption } from "#domain/jobs/driver-file.ts";
import { HeaderReader } from "./header-settings.ts";
import { replaceJobNames } from "./job-names.ts";
import { WholeLines } from "./postscript-command-filter.ts";
import { splitDriverFile } from "./splitter.ts";

/** Comments, and the commands that name a job. A hand-written program may draw its page from any other line. */
const namingLines = /^(?:%|.{0,999}?(?:jobname|setuserinfo)).*/gim;

/** Reads the options in a file's first header, which are not known for a file whose pages were not counted. */
export async function readHeaderOptions(file: AsyncIterable<Uint8Array>): Promise<readonly DriverOption[]> {
  const header = new HeaderReader([]);
  for await (const piece of splitDriverFile(file)) {
    if (piece.kind === "document") break;
    header.read(piece);
  }
  return header.settings().options ?? [];
}

export async function* streamRaw(
  file: AsyncIterable<Uint8Array>,
  keepsSender: boolean,
): AsyncGenerator<Uint8Array> {
  const lines = new WholeLines();
  let isBeforePages = false;
  const rename = (text: string): string => {
    const firstPage = text.search(/^%%Page:/m);
    const header = firstPage < 0 ? text : text.slice(0, firstPage);
    isBeforePages &&= firstPage < 0;
    const renamed = header.replace(namingLines, (line) => replaceJobNames(line, "postScript", keepsSender));
    return renamed + text.slice(header.length) + (isBeforePages ? "" : lines.end());
  };
  function* encode(text: string): Iterable<Uint8Array> {
    if (text !== "") yield Buffer.from(text, "latin1");
  }
  for await (const piece of splitDriverFile(file)) {
    if (piece.kind !== "document") {
      yield* encode(rename(lines.end()) + replaceJobNames(piece.text, "command", keepsSender));
      continue;
    }
    if (piece.isFirst) isBeforePages = piece.format === "application/postscript";
    if (isBeforePages) yield* encode(rename(lines.push(piece.bytes)));
    else yield piece.bytes;
  }
  yield* encode(rename(lines.end()));
}
