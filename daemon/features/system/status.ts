// Status of the box, for its status page, metrics and doctor.

import type { Books, Keeper, Verifier } from "../../books/index.ts";
import type { PrinterCondition, PrinterMonitor } from "../../printing/printers/printer-monitor.ts";
import type { Spool } from "../../printing/spool/spool.ts";
import type { LoopWatch } from "../../runtime/loop-watch.ts";
import { memoryBytes } from "../../runtime/memory.ts";
import { findProgram, findSandbox } from "../../runtime/sandbox.ts";
import type { Accounting } from "../../accounting.ts";
import { defined } from "../../domain/defined.ts";
import type { BoxId } from "../../domain/ids.ts";
import type { Secrets } from "../../runtime/secrets.ts";
import type { ClockTrust } from "../../domain/clock-trust.ts";
import type { SelfTestState } from "./updates/trial.ts";
import type { DeviceCondition } from "../terminals/index.ts";

export interface StatusParts {
  readonly store: { status(): Promise<Omit<BoxStatus["store"], "breaches">> };
  readonly breaches: readonly string[];
  readonly books: Pick<Books, "rows">;
  readonly keeper: Pick<Keeper, "behind" | "problem">;
  readonly verifier: Pick<Verifier, "last">;
  readonly spool: Pick<Spool, "usage">;
  readonly spoolMost: number;
  readonly damagedKeys: () => readonly string[];
  readonly unreadable: () => number;
  readonly selfTest: () => Promise<BoxStatus["selfTest"]>;
  readonly monitor: Pick<PrinterMonitor, "conditions">;
  readonly devices: () => BoxStatus["devices"];
  readonly about: Pick<BoxStatus, "box" | "name" | "version" | "startedAt">;
  readonly addresses: () => Pick<BoxStatus, "ipp" | "ipps" | "http" | "https">;
  readonly clock: () => BoxStatus["clock"];
  readonly ready: () => boolean;
  readonly loop: Pick<LoopWatch, "delays">;
}

/** Programs and sandbox of the machine: they do not change under a running box, and are asked for once. */
async function machine(): Promise<Pick<BoxStatus, "engines" | "sandbox">> {
  const [poppler, sandbox] = await Promise.all([findProgram("pdftoppm"), findSandbox()]);
  const kind = sandbox.prlimit === undefined ? "none" : sandbox.network === undefined ? "limits" : "full";
  return { engines: [...(poppler === undefined ? [] : ["poppler"]), "pdfium"], sandbox: kind };
}

function booksOf({ books, keeper, verifier }: StatusParts): BoxStatus["books"] {
  const { behind, problem } = keeper;
  return {
    rows: books.rows,
    behind,
    ...defined({ problem, verified: verifier.last }),
  };
}

/** Makes the function that gathers the status. The machine's own offers are looked up once, the rest each time. */
export function statusOf(parts: StatusParts): () => Promise<BoxStatus> {
  let offers: ReturnType<typeof machine> | undefined;
  return async () => {
    offers ??= machine();
    const [store, offered, selfTest] = await Promise.all([parts.store.status(), offers, parts.selfTest()]);
    const spool = parts.spool.usage();
    return {
      ...parts.about,
      ...parts.addresses(),
      ...offered,
      ...defined({ selfTest }),
      store: {
        engine: store.engine,
        revision: store.revision,
        keys: store.keys,
        bytes: store.bytes,
        breaches: parts.breaches,
      },
      books: booksOf(parts),
      damagedKeys: parts.damagedKeys(),
      unreadable: parts.unreadable(),
      spool: { jobs: spool.files, bytes: spool.bytes, most: parts.spoolMost, free: spool.freeBytes },
      printers: parts.monitor.conditions(),
      devices: parts.devices(),
      memoryBytes: memoryBytes(),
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

/** Files that are not what cards, codes, PINs and passwords were stored with. */
export function damagedKeys({
  accounting,
  secrets: { fingerprints },
  box,
}: KeyCheckParts): readonly string[] {
  const told = accounting.query({ name: "box", id: box })?.keys ?? {};
  return Object.keys(told).filter((file) => told[file] !== fingerprints[file]);
}

/** Status of a box, its printers and its devices. */
export interface BoxStatus {
  readonly box: string;
  readonly name: string;
  readonly version: string;
  /** ms since 1970. */
  readonly startedAt: number;
  readonly ipp: string;
  readonly ipps?: string;
  readonly http: string;
  readonly https?: string;
  readonly store: {
    readonly engine: string;
    readonly revision: number;
    readonly keys: number;
    readonly bytes: number;
    /** Contradictions in the state when the box started. */
    readonly breaches: readonly string[];
  };
  readonly books: {
    readonly rows: number;
    readonly behind: number;
    /** Reason why the last write failed, in the system's own words. */
    readonly problem?: string;
    /** The last verification, ms since 1970; undefined: not yet. */
    readonly verified?: NonNullable<Verifier["last"]>;
  };
  /** Files below the data directory that are not the keys with which cards, codes, PINs and passwords were stored. */
  readonly damagedKeys: readonly string[];
  /** Documents that wait here and cannot be decrypted. */
  readonly unreadable: number;
  readonly spool: {
    readonly jobs: number;
    readonly bytes: number;
    readonly most: number;
    readonly free: number;
  };
  /** Last known condition of each printer. */
  readonly printers: readonly PrinterCondition[];
  readonly devices: readonly DeviceCondition[];
  /** Programs that look into documents, best first. */
  readonly engines: readonly string[];
  /** Absent: no update is on trial. */
  readonly selfTest?: SelfTestState;
  /** Confinement of helper programs: without a network and within limits, limits only, or none. */
  readonly sandbox: "full" | "limits" | "none";
  readonly memoryBytes: number;
  /** Longest event-loop stall since the start, and the number of noticeable ones. */
  readonly loop: { readonly longestMs: number; readonly long: number };
  readonly clock: ClockTrust;
  /** The store answers and the faces are open. */
  readonly ready: boolean;
}
