// Has the waiting scans made searchable, one at a time and behind printing. The scans' records are the queue, so
// it outlasts a restart. Whatever goes wrong, a scan stays as it came and is delivered so.
import type { Accounting } from "#accounting.ts";
import type { Core } from "#core.ts";
import type { ScanId, UserId } from "#domain/ids.ts";
import type { DocumentFormat } from "#domain/jobs/document.ts";
import { minuteMs, secondMs } from "#domain/time-units.ts";
import { estimateScanWork } from "#printing/documents/memory-needs.ts";
import { memoryQueue } from "#runtime/memory-queue.ts";
import { runEvery, type ScheduledTask } from "#runtime/periodic-tasks.ts";
import { NotRecognized } from "./recognition/protocol.ts";
import type { RecognitionRequest, Recognizer } from "./recognition/recognition-process.ts";
import { maxRecognizedBytes, maxRecognizedPages, type RecognitionFailure } from "./rules/scan-recognition.ts";
import type { Scan, ScanStore } from "./scan-store.ts";
import { scanPreferencesOf } from "./scanners.ts";

export interface RecognitionQueueParts extends Pick<Core, "clock" | "log"> {
  readonly store: ScanStore;
  readonly accounting: Pick<Accounting, "query">;
  /** Undefined if this box cannot recognise text. */
  readonly recognizer: Recognizer | undefined;
  /** Resolves once this box is not printing. */
  readonly printingIdle: () => Promise<unknown>;
}

const recognizedFormats: readonly DocumentFormat[] = ["application/pdf", "image/jpeg", "image/tiff"];
/** A scan that has waited so long in the queue is worth more now than searchable later. */
const maxWaitMs = 60 * minuteMs;
/** A page waits no longer for printing, or a jammed printer would stop all scans. */
const maxYieldMs = 10 * secondMs;
/** A process that needs longer for one page hangs. */
const pageTimeoutMs = 15 * minuteMs;
/** A scan during which the box stopped this often may be the cause. */
const maxStarts = 3;

export class RecognitionQueue {
  readonly #parts: RecognitionQueueParts;
  readonly #onFinished: () => void;
  readonly #task: ScheduledTask;
  readonly #closing = new AbortController();
  #waitingSince = new Map<ScanId, number>();

  constructor(parts: RecognitionQueueParts, onFinished: () => void) {
    this.#parts = parts;
    this.#onFinished = onFinished;
    this.#task = runEvery(minuteMs, "recognise scans", () => this.#work(), parts);
    this.soon();
  }

  /** Returns the change of a scan's record that queues it, if the site and the owner want that. */
  plan(scan: Scan, owner: UserId | undefined = scan.owner): Pick<Scan, "recognition"> {
    const { accounting } = this.#parts;
    const isUnderWay = scan.recognition !== undefined || scan.nextAt !== undefined || scan.arrived;
    if (owner === undefined || isUnderWay || scan.faxTo !== undefined || scan.cutReason === "transfer")
      return {};
    if (
      !accounting.query({ name: "scanning" }).searchable ||
      !scanPreferencesOf(accounting, owner).searchable
    )
      return {};
    return { recognition: this.#findObstacle(scan) ?? "waiting" };
  }

  soon(): void {
    void this.#task.runNow();
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await this.#task.stop();
  }

  #findObstacle({ format, bytes, pages = 0, recognitionStarts = 0 }: Scan): RecognitionFailure | undefined {
    if (!this.#parts.recognizer) return "no-program";
    if (!recognizedFormats.includes(format)) return "format";
    if (bytes > maxRecognizedBytes || pages > maxRecognizedPages) return "too-large";
    return recognitionStarts >= maxStarts ? "failed" : undefined;
  }

  async #work(): Promise<void> {
    const { store, log } = this.#parts;
    while (!this.#closing.signal.aborted) {
      await this.#releaseOverdue();
      // The shortest goes first, so that a letter does not wait for several books.
      const [scan] = this.#listWaiting().sort((a, b) => (a.pages ?? 0) - (b.pages ?? 0) || a.at - b.at);
      if (!scan) return;
      try {
        await this.#recognize(scan);
      } catch (error) {
        if (this.#closing.signal.aborted) return;
        const failure = error instanceof NotRecognized ? error.failure : "failed";
        log[failure === "failed" ? "warn" : "info"]("a scan stays as it came", {
          scan: scan.id,
          failure,
          told: String(error),
        });
        if (store.get(scan.id)?.recognition === "waiting")
          await store.change(scan.id, { recognition: failure });
      }
      this.#onFinished();
    }
  }

  #listWaiting(): Scan[] {
    return this.#parts.store.list().filter(({ recognition }) => recognition === "waiting");
  }

