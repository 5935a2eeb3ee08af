// Tells the box that counts a copier about a scan that a terminal starts there. That box would otherwise
// charge the scan to whoever has the copier's session.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { BoxId, CopierName, TerminalName } from "#domain/ids.ts";
import type { Copier } from "#domain/printers/copier.ts";
import { minuteMs } from "#domain/time-units.ts";
import type { DocumentPeers } from "#printing/jobs/remote-documents.ts";
import type { Clock } from "#runtime/clock.ts";
import { readBodyText } from "#runtime/network/whole-body.ts";
import type { Copiers } from "./copiers.ts";
import { counterSupportOf } from "./profiles.ts";

interface ScanNoticesParts extends Pick<Core, "box" | "log"> {
  readonly accounting: Pick<Accounting, "query">;
  readonly copiers: Pick<Copiers, "running">;
  readonly peers?: DocumentPeers | undefined;
  readonly clock: Pick<Clock, "timeout">;
}

const peerPath = "terminal-scan";
const peerTimeoutMs = 3_000;
/** How long a scan is assumed to run after its last notice, in case a cut link loses the later ones. */
const noticeMs = 10 * minuteMs;

export class ScanNotices {
  readonly #parts: ScanNoticesParts;

  constructor(parts: ScanNoticesParts) {
    this.#parts = parts;
    parts.peers?.serve(peerPath, async ({ node, query }) => {
      const copier = (query.get("copier") ?? "") as CopierName;
      return { body: { isNoted: await this.#noteHere(copier, node, query.get("running") === "true") } };
    });
  }

  /** Resolves to false if a box has to know of this scan and could not be notified. */
  async send(scanner: string, terminal: TerminalName, isRunning: boolean): Promise<boolean> {
    const { accounting, box, log } = this.#parts;
    const copier = accounting.query({ name: "copiers" }).find(({ name }) => name === scanner);
    if (copier?.box === undefined || !mayChargeAnother(copier, box, terminal)) return true;
    try {
      return await (copier.box === box
        ? this.#noteHere(copier.name, box, isRunning)
        : this.#noteAt(copier.box, copier.name, isRunning));
    } catch (error) {
      log.warn("the box that counts a copier was not told of a scan", { copier: copier.name, error });
      return false;
    }
  }

  async #noteHere(copier: CopierName, from: string, isRunning: boolean): Promise<boolean> {
    const point = await this.#parts.copiers.running(copier);
    await point?.noteTerminalScan(from, isRunning ? noticeMs : 0);
    return point !== undefined;
  }

  async #noteAt(box: BoxId, copier: CopierName, isRunning: boolean): Promise<boolean> {
    const { peers, clock, accounting } = this.#parts;
    const isMember = accounting.query({ name: "boxes" }).some(({ id, removed }) => id === box && !removed);
    // A box that was removed from the cluster books no pages, so it need not be notified.
    if (!peers || !isMember) return true;
    const { body } = await peers.call(box, peerPath, {
      query: { copier, running: String(isRunning) },
      body: {},
      timeoutMs: peerTimeoutMs,
      signal: clock.timeout(peerTimeoutMs),
    });
    return (JSON.parse(await readBodyText(body)) as { isNoted?: unknown }).isNoted === true;
  }
}

/** Whether the copier counts scans, and its sessions are opened elsewhere than at this terminal. */
const mayChargeAnother = (copier: Copier, box: BoxId, terminal: TerminalName): boolean =>
  copier.interface === "counters" &&
  counterSupportOf(copier).counters.scans !== "unknown" &&
  (copier.panel !== undefined || copier.box !== box || copier.terminal !== terminal);
