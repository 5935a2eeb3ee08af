// Sends questions to one agent over UDP, one after the other: repeated when a packet is lost, and limited whatever comes back.
import { createSocket, type Socket } from "node:dgram";
import { lookup } from "node:dns/promises";
import type { Clock } from "../../../runtime/clock.ts";
import { Fault, type PrinterTrouble, unreachable } from "../../../runtime/faults.ts";
import type { Random } from "../../../runtime/random.ts";
import type { Guard } from "../../../runtime/outgoing/guard.ts";
import type { Value } from "./ber.ts";
import {
  type Answer,
  type Binding,
  decodeAnswer,
  encodeGetNext,
  type Rows,
  type Version,
  versions,
} from "./codec.ts";
import { SnmpSession } from "./session.ts";

/** Community and users for SNMP agents. */
export interface SnmpAccess {
  /** Password of v1 and v2c: never logged. */
  readonly community: string;
  readonly port: number;
}

export interface SnmpDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly access: SnmpAccess;
  readonly guard?: Guard;
  /** Session of version 3 with this one agent; absent: it is asked by the community. */
  readonly session?: SnmpSession;
  /** Limit of questions on one line, for a reader of long tables. */
  readonly maxQuestions?: number;
}

/** Packets are lost, and a printer that sleeps answers the second question. */
const waitsMs = [400, 800];
/** Short limit: the agent had time to wake up. */
const wantsUserMs = 200;
/** Its engine, its clock, both once more after it was exchanged, and two lost packets. */
const mostTries = 6;
/** Limit of questions: enough for any agent in the LAN, and an end for an endless table. */
const mostQuestions = 200;

/** A UDP socket to one agent, for the questions of one act. */
export class SnmpLine {
  readonly #deps: SnmpDeps;
  readonly #socket: Socket;
  readonly #signal: AbortSignal;
  #version: Version = versions.v2c;
  #questions = 0;
  #spoke = false;

  private constructor(socket: Socket, deps: SnmpDeps, signal: AbortSignal) {
    this.#socket = socket;
    this.#deps = deps;
    this.#signal = signal;
  }

  /** Gives `act` a line to this host and closes it. Throws Fault printer-failed where nothing answers, and what `act` throws. */
  static async withConnection<T>(
    host: string,
    deps: SnmpDeps,
    signal: AbortSignal,
    act: (line: SnmpLine) => Promise<T>,
  ): Promise<T> {
    const { address, family } = await lookup(host.replace(/^\[|\]$/g, "")).catch((cause: unknown) => {
      throw silent(cause);
    });
    const socket = createSocket({
      type: family === 6 ? "udp6" : "udp4",
      sendBlockList: deps.guard?.at(deps.access.port),
    });
    // Kept for the whole line: an error without a listener would end the process.
    socket.on("error", () => undefined);
    try {
      // Connected, it hears this host alone, and at once that no program listens there.
      await new Promise<void>((resolve, reject) => {
        socket.connect(deps.access.port, address, (error?: Error) => (error ? reject(error) : resolve()));
      }).catch((cause: unknown) => {
        throw silent(cause);
      });
      return await act(new SnmpLine(socket, deps, signal));
    } finally {
      socket.close();
    }
  }

  /** Reads the first `most` rows of the columns of one table, also where some are empty. `after`: index of the row before them. */
  async rows(columns: readonly string[], most: number, after?: string): Promise<Rows> {
    const rows = new Map<string, Value[]>();
    let open = columns.map((column, place) => ({
      column,
      place,
      at: after === undefined ? column : `${column}.${after}`,
    }));
    for (let n = 0; n < most && open.length > 0; n++) {
      const told = await this.#next(open.map(({ at }) => at));
      open = open.flatMap((one, i) => {
        const { oid, value } = told[i] ?? { oid: "" };
        // Each must lie further on, or it would never end.
        if (value === undefined || !oid.startsWith(`${one.column}.`) || !isAfter(oid, one.at)) return [];
        const index = oid.slice(one.column.length + 1);
        const row = rows.get(index) ?? columns.map(() => undefined);
        row[one.place] = value;
        rows.set(index, row);
        return [{ ...one, at: oid }];
      });
    }
    return rows;
  }

  /** The values of single instances, in their order. */
  async values(oids: readonly string[]): Promise<readonly Value[]> {
    const told = await this.#next(oids.map(before));
    return oids.map((oid, i) => (told[i]?.oid === oid ? told[i].value : undefined));
  }

