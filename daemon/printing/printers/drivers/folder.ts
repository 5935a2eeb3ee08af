// A driver that prints to a folder, for demos, for trying a box without hardware, and for archives. Each
// document is copied to a file unchanged. For each page side that a real printer would print, a line is
// durably written to a log file, the "paper log". The driver creates only the last folder of the path, so
// that a typo in the path is refused.
import { constants } from "node:fs";
import { access, mkdir, open, rename, rm, stat } from "node:fs/promises";
import path from "node:path";
import type { ReservationId } from "#domain/ids.ts";
import type { Evidence } from "#domain/jobs/charges/page-count-evidence.ts";
import { maxTicketCopies, type Ticket } from "#domain/jobs/document.ts";
import type { Clock } from "#runtime/clock.ts";
import { printerFault } from "#runtime/faults.ts";
import { folderModel } from "#words/printing/printer-model.ts";
import type { JobWatcher, PrinterDevice, PrinterStatus, PrintOrder } from "./driver-interface.ts";
import { openPaperLog, type PaperLog, readPaperCount } from "./paper-log.ts";

const fileExtensions: Readonly<Partial<Record<string, string>>> = {
  "application/pdf": "pdf",
  "image/jpeg": "jpg",
  "image/pwg-raster": "pwg",
  "image/urf": "urf",
};

const media = ["iso_a4_210x297mm", "iso_a3_297x420mm", "iso_a5_148x210mm", "na_letter_8.5x11in"];

/** One printed side. */
export interface PrintedSide {
  readonly reference: ReservationId;
  readonly impression: number;
  /** Impressions of one copy. */
  readonly sides: number;
  readonly file: string;
  readonly format: string;
  readonly ticket: Ticket;
}

/** Hooks through which `daemon/printing/printers/drivers/simulated.ts` simulates a real printer. */
export interface SimulatedControls {
  /** Throws Fault printer-failed if the simulated printer is switched off. */
  status(): PrinterStatus;
  turn(stopped: (reasons: readonly string[]) => void, signal: AbortSignal): Promise<void>;
  onSidePrinted(side: PrintedSide): void;
}

interface FolderDeps {
  readonly clock: Clock;
  readonly controls?: SimulatedControls;
}

/** Creates the printer that writes into `directory`; it offers colour and both sides. */
export function createFolderPrinter(directory: string, deps: FolderDeps): PrinterDevice {
  const { clock, controls } = deps;
  return {
    async capabilities() {
      await ensureDirectory(directory);
      return {
        makeModel: folderModel,
        formats: Object.keys(fileExtensions),
        color: true,
        duplex: true,
        copies: maxTicketCopies,
        media,
        colorModes: ["auto", "monochrome", "color"],
        storesFiles: true,
        numberUp: [1, 2, 4, 6, 9, 16],
        pageRanges: true,
        byFormat: {
          "image/pwg-raster": { copies: maxTicketCopies },
          "image/urf": { copies: maxTicketCopies },
        },
        askedAt: clock.now(),
      };
    },
    async status() {
      await ensureDirectory(directory);
      return controls?.status() ?? { state: "idle", reasons: [] };
    },
    print: (order, watcher) => print(directory, deps, order, watcher),
    recall: (reference, handle) => recall(directory, reference, handle),
  };
}

async function ensureDirectory(directory: string): Promise<void> {
  try {
    // Create only the last folder, so that a typo in the path fails instead of printing where nobody looks.
    await mkdir(directory).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "EEXIST") throw error;
    });
    await access(directory, constants.W_OK | constants.X_OK);
  } catch (error) {
    throw printerFault(`the folder ${directory} cannot be written to`, "later", "printer-unreachable", error);
  }
}

/**
 * A print's reference is used as a file name. References are normally generated ids; this check keeps any
 * other text from naming a path outside the folder.
 */
const isFileName = (text: string): boolean => /^[A-Za-z0-9][A-Za-z0-9._-]{0,200}$/.test(text);

