// Context of a command: the box that it calls, its language, and its output as text or JSON.
import { once } from "node:events";
import { join, resolve } from "node:path";
import type { Readable, Writable } from "node:stream";
import type { RestoredBackup, RestoreInput } from "#domain/boxes/backup.ts";
import { defined } from "#domain/defined.ts";
import { money, showMoney } from "#domain/money/money.ts";
import type { Refusal } from "#domain/refusal.ts";
import type { Clock } from "#runtime/clock.ts";
import { type Random, uuidv7 } from "#runtime/random.ts";
import { formatDate, formatMoney } from "#words/format.ts";
import { fill, type Key, type Language, languages, say, type Values } from "#words/index.ts";
import { Client, type Target } from "./client.ts";
import { type Column, formatPairs, formatTable, type Pair } from "./text-columns.ts";

/** The streams and system services that main.ts provides to a command. */
export interface Io {
  readonly stdin: Readable & { readonly isTTY?: boolean; setRawMode?(raw: boolean): unknown };
  readonly stdout: Writable & { readonly isTTY?: boolean; readonly columns?: number; readonly rows?: number };
  readonly stderr: Writable;
  readonly clock: Clock;
  readonly random: Random;
  readonly locale: string;
  /** Data directory of the box when no option names it. */
  dataDirectory(): Promise<string>;
  /** The settings a box would start with. Throws where the file cannot be read. */
  settings(file: string | undefined, data: string): Promise<Settings>;
  /**
   * Replaces a stopped box's data with a backup; refuses a file that is not a backup. Throws Fault
   * data-in-use if the box is running.
   */
  restore(file: string, data: string, input: RestoreInput): Promise<RestoredBackup | Refusal>;
  readonly version: string;
  readonly nodeVersion: string;
}

export interface Settings {
  readonly listens: readonly { readonly option: string; readonly host: string; readonly port: number }[];
  /** Errors in the settings, as sentences. Any of them prevents the box from starting. */
  readonly problems: readonly string[];
  /** Names of the device drivers that a box with these settings has. */
  readonly drivers: readonly string[];
  readonly keepFreeBytes?: number;
}

/** Options of every command. */
export interface Globals {
  readonly data?: string | undefined;
  readonly box?: string | undefined;
  readonly token?: string | undefined;
  readonly fingerprint?: string | undefined;
  readonly json?: boolean | undefined;
  readonly language?: string | undefined;
}

/** Lines of output. `false` and `undefined` are left out, so `isLate && say(…)` is a line or none. */
export type Lines = string | false | undefined | readonly Lines[];

export const flattenLines = (lines: Lines): string[] =>
  typeof lines === "string" ? [lines] : (lines || []).flatMap(flattenLines);

/**
 * Result of a command: `value` for `--json` (undefined if already printed), `lines` for people, and an exit
 * code if not 0.
 */
export interface Output {
  readonly value: unknown;
  readonly lines: Lines;
  readonly code?: 0 | 1;
}

/** Exit code: 0 success, 1 refused, 2 usage error, 3 fault. */
export type ExitCode = 0 | 1 | 2 | 3;

export type Say = <K extends Key>(key: K, ...values: Values<K>) => string;
export const sayIn =
  (language: Language): Say =>
  (key, ...values) =>
    say(language, key, ...values);

/** Formats a number. A missing number stays missing. */
interface NumberFormat {
  (value: number): string;
  (value: number | undefined): string | undefined;
}
const unlessMissing = (format: (value: number) => string): NumberFormat =>
  ((value?: number) => (value === undefined ? undefined : format(value))) as NumberFormat;

/**
 * Context of one run of a command: its streams, its language, and the client of the box that the global
 * options name.
 */
export class Context {
  readonly io: Io;
  readonly language: Language;
  readonly isLanguageChosen: boolean;
  readonly say: Say;
  readonly json: boolean;
  readonly data: string;
  readonly target: Target;
  readonly client: Client;

  constructor(io: Io, globals: Globals, data: string, language: Language) {
    this.io = io;
    this.language = language;
    this.isLanguageChosen = globals.language !== undefined;
    this.say = sayIn(language);
    this.json = globals.json ?? false;
    this.data = resolve(data);
    this.target =
      globals.box === undefined
        ? { socketPath: join(this.data, "quoin.sock") }
        : { url: globals.box, token: globals.token ?? "", ...defined({ fingerprint: globals.fingerprint }) };
    this.client = new Client(this.target, language, io.clock);
  }

  /** A client that waits no longer than `ms` for an answer. */
  clientWithin(ms: number): Client {
    return new Client(this.target, this.language, this.io.clock, ms);
  }

  /**
   * Says whether the command talks to the box over the local socket in its data directory. If so, the files
   * in that directory belong to the same box.
   */
  get local(): boolean {
    return "socketPath" in this.target;
  }

  /** Creates an idempotency key. Call it once per command, so that retries reuse the key. */
  newKey(): string {
    return uuidv7(this.io.clock.now(), this.io.random);
  }

  /**
   * Formats an amount in the box's currency, or as a plain number if no box has answered (such as when
   * reading a stopped box's ledger).
   */
  readonly money = unlessMissing((amount) => {
    const { currency } = this.client;
    return currency === undefined
      ? showMoney(money(amount))
      : formatMoney(this.language, money(amount), currency);
  });

  /** Formats a time in the box's time zone, or in this machine's if no box has answered. */
  readonly date = unlessMissing((at) => formatDate(this.language, at, this.client.zone));

  readonly yesOrNo = (isYes: boolean | undefined): string => this.say(isYes ? "cli.yes" : "cli.no");

  readonly pairs = (pairs: readonly Pair[]): string[] => formatPairs(this.language, pairs);

  readonly table = <Row>(rows: readonly Row[], columns: readonly Column<NoInfer<Row>>[]): string[] =>
    formatTable<Row>(this, rows, columns);

  /** Formats a table, or says the sentence `none` if it has no rows. */
  readonly list = <Row>(
    rows: readonly Row[],
    none: Key,
    columns: readonly Column<NoInfer<Row>>[],
  ): string[] => (rows.length === 0 ? [fill(this.language, none, {})] : this.table(rows, columns));

  print(line: string): void {
    this.io.stdout.write(`${line}\n`);
  }

  /** Prints a line, waiting if the pipe is full. */
  async printSlowly(line: string): Promise<void> {
    if (!this.io.stdout.write(`${line}\n`)) await once(this.io.stdout, "drain");
  }

  finish(output: Output): ExitCode {
    if (this.json && output.value !== undefined) this.print(JSON.stringify(output.value));
    if (this.json) return output.code ?? 0;
    for (const line of flattenLines(output.lines)) this.print(line);
    return output.code ?? 0;
  }
}

/** Returns the language that an option names, or `fallback` if it names no known language. */
export const parseLanguageOption = (option: string | undefined, fallback: Language): Language =>
  languages.find((language) => language === option) ?? fallback;
