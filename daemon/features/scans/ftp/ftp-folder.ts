// The virtual folder that a scanner sees over FTP. It shows the files that the scanner sent in the last few
// minutes, across connections. A scan is stored at once but briefly stays provisional, which means that the
// scanner can still rename, extend or delete it. Test and lock files are kept in memory only.

import { posix } from "node:path";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { ScanId, ScannerName } from "#domain/ids.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { likelyOwnerOf } from "../rules/scan-owner.ts";
import { hasEndMark } from "../scan-receiving.ts";
import type { Scan } from "../scan-store.ts";
import type { IncomingScan, Scans } from "../scans.ts";
import {
  addressesInPath,
  isSmallScan,
  isTemporaryName,
  maxServiceFileBytes,
  scanNameOf,
  startsLikeScan,
} from "./ftp-names.ts";

export interface FtpFolderParts extends Pick<Core, "clock" | "log"> {
  readonly scans: Pick<Scans, "take" | "provisional" | "confirm" | "discard" | "rename" | "read">;
}

export type FtpEntry = { readonly at: number; readonly bytes: number } & (
  | { readonly kind: "folder" }
  | { readonly kind: "service-file"; readonly content: Buffer }
  | { readonly kind: "scan"; readonly id: ScanId }
);

/**
 * The result of an FTP upload. "too-late" means that the scanner tried to append to a scan that has already
 * become final.
 */
export type StoreOutcome = "stored" | "too-late" | Refusal;

/**
 * How long a scanner can still rename, extend or delete an uploaded scan after it last touched it, by kind of
 * upload.
 */
const provisionalMs = {
  whole: 3_000,
  /** For a scan such as a TIFF, to which the scanner may still append pages. */
  openEnded: 15_000,
  temporary: 60_000,
  /**
   * The wait for a file whose upload broke off, since the scanner might resume or resend it. The long wait
   * delays nothing, because a truncated scan is never delivered automatically.
   */
  cut: 5 * 60_000,
} as const;

/**
 * Files disappear from the virtual FTP folder after this long. This also clears lock files that a copier left
 * behind.
 */
const entryLifetimeMs = 10 * 60_000;
const maxEntries = 500;
/** The total size limit for one scanner's test and lock files. */
const maxServiceBytes = 128 * 1024;

/** The FTP folder of one scanner. */
export class FtpFolder {
  readonly #scanner: ScannerName;
  readonly #parts: FtpFolderParts;
  /** The files and subfolders of the virtual folder, by absolute path, oldest first. */
  readonly #entries = new Map<string, FtpEntry>();
  /**
   * For each scan that its scanner can still change, the function that cancels the timer that will make the
   * scan final.
   */
  readonly #timers = new Map<ScanId, () => void>();

  constructor(scanner: ScannerName, parts: FtpFolderParts) {
    this.#scanner = scanner;
    this.#parts = parts;
  }

