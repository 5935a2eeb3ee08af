// Scans of this box: taken in, given to their owners, counted, and kept sealed until they are delivered, fetched or too old.
import type { Accounting } from "../../accounting.ts";
import { defined } from "../../domain/defined.ts";
import type { DocumentFacts, DocumentFormat } from "../../domain/document.ts";
import type { ScanId, ScannerName, TerminalName, UserId } from "../../domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "../../domain/refusal.ts";
import { type CutReason, functionOf, type Scanner, type ScanTarget } from "../../domain/scan.ts";
import type { Clock } from "../../runtime/clock.ts";
import type { Log } from "../../runtime/log.ts";
import { every, type ScheduledTask } from "../../runtime/schedule.ts";
import { fileName } from "../../runtime/outgoing/smb-client.ts";
import { ScanDeliveries, type ScanDeliveriesParts } from "./scan-deliveries.ts";
import { type ReceivedScan, receiveScan } from "./scan-receiving.ts";
import type { Scan, ScanStore } from "./scan-store.ts";
import { scannersOf, targetAt, targetsAt } from "./scanners.ts";
import type { TerminalVisits } from "../../terminals/terminal-visits.ts";
import { dayMs, minuteMs } from "../../domain/time-units.ts";

export interface ScansParts extends Omit<ScanDeliveriesParts, "accounting"> {
  readonly store: ScanStore;
  readonly accounting: Pick<Accounting, "query">;
  readonly visits: Pick<TerminalVisits, "lately" | "follow">;
  /** Looks into a document, for the number of its pages. */
  readonly inspect: (
    format: DocumentFormat,
    open: () => AsyncIterable<Uint8Array>,
    bytes: number,
    signal: AbortSignal,
  ) => Promise<DocumentFacts | Refusal>;
  readonly keepDays: () => number;
  /** The place's time zone, for names of files. */
  readonly zone: string;
  readonly clock: Clock;
  readonly log: Log;
}

/** A document on its way in. */
export interface IncomingScan {
  readonly scanner: ScannerName;
  /** Absent: made of the time. */
  readonly name?: string | undefined;
  readonly document: AsyncIterable<Uint8Array>;
  /** Known where the scan was started at a terminal; else the user who is signed in there. */
  readonly owner?: UserId;
  readonly to?: ScanTarget;
  /** Recipient of an Internet fax. */
  readonly faxTo?: string;
  /** Waits for `confirm` or `discard`. */
  readonly isHeld?: true;
  /** Its scanner may still rename, extend or delete it. It is on its owner's page, and neither booked nor delivered before `confirm`. */
  readonly isProvisional?: true;
  /** Users who were beside the scanner when it began to send. Default: those who are now. */
  readonly near?: readonly UserId[];
  /** Pages that were counted by the end of the document, and why it broke off, if it did. */
  readonly told?: () => { readonly pages: number; readonly cutReason: CutReason | undefined };
}

/** A scanner sends some seconds after its user has pressed the button, and perhaps gone. */
const lateMs = minuteMs;
/** Time after a scan in which a user who signs in beside its scanner may say that it is theirs. */
const claimMs = 10 * minuteMs;
/** Scans on their way to a server that is gone for good. */
const mostWaitingDays = 90;
const countMs = minuteMs;
/** Time for an undo, as long as its notice is shown. */
const undoMs = 10_000;

/** Service for the scans of this box: takes them in, finds their owners, has them delivered, and deletes old ones. */
export class Scans {
  readonly #parts: ScansParts;
  readonly #deliveries: ScanDeliveries;
  readonly #upkeep: ScheduledTask;
  readonly #unfollow: () => void;
  readonly #followers = new Set<() => void>();
  /** A restart confirms them. */
  readonly #provisional = new Set<ScanId>();
  readonly #closing = new AbortController();
  readonly #resumed: Promise<void>;

  constructor(parts: ScansParts) {
    this.#parts = parts;
    this.#deliveries = new ScanDeliveries(parts);
    this.#upkeep = every(10 * minuteMs, "old scans", () => this.#forgetOld(), parts);
    this.#unfollow = parts.visits.follow((terminal, user) => void this.#near(terminal, user));
    void this.#upkeep.runNow();
    this.#resumed = this.#resume();
  }

