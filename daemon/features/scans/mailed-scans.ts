// Turns a scanner's mails into scans. The mails of a split scan wait in the store until all have come.
import { createHash, hash } from "node:crypto";
import { buffer } from "node:stream/consumers";
import type { Accounting } from "#accounting.ts";
import { ErasedPeople } from "#books/personal-data/erased-people.ts";
import type { Core } from "#core.ts";
import type { ScanId, ScannerName, UserId } from "#domain/ids.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import { sumBy } from "#domain/sum.ts";
import { minuteMs } from "#domain/time-units.ts";
import type { ReceivedDocument } from "#runtime/mail/received/mail-documents.ts";
import { splitHeaders } from "#runtime/mail/received/mime-parts.ts";
import { parseReceivedMail, type ReceivedMail } from "#runtime/mail/received/received-mail.ts";
import type { MailOutcome } from "#runtime/mail/received/smtp-listener.ts";
import type { MailSplit } from "#runtime/mail/received/split-mails.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import { createSerialQueue } from "#runtime/serial-queue.ts";
import { joinScanVerdicts } from "./rules/scan-owner.ts";
import type { ScanClues, ScanEvidenceLog } from "./scan-evidence.ts";
import { edgesOf } from "./scan-receiving.ts";
import type { Scan, ScanStore } from "./scan-store.ts";
import { isUserGone } from "./scanners.ts";
import type { IncomingScan, Scans } from "./scans.ts";
import {
  findPartSet,
  firstArrivalOf,
  groupParts,
  isComplete,
  isOverdue,
  isWellNumbered,
  leadingParts,
  maxScanParts,
  maxSplitScanBytes,
  maxSplitScans,
  type PartSet,
} from "./split-scans.ts";

interface MailedScansParts extends Pick<Core, "clock" | "log"> {
  readonly accounting: Pick<Accounting, "query">;
  readonly store: ScanStore;
  readonly scans: Pick<Scans, "take" | "confirm" | "discard">;
  readonly evidence: Pick<ScanEvidenceLog, "judge">;
  /** Makes one PDF of the pages of several files, or throws. */
  readonly join: (files: readonly Uint8Array[], signal: AbortSignal) => Promise<Uint8Array>;
}

export interface ScannerMail {
  readonly scanner: ScannerName;
  readonly raw: Buffer;
  readonly mail: ReceivedMail;
  readonly clues: ScanClues;
}

type ScanFile = Pick<ReceivedDocument, "title" | "content">;
type MailedScan = Pick<IncomingScan, "scanner" | "verdict" | "partMarks" | "readSummary"> &
  Pick<ScannerMail, "clues">;

/** The scanner waits for its answer meanwhile. */
const joinTimeoutMs = 50_000;

export class MailedScans {
  readonly #parts: MailedScansParts;
  readonly #upkeep: ScheduledTask;
  readonly #startedAt: number;
  readonly #enqueue = createSerialQueue();

  constructor(parts: MailedScansParts) {
    this.#parts = parts;
    this.#startedAt = parts.clock.monotonic();
    this.#upkeep = runEvery(minuteMs, "split scans", () => this.#enqueue(() => this.#finishDue()), parts);
    void this.#upkeep.runNow();
  }

  async close(): Promise<void> {
    await this.#upkeep.stop();
  }

  /** Resolves once the mail's content is on disk. */
  async take(sent: ScannerMail): Promise<MailOutcome> {
    const { scanner, mail, clues } = sent;
    const { split, documents, unread } = mail;
    if (documents.length === 0 && unread.length > 0) return "unreadable";
    if (!split) return this.#storeFiles(documents, { scanner, clues });
    if (!isWellNumbered(split)) return "unreadable";
    if ((split.total ?? split.number) > maxScanParts) return "too-large";
    return this.#enqueue(() => this.#takePart(sent, split));
  }

  /** Lists a person's parts that wait for the rest, without the mails' addresses. */
  partsOf(owner: UserId): readonly Scan[] {
    return this.#parts.store
      .listParts()
      .flatMap(({ part, ...scan }) => (part.verdict.owner === owner ? { ...scan, owner } : []));
  }

  async #takePart(sent: ScannerMail, { label, ...split }: MailSplit): Promise<MailOutcome> {
    const { store, evidence } = this.#parts;
    const { scanner, raw, mail, clues } = sent;
    const key = hash("sha256", JSON.stringify([scanner, split.by, label, clues.from, clues.to]), "base64url");
    const content = split.by === "bytes" ? bodyOf(raw) : raw;
    const files = split.by === "bytes" ? [] : mail.documents;
    const digest = createHash("sha256").update(`${key} ${split.number} `);
    for (const each of files.length > 0 ? files : [{ content }]) digest.update(each.content);
    const mark = digest.digest("base64url");
    if (this.#isJoined(mark) || store.listParts().some(({ part }) => part.mark === mark)) return "done";

    const [file] = files;
    const verdict = evidence.judge(scanner, {
      ...clues,
      edges: file && edgesOf(file.content),
    });
    const part = { ...split, key, mark, verdict, clues };
    const sets = groupParts(store.listParts().filter((each) => each.scanner === scanner));
    const earlier = findPartSet(sets, part);
    if (!earlier && sets.length >= maxSplitScans) return "later";
    if (sumBy(earlier ?? [], ({ bytes }) => bytes) + content.length > maxSplitScanBytes) return "too-large";
    const stored = await store.addPart(scanner, { ...part, set: earlier?.[0].part.set ?? mark }, content);
    if (isRefusal(stored)) return outcomeOf(stored);
    const [set] = groupParts([...(earlier ?? []), stored]);
    const outcome = set && isComplete(set) ? await this.#finish(set) : "done";
    // The parts are safe, and are joined once there is room.
    return outcome === "later" ? "done" : outcome;
  }

