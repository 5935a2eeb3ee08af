// Runs scans that are started at a terminal, one at a time per terminal, and tracks their progress for the
// terminal's screen. A finished scan waits while its owner is shown its page count, size and price, and
// chooses to send or discard it. If the owner leaves without choosing, the scan is sent.
import type { BlockList } from "node:net";
import type { Core } from "#core.ts";
import { defined } from "#domain/defined.ts";
import type { ScanId, ScannerName, TerminalName, UserId } from "#domain/ids.ts";
import type { CutReason, Scanner, ScanTarget } from "#domain/jobs/scans/scan.ts";
import { isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import type { ScanNotices } from "#features/copiers/index.ts";
import type { TerminalSessionLog } from "#terminals/terminal-session-log.ts";
import { EsclScanner } from "./escl/escl-client.ts";
import type { ScanOptions } from "./escl/escl-messages.ts";
import { ScanCutOff } from "./incomplete-scans.ts";
import { streamScanPdf } from "./scan-pdf.ts";
import type { Scan } from "./scan-store.ts";
import type { Scans } from "./scans.ts";

export interface TerminalScansParts extends Pick<Core, "clock" | "log"> {
  readonly scans: Pick<Scans, "take" | "confirm" | "discard" | "hasRoom">;
  readonly visits: Pick<TerminalSessionLog, "now" | "followEnds">;
  readonly closed: (port: number) => BlockList;
  readonly accept: (authority: string, fingerprint: string) => Promise<boolean>;
  /** Keeps the user signed in at the terminal while a scan runs. */
  readonly stay: (terminal: TerminalName) => void;
  readonly notices?: Pick<ScanNotices, "send">;
}

export interface TerminalScan {
  readonly user: UserId;
  readonly scanner: ScannerName;
  readonly to: ScanTarget;
  /** "ready" means that the scan is finished and waiting for its owner to send or discard it. */
  readonly state: "scanning" | "ready" | "done" | "failed";
  readonly pages: number;
  readonly scan?: ScanId;
  readonly bytes?: number;
  readonly cutReason?: CutReason;
  readonly refusal?: Refusal;
}

export interface TerminalScanRequest extends ScanOptions {
  readonly user: UserId;
  readonly scanner: Scanner;
  readonly to: ScanTarget;
}

const keepAliveIntervalMs = 5_000;

export class TerminalScans {
  readonly #parts: TerminalScansParts;
  readonly #scans = new Map<TerminalName, TerminalScan & { readonly stop: AbortController }>();
  readonly #unfollow: () => void;

  constructor(parts: TerminalScansParts) {
    this.#parts = parts;
    this.#unfollow = parts.visits.followEnds((terminal) => this.#sendIfLeft(terminal));
  }

  /** Returns the terminal's latest scan if it belongs to this user. */
  of(terminal: TerminalName, user: UserId): TerminalScan | undefined {
    const scan = this.#scans.get(terminal);
    return scan?.user === user ? scan : undefined;
  }

  /** Starts a scan and returns immediately. Use `of` to follow its progress. */
  start(terminal: TerminalName, request: TerminalScanRequest): Refusal | undefined {
    if (request.scanner.escl === undefined) return notFound("scanner", request.scanner.name);
    if (this.#scans.get(terminal)?.state === "scanning")
      return refuse("scan-not-made", { detail: "scan-busy" });
    void this.#send(terminal);
    const stop = new AbortController();
    this.#scans.set(terminal, {
      user: request.user,
      scanner: request.scanner.name,
      to: request.to,
      state: "scanning",
      pages: 0,
      stop,
    });
    void this.#run(terminal, request, stop.signal).catch((error: unknown) => {
      this.#parts.log.error("a scan at a terminal failed", { error, terminal });
      this.#change(terminal, { state: "failed", refusal: refuse("scan-not-made") });
    });
    return undefined;
  }

  /** Stops a running scan, keeping the pages received so far. */
  stop(terminal: TerminalName, user: UserId): void {
    const scan = this.#scans.get(terminal);
    if (scan?.user === user) scan.stop.abort();
  }

  /** Sends or discards the user's finished scan. Repeated calls have no effect. */
  async answer(terminal: TerminalName, user: UserId, action: "send" | "discard"): Promise<void> {
    const { state, scan } = this.of(terminal, user) ?? {};
    if (state !== "ready" || scan === undefined) return;
    if (action === "send") return this.#send(terminal);
    this.#scans.delete(terminal);
    await this.#parts.scans.discard(scan);
  }

  close(): void {
    this.#unfollow();
    for (const { stop } of this.#scans.values()) stop.abort();
  }

  async #send(terminal: TerminalName): Promise<void> {
    const { state, scan } = this.#scans.get(terminal) ?? {};
    if (state !== "ready" || scan === undefined) return;
    this.#change(terminal, { state: "done" });
    await this.#parts.scans.confirm(scan);
  }

  #sendIfLeft(terminal: TerminalName): void {
    if (this.#parts.visits.now(terminal) !== this.#scans.get(terminal)?.user) void this.#send(terminal);
  }

  #change(terminal: TerminalName, changed: Partial<TerminalScan>): void {
    const scan = this.#scans.get(terminal);
    if (scan) this.#scans.set(terminal, { ...scan, ...changed });
  }

  async #run(terminal: TerminalName, request: TerminalScanRequest, signal: AbortSignal): Promise<void> {
    const { clock, closed, accept, stay, notices, log } = this.#parts;
    let isRunning = true;
    let lastNotice = Promise.resolve(true);
    // Notices are sent in order, so that a late "still running" cannot follow the one that ends the scan.
    const sendNotice = (): void => {
      lastNotice = lastNotice
        .then(() => notices?.send(request.scanner.name, terminal, isRunning) ?? true)
        .catch(() => false);
    };
    const keepAlive = (): void => {
      if (!isRunning) return;
      stay(terminal);
      sendNotice();
      clock.after(keepAliveIntervalMs, keepAlive);
    };
    keepAlive();
    try {
      const device = new EsclScanner(request.scanner.escl ?? "", { clock, closed, accept });
      const outcome = (await lastNotice)
        ? await this.#scan(terminal, request, signal, device)
        : refuse("scan-not-made", { detail: "scan-box-silent" });
      if (isRefusal(outcome)) this.#change(terminal, { state: "failed", refusal: outcome });
      else
        this.#change(terminal, {
          state: "ready",
          scan: outcome.id,
          bytes: outcome.bytes,
          ...defined({ cutReason: outcome.cutReason }),
        });
      this.#sendIfLeft(terminal);
    } finally {
      isRunning = false;
      sendNotice();
      stay(terminal);
      log.info("a scan at a terminal ended", { terminal, scanner: request.scanner.name });
    }
  }

  async #scan(
    terminal: TerminalName,
    request: TerminalScanRequest,
    signal: AbortSignal,
    device: EsclScanner,
  ): Promise<Scan | Refusal> {
    const { scanner, user, to, color, duplex, size } = request;
    const pageStream = await device.scan({ color, duplex, size }, signal);
    if (isRefusal(pageStream)) return pageStream;
    let pages = 0;
    let cutReason: CutReason | undefined;
    const document = streamScanPdf(pageStream, {
      counted: () => this.#change(terminal, { pages: ++pages }),
      hasRoom: (totalBytes, moreBytes) => this.#parts.scans.hasRoom(totalBytes, moreBytes),
      broken: (error) => {
        cutReason = signal.aborted ? "stopped" : error instanceof ScanCutOff ? error.reason : "scanner";
        this.#parts.log.warn("a scan broke off", { error, scanner: scanner.name });
      },
    });
    const stored = await this.#parts.scans.take({
      scanner: scanner.name,
      document,
      owner: user,
      to,
      isHeld: true,
      readSummary: () => ({ pages, cutReason }),
    });
    return isRefusal(stored) && stored.refused === "document-empty" ? explainEmptyScan(cutReason) : stored;
  }
}

/**
 * Builds the refusal for a scan without pages. No `reason` means that there was nothing in the feeder or on
 * the glass.
 */
function explainEmptyScan(reason: CutReason | undefined): Refusal {
  if (reason === "limit") return refuse("spool-full");
  if (reason === "jam") return refuse("scan-not-made", { detail: "scan-jam" });
  return refuse("scan-not-made", reason === "scanner" ? { detail: "scan-silent" } : {});
}
