// Manages this box's scans: receives them, assigns owners, counts pages, and keeps them encrypted until they
// are delivered, downloaded or expire.

import { defined } from "#domain/defined.ts";
import type { ScanId, ScannerName, UserId } from "#domain/ids.ts";
import type { DocumentFacts, DocumentFormat } from "#domain/jobs/document.ts";
import { type CutReason, rightByScanTarget, type ScanTarget } from "#domain/jobs/scans/scan.ts";
import { maxScanRecipients } from "#domain/jobs/scans/scan-preferences.ts";
import { refuseIfScanWithheld } from "#domain/people/suspension.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { dayMs, minuteMs } from "#domain/time-units.ts";
import { toSafeFileName } from "#runtime/outgoing/smb-client.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import { ScanDeliveries, type ScanDeliveriesParts } from "./destinations/scan-deliveries.ts";
import { RecognitionQueue, type RecognitionQueueParts } from "./recognition-queue.ts";
import type { ScanVerdict } from "./rules/scan-owner.ts";
import type { ScanClues, ScanEvidenceLog } from "./scan-evidence.ts";
import { ScanExpiry, type ScanExpiryParts } from "./scan-expiry.ts";
import { type ReceivedScan, receiveScan } from "./scan-receiving.ts";
import type { Scan } from "./scan-store.ts";
import { allowedScanTargets, defaultScanTarget, isUserGone, listUsersAt, mayMailScan } from "./scanners.ts";

export interface ScansParts
  extends Omit<ScanDeliveriesParts, keyof ScanExpiryParts>,
    Omit<RecognitionQueueParts, keyof ScanExpiryParts>,
    ScanExpiryParts {
  readonly evidence: Pick<ScanEvidenceLog, "judge" | "forgetOld">;
  /** Inspects a document to count its pages. */
  readonly inspect: (
    format: DocumentFormat,
    open: () => AsyncIterable<Uint8Array>,
    bytes: number,
    signal: AbortSignal,
  ) => Promise<DocumentFacts | Refusal>;
  /** The site's time zone, used in file names. */
  readonly zone: string;
}

/** A scan that is about to be received. */
export interface IncomingScan {
  readonly scanner: ScannerName;
  /** The file name. Defaults to one made from the current time. */
  readonly name?: string | undefined;
  readonly document: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
  /** Who started the scan at a terminal. */
  readonly owner?: UserId;
  readonly clues?: ScanClues;
  /** Given if the scan, or its beginning, has been judged already. */
  readonly verdict?: ScanVerdict;
  /** Set on a further recipient's copy, which is not charged. */
  readonly isBooked?: true;
  readonly partMarks?: Scan["partMarks"];
  readonly to?: ScanTarget;
  /** Recipient of an Internet fax. */
  readonly faxTo?: string;
  /**
   * If set, the scan is neither delivered nor charged until `confirm` is called; `discard` destroys it
   * instead.
   */
  readonly isHeld?: true;
  /**
   * If set, the scan is provisional: the scanner is still allowed to rename, extend or delete it. Its owner
   * can see it, but it is not charged or delivered until `confirm` is called.
   */
  readonly isProvisional?: true;
  /** Called after the document ends. Returns its page count and, if it was cut off, the reason. */
  readonly readSummary?: () => { readonly pages?: number; readonly cutReason: CutReason | undefined };
}

const countTimeoutMs = minuteMs;
/** How long a deletion can be undone, matching how long its notice is shown. */
const undoMs = 10_000;

/**
 * Service for the scans of this box: takes them in, finds their owners, has them delivered, and deletes old
 * ones.
 */
export class Scans {
  readonly #parts: ScansParts;
  readonly #deliveries: ScanDeliveries;
  readonly #recognition: RecognitionQueue;
  readonly #expiry: ScanExpiry;
  readonly #upkeep: ScheduledTask;
  readonly #followers = new Set<() => void>();
  /**
   * The scans that their scanner can still rename, extend or delete. This set is not saved, so a restart
   * makes them final.
   */
  readonly #provisional = new Set<ScanId>();
  readonly #closing = new AbortController();
  readonly #resumed: Promise<void>;

