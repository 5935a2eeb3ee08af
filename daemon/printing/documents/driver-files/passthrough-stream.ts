// Streams a driver's file to its printer byte for byte, except that unsafe commands and names are removed and
// the box's own commands are added.
import { type DriverCommand, isPjlCommand } from "#domain/printers/queue-driver.ts";
import { replaceJobNames } from "./job-names.ts";
import {
  copiesRequestedBy,
  type HeaderCommand,
  isHoldCommand,
  type LearnedPjl,
  parseHeaderCommands,
  parseLearnedPjl,
  removalReasonOf,
} from "./pjl-command-filter.ts";
import { disarmPostScript, WholeLines } from "./postscript-command-filter.ts";
import { type CommandPiece, type DocumentPiece, splitDriverFile } from "./splitter.ts";

export interface OriginalOptions {
  /**
   * The number of copies that the driver's header is allowed to request. A command for any other number is
   * removed.
   */
  readonly headerCopies: number;
  /** The file is a PIN-protected print, so its `HOLD` command is kept. */
  readonly isLocked: boolean;
  /**
   * True for printers (Brother, Dell) on which the PJL setting `HOLD=STORE` protects a job with a PIN. On
   * other printers, that setting stores the job for reprints.
   */
  readonly locksByStoring: boolean;
  /** The printer needs the sender's name: for the accounting code in the file, or to list a PIN-protected print. */
  readonly keepsSender: boolean;
  readonly gray: boolean;
  /** The commands that the queue learned from the driver's PPD. */
  readonly commands?: readonly DriverCommand[];
  /** The box's own PJL lines, without `@PJL`, to append to each header. */
  readonly pjl: readonly string[];
  /** The box's own PostScript, to insert at the start of each PostScript document. */
  readonly postScript: string;
}

/**
 * The most lines of vendor-specific commands that are passed on to a printer. A printer that does not
 * understand such lines prints them as text. The limit is what fits on one page, and known drivers write
 * fewer lines than that.
 */
const maxMakerLines = 60;

const standardGrayPjl = "@PJL SET RENDERMODE=GRAYSCALE\r\n";
const standardGrayPostScript =
  "mark { << /ProcessColorModel /DeviceGray >> setpagedevice } stopped cleartomark\n";

/** Asks for grey in the standard way, and then in the driver's own. */
function grayByPostScript({ commands = [] }: OriginalOptions): string {
  const own = commands.find((command) => command.means === "gray" && !isPjlCommand(command));
  return (
    standardGrayPostScript + (own ? `mark {\n${disarmPostScript(own.code)}\n} stopped cleartomark\n` : "")
  );
}

class OriginalWriter {
  readonly #options: OriginalOptions;
  readonly #learned: readonly LearnedPjl[];
  readonly #lines = new WholeLines();
  /**
   * The name of the one header command for the number of copies that is passed to the printer. A second such
   * command would multiply the copies.
   */
  #copiesName: string | undefined;
  #makerLines = 0;
  #isInPjl = false;
  #isPostScriptDue = false;

  constructor(options: OriginalOptions) {
    this.#options = options;
    this.#learned = parseLearnedPjl(options.commands ?? []);
  }

  command(piece: CommandPiece): string {
    const flushed = this.end();
    if (
      piece.kind === "maker" &&
      !/^(?:%|\x1b\x01|@EJL)/.test(piece.text) &&
      ++this.#makerLines > maxMakerLines
    )
      return flushed;
    if (piece.kind === "exit") this.#isInPjl = true;
    const texts = parseHeaderCommands(piece).map(
      (command) =>
        (command.verb === "ENTER" ? this.#endPjl() : "") +
        replaceJobNames(this.#filterCommand(command), "command", this.#options.keepsSender),
    );
    return flushed + texts.join("");
  }

  *document({ bytes, format, isFirst }: DocumentPiece): Iterable<Uint8Array | string> {
    if (isFirst) yield this.#endPjl();
    this.#isPostScriptDue ||= isFirst && format === "application/postscript";
    yield format === "application/postscript" ? this.#postScript(this.#lines.push(bytes)) : bytes;
  }

  /** Flushes the last line of a document that does not end with a newline. */
  end(): string {
    return this.#postScript(this.#lines.end());
  }

  #filterCommand(command: HeaderCommand): string {
    const { verb, name, text } = command;
    const { headerCopies, isLocked, locksByStoring } = this.#options;
    if (removalReasonOf(command) !== undefined) return "";
    // Remove the job password, which would unlock the printer's settings.
    if (verb === "JOB") return text.replace(/(?<!\s)\s+PASSWORD\s*=\s*\d+/gi, "");
    if (isHoldCommand(command))
      return !isLocked ? "" : locksByStoring ? text : text.replace(/\b(?:STORE|PROOF)\b/i, "ON");
    const copies = copiesRequestedBy(command, this.#learned) ?? 1;
    if (copies <= 1) return text;
    if (copies === headerCopies) this.#copiesName ??= name;
    return copies === headerCopies && name === this.#copiesName ? text : "";
  }

  /** The box's lines come last in a header, so that they override the driver's. */
  #endPjl(): string {
    if (!this.#isInPjl) return "";
    this.#isInPjl = false;
    const { pjl, gray } = this.#options;
    return pjl.map((line) => `@PJL ${line}\r\n`).join("") + (gray ? this.#grayByPjl() : "");
  }

  #grayByPjl(): string {
    const own = this.#learned.find(({ means }) => means === "gray")?.settings ?? [];
    const lines = own.map((setting) => this.#filterCommand({ ...setting, text: `${setting.text}\r\n` }));
    return [...new Set([standardGrayPjl, ...lines])].join("");
  }

  /**
   * Inserts the box's lines after the leading comments, because some printers read those as the job ticket.
   */
  #postScript(lines: string): string {
    const text = replaceJobNames(disarmPostScript(lines), "postScript", this.#options.keepsSender);
    const firstCode = this.#isPostScriptDue ? text.search(/^(?![\x04\t\v\f \xa0]*(?:%|$))/m) : -1;
    if (firstCode < 0) return text;
    this.#isPostScriptDue = false;
    return (
      text.slice(0, firstCode) +
      this.#options.postScript +
      (this.#options.gray ? grayByPostScript(this.#options) : "") +
      text.slice(firstCode)
    );
  }
}

/** Streams a driver's file to the printer, with unsafe commands removed and the box's own commands added. */
export async function* streamOriginal(
  file: AsyncIterable<Uint8Array>,
  options: OriginalOptions,
): AsyncGenerator<Uint8Array> {
  const writer = new OriginalWriter(options);
  for await (const piece of splitDriverFile(file))
    for (const part of piece.kind === "document" ? writer.document(piece) : [writer.command(piece)])
      if (part.length > 0) yield typeof part === "string" ? Buffer.from(part, "latin1") : part;
  const rest = writer.end();
  if (rest !== "") yield Buffer.from(rest, "latin1");
}
