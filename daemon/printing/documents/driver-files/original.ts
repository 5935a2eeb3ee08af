// Streams a driver's file as its printer gets it: byte for byte, but for the commands that are taken out and the box's own orders.
import { copiesIn, commandsOf, type HeaderCommand, isHold, removalOf } from "./header-commands.ts";
import { disarm, WholeLines } from "./postscript-text.ts";
import { type CommandPiece, type DocumentPiece, piecesOfFile } from "./splitter.ts";

export interface OriginalOrders {
  /** Copies that the header may ask for. */
  readonly headerCopies: number;
  /** The file is a locked print, so its `HOLD` stays. */
  readonly isLocked: boolean;
  /** Brother and Dell lock a print by `HOLD=STORE`; at other printers that keeps it for reprints. */
  readonly locksByStoring: boolean;
  readonly gray: boolean;
  /** PJL lines of the box, without `@PJL`, for the end of each header. */
  readonly pjl: readonly string[];
  /** Lines of the box for the start of each PostScript document. */
  readonly postScript: string;
}

/** A printer that does not know a maker's line prints it as text. So many fit on a page; known drivers write fewer. */
const maxMakerLines = 60;

const grayByPjl = "SET RENDERMODE=GRAYSCALE";
const grayByPostScript = "mark { << /ProcessColorModel /DeviceGray >> setpagedevice } stopped cleartomark\n";

class OriginalWriter {
  readonly #orders: OriginalOrders;
  readonly #lines = new WholeLines();
  /** The variable by which the header asks for its copies. A second one would multiply them. */
  #copiesName: string | undefined;
  #makerLines = 0;
  #isInPjl = false;
  #isPostScriptDue = false;

  constructor(orders: OriginalOrders) {
    this.#orders = orders;
  }

  command(piece: CommandPiece): string {
    const before = this.end();
    if (
      piece.kind === "maker" &&
      !/^(?:%|\x1b\x01|@EJL)/.test(piece.text) &&
      ++this.#makerLines > maxMakerLines
    )
      return before;
    if (piece.kind === "exit") this.#isInPjl = true;
    const kept = commandsOf(piece).map(
      (command) => (command.verb === "ENTER" ? this.#endPjl() : "") + this.#keep(command),
    );
    return before + kept.join("");
  }

  *document({ bytes, format, isFirst }: DocumentPiece): Iterable<Uint8Array | string> {
    if (isFirst) yield this.#endPjl();
    this.#isPostScriptDue ||= isFirst && format === "application/postscript";
    yield format === "application/postscript" ? this.#postScript(this.#lines.push(bytes)) : bytes;
  }

  /** The rest of a document whose last line has no end. */
  end(): string {
    return this.#postScript(this.#lines.end());
  }

  #keep(command: HeaderCommand): string {
    const { verb, name, text } = command;
    const { headerCopies, isLocked, locksByStoring } = this.#orders;
    if (removalOf(command) !== undefined) return "";
    // The password of a job unlocks the printer's settings.
    if (verb === "JOB") return text.replace(/\s+PASSWORD\s*=\s*\d+/gi, "");
    if (isHold(command))
      return !isLocked ? "" : locksByStoring ? text : text.replace(/\b(?:STORE|PROOF)\b/i, "ON");
    const copies = copiesIn(command) ?? 1;
    if (copies <= 1) return text;
    if (copies === headerCopies) this.#copiesName ??= name;
    return copies === headerCopies && name === this.#copiesName ? text : "";
  }

  /** The box's lines come last in a header, where they win over the driver's. */
  #endPjl(): string {
    const lines = this.#isInPjl ? [...this.#orders.pjl, ...(this.#orders.gray ? [grayByPjl] : [])] : [];
    this.#isInPjl = false;
    return lines.map((line) => `@PJL ${line}\r\n`).join("");
  }

  /** The box's lines follow the first comments, which some printers read as the job's ticket. */
  #postScript(lines: string): string {
    const text = disarm(lines);
    const firstCode = this.#isPostScriptDue ? text.search(/^(?![\x04\s]*%|\s*$)/m) : -1;
    if (firstCode < 0) return text;
    this.#isPostScriptDue = false;
    return (
      text.slice(0, firstCode) +
      this.#orders.postScript +
      (this.#orders.gray ? grayByPostScript : "") +
      text.slice(firstCode)
    );
  }
}

/** Streams the original for its printer. */
export async function* originalOf(
  file: AsyncIterable<Uint8Array>,
  orders: OriginalOrders,
): AsyncGenerator<Uint8Array> {
  const writer = new OriginalWriter(orders);
  for await (const piece of piecesOfFile(file))
    for (const part of piece.kind === "document" ? writer.document(piece) : [writer.command(piece)])
      if (part.length > 0) yield typeof part === "string" ? Buffer.from(part, "latin1") : part;
  const rest = writer.end();
  if (rest !== "") yield Buffer.from(rest, "latin1");
}