  async #next(oids: readonly string[]): Promise<readonly Binding[]> {
    if (++this.#questions > (this.#deps.maxQuestions ?? mostQuestions))
      throw new Fault("printer-failed", "SNMP answers without end", { retry: "never" });
    const { error, bindings } = await this.#ask(oids);
    if (error === 0) return bindings.length === oids.length ? bindings : [];
    // v1 refuses the whole question for one column that has ended.
    if (oids.length === 1) return [];
    const each: Binding[] = [];
    for (const oid of oids) each.push((await this.#next([oid]))[0] ?? { oid, value: undefined });
    return each;
  }

  /** Old print servers know v1 alone, and are silent to the other; new ones may know version 3 alone. */
  async #ask(oids: readonly string[]): Promise<Answer> {
    if (this.#deps.session) return this.#askSecurely(this.#deps.session, oids);
    for (const version of this.#spoke ? [this.#version] : [versions.v2c, versions.v1]) {
      for (const wait of waitsMs) {
        const id = this.#newId();
        const question = encodeGetNext(version, this.#deps.access.community, id, oids);
        const isOurs = (answer?: Answer): Answer | undefined =>
          answer?.requestId === id ? answer : undefined;
        const answer = await this.#exchange(question, (bytes) => isOurs(decodeAnswer(bytes)), wait);
        if (answer === undefined) continue;
        this.#spoke = true;
        this.#version = version;
        return answer;
      }
      if (version === versions.v2c && !this.#spoke && (await this.#wantsUser())) throw refused("snmp-locked");
    }
    throw silent();
  }

  async #wantsUser(): Promise<boolean> {
    const id = this.#newId();
    const session = new SnmpSession({ name: "" }, this.#deps);
    return (
      (await this.#exchange(session.buildRequest(id, []), (bytes) => session.hear(bytes, id), wantsUserMs)) ===
      "again"
    );
  }

  /** Asks by version 3, where an agent first says who it is and what time it has. */
  async #askSecurely(session: SnmpSession, oids: readonly string[]): Promise<Answer> {
    for (let tries = 0, silences = 0; tries < mostTries && silences < waitsMs.length; tries++) {
      const id = this.#newId();
      const heard = await this.#exchange(
        session.buildRequest(id, oids),
        (bytes) => session.hear(bytes, id),
        waitsMs[silences] ?? 0,
      );
      if (heard === undefined) silences++;
      else if (typeof heard === "object") return heard;
      else if (heard !== "again") throw refused(heard);
    }
    throw session.silence ? refused(session.silence) : silent();
  }

  #newId(): number {
    return new DataView(Uint8Array.from(this.#deps.random.bytes(4)).buffer).getUint32(0) >>> 1;
  }

  /** undefined: silence, or nothing that `hear` takes for an answer. */
  #exchange<T>(
    question: Uint8Array,
    hear: (bytes: Uint8Array) => T | undefined,
    waitMs: number,
  ): Promise<T | undefined> {
    const over = new AbortController();
    return new Promise<T | undefined>((resolve, reject) => {
      const heard = (bytes: Uint8Array): void => {
        const answer = hear(bytes);
        if (answer !== undefined) resolve(answer);
      };
      const failed = (cause: unknown): void => reject(silent(cause));
      const given = (): void => failed(this.#signal.reason);
      this.#socket.on("message", heard).on("error", failed);
      this.#signal.addEventListener("abort", given);
      const stopTimer = this.#deps.clock.after(waitMs, () => resolve(undefined));
      over.signal.addEventListener("abort", () => {
        stopTimer();
        this.#socket.off("message", heard).off("error", failed);
        this.#signal.removeEventListener("abort", given);
      });
      if (this.#signal.aborted) given();
      else this.#socket.send(question, (error) => error && failed(error));
    }).finally(() => over.abort());
  }
}

const refused = (trouble: PrinterTrouble): Fault =>
  new Fault("printer-failed", `SNMP is refused: ${trouble}`, { retry: "later", trouble });

const silent = (cause?: unknown): Fault => unreachable("SNMP is not answered", cause);

/** Identifier before an instance: 1.7 for 1.7.0, 1.7.2 for 1.7.3. */
const before = (oid: string): string => {
  const parent = oid.slice(0, oid.lastIndexOf("."));
  const last = Number(oid.slice(oid.lastIndexOf(".") + 1));
  return last === 0 ? parent : `${parent}.${last - 1}`;
};

function isAfter(oid: string, before: string): boolean {
  const a = oid.split(".");
  const b = before.split(".");
  for (let i = 0; i < a.length; i++) {
    if (b[i] === undefined) return true;
    if (a[i] !== b[i]) return Number(a[i]) > Number(b[i]);
  }
  return false;
}
