// Reads a backup section by section, hashing every line so that the final signature covers exactly what was
// read.
import { createHash } from "node:crypto";
import { errorMessage } from "#domain/error-message.ts";
import { fingerprintOf, isBackupSignatureValid } from "../authority.ts";
import {
  type BackupEnd,
  type BackupHead,
  backupFormat,
  formatSectionHeader,
  isEndOfBackup,
  splitBackupLines,
} from "../backup-file.ts";
import { type BackupFlaw, UnusableBackup } from "../flaw.ts";

/** The first backup format that is signed. */
const signedFormat = 2;

export class BackupReader {
  /** The backup's header. Older backups have none. */
  about: BackupHead | undefined;
  /** The signer's fingerprint, set once the whole backup is read. Older backups are unsigned. */
  authority: string | undefined;
  /** The next section's header line or the end line. Undefined if the file ends without one. */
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
    this.#lines = splitBackupLines(text);
  }

  /**
   * Reads the header. Throws {@link UnusableBackup} if the file is not a backup or is from a newer version.
   */
  async begin(): Promise<void> {
    const first = await this.#next();
    this.about = first === undefined ? undefined : parseHeader(first);
    this.#head = this.about === undefined ? first : await this.#next();
    const format = this.about?.format ?? backupFormat;
    if (format > backupFormat)
      throw this.flawed(
        "backup-newer",
        `a newer version of Quoin made it (format ${format}; this one reads ${backupFormat})`,
      );
    if (this.#head !== formatSectionHeader("identity"))
      throw this.about === undefined
        ? this.flawed("no-backup", "it is not a backup of a box")
        : this.damaged("its first section is not there");
  }

  async *section(name: Parameters<typeof formatSectionHeader>[0]): AsyncGenerator<string> {
    if (this.#head !== formatSectionHeader(name)) throw this.damaged(`its section “${name}” is not there`);
    for (
      this.#head = await this.#next();
      this.#head !== undefined && !this.#head.startsWith('{"section"');
      this.#head = await this.#next()
    )
      yield this.#head;
  }

  /** Call after the last section. Verifies the row count, the hash and the signature. */
  async end(rows: number): Promise<void> {
    const end = JSON.parse(this.#head ?? "{}") as Partial<BackupEnd>;
    const { format = 1, authority } = this.about ?? {};
    const sha256 = this.about === undefined ? undefined : this.#hash.copy().digest("hex");
    if (end.section !== "end" || end.rows !== rows || end.sha256 !== sha256)
      throw this.damaged(`what was written after row ${rows} of the books is not as it was`);
    if (format >= signedFormat) {
      if (authority === undefined || !isBackupSignatureValid(sha256 ?? "", end.signature ?? "", authority))
        throw this.damaged("nobody vouches for it");
      this.authority = fingerprintOf(authority);
    }
    if ((await this.#next()) !== undefined) throw this.damaged("it goes on after its end");
  }

  /** Closes the file, however much of it was read. */
  async close(): Promise<void> {
    await this.#lines.return?.();
  }

  damaged(reason: string): UnusableBackup {
    return this.flawed("backup-damaged", reason);
  }

  flawed(flaw: BackupFlaw, reason: string, cause?: unknown): UnusableBackup {
    return new UnusableBackup(flaw, this.#file, reason, cause);
  }

  /**
   * Converts a read error to an UnusableBackup. A missing end line is reported as truncation, which the user
   * can fix.
   */
  async explainError(error: unknown): Promise<UnusableBackup> {
    // Decryption already detects truncation in an encrypted file.
    if (error instanceof UnusableBackup && (this.#sealed || error.flaw !== "backup-damaged")) return error;
    if (this.#sealed) return this.#toDamagedError(error);
    let last = this.#last;
    for (let line = await this.#next(); line !== undefined; line = await this.#next()) last = line;
    if (last === undefined || !isEndOfBackup(last) || !last.endsWith("}"))
      return this.flawed("backup-cut", "it is cut off: its end is not there", error);
    return error instanceof UnusableBackup ? error : this.#toDamagedError(error);
  }

  #toDamagedError(error: unknown): UnusableBackup {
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

function parseHeader(line: string): BackupHead | undefined {
  try {
    const head = JSON.parse(line) as BackupHead;
    return head.quoin === "backup" && typeof head.format === "number" ? head : undefined;
  } catch {
    return undefined;
  }
}