  constructor(parts: ScansParts) {
    this.#parts = parts;
    this.#deliveries = new ScanDeliveries(parts);
    this.#recognition = new RecognitionQueue(parts, () => this.#deliveries.soon());
    this.#expiry = new ScanExpiry(parts);
    this.#upkeep = runEvery(minuteMs, "old scans", () => this.#sweep(), parts);
    void this.#upkeep.runNow();
    this.#resumed = this.#resume();
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.all([
      this.#resumed,
      this.#upkeep.stop(),
      this.#recognition.close(),
      this.#deliveries.close(),
    ]);
    await this.#countAges(true);
  }

  /** Receives a scan and resolves once it is on disk. Counting and delivery follow in the background. */
  async take({
    scanner,
    name,
    document,
    owner,
    faxTo,
    isHeld,
    readSummary,
    ...incoming
  }: IncomingScan): Promise<Scan | Refusal> {
    const { store, evidence, clock } = this.#parts;
    const { clues = { arrivedAt: clock.now() }, isBooked, partMarks } = incoming;
    const arriving = await store.begin();
    let received: ReceivedScan | Refusal;
    try {
      received = await receiveScan(document, arriving);
    } catch (error) {
      await arriving.abort();
      throw error;
    }
    if (isRefusal(received)) {
      await arriving.abort();
      return received;
    }
    const { format, isWhole, edges } = received;
    const { pages, cutReason } = readSummary?.() ?? {
      pages: undefined,
      cutReason: isWhole ? undefined : ("transfer" as const),
    };
    const { copyFor: _, ...verdict }: ScanVerdict =
      incoming.verdict ?? (owner ? { owner } : evidence.judge(scanner, { ...clues, edges }));
    const about = { scanner, name: this.#nameOf(name, format), ...verdict, ...cutFields(cutReason) };
    const to = faxTo === undefined ? incoming.to : ("fax" as const);
    const scan = await arriving
      .end(format, {
        ...about,
        ...defined({ pages, to, faxTo, isBooked, partMarks, isHeld, isFromTerminal: isHeld }),
      })
      .catch(async (error: unknown) => {
        await arriving.abort();
        throw error;
      });
    if (incoming.isProvisional) this.#provisional.add(scan.id);
    else if (!isHeld) void this.#countAndPlan(scan);
    return scan;
  }

  /** Says whether there is room for a document of `totalBytes`, of which `moreBytes` are not written yet. */
  async hasRoom(totalBytes: number, moreBytes: number): Promise<boolean> {
    return (await this.#parts.store.refuses(totalBytes, moreBytes)) === undefined;
  }

  /**
   * Returns a scan only if it is still provisional, which means that its scanner can still rename, extend or
   * delete it.
   */
  provisional(id: ScanId): Scan | undefined {
    return this.#provisional.has(id) ? this.#parts.store.get(id) : undefined;
  }

  /**
   * Makes a scan final, so that it is delivered and charged. Applies to a scan that was waiting for
   * confirmation or that its scanner could still change.
   */
  async confirm(id: ScanId): Promise<void> {
    const scan = this.#parts.store.get(id);
    if ((this.#provisional.delete(id) || scan?.isHeld) && scan) await this.#countAndPlan(scan);
  }

  /**
   * Destroys a scan that is not final yet, without charging it. Applies to a scan that waits for confirmation
   * or that its scanner can still change.
   */
  async discard(id: ScanId): Promise<void> {
    if (this.#provisional.delete(id) || this.#parts.store.get(id)?.isHeld)
      await this.#parts.store.destroy(id);
  }

  async rename(id: ScanId, name: string): Promise<void> {
    const scan = this.#parts.store.get(id);
    if (scan && !scan.arrived) await this.#parts.store.change(id, { name: this.#nameOf(name, scan.format) });
  }

  /** A user's own scans, newest first. */
  of(user: UserId): readonly Scan[] {
    return this.#parts.store.list().filter(({ owner, isHeld }) => owner === user && !isHeld);
  }

  /** Lists the scans without an owner that this user may take. */
  claimable(user: UserId): readonly Scan[] {
    return this.#parts.store
      .list()
      .filter(({ owner, claimants = [] }) => owner === undefined && claimants.includes(user));
  }

  /** Says whether a scan of the last day waits for the desk, and this user was at its scanner around then. */
  mayWaitAtDesk(user: UserId): boolean {
    const { store, clock } = this.#parts;
    return store
      .list()
      .some(
        ({ owner, at, near = [], claimants = [] }) =>
          owner === undefined && clock.now() - at < dayMs && near.includes(user) && !claimants.includes(user),
      );
  }

  all(): readonly Scan[] {
    return this.#parts.store.list();
  }

  /**
   * Lists the scan destinations that the user may choose. If `scanner` is given, the access rights of that
   * scanner apply.
   */
  targets(user: UserId, scanner?: ScannerName): readonly ScanTarget[] {
    return allowedScanTargets(this.#parts.accounting, user, scanner);
  }

  /** Gives an unclaimed scan to a user. */
  async assign(id: ScanId, user: UserId): Promise<Scan | Refusal> {
    const scan = this.#parts.store.get(id);
    if (!scan || scan.owner !== undefined) return unknownScan(id);
    const queued = this.#provisional.has(id) ? {} : this.#recognition.plan(scan, user);
    const owned = await this.#parts.store.change(id, {
      owner: user,
      doubt: undefined,
      claimants: undefined,
      told: undefined,
      warnedAge: undefined,
      ...queued,
    });
    if (owned && !this.#provisional.has(id)) await this.#planDelivery(owned);
    this.#notify();
    return this.#parts.store.get(id) ?? unknownScan(id);
  }

  /** Sends a scan again, or to another destination. With `mailTo`, a mail goes there instead of to the owner. */
  async send(id: ScanId, to: ScanTarget, mailTo?: string): Promise<Scan | Refusal> {
    const { accounting, store, clock } = this.#parts;
    const scan = store.get(id);
    if (!scan?.owner || scan.arrived) return unknownScan(id);
    if (!this.targets(scan.owner, scan.scanner).includes(to))
      return refuse("right-missing", { function: rightByScanTarget[to], name: scan.scanner });
    const refusal =
      refuseIfScanWithheld(accounting.query({ name: "user", id: scan.owner }), scan.at, clock.now()) ??
      (mailTo === undefined ? undefined : this.#checkRecipient(scan, to, mailTo));
    if (refusal) return refusal;
    if (this.#provisional.has(id)) await this.#confirmForOwner(id);
    const sent = await store.change(id, {
      ...this.#recognition.plan(store.get(id) ?? scan),
      to,
      mailTo,
      mailToUser: mailTo === undefined ? undefined : listUsersAt(accounting, mailTo, clock.now())[0],
      problem: undefined,
      tries: 0,
      nextAt: to === "portal" ? undefined : clock.now(),
    });
    this.#notify();
    this.#deliveries.soon();
    return sent ?? unknownScan(id);
  }

  /** Deletes a scan after a short delay, during which `keep` can undo that. */
  async removeSoon(id: ScanId): Promise<void> {
    const { store, clock, log } = this.#parts;
    if (this.#provisional.has(id)) await this.#confirmForOwner(id);
    const since = clock.now();
    await store.change(id, { leavingSince: since });
    clock.after(undoMs, () => {
      if (store.get(id)?.leavingSince === since)
        void this.remove(id).catch((error: unknown) =>
          log.error("a scan was not deleted", { error, scan: id }),
        );
    });
  }

  async keep(id: ScanId): Promise<Scan | Refusal> {
    return (await this.#parts.store.change(id, { leavingSince: undefined })) ?? unknownScan(id);
  }

  async remove(id: ScanId): Promise<void> {
    await this.#parts.store.remove(id);
    this.#notify();
  }

  /** Streams a scan for the box's own use, which does not count as fetching it. */
  read(id: ScanId): AsyncIterable<Uint8Array> {
    return this.#parts.store.read(id);
  }

  /** Streams a scan to its owner. It counts as fetched once its last byte has been read. */
  async *download(id: ScanId): AsyncIterable<Uint8Array> {
    const { store, holds, log } = this.#parts;
    yield* store.read(id);
    if (store.get(id)?.fetchedAge !== undefined) return;
    await store
      .change(id, { fetchedAge: holds.of(id) })
      .catch((error: unknown) => log.warn("a scan was not marked as fetched", { error, scan: id }));
    void this.#upkeep.runNow();
  }

  get trial(): ScanDeliveries["trial"] {
    return (...args) => this.#deliveries.trial(...args);
  }

  follow(changed: () => void): () => void {
    this.#followers.add(changed);
    return () => this.#followers.delete(changed);
  }

  /**
   * Confirms a provisional scan (one that the scanner may still change) because its owner is about to send or
   * delete it. The scan is charged, but not delivered to the default destination.
   */
  async #confirmForOwner(id: ScanId): Promise<void> {
    await this.#parts.store.change(id, { to: "portal" });
    await this.confirm(id);
  }

  #checkRecipient(
    { sentTo = [], nextAt, problem }: Scan,
    to: ScanTarget,
    address: string,
  ): Refusal | undefined {
    if (to !== "mail" || !mayMailScan(this.#parts.accounting, address, this.#parts.clock.now()))
      return refuse("scan-not-delivered", { detail: "recipient-denied" });
    // A scan has one destination at a time, and the earlier one must not be dropped unnoticed.
    if (nextAt !== undefined && problem === undefined)
      return refuse("scan-not-delivered", { detail: "scan-under-way" });
    return sentTo.length < maxScanRecipients
      ? undefined
      : refuse("scan-not-delivered", { detail: "recipient-count" });
  }

  #notify(): void {
    this.#recognition.soon();
    for (const changed of this.#followers) changed();
  }

  /**
   * Resumes the scans that were unfinished when the box last stopped, oldest first. Scans that were waiting
   * for their owner to send or discard them are sent, because the restart signed those owners out.
   */
  async #resume(): Promise<void> {
    for (const scan of this.#parts.store.list().toReversed()) {
      if (this.#closing.signal.aborted) return;
      if (!scan.arrived && (scan.isHeld || scan.pages === undefined || isUnplanned(scan)))
        await this.#countAndPlan(scan);
    }
  }

  /**
   * Counts a scan's pages and schedules its delivery. If this fails or is interrupted, it is done again the
   * next time the box starts.
   */
  async #countAndPlan(scan: Scan): Promise<void> {
    try {
      const found = scan.pages === undefined ? await this.#count(scan) : {};
      if (this.#closing.signal.aborted) return;
      const current = this.#parts.store.get(scan.id) ?? scan;
      const counted = await this.#parts.store.change(scan.id, {
        // A late count may have seen the searchable PDF, without the blank pages.
        ...(current.textLayer ? {} : found),
        ...this.#recognition.plan({ ...current, ...found }),
        isHeld: undefined,
      });
      if (counted && isUnplanned(counted)) await this.#planDelivery(counted);
      this.#notify();
    } catch (error) {
      this.#parts.log.error("a scan was not looked at", { error, scan: scan.id });
    }
  }

  /**
   * Counts a scan's pages. A partly transferred file gets no page count and is not charged, since it will be
   * resent or rescanned.
   */
  async #count({
    id,
    format,
    bytes,
    cutReason,
    faxTo,
  }: Scan): Promise<Pick<Scan, "pages" | "isCut" | "cutReason">> {
    if (format === "application/octet-stream" || cutReason === "transfer") return {};
    const { inspect, store, clock } = this.#parts;
    const signal = AbortSignal.any([clock.timeout(countTimeoutMs), this.#closing.signal]);
    const facts = await inspect(format, () => store.read(id), bytes, signal).catch(() => undefined);
    if (facts === undefined) return {};
    if (!isRefusal(facts)) return { pages: facts.pages.length };
    // TIFF has no end marker, so truncation shows only when the file is parsed.
    return format === "image/tiff" && facts.refused === "document-damaged" && faxTo === undefined
      ? cutFields("transfer")
      : {};
  }

  /** Chooses the destination and schedules the delivery. Incomplete scans are not delivered automatically. */
  async #planDelivery(scan: Scan): Promise<void> {
    const { accounting, store, clock } = this.#parts;
    const { id, owner, scanner, isCut } = scan;
    if (owner === undefined) return;
    const to = scan.to ?? defaultScanTarget(accounting, owner, scanner);
    if (!to) await store.change(id, { to: "portal", problem: "right-missing" });
    else await store.change(id, { to, ...(to === "portal" || isCut ? {} : { nextAt: clock.now() }) });
    this.#deliveries.soon();
  }

  async #sweep(): Promise<void> {
    const { accounting, store, clock, evidence } = this.#parts;
    evidence.forgetOld();
    await this.#countAges();
    for (const { id, owner, leavingSince } of store.list()) {
      const joinedTo = owner && accounting.query({ name: "user", id: owner })?.joinedTo;
      if (isUserGone(accounting, owner)) await store.destroy(id);
      else if (leavingSince !== undefined && clock.now() - leavingSince > undoMs) await this.remove(id);
      else if (joinedTo) await store.change(id, { owner: joinedTo, told: undefined, warnedAge: undefined });
    }
    await this.#expiry.sweep();
  }

  #countAges(isEnd = false): Promise<void> {
    const { store, holds } = this.#parts;
    holds.count(store.list().map(({ id, at }) => ({ id, createdAt: at })));
    return holds.keep(isEnd);
  }

  #nameOf(providedName: string | undefined, format: DocumentFormat): string {
    const { clock, zone } = this.#parts;
    const time = new Intl.DateTimeFormat("sv-SE", {
      dateStyle: "short",
      timeStyle: "short",
      timeZone: zone,
    }).format(clock.now());
    // Nothing but the ending may be left of a name, such as after an erasure.
    const name = toSafeFileName(
      (providedName ?? "").replace(/^[^\p{L}\p{N}]*?(?=(\.\w{3,4})?$)/u, `Scan ${time.replace(":", ".")}`),
    );
    const ending = extensionsByFormat[format];
    return ending === undefined || /\.[A-Za-z]\w{2,4}$/.test(name) ? name : `${name}.${ending}`;
  }
}

/** Says whether a scan has an owner but no delivery has been scheduled or ruled out yet. */
const isUnplanned = ({ owner, to, isCut, nextAt, problem, arrived }: Scan): boolean =>
  owner !== undefined &&
  !arrived &&
  (to === undefined || (to !== "portal" && !isCut && nextAt === undefined && problem === undefined));

const cutFields = (cutReason: CutReason | undefined): Pick<Scan, "isCut" | "cutReason"> =>
  cutReason ? { isCut: true, cutReason } : {};

/** Builds the refusal for a scan that does not exist. */
export const unknownScan = (name: string): Refusal => notFound("scan", name);

const extensionsByFormat: Readonly<Partial<Record<DocumentFormat, string>>> = {
  "application/pdf": "pdf",
  "image/jpeg": "jpg",
  "image/png": "png",
  "image/tiff": "tif",
};
