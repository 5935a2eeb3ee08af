// Status of the box, for its status page, metrics and doctor.

import type { Accounting } from "#accounting.ts";
import type { Books, Keeper, Verifier } from "#books/index.ts";
import type { OpenLedger } from "#books/ledger-reader.ts";
import type { ClockTrust } from "#domain/boxes/clock-trust.ts";
import type { DeepReadonly } from "#domain/deep-readonly.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import type { DeviceCondition } from "#features/terminals/index.ts";
import type { PrinterCondition, PrinterMonitor } from "#printing/printers/printer-monitor.ts";
import type { Spool } from "#printing/spool/spool.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import { readFreeMemory } from "#runtime/free-memory.ts";
import type { LoopWatch } from "#runtime/loop-watch.ts";
import { memoryBytes } from "#runtime/memory.ts";
import { findProgram, findSandbox, rateSandbox, type SandboxLevel } from "#runtime/sandbox.ts";
import type { StatusView } from "./routes/status.ts";

export interface StatusParts {
  readonly store: { status(): Promise<Omit<BoxStatus["store"], "breaches">> };
  readonly breaches: readonly string[];
  readonly books: Pick<Books, "rows">;
  readonly keeper: Pick<Keeper, "behind" | "problem" | "lacksRows">;
  readonly verifier: Pick<Verifier, "last">;
  readonly repair?: OpenLedger["repair"];
  readonly spool: Pick<Spool, "usage">;
  readonly maxSpoolBytes: number;
  readonly damagedKeys: () => readonly string[];
  readonly unreadable: (why: "damaged" | "missing") => number;
  readonly selfTest: () => Promise<BoxStatus["selfTest"]>;
  readonly monitor: Pick<PrinterMonitor, "conditions">;
  readonly devices: () => BoxStatus["devices"];
  readonly about: Pick<BoxStatus, "box" | "name" | "version" | "startedAt">;
  readonly addresses: () => Pick<BoxStatus, "ipp" | "ipps" | "http" | "https">;
  readonly clock: () => BoxStatus["clock"];
  readonly ready: () => boolean;
  readonly loop: Pick<LoopWatch, "delays">;
}

/**
 * Detects the machine's rendering engines and sandbox. They do not change while the box runs, so this is
 * called once.
 */
async function detectMachineCapabilities(): Promise<Pick<BoxStatus, "engines" | "sandbox">> {
  const [poppler, sandbox] = await Promise.all([findProgram("pdftops"), findSandbox()]);
  return {
    engines: [...(poppler === undefined ? [] : ["poppler"]), "pdfium"],
    sandbox: rateSandbox(sandbox),
  };
}

function buildLedgerStatus({ books, keeper, verifier, repair }: StatusParts): BoxStatus["books"] {
  const { behind, problem } = keeper;
  return {
    rows: books.rows,
    behind,
    ...(keeper.lacksRows && { lacksRows: true }),
    ...defined({ problem, verified: verifier.last, repair: repair?.stage }),
  };
}

/**
 * Creates the function that collects the box's status. The machine's capabilities are detected once, and the
 * rest on every call.
 */
export function createStatusReader(parts: StatusParts): () => Promise<BoxStatus> {
  let detection: ReturnType<typeof detectMachineCapabilities> | undefined;
  return async () => {
    detection ??= detectMachineCapabilities();
    const [store, capabilities, selfTest] = await Promise.all([
      parts.store.status(),
      detection,
      parts.selfTest(),
    ]);
    const spool = parts.spool.usage();
    return {
      ...parts.about,
      ...parts.addresses(),
      ...capabilities,
      ...defined({ selfTest }),
      store: {
        engine: store.engine,
        revision: store.revision,
        keys: store.keys,
        bytes: store.bytes,
        breaches: parts.breaches,
      },
      books: buildLedgerStatus(parts),
      damagedKeys: parts.damagedKeys(),
      unreadable: parts.unreadable("damaged"),
      lostDocuments: parts.unreadable("missing"),
      spool: { jobs: spool.files, bytes: spool.bytes, most: parts.maxSpoolBytes, free: spool.freeBytes },
      printers: parts.monitor.conditions(),
      devices: parts.devices(),
      memoryBytes: memoryBytes(),
      freeMemoryBytes: readFreeMemory(),
      loop: parts.loop.delays(),
      clock: parts.clock(),
      ready: parts.ready(),
    };
  };
}

interface KeyCheckParts {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "fingerprints">;
  readonly box: BoxId;
}

/**
 * Lists the damaged encryption key files. A file counts as damaged if its key differs from the one that was
 * used to store users' cards, codes, PINs and passwords.
 */
export function findDamagedKeys({
  accounting,
  secrets: { fingerprints },
  box,
}: KeyCheckParts): readonly string[] {
  const recorded = accounting.query({ name: "box", id: box })?.keys ?? {};
  return Object.keys(recorded).filter((file) => recorded[file] !== fingerprints[file]);
}

/** The fields that the API's status adds, or shows in another form. */
type ViewField =
  "now" | "currency" | "zone" | "jobs" | "users" | "shutOut" | "printers" | "devices" | "clock";

/** Status of a box, its printers and its devices. */
export interface BoxStatus extends DeepReadonly<Omit<StatusView, ViewField>> {
  /** Unlike in the schema, a failed verification always has its sentence. */
  readonly books: Readonly<Omit<StatusView["books"], "verified">> & {
    readonly verified?: NonNullable<Verifier["last"]>;
  };
  /**
   * The damaged encryption key files in the data directory. A file counts as damaged if its key differs from
   * the one that was used to store users' cards, codes, PINs and passwords.
   */
  readonly damagedKeys: readonly string[];
  /** Number of spooled documents on this box that cannot be decrypted. */
  readonly unreadable: number;
  /** Number of waiting jobs whose document this box should have, and does not. */
  readonly lostDocuments: number;
  /** Last known condition of each printer. */
  readonly printers: readonly PrinterCondition[];
  readonly devices: readonly DeviceCondition[];
  /**
   * How helper programs are confined: `full` is no network plus resource limits, and `limits` is resource
   * limits only.
   */
  readonly sandbox: SandboxLevel;
  readonly clock: ClockTrust;
  /** The store responds and all network listeners are open. */
  readonly ready: boolean;
}