  #isJoined(mark: string): boolean {
    return this.#parts.store.list().some(({ partMarks }) => partMarks?.includes(mark));
  }

  async #finishDue(): Promise<void> {
    const { store, clock, accounting, log } = this.#parts;
    for (const set of groupParts(store.listParts())) {
      const isLate = isOverdue(set, clock.now(), clock.monotonic() - this.#startedAt);
      const { mark, verdict } = set[0].part;
      if (this.#isJoined(mark) || isUserGone(accounting, verdict.owner)) await this.#destroy(set);
      else if (isLate || isComplete(set)) {
        await this.#finish(set).catch((error: unknown) =>
          log.error("a split scan was not joined", { error }),
        );
        if (isLate) await this.#destroy(set);
      }
    }
  }

  /** Makes a scan of the parts that have come. */
  async #finish(set: PartSet): Promise<MailOutcome> {
    const [{ scanner, part }] = set;
    const isByBytes = part.by === "bytes";
    const joined = await (isByBytes ? this.#joinBytes(set) : this.#joinPages(set));
    // An erasure does not reach the file names inside waiting mails.
    const erased = new ErasedPeople(this.#parts.accounting.query({ name: "erasures" }));
    const files = joined.map(({ title, content }) => ({
      title: erased.cutOutOf(title, firstArrivalOf(set), "typed"),
      content,
    }));
    const verdicts = set.map((each) => each.part.verdict);
    const about: MailedScan = {
      scanner,
      clues: { ...part.clues, arrivedAt: firstArrivalOf(set) },
      partMarks: set.map((each) => each.part.mark),
      ...(isByBytes ? {} : { verdict: joinScanVerdicts(verdicts, part.number === 1) }),
      ...(isComplete(set) ? {} : { readSummary: () => ({ cutReason: isByBytes ? "transfer" : "scanner" }) }),
    };
    const outcome = files.length === 0 ? "unreadable" : await this.#storeFiles(files, about);
    if (outcome === "unreadable") this.#parts.log.warn("the parts of a scan hold no file", { scanner });
    if (outcome !== "later") await this.#destroy(set);
    return outcome;
  }

  async #joinBytes(set: PartSet): Promise<readonly ScanFile[]> {
    const pieces: Uint8Array[] = [];
    for (const { id } of leadingParts(set)) pieces.push(await buffer(this.#parts.store.read(id)));
    return (await parseReceivedMail(Buffer.concat(pieces)))?.documents ?? [];
  }

  /** Files that cannot be joined, such as encrypted ones, stay scans of their own. */
  async #joinPages(set: PartSet): Promise<readonly ScanFile[]> {
    const { store, join, clock, log } = this.#parts;
    const files: ScanFile[] = [];
    for (const { id } of set)
      files.push(...((await parseReceivedMail(await buffer(store.read(id))))?.documents ?? []));
    const [first, second] = files;
    if (!first || !second) return files;
    try {
      const content = await join(
        files.map((file) => file.content),
        clock.timeout(joinTimeoutMs),
      );
      return [{ title: first.title.replace(/\.(tiff?|jpe?g)$/i, ".pdf"), content }];
    } catch (error) {
      log.warn("the files of a split scan stay apart", { error });
      return files;
    }
  }

  /** Stores all files for all their recipients or nothing, so that a retry creates no duplicates. */
  async #storeFiles(
    files: readonly ScanFile[],
    { partMarks, clues, ...about }: MailedScan,
  ): Promise<MailOutcome> {
    const { scans, evidence, log } = this.#parts;
    const copies = files.flatMap((file) => {
      const verdict =
        about.verdict ?? evidence.judge(about.scanner, { ...clues, edges: edgesOf(file.content) });
      const free = (verdict.copyFor ?? []).map((owner) => ({
        file,
        verdict: { owner },
        isBooked: true as const,
      }));
      return [{ file, verdict }, ...free];
    });
    const stored: ScanId[] = [];
    try {
      for (const [index, { file, ...whose }] of copies.entries()) {
        const scan = await scans.take({
          ...about,
          ...whose,
          name: file.title || undefined,
          document: [file.content],
          isProvisional: true,
          // After a crash the parts are needed until the last file is stored.
          partMarks: index === copies.length - 1 ? partMarks : undefined,
        });
        if (!isRefusal(scan)) stored.push(scan.id);
        else if (scan.refused !== "document-empty") {
          log.warn("a mailed scan was not taken", { scanner: about.scanner, refused: scan.refused });
          return outcomeOf(scan);
        }
      }
      for (const id of stored.splice(0)) void scans.confirm(id);
      return "done";
    } finally {
      for (const id of stored) await scans.discard(id);
    }
  }

  async #destroy(set: PartSet): Promise<void> {
    for (const { id } of set) await this.#parts.store.destroy(id);
  }
}

/** What follows the empty line after a mail's header. */
function bodyOf(raw: Buffer): Buffer {
  const body = splitHeaders(raw)?.body ?? raw;
  return body.subarray(/^\r?\n\r?\n/.exec(body.toString("latin1", 0, 4))?.[0].length);
}

const outcomeOf = ({ refused }: Refusal): MailOutcome =>
  refused === "document-too-large" ? "too-large" : "later";
