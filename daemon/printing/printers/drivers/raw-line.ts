// Access to one printer with a raw connection, and its state since the start. Most take one connection at a time: while a job has it,
// nothing else may ask.
import type { Clock } from "../../../runtime/clock.ts";
import type { PrinterStatus } from "./contract.ts";
import { abilitiesOf, believed, type PjlAbilities, type PjlReport } from "./pjl-abilities.ts";
import type { PjlAnswer } from "./pjl-answers.ts";
import { conditionOf } from "./pjl-conditions.ts";
import { type Category, question } from "./pjl.ts";
import { type Connection, RawConnection } from "./raw-wire.ts";

/** Time limit for an answer, of the 5 s that a caller has. A printer that talks does so at once, unless it sleeps. */
export const answerMs = 3_000;

export const everything = ["ID", "CONFIG", "VARIABLES", "STATUS", "PAGECOUNT"] as const;

/** undefined: it took the question and said nothing. */
export type PjlAnswers = readonly PjlAnswer[] | undefined;

/** Throws Fault printer-failed. */
export type Connect = (signal: AbortSignal) => Promise<Connection>;

/** Opens connections to one printer, and remembers its capabilities, its state and whether it answers. */
export class RawLine {
  readonly #connect: Connect;
  readonly clock: Clock;
  /** A second connection is refused while there is a first; otherwise it waits for its turn. */
  readonly isSole: boolean;
  /** Capabilities until the printer reports its own. */
  believed = believed;
  #questions = 0;
  /** Capabilities that it last reported. */
  able: PjlAbilities | undefined;
  /** Says whether the printer has answered since the start; undefined: not asked yet. */
  talks: boolean | undefined;
  /** The printer is never asked anything: label printers and tills print the question. */
  isMute = false;
  /** State reported by the job that it has from this box. */
  job: PrinterStatus | undefined;
  /** Its page counter when it got its first job in this life: pages after that are not of the life before. */
  firstCount: number | undefined;

  constructor(connect: Connect, clock: Clock, { isSole = false } = {}) {
    this.#connect = connect;
    this.clock = clock;
    this.isSole = isSole;
  }

  async open(signal: AbortSignal): Promise<RawConnection> {
    return new RawConnection(await this.#connect(signal), this.clock);
  }

  /** The words its answer ends with. Not waited for: a printer amid something else takes the question later. */
  sendQuery(wire: RawConnection, ...about: readonly Category[]): string {
    this.#questions += 1;
    const echo = `quoin ${this.clock.now()} ${this.#questions}`;
    wire.send(question(echo, ...about)).catch(() => undefined);
    return echo;
  }

  async readResponse(wire: RawConnection, echo: string, ms: number, signal: AbortSignal): Promise<PjlAnswers> {
    const limit = AbortSignal.any([signal, this.clock.timeout(ms)]);
    const told: PjlAnswer[] = [];
    while (!limit.aborted && wire.state === "open") {
      await wire.waitForMessage(ms, limit);
      for (const answer of wire.takeMessages()) {
        if (answer.kind === "echo" && answer.words === echo) return told;
        told.push(answer);
      }
    }
    // Some have no echo.
    return told.length > 0 ? told : undefined;
  }

  /** All that it says of itself, by the answer to `echo`. One that talked before and is silent now has another's job, and can what it could. */
  async readAbilities(
    wire: RawConnection,
    echo: string,
    ms: number,
    signal: AbortSignal,
  ): Promise<PjlAbilities & { readonly told: PjlAnswers }> {
    const told = await this.readResponse(wire, echo, ms, signal);
    if (told) this.able = abilitiesOf(readTold(told), this.clock.now(), this.believed);
    this.talks = told !== undefined || this.talks === true;
    return { ...(this.able ?? this.believed), told };
  }

  async status(signal: AbortSignal): Promise<PrinterStatus> {
    if (this.job) return this.job;
    const wire = await this.open(signal);
    try {
      // One that never answered may print the question.
      if (this.talks === false || this.isMute) return { state: "idle", reasons: [] };
      const told = await this.readResponse(wire, this.sendQuery(wire, "STATUS"), answerMs, signal);
      return conditionIn(told) ?? { state: told || !this.talks ? "idle" : "processing", reasons: [] };
    } finally {
      wire.finish();
    }
  }
}

/** Answers left over from others come first, so the last of a kind is meant for us. */
function readTold(told: readonly PjlAnswer[]): PjlReport {
  let read: PjlReport = {};
  for (const answer of told) {
    if (answer.kind === "id") read = { ...read, model: answer.model };
    else if (answer.kind === "config" || answer.kind === "variables")
      read = { ...read, [answer.kind]: answer.entries };
  }
  return read;
}

function conditionIn(told: PjlAnswers): PrinterStatus | undefined {
  const status = told?.findLast((answer) => answer.kind === "status");
  return status && conditionOf(status.code, status.online);
}