  /**
   * Cancels the timers that make uploaded scans final. Scans that are not final yet become final when the box
   * next starts.
   */
  close(): void {
    for (const cancel of this.#timers.values()) cancel();
    this.#timers.clear();
  }

  find(path: string): FtpEntry | undefined {
    this.#forgetOld();
    return this.#entries.get(path);
  }

  /** Lists the files and subfolders directly inside a folder, with their names. */
  list(folder: string): readonly (readonly [name: string, entry: FtpEntry])[] {
    this.#forgetOld();
    return [...this.#entries].flatMap(([path, entry]) =>
      posix.dirname(path) === folder ? [[posix.basename(path), entry] as const] : [],
    );
  }

  makeFolder(path: string): void {
    if (path !== "/" && !this.find(path))
      this.#set(path, { kind: "folder", at: this.#parts.clock.now(), bytes: 0 });
  }

  /** Removes a folder and its test and lock files, but not its scans. */
  removeFolder(path: string): void {
    for (const [each, { kind }] of this.#entries)
      if (kind !== "scan" && `${each}/`.startsWith(`${path}/`)) this.#entries.delete(each);
  }

  /**
   * Deletes a file from the FTP folder. If the file is a scan, the stored scan is discarded too, but only
   * while it is provisional (the short time in which the scanner can still change it). After that, the scan's
   * owner keeps it.
   */
  async removeFile(path: string): Promise<void> {
    const entry = this.find(path);
    if (entry === undefined || entry.kind === "folder") return;
    this.#entries.delete(path);
    if (entry.kind === "scan") await this.#discard(entry.id);
  }

  async rename(from: string, to: string): Promise<StoreOutcome> {
    const entry = this.find(from);
    if (entry === undefined || from === to) return "stored";
    // A small file that was taken for a copier's test or lock file is stored again, because its new name
    // might show that it is a scan.
    const outcome = entry.kind === "service-file" ? await this.store(to, [entry.content], false) : "stored";
    if (outcome !== "stored") return outcome;
    this.#entries.delete(from);
    if (entry.kind === "folder") this.#moveFolder(from, to, entry);
    if (entry.kind !== "scan") return outcome;
    this.#set(to, entry);
    await this.#parts.scans.rename(entry.id, scanNameOf(to));
    this.#confirmLater(entry.id, to);
    return outcome;
  }

  /**
   * Stores an uploaded file, or appends to it if `isAppended`. If reading `data` throws and the file is a
   * scan, the part received so far is kept. For any other file the error is rethrown.
   */
  async store(
    path: string,
    data: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    isAppended: boolean,
  ): Promise<StoreOutcome> {
    const before = this.find(path);
    const earlier = before?.kind === "scan" ? this.#parts.scans.provisional(before.id) : undefined;
    if (isAppended && before?.kind === "scan")
      return earlier ? this.#extend(path, earlier, data) : "too-late";
    const start = isAppended && before?.kind === "service-file" ? [before.content] : [];
    const stored = await this.#storeNew(path, concatenate(start, data));
    if (stored === undefined) return "stored";
    if (isRefusal(stored)) return stored;
    // Replace an earlier scan only if it was truncated, because copiers reuse names for different scans.
    if (earlier?.isCut && likelyOwnerOf(earlier) === likelyOwnerOf(stored)) await this.#discard(earlier.id);
    return "stored";
  }

  /** Appends by storing both parts as a new scan, because an encrypted document cannot grow. */
  async #extend(
    path: string,
    earlier: Scan,
    data: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  ): Promise<StoreOutcome> {
    const { scans } = this.#parts;
    const { owner, isMakerUnknown, doubt, near, claimants } = earlier;
    this.#cancelTimer(earlier.id);
    try {
      const extended = await this.#takeScan(path, concatenate(scans.read(earlier.id), data), {
        verdict: defined({ owner, isMakerUnknown, doubt, near, claimants }),
      });
      if (isRefusal(extended)) return extended;
      await this.#discard(earlier.id);
      return "stored";
    } finally {
      this.#confirmLater(earlier.id, path);
    }
  }

  /**
   * Stores a new file, using its first bytes to tell a scan from a test or lock file. Returns undefined if it
   * is not a scan.
   */
  async #storeNew(path: string, data: AsyncGenerator<Uint8Array>): Promise<Scan | Refusal | undefined> {
    const { clock, log } = this.#parts;
    const clues = { arrivedAt: clock.now(), to: addressesInPath(path), isToPeople: true };
    let content: Buffer = Buffer.alloc(0);
    for (let next = await data.next(); !next.done; next = await data.next()) {
      content = Buffer.concat([content, next.value]);
      if (content.length > maxServiceFileBytes || startsLikeScan(content))
        return this.#takeScan(path, concatenate([content], data), { clues });
    }
    if (isSmallScan(path, content)) return this.#takeScan(path, concatenate([content], []), { clues });
    log.info("a scanner's test or lock file is not kept", { scanner: this.#scanner, bytes: content.length });
    this.#set(path, { kind: "service-file", at: clock.now(), bytes: content.length, content });
    return undefined;
  }

  async #takeScan(
    path: string,
    document: AsyncIterable<Uint8Array>,
    whose: Pick<IncomingScan, "clues" | "verdict">,
  ): Promise<Scan | Refusal> {
    const { scans, clock } = this.#parts;
    const name = scanNameOf(path);
    const scan = await scans.take({
      scanner: this.#scanner,
      name,
      document,
      isProvisional: true,
      ...whose,
    });
    if (isRefusal(scan)) return scan;
    this.#set(path, { kind: "scan", at: clock.now(), bytes: scan.bytes, id: scan.id });
    this.#confirmLater(scan.id, path);
    return scan;
  }

  #confirmLater(id: ScanId, path: string): void {
    const { scans, clock } = this.#parts;
    this.#cancelTimer(id);
    const scan = scans.provisional(id);
    if (!scan) return;
    const kind = scan.isCut
      ? "cut"
      : isTemporaryName(path)
        ? "temporary"
        : hasEndMark(scan.format)
          ? "whole"
          : "openEnded";
    const confirm = (): void => {
      this.#timers.delete(id);
      void scans.confirm(id);
    };
    this.#timers.set(id, clock.after(provisionalMs[kind], confirm));
  }

  #cancelTimer(id: ScanId): void {
    this.#timers.get(id)?.();
    this.#timers.delete(id);
  }

  async #discard(id: ScanId): Promise<void> {
    this.#cancelTimer(id);
    await this.#parts.scans.discard(id);
  }

  #moveFolder(from: string, to: string, folder: FtpEntry): void {
    for (const [path, entry] of [...this.#entries]) {
      if (!path.startsWith(`${from}/`)) continue;
      this.#entries.delete(path);
      this.#entries.set(`${to}${path.slice(from.length)}`, entry);
    }
    this.#set(to, folder);
  }

  #set(path: string, entry: FtpEntry): void {
    this.#entries.delete(path);
    this.#entries.set(path, entry);
    this.#forgetOld();
  }

  /** Removes old and excess files from the virtual folder's listing. The stored scans are not affected. */
  #forgetOld(): void {
    const oldest = this.#parts.clock.now() - entryLifetimeMs;
    let count = 0;
    let serviceBytes = 0;
    for (const [path, { kind, at, bytes }] of [...this.#entries].toReversed()) {
      if (kind === "service-file") serviceBytes += bytes;
      const isTooMuch = ++count > maxEntries || (kind === "service-file" && serviceBytes > maxServiceBytes);
      if (isTooMuch || at < oldest) this.#entries.delete(path);
    }
  }
}

async function* concatenate(
  ...parts: readonly (AsyncIterable<Uint8Array> | Iterable<Uint8Array>)[]
): AsyncGenerator<Uint8Array> {
  for (const part of parts) yield* part;
}