async function print(
  directory: string,
  deps: FolderDeps,
  order: PrintOrder,
  watcher: JobWatcher,
): Promise<Evidence> {
  const extension = fileExtensions[order.format];
  if (extension === undefined) throw printerFault(`a folder printer does not take ${order.format}`, "never");
  if (!isFileName(order.reference)) throw printerFault("the job's reference is no file name", "never");
  await ensureDirectory(directory);
  deps.controls?.status();
  const name = `${order.reference}.${extension}`;
  const file = path.join(directory, name);
  if ((await exists(file)) || (await readPaperCount(directory, order.reference)) !== undefined) {
    throw printerFault(`${name} was printed before`, "never");
  }
  watcher.signal.throwIfAborted();
  await watcher.started(name);
  let log: PaperLog | undefined;
  try {
    await copyDurably(order, file, watcher.signal);
    log = await openPaperLog(directory);
    const final = await logImpressions(log, deps, order, watcher, file);
    const evidence = await readEvidence(directory, order.reference, final);
    if (evidence.impressions === 0) await rm(file);
    return evidence;
  } catch (error) {
    const reasons = [watcher.signal.aborted ? "job-canceled-by-user" : reasonOf(error)];
    return {
      ...(await readEvidence(directory, order.reference, watcher.signal.aborted ? "canceled" : "aborted")),
      reasons,
    };
  } finally {
    await log?.close().catch(() => undefined);
  }
}

/** The system's error code (such as ENOSPC), which an operator can act on. */
const reasonOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? "document-access-error";

const exists = (file: string): Promise<boolean> =>
  stat(file).then(
    () => true,
    () => false,
  );

async function copyDurably(order: PrintOrder, file: string, signal: AbortSignal): Promise<void> {
  const part = `${file}.part`;
  const out = await open(part, "w", 0o600);
  try {
    for await (const chunk of order.document()) {
      signal.throwIfAborted();
      await out.writeFile(chunk);
    }
    await out.sync();
    await out.close();
    await rename(part, file);
  } catch (error) {
    await out.close().catch(() => undefined);
    await rm(part, { force: true }).catch(() => undefined);
    throw error;
  }
  const folder = await open(path.dirname(file));
  await folder.sync().finally(() => folder.close());
}

/** Logs the impressions one by one, with copies collated and each copy starting on a new sheet. */
async function logImpressions(
  log: PaperLog,
  { clock, controls }: FolderDeps,
  order: PrintOrder,
  watcher: JobWatcher,
  file: string,
): Promise<"completed" | "canceled"> {
  const { reference, format, ticket } = order;
  const { impressions, copies, duplex } = order.expected;
  const sides = Math.max(1, Math.ceil(impressions / copies));
  const sheetsOfCopy = duplex ? Math.ceil(sides / 2) : sides;
  let printed = 0;
  while (printed < impressions && !watcher.signal.aborted) {
    await controls?.turn(
      (reasons) => watcher.progress({ state: "stopped", impressions: printed, reasons }),
      watcher.signal,
    );
    if (watcher.signal.aborted) break;
    const copy = Math.floor(printed / sides);
    const side = printed % sides;
    const sheet = copy * sheetsOfCopy + (duplex ? Math.floor(side / 2) : side) + 1;
    printed += 1;
    await log.append({
      reference,
      impression: printed,
      copy: copy + 1,
      side: duplex && side % 2 === 1 ? "back" : "front",
      sheet,
      at: clock.now(),
    });
    controls?.onSidePrinted({ reference, impression: printed, sides, file, format, ticket });
    watcher.progress({ state: "printing", impressions: printed });
  }
  const final = printed < impressions ? "canceled" : "completed";
  await log.append({ reference, final, impressions: printed, at: clock.now() });
  return final;
}

/**
 * Reads what was printed from the paper log, the file that gets a line for each printed page side. That file
 * stands for this printer's paper output, so it alone decides what printed, even after a failed write.
 */
async function readEvidence(
  directory: string,
  reference: ReservationId,
  final: Evidence["final"],
): Promise<Evidence> {
  try {
    const logged = await readPaperCount(directory, reference);
    return {
      source: "paper-log",
      final: logged?.final ?? final,
      impressions: logged?.impressions ?? 0,
      sheets: logged?.sheets ?? 0,
      sent: true,
    };
  } catch {
    return { source: "paper-log", final: "unknown", sent: true };
  }
}

/**
 * Finds out after a restart what became of a job. This printer runs inside the daemon, so a job without a
 * final line in the paper log was interrupted by the crash. It printed up to its last logged page.
 */
async function recall(
  directory: string,
  reference: ReservationId,
  handle: string | undefined,
): Promise<Evidence> {
  if (handle === undefined) return { source: "paper-log", final: "aborted", impressions: 0, sent: false };
  if (!(await exists(directory))) return { source: "paper-log", final: "unknown", sent: true };
  return readEvidence(directory, reference, "aborted");
}
