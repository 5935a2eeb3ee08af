// Sends lines of the log to the site's syslog server (RFC 5424), by UDP (RFC 5426) or TCP (RFC 6587). A server that is slow or away costs
// lines, never time or unbounded memory.
import { createSocket } from "node:dgram";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { connect } from "node:net";
import { type Clock, dateOf } from "./clock.ts";
import { withoutLogins } from "./log.ts";
import { hostAndPort, type NetworkTestResult } from "./network-test.ts";

/** Server and sender of the messages. */
export interface SyslogParts {
  /** `udp://HOST:PORT` or `tcp://HOST:PORT`; UDP and port 514 where they are left out. */
  readonly address: string;
  readonly boxName: () => string;
  readonly clock: Clock;
}

/** Sender of log lines; `write` neither waits nor throws. */
export interface Syslog {
  write(line: string): void;
  close(): void;
}

/** Lines that wait for the server; the oldest give way. */
export const mostWaiting = 1000;
/** Pause after a server was not reached. */
export const retryMs = 10_000;
/** Size that every receiver should take (RFC 5426 §3.2). */
const mostBytes = 2048;
const connectMs = 5_000;
/** Time in which a closed UDP port is reported. */
const refusalMs = 1_000;

const daemonFacility = 3;
/** Severities by pino's levels. */
const severities: Readonly<Record<number, number>> = { 20: 7, 30: 6, 40: 4, 50: 3 };

/** Field of the header: printable ASCII without spaces. */
const field = (text: string | undefined, most: number): string =>
  text?.replaceAll(/[^!-~]/g, "-").slice(0, most) || "-";

/** Makes a message of a log line, which stays JSON, in ASCII and on one line; its part of the box is the MSGID. */
export function syslogMessage(line: string, boxName: string): string {
  const { level, time, room } = JSON.parse(line) as { level: number; time: string; room?: string };
  const text = withoutLogins(line.trim()).replaceAll(
    /[^ -~]/g,
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  const priority = daemonFacility * 8 + (severities[level] ?? 6);
  return `<${priority}>1 ${time} ${field(boxName, 255)} quoin - ${field(room, 32)} - ${text}`.slice(
    0,
    mostBytes,
  );
}

const ownLine = (clock: Clock, level: number, facts: object): string =>
  JSON.stringify({ level, time: dateOf(clock.now()).toISOString(), room: "syslog", ...facts });

interface Connection {
  /** Resolves once the system has taken the message. */
  send(message: string): Promise<void>;
  /** Resolves when the server has refused or left. */
  readonly ended: Promise<void>;
}

const isTcp = (address: string): boolean => /^tcp:/i.test(address);
const serverOf = (address: string): { host: string; port: number } =>
  hostAndPort(address.replace(/^\w+:\/\//, ""), 514);

const taken = (send: (done: (error?: Error | null) => void) => void): Promise<void> =>
  new Promise((resolve, reject) => send((error) => (error ? reject(error) : resolve())));

/** Connects until `signal` ends it. Throws what the system says. */
async function connectTo(address: string, clock: Clock, signal: AbortSignal): Promise<Connection> {
  const { host, port } = serverOf(address);
  const found = await lookup(host);
  signal.throwIfAborted();
  const inTime = { signal: AbortSignal.any([signal, clock.timeout(connectMs)]) };
  if (isTcp(address)) {
    const socket = connect({
      host: found.address,
      port,
      signal,
      keepAlive: true,
      keepAliveInitialDelay: 60_000,
    });
    const ended = new Promise<void>((resolve) =>
      socket.on("error", () => resolve()).on("close", () => resolve()),
    );
    await once(socket.resume(), "connect", inTime);
    return { ended, send: (message) => taken((done) => socket.write(`${message.length} ${message}`, done)) };
  }
  const socket = createSocket({ type: found.family === 6 ? "udp6" : "udp4", signal });
  const ended = new Promise<void>((resolve) =>
    socket.on("error", () => resolve()).on("close", () => resolve()),
  );
  socket.connect(port, found.address);
  await once(socket, "connect", inTime);
  return { ended, send: (message) => taken((done) => socket.send(message, done)) };
}

/** Opens the sender, which connects again after every failure and tells the server how many lines gave way. */
export function openSyslog({ address, boxName, clock }: SyslogParts): Syslog {
  const closing = new AbortController();
  const waiting: string[] = [];
  let lost = 0;
  let wake = (): void => {};

  const sendAll = async ({ send, ended }: Connection): Promise<void> => {
    let isOpen = true;
    void ended.then(() => {
      isOpen = false;
      wake();
    });
    while (isOpen) {
      const line =
        lost > 0
          ? ownLine(clock, 40, { lines: lost, msg: "lines of the log were not sent" })
          : waiting.shift();
      lost = 0;
      if (line === undefined) await new Promise<void>((resolve) => (wake = resolve));
      else await send(syslogMessage(line, boxName()));
    }
  };
  const keepSending = async (): Promise<void> => {
    while (!closing.signal.aborted) {
      const attempt = new AbortController();
      const end = (): void => attempt.abort();
      closing.signal.addEventListener("abort", end);
      // A failure is not logged: its line would wait for the same server.
      await connectTo(address, clock, attempt.signal)
        .then(sendAll)
        .catch(() => undefined);
      closing.signal.removeEventListener("abort", end);
      end();
      await clock.sleep(retryMs, closing.signal).catch(() => undefined);
    }
  };
  void keepSending();
  return {
    write: (line) => {
      if (waiting.push(line) > mostWaiting) {
        waiting.shift();
        lost++;
      }
      wake();
    },
    close: () => closing.abort(),
  };
}

/** Sends one test line. By UDP only a refusal can be heard, never an arrival. */
export async function trySyslog({ address, boxName, clock }: SyslogParts): Promise<NetworkTestResult> {
  const { host, port } = serverOf(address);
  const facts = { server: `${host}:${port}` };
  const attempt = new AbortController();
  try {
    const { send, ended } = await connectTo(address, clock, attempt.signal);
    await send(syslogMessage(ownLine(clock, 30, { msg: "test from the console" }), boxName()));
    const isRefused = await Promise.race([ended.then(() => true), clock.sleep(refusalMs, attempt.signal)]);
    if (isRefused) return { ok: false, said: "syslog-silent", facts };
    return { ok: true, said: isTcp(address) ? "syslog-taken" : "syslog-sent", facts };
  } catch (error) {
    const isUnknown = (error as NodeJS.ErrnoException).syscall === "getaddrinfo";
    return isUnknown
      ? { ok: false, said: "host-unknown", facts: { name: host } }
      : { ok: false, said: "syslog-silent", facts };
  } finally {
    attempt.abort();
  }
}