  async close(): Promise<void> {
    this.#unfollow();
    this.#closing.abort();
    await Promise.all([this.#resumed, this.#upkeep.stop(), this.#deliveries.close()]);
  }

  scanner(name: string): Scanner | undefined {
    return scannersOf(this.#parts.accounting).find((each) => each.name === name);
  }

  /** Users who can have made what a scanner sends now: those signed in beside it in the last minute. */
  usersAt(scanner: ScannerName): readonly UserId[] {
    const terminal = this.scanner(scanner)?.terminal;
    return terminal === undefined ? [] : this.#parts.visits.lately(terminal, lateMs);
  }

  /** Durable when it resolves; pages are counted and the scan is delivered afterwards. */
  async take({
    scanner,
    name,
    document,
    owner,
    faxTo,
    isHeld,
    told,
    ...incoming
  }: IncomingScan): Promise<Scan | Refusal> {
    const { store } = this.#parts;
    const near = owner === undefined ? (incoming.near ?? this.usersAt(scanner)) : [];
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
    const { format, isWhole } = received;
    const { pages, cutReason } = told?.() ?? {
      pages: undefined,
      cutReason: isWhole ? undefined : ("transfer" as const),
    };
    // A scan that two people could have made is given to neither.
    const theirs = owner ?? (near.length === 1 ? near[0] : undefined);
    const about = { scanner, name: this.#nameOf(name, format), near, ...cutFields(cutReason) };
    const to = faxTo === undefined ? incoming.to : ("fax" as const);
    const scan = await arriving
      .end(format, {
        ...about,
        ...defined({ pages, owner: theirs, to, faxTo, isHeld, isFromTerminal: isHeld }),
      })
      .catch(async (error: unknown) => {
        await arriving.abort();
        throw error;
      });
    if (incoming.isProvisional) this.#provisional.add(scan.id);
    else if (!isHeld) void this.#settle(scan);
    return scan;
  }

  /** Says whether a document of `totalBytes` can be kept, of which `moreBytes` have not been written yet. */
  async hasRoom(totalBytes: number, moreBytes: number): Promise<boolean> {
    return (await this.#parts.store.refuses(totalBytes, moreBytes)) === undefined;
  }

  /** The scan, as long as its scanner may change it. */
  provisional(id: ScanId): Scan | undefined {
    return this.#provisional.has(id) ? this.#parts.store.get(id) : undefined;
  }

  /** Lets a held or provisional scan go to its destination, and be booked. */
  async confirm(id: ScanId): Promise<void> {
    const scan = this.#parts.store.get(id);
    if ((this.#provisional.delete(id) || scan?.isHeld) && scan) await this.#settle(scan);
  }

  /** Destroys a held or provisional scan: nothing of it is booked. */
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

  /** Lists the unclaimed scans that may be this user's. */
  claimable(user: UserId): readonly Scan[] {
    return this.#parts.store
      .list()
      .filter(({ owner, near = [] }) => owner === undefined && near.includes(user));
  }

  all(): readonly Scan[] {
    return this.#parts.store.list();
  }

  /** Destinations that the user may choose; `scanner`: for scans from there. */
  targets(user: UserId, scanner?: ScannerName): readonly ScanTarget[] {
    return targetsAt(this.#parts.accounting, user, scanner);
  }

  /** Gives an unclaimed scan to a user. */
  async assign(id: ScanId, user: UserId): Promise<Scan | Refusal> {
    const scan = this.#parts.store.get(id);
    if (!scan || scan.owner !== undefined) return unknownScan(id);
    const owned = await this.#parts.store.change(id, { owner: user });
    if (owned && !this.#provisional.has(id)) await this.#plan(owned);
    this.#tell();
    return this.#parts.store.get(id) ?? unknownScan(id);
  }

  /** Sends a scan to another destination, or once more. */
  async send(id: ScanId, to: ScanTarget): Promise<Scan | Refusal> {
    const { store, clock } = this.#parts;
    const scan = store.get(id);
    if (!scan?.owner || scan.arrived) return unknownScan(id);
    if (!this.targets(scan.owner, scan.scanner).includes(to))
      return refuse("right-missing", { function: functionOf[to], name: scan.scanner });
    if (this.#provisional.has(id)) await this.#confirmForOwner(id);
    const sent = await store.change(id, {
      to,
      problem: undefined,
      tries: 0,
      nextAt: to === "portal" ? undefined : clock.now(),
    });
    this.#tell();
    this.#deliveries.soon();
    return sent ?? unknownScan(id);
  }

  /** Deletes a scan a moment later: until then `keep` has it back. */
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
    this.#tell();
  }

  read(id: ScanId): AsyncIterable<Uint8Array> {
    return this.#parts.store.read(id);
  }

  get trial(): ScanDeliveries["trial"] {
    return (...asked) => this.#deliveries.trial(...asked);
  }

  follow(changed: () => void): () => void {
    this.#followers.add(changed);
    return () => this.#followers.delete(changed);
  }

  /** Has a provisional scan counted before its owner sends or deletes it, without a delivery to the usual destination. */
  async #confirmForOwner(id: ScanId): Promise<void> {
    await this.#parts.store.change(id, { to: "portal" });
    await this.confirm(id);
  }

  #tell(): void {
    for (const changed of this.#followers) changed();
  }

  /** Takes up the scans that the last run left halfway, oldest first. Held ones go on: a restart has ended their owners' visits. */
  async #resume(): Promise<void> {
    for (const scan of this.#parts.store.list().toReversed()) {
      if (this.#closing.signal.aborted) return;
      if (!scan.arrived && (scan.isHeld || scan.pages === undefined || isUnplanned(scan)))
        await this.#settle(scan);
    }
  }

  /** Counts the pages and plans the delivery. What fails or is cut short here is done again at the next start. */
  async #settle(scan: Scan): Promise<void> {
    try {
      const found = scan.pages === undefined ? await this.#count(scan) : {};
      if (this.#closing.signal.aborted) return;
      const counted = await this.#parts.store.change(scan.id, { ...found, isHeld: undefined });
      if (counted && isUnplanned(counted)) await this.#plan(counted);
      this.#tell();
    } catch (error) {
      this.#parts.log.error("a scan was not looked at", { error, scan: scan.id });
    }
  }

  /** A file that came in part has no pages, and costs nothing: its scanner sends it again, or its owner scans again. */
  async #count({
    id,
    format,
    bytes,
    cutReason,
    faxTo,
  }: Scan): Promise<Pick<Scan, "pages" | "isCut" | "cutReason">> {
    if (format === "application/octet-stream" || cutReason === "transfer") return {};
    const { inspect, store, clock } = this.#parts;
    const signal = AbortSignal.any([clock.timeout(countMs), this.#closing.signal]);
    const facts = await inspect(format, () => store.read(id), bytes, signal).catch(() => undefined);
    if (facts === undefined) return {};
    if (!isRefusal(facts)) return { pages: facts.pages.length };
    // A TIFF has no mark at its end: only reading it shows that a part is missing.
    return format === "image/tiff" && facts.refused === "document-damaged" && faxTo === undefined
      ? cutFields("transfer")
      : {};
  }

  /** Chooses the destination. What broke off goes nowhere by itself. */
  async #plan({ id, owner, scanner, to: wanted, isCut }: Scan): Promise<void> {
    const { accounting, store, clock } = this.#parts;
    const to = wanted ?? (owner && targetAt(accounting, owner, scanner));
    if (!to) await store.change(id, { to: "portal", problem: "right-missing" });
    else await store.change(id, { to, ...(to === "portal" || isCut ? {} : { nextAt: clock.now() }) });
    this.#deliveries.soon();
  }

  /** Handles a sign-in beside a scanner: the scanner's last unclaimed scans may be that user's. */
  async #near(terminal: TerminalName, user: UserId): Promise<void> {
    const { accounting, store, clock, log } = this.#parts;
    const here = scannersOf(accounting).filter((each) => each.terminal === terminal);
    for (const { id, scanner, owner, at, near = [] } of store.list()) {
      if (
        owner !== undefined ||
        clock.now() - at > claimMs ||
        near.includes(user) ||
        !here.some(({ name }) => name === scanner)
      )
        continue;
      await store
        .change(id, { near: [...near, user] })
        .catch((error: unknown) => log.warn("a scan's record was not written", { error }));
    }
  }

  async #forgetOld(): Promise<void> {
    const { accounting, store, clock, keepDays } = this.#parts;
    for (const { id, at, owner, arrived, nextAt, leavingSince } of store.list()) {
      const days = nextAt !== undefined && !arrived ? Math.max(mostWaitingDays, keepDays()) : keepDays();
      const user = owner && accounting.query({ name: "user", id: owner });
      const isGone = owner !== undefined && (!user || user.erasedAt !== undefined);
      const isLeft = leavingSince !== undefined && clock.now() - leavingSince > undoMs;
      if (isGone) await store.destroy(id);
      else if (isLeft || clock.now() - at > days * dayMs) await this.remove(id);
    }
  }

  #nameOf(given: string | undefined, format: DocumentFormat): string {
    const { clock, zone } = this.#parts;
    const time = new Intl.DateTimeFormat("sv-SE", {
      dateStyle: "short",
      timeStyle: "short",
      timeZone: zone,
    }).format(clock.now());
    const name = fileName(given ?? `Scan ${time.replace(":", ".")}`);
    const ending = endings[format];
    return ending === undefined || /\.[A-Za-z]\w{2,4}$/.test(name) ? name : `${name}.${ending}`;
  }
}

/** Says whether a scan has an owner, and neither a destination with a time nor a reason to stay. */
const isUnplanned = ({ owner, to, isCut, nextAt, problem, arrived }: Scan): boolean =>
  owner !== undefined &&
  !arrived &&
  (to === undefined || (to !== "portal" && !isCut && nextAt === undefined && problem === undefined));

const cutFields = (cutReason: CutReason | undefined): Pick<Scan, "isCut" | "cutReason"> =>
  cutReason ? { isCut: true, cutReason } : {};

/** Builds the refusal for a scan that does not exist. */
export const unknownScan = (name: string): Refusal => refuse("no-such-thing", { kind: "scan", name });

const endings: Readonly<Partial<Record<DocumentFormat, string>>> = {
  "application/pdf": "pdf",
  "image/jpeg": "jpg",
  "image/png": "png",
  "image/tiff": "tif",
};
