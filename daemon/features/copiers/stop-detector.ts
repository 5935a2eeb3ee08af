// Tells from a copier's own status, which is read with its counters, whether a run may be waiting to go on.
import type { PrinterState } from "#printing/printers/snmp/mib.ts";
import type { Counts } from "./counts.ts";

const mereWarnings = new Set(["media-low", "toner-low", "output-area-almost-full"]);

const sumCopies = (counts: Counts): number => (counts.copy ?? 0) + (counts["copy-color"] ?? 0);

export class StopDetector {
  /** When a reading last showed a stop, and when one last showed new copies, in ms since 1970. */
  stoppedAt = Number.NEGATIVE_INFINITY;
  copiedAt = Number.NEGATIVE_INFINITY;
  readonly #lateMs: number;
  #copies: number | undefined;
  #readAt = Number.NEGATIVE_INFINITY;
  /** The last copies were made after this time. */
  #workedAfter = Number.NEGATIVE_INFINITY;
  #troublesSince = new Map<string, number>();

  constructor(lateMs: number, before: Counts | undefined) {
    this.#copies = before && sumCopies(before);
    this.#lateMs = lateMs;
  }

  /** Records a reading. An error such as one empty tray can last for weeks, so it is a stop only until the next copy. */
  note(at: number, counts: Counts, status: PrinterState | undefined): void {
    // The clock may have been set back.
    this.stoppedAt = Math.min(this.stoppedAt, at);
    this.copiedAt = Math.min(this.copiedAt, at);
    const copies = sumCopies(counts);
    if (copies !== (this.#copies ?? copies)) {
      this.copiedAt = at;
      this.#workedAfter = this.#readAt - this.#lateMs;
    }
    this.#copies = copies;
    this.#readAt = at;
    if (!status) return;
    const troubles = status.reasons.filter((reason) => !mereWarnings.has(reason));
    this.#troublesSince = new Map(
      troubles.map((each) => [each, Math.min(this.#troublesSince.get(each) ?? at, at)]),
    );
    const hasNewTrouble = this.#troublesSince.values().some((since) => since > this.#workedAfter);
    if (status.state === "stopped" || troubles.includes("media-jam") || hasNewTrouble) this.stoppedAt = at;
  }
}
