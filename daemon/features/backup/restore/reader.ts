// Reads the lines of a backup, a section at a time. Each is hashed, so that the signature at the end covers what was read.
import { createHash } from "node:crypto";
import { fingerprintOf, isSigned } from "../authority.ts";
import { type BackupFlaw, UnusableBackup } from "../flaw.ts";
import {
  type BackupEnd,
  backupFormat,
  type BackupHead,
  isEndOfBackup,
  linesIn,
  sectionHead,
} from "../backup-file.ts";
import { errorMessage } from "../../../domain/error-message.ts";

/** The first that is signed. */
const signedFormat = 2;

export class BackupReader {
  /** Absent in an older backup. */
  about: BackupHead | undefined;
  /** Fingerprint of its signer, once all of it is read. Absent in an older backup. */
  authority: string | undefined;
  /** The head of the section that comes next, or the end of the backup; undefined where the file ends without one. */
  #head: string | undefined;
  #last: string | undefined;
  readonly #hash = createHash("sha256");
  readonly #file: string;
  readonly #sealed: boolean;
  readonly #lines: AsyncIterator<string>;

  constructor(
    file: string,
    { text, sealed }: { readonly text: AsyncIterable<string>; readonly sealed: boolean },
  ) {
    this.#file = file;
    this.#sealed = sealed;
    this.#lines = linesIn(text);
  }

  /** Throws {@link UnusableBackup}: another file, chosen by mistake, or a newer version's. */
  async begin(): Promise<void> {
    const first = await this.#next();
    this.about = first === undefined ? undefined : headOf(first);
    this.#head = this.about === undefined ? first : await this.#next();
    const format = this.about?.format ?? backupFormat;
    if (format > backupFormat)
      throw this.flawed(
        "backup-newer",
        `a newer version of Quoin made it (format ${format}; this one reads ${backupFormat})`,
      );
    if (this.#head !== sectionHead("identity"))
      throw this.about === undefined
        ? this.flawed("no-backup", "it is not a backup of a box")
        : this.damaged("its first section is not there");
  }

  async *section(name: Parameters<typeof sectionHead>[0]): AsyncGenerator<string> {
    if (this.#head !== sectionHead(name)) throw this.damaged(`its section “${name}” is not there`);
    for (
      this.#head = await this.#next();
      this.#head !== undefined && !this.#head.startsWith('{"section"');
      this.#head = await this.#next()
    )
      yield this.#head;
  }

  /** After the last section: whether it ends as it was written, and was written by whom it says. */
  async end(rows: number): Promise<void> {
    const end = JSON.parse(this.#head ?? "{}") as Partial<BackupEnd>;
    const { format = 1, authority } = this.about ?? {};
    const sha256 = this.about === undefined ? undefined : this.#hash.copy().digest("hex");
    if (end.section !== "end" || end.rows !== rows || end.sha256 !== sha256)
      throw this.damaged(`what was written after row ${rows} of the books is not as it was`);
    if (format >= signedFormat) {
      if (authority === undefined || !isSigned(sha256 ?? "", end.signature ?? "", authority))
        throw this.damaged("nobody vouches for it");
      this.authority = fingerprintOf(authority);
    }
    if ((await this.#next()) !== undefined) throw this.damaged("it goes on after its end");
  }

  /** Its file, however far it was read. */
  async close(): Promise<void> {
    await this.#lines.return?.();
  }

  damaged(what: string): UnusableBackup {
    return this.flawed("backup-damaged", what);
  }

  flawed(flaw: BackupFlaw, what: string, cause?: unknown): UnusableBackup {
    return new UnusableBackup(flaw, this.#file, what, cause);
  }

  /** Explains an error: a file that lacks its end was cut off, which its owner can mend. */
  async explainError(error: unknown): Promise<UnusableBackup> {
    // A sealed file reports itself where it was cut off.
    if (error instanceof UnusableBackup && (this.#sealed || error.flaw !== "backup-damaged")) return error;
    if (this.#sealed) return this.#damagedBy(error);
    let last = this.#last;
    for (let line = await this.#next(); line !== undefined; line = await this.#next()) last = line;
    if (last === undefined || !isEndOfBackup(last) || !last.endsWith("}"))
      return this.flawed("backup-cut", "it is cut off: its end is not there", error);
    return error instanceof UnusableBackup ? error : this.#damagedBy(error);
  }

  #damagedBy(error: unknown): UnusableBackup {
    return this.damaged(errorMessage(error));
  }

  async #next(): Promise<string | undefined> {
    const { value, done } = await this.#lines.next();
    if (done) return undefined;
    if (!isEndOfBackup(value)) this.#hash.update(`${value}\n`);
    this.#last = value;
    return value;
  }
}

function headOf(line: string): BackupHead | undefined {
  try {
    const head = JSON.parse(line) as BackupHead;
    return head.quoin === "backup" && typeof head.format === "number" ? head : undefined;
  } catch {
    return undefined;
  }
}