  /** Lets scans go without text that have waited too long, and all if the site has turned recognition off. */
  async #releaseOverdue(running?: ScanId): Promise<void> {
    const { store, clock, accounting } = this.#parts;
    const now = clock.monotonic();
    const waiting = this.#listWaiting().filter(({ id }) => id !== running);
    this.#waitingSince = new Map(waiting.map(({ id }) => [id, this.#waitingSince.get(id) ?? now]));
    for (const [id, since] of this.#waitingSince) {
      if (!accounting.query({ name: "scanning" }).searchable)
        await store.change(id, { recognition: undefined });
      else if (now - since > maxWaitMs) await store.change(id, { recognition: "busy" });
    }
  }

  async #recognize(scan: Scan): Promise<void> {
    const { store, accounting, recognizer, clock } = this.#parts;
    const { id, owner, format, recognitionStarts = 0 } = scan;
    const obstacle = this.#findObstacle(scan);
    if (obstacle || !recognizer || owner === undefined) throw new NotRecognized(obstacle ?? "failed");
    await store.change(id, { recognitionStarts: recognitionStarts + 1 });
    const { dropsBlankPages, turnsPages } = scanPreferencesOf(accounting, owner);
    const options = { format, dropsBlankPages, turnsPages };
    const { signal } = this.#closing;
    const deadline = clock.monotonic() + maxWaitMs;
    await memoryQueue.run(
      { bytes: estimateScanWork(scan.bytes), urgency: "background", signal },
      (turn, letOthersPass) => {
        if (clock.monotonic() > deadline) throw new NotRecognized("busy", "other work needed the memory");
        return this.#replaceBySearchable(scan, recognizer, {
          options,
          signal: turn,
          beforePage: letOthersPass,
        });
      },
    );
  }

  async #replaceBySearchable(
    scan: Scan,
    recognizer: Recognizer,
    { options, signal, beforePage }: Pick<RecognitionRequest, "options" | "signal" | "beforePage">,
  ): Promise<void> {
    const { store, accounting, clock } = this.#parts;
    const { id } = scan;
    const replacement = await store.beginSearchable(id);
    const hung = new AbortController();
    let cancelTimeout = clock.after(pageTimeoutMs, () => hung.abort());
    try {
      const report = await recognizer({
        options,
        scan: store.read(id),
        signal: AbortSignal.any([signal, hung.signal]),
        write: async (piece) => {
          const refusal = await replacement.write(piece);
          if (refusal) throw new NotRecognized("too-large", refusal.refused);
        },
        beforePage: async () => {
          if (!store.get(id)) throw new NotRecognized("busy", "the scan was deleted");
          cancelTimeout();
          await beforePage();
          cancelTimeout = clock.after(pageTimeoutMs, () => hung.abort());
          await this.#releaseOverdue(id);
          await this.#yieldToPrinting();
        },
      });
      if ("failure" in report) throw new NotRecognized(report.failure, report.detail);
      const { mailBytes } = accounting.query({ name: "scanning" });
      if (store.get(id)?.to === "mail" && scan.bytes <= mailBytes && report.bytes > mailBytes)
        throw new NotRecognized("too-large", "it would no longer fit in a mail");
      await replacement.end({
        name: `${scan.name.replace(/\.(pdf|jpe?g|tiff?)$/i, "")}.pdf`,
        pages: scan.pages ?? report.scannedPages,
        textLayer: report.facts,
      });
    } catch (error) {
      await replacement.abort();
      throw error;
    } finally {
      cancelTimeout();
    }
  }

  async #yieldToPrinting(): Promise<void> {
    const { printingIdle, clock } = this.#parts;
    const over = new AbortController();
    const yieldTimeout = clock.sleep(maxYieldMs, AbortSignal.any([over.signal, this.#closing.signal]));
    await Promise.race([printingIdle(), yieldTimeout]).finally(() => over.abort());
  }
}
