// Manages access to one raw (port 9100 or USB) printer, and keeps what has been learnt about that printer
// since the box started. Most such printers accept one connection at a time, so nothing else is allowed to
// query the printer while a job is connected.
import type { Clock } from "#runtime/clock.ts";
import type { PrinterStatus, RawAnswers } from "../driver-interface.ts";
import { buildInfoQuery, type PjlInfoCategory } from "../pjl/pjl.ts";
import {
  defaultPjlAbilities,
  type PjlAbilities,
  type PjlReport,
  readPjlAbilities,
} from "../pjl/pjl-capabilities.ts";
import type { PjlMessage } from "../pjl/pjl-messages.ts";
import { translatePjlStatus } from "../pjl/pjl-status-codes.ts";
import { type PrinterStream, RawConnection } from "./raw-connection.ts";

/**
 * Timeout for a PJL response, within the caller's 5 s. A printer that supports PJL responds at once unless it
 * is asleep.
 */
export const pjlResponseTimeoutMs = 3_000;

export const allInfoCategories = ["ID", "CONFIG", "VARIABLES", "STATUS", "PAGECOUNT"] as const;

/** The messages received for a query; undefined if the printer accepted it but sent nothing. */
export type PjlResponse = readonly PjlMessage[] | undefined;

/** Opens a connection to the printer. Throws Fault printer-failed. */
export type Connect = (signal: AbortSignal) => Promise<PrinterStream>;

/** Opens connections to one printer, and remembers its capabilities, its state and whether it answers PJL. */
export class RawPrinterPort {
  readonly #connect: Connect;
  readonly clock: Clock;
  /** True if a second connection is refused while one is open. Other printers make it wait. */
  readonly isSole: boolean;
  /** The capabilities assumed until the printer reports its own. */
  assumed = defaultPjlAbilities;
  #queryCount = 0;
  /** The capabilities that the printer last reported. */
  able: PjlAbilities | undefined;
  /** Whether the printer has ever answered PJL since the box started; undefined until it is first queried. */
  talks: boolean | undefined;
  /** True if the printer must never be queried, because label and receipt printers would print the query. */
  isMute = false;
  /** The printer's state as seen by this box's current job; undefined if there is none. */
  job: PrinterStatus | undefined;
  /**
   * The value of the printer's page counter when this box began its first job there after starting. Pages
   * counted beyond this value cannot belong to a job from before the restart.
   */
  firstCount: number | undefined;

  constructor(connect: Connect, clock: Clock, { isSole = false } = {}) {
    this.#connect = connect;
    this.clock = clock;
    this.isSole = isSole;
  }

  async open(signal: AbortSignal): Promise<RawConnection> {
    return new RawConnection(await this.#connect(signal), this.clock);
  }

  /**
   * Sends a PJL query followed by an ECHO command. Returns the text that the printer will echo, which marks
   * the end of its response. Does not wait for the response, because a busy printer reads the query only
   * later.
   */
  sendQuery(connection: RawConnection, ...categories: readonly PjlInfoCategory[]): string {
    this.#queryCount += 1;
    const echo = `quoin ${this.clock.now()} ${this.#queryCount}`;
    connection.send(buildInfoQuery(echo, ...categories)).catch(() => undefined);
    return echo;
  }

  async readResponse(
    connection: RawConnection,
    echo: string,
    ms: number,
    signal: AbortSignal,
  ): Promise<PjlResponse> {
    const limit = AbortSignal.any([signal, this.clock.timeout(ms)]);
    const messages: PjlMessage[] = [];
    while (!limit.aborted && connection.state === "open") {
      await connection.waitForMessage(ms, limit);
      for (const message of connection.takeMessages()) {
        if (message.kind === "echo" && message.words === echo) return messages;
        messages.push(message);
      }
    }
    // Some printers do not support ECHO, so use whatever arrived.
    return messages.length > 0 ? messages : undefined;
  }

  /**
   * Reads the printer's capabilities from its response to a query; the text `echo` marks the end of that
   * response. If the printer has answered before but is silent now, it is busy with another sender's job. The
   * capabilities that it last reported are then returned.
   */
  async readAbilities(
    connection: RawConnection,
    echo: string,
    ms: number,
    signal: AbortSignal,
  ): Promise<PjlAbilities & { readonly response: PjlResponse }> {
    const messages = await this.readResponse(connection, echo, ms, signal);
    if (messages) this.able = readPjlAbilities(toPjlReport(messages), this.clock.now(), this.assumed);
    this.talks = messages !== undefined || this.talks === true;
    return { ...(this.able ?? this.assumed), response: messages };
  }

  async record(signal: AbortSignal): Promise<RawAnswers> {
    if (this.isMute) return { trouble: "not-set-up" };
    const connection = await this.open(signal);
    const echo = this.sendQuery(connection, ...allInfoCategories);
    return {
      pjl: await this.readResponse(connection, echo, pjlResponseTimeoutMs, signal).finally(() =>
        connection.finish(),
      ),
    };
  }

  async status(signal: AbortSignal): Promise<PrinterStatus> {
    if (this.job) return this.job;
    const connection = await this.open(signal);
    try {
      // Do not query a printer that has never answered, because it may print the query.
      if (this.talks === false || this.isMute) return { state: "idle", reasons: [] };
      const messages = await this.readResponse(
        connection,
        this.sendQuery(connection, "STATUS"),
        pjlResponseTimeoutMs,
        signal,
      );
      return (
        findLastStatus(messages) ?? { state: messages || !this.talks ? "idle" : "processing", reasons: [] }
      );
    } finally {
      connection.finish();
    }
  }
}

/** Takes the last message of each kind, because leftovers from other clients come first. */
function toPjlReport(messages: readonly PjlMessage[]): PjlReport {
  let report: PjlReport = {};
  for (const message of messages) {
    if (message.kind === "id") report = { ...report, model: message.model };
    else if (message.kind === "config" || message.kind === "variables")
      report = { ...report, [message.kind]: message.entries };
  }
  return report;
}

function findLastStatus(messages: PjlResponse): PrinterStatus | undefined {
  const status = messages?.findLast((message) => message.kind === "status");
  return status && translatePjlStatus(status.code, status.online);
}
