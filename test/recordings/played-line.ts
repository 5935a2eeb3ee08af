// Plays a printer's part of recorded connections: a raw port, a USB cable or LPD. Queries get the answer that
// held at the time. The rest happens as long after the document's first byte as it did at the site.
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import type { Step } from "#features/recordings/file-format.ts";
import type { Clock } from "#runtime/clock.ts";
import { freePort } from "#test/fakes/free-port.ts";

/** The played document consists of this character, which no command contains. */
export const documentCharacter = "~";

/** So many bytes of a document may be commands that the box holds back or leaves out. */
export const strippedBytes = 4_096;

/** A printer that said nothing for longer before the line's end had fallen silent. */
const silenceMs = 15_000;
const tickMs = 20;
/** What ends each message that an LPD server acknowledges (RFC 1179 §6). */
const lpdMessageEnds = ["\n", "\n", "\0", "\n", "\0"];

const lastTimeOf = ({ at, until }: Step): number => until ?? at;

/** A folded step stands for several at even intervals. */
function unfold(step: Step): Step[] {
  const { at, times = 1, until = at } = step;
  const count = Math.min(times, 1_000);
  return Array.from({ length: count }, (_, i) => ({
    ...step,
    at: at + (i * (until - at)) / (count - 1 || 1),
  }));
}

class PlayedLine {
  readonly #steps: readonly Step[];
  readonly #box: Socket;
  readonly #clock: Clock;
  readonly #document: Step | undefined;
  readonly #queries: string[] = [];
  readonly #acks: number[];
  #ackCount = 0;
  #jobName = "";
  #bytes = 0;
  #anchor: { readonly at: number; readonly replayedAt: number };

  constructor(steps: readonly Step[], box: Socket, clock: Clock) {
    this.#steps = steps;
    this.#box = box;
    this.#clock = clock;
    this.#document = steps.find(({ bytes }) => bytes !== undefined);
    this.#acks = steps.flatMap(({ ack }) => ack ?? []);
    this.#anchor = { at: steps[0]?.at ?? 0, replayedAt: clock.monotonic() };
    box.on("error", () => undefined);
    box.on("data", (chunk: Buffer) => this.#read(chunk.toString("latin1")));
  }

  async play(): Promise<void> {
    const steps = this.#steps;
    const documentAt = this.#document?.at ?? Number.POSITIVE_INFINITY;
    const talks = steps.some(({ received }) => received);
    const unasked = steps
      .filter(({ at, until = at, received: [head = ""] = [], event }) =>
        event
          ? event === "ended" || event === "broken" || (event === "noise" && !talks)
          : head.startsWith("USTATUS") || (head === "INFO STATUS" && until >= documentAt),
      )
      .flatMap(unfold)
      .sort((a, b) => a.at - b.at);
    for (; !this.#box.destroyed; await this.#clock.sleep(tickMs)) {
      this.#answerQueries();
      for (let next = unasked[0]; next && this.#isDue(next); next = unasked[0]) {
        unasked.shift();
        if (next.event === "broken") return void this.#box.resetAndDestroy();
        if (next.event === "ended") return void this.#box.end();
        if (next.received) this.#write(next.received);
        else this.#box.write("?");
      }
    }
  }

  #now(): number {
    const now = this.#anchor.at + this.#clock.monotonic() - this.#anchor.replayedAt;
    return this.#document && this.#bytes === 0 ? Math.min(now, this.#document.at - 1) : now;
  }

  #isDue({ at, event }: Step): boolean {
    const document = this.#document;
    const awaitsBytes =
      document && lastTimeOf(document) <= at && this.#bytes < (document.bytes ?? 0) - strippedBytes;
    const awaitsEnd =
      event === "ended" &&
      !this.#box.readableEnded &&
      this.#steps.some((step) => step.event === "finished" && step.at <= at);
    return at <= this.#now() && !awaitsBytes && !awaitsEnd && !(event && this.#acks.length > this.#ackCount);
  }

  #read(text: string): void {
    const bytes = text.length - text.replaceAll(documentCharacter, "").length;
    if (this.#document && this.#bytes === 0 && bytes > 0)
      this.#anchor = { at: this.#document.at, replayedAt: this.#clock.monotonic() };
    this.#bytes += bytes;
    this.#jobName = /^@PJL JOB NAME=(".*")/m.exec(text)?.[1] ?? this.#jobName;
    this.#queries.push(...(text.match(/(?<=^@PJL )(?:INFO|ECHO) .*/gm) ?? []));
    const ack = this.#acks[this.#ackCount];
    if (ack !== undefined && text.at(-1) === lpdMessageEnds[this.#ackCount]) {
      this.#ackCount++;
      this.#box.write(Uint8Array.of(ack));
    }
  }

  #answerQueries(): void {
    const heard = this.#steps.filter(({ received }) => received);
    const now = this.#now();
    const lastHeardAt = Math.max(...heard.map(lastTimeOf));
    const fellSilent = Math.max(...this.#steps.map(lastTimeOf)) - lastHeardAt > silenceMs;
    const firstAt = Math.min(
      heard[0]?.at ?? Number.POSITIVE_INFINITY,
      (this.#document?.at ?? Number.POSITIVE_INFINITY) - 1,
    );
    if (now < firstAt || (fellSilent && now > lastHeardAt + 1_000)) return;
    for (const query of this.#queries.splice(0)) {
      const isEcho = query.startsWith("ECHO");
      const answers = heard.filter(({ received }) => received?.[0] === (isEcho ? "ECHO" : query));
      const answer = answers.findLast(({ at }) => at <= now) ?? answers[0];
      if (answer?.received) this.#write(isEcho ? [query] : answer.received);
    }
  }

  #write(lines: readonly string[]): void {
    const text = lines
      .map((line) => (line.startsWith('NAME="own') ? `NAME=${this.#jobName}` : line))
      .join("\r\n");
    this.#box.write(`@PJL ${text}\r\n\f`, "latin1");
  }
}

export const listLines = (steps: readonly Step[]): Step[][] => [
  ...Map.groupBy(
    steps.filter(({ line }) => line !== undefined),
    ({ line }) => line,
  ).values(),
];

export interface PlayedPort extends Disposable {
  readonly port: number;
}

/** Each connection gets the next line. After the last, the port closes if `closes`, or else repeats that line. */
export async function playPort(lines: readonly Step[][], closes: boolean, clock: Clock): Promise<PlayedPort> {
  const sockets: Socket[] = [];
  const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
    const count = sockets.push(socket);
    if (closes && count >= lines.length) server.close();
    void new PlayedLine(lines[count - 1] ?? lines.at(-1) ?? [], socket, clock).play();
  });
  const port = await freePort();
  if (lines.length > 0) await once(server.listen(port, "127.0.0.1"), "listening");
  const close = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return { port, [Symbol.dispose]: close };
}
