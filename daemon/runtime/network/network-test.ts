// Shared by the connection tests for the site's servers: the result type, and the parsing of an address.
import { isIP } from "node:net";
import { classifyConnectionError, formatConnectionFailure } from "#domain/boxes/connection-failure.ts";

/**
 * A test result. `code` is the key of its message (`network.test.…` in `daemon/words/`) and `facts` fills
 * that message's placeholders.
 */
export interface NetworkTestResult {
  readonly ok: boolean;
  readonly code: NetworkTestCode;
  readonly facts?: Readonly<Record<string, string | number>>;
}

export type NetworkTestCode =
  | "address-answers"
  | "address-closed"
  | "address-elsewhere"
  | "address-unsaved"
  | "name-found"
  | "name-unknown"
  | "name-silent"
  | "name-short"
  | "time-imprecise"
  | "time-old-protocol"
  | "time-port"
  | "time-right"
  | "time-off"
  | "time-silent"
  | "time-refuses"
  | "time-unsynchronised"
  | "proxy-works"
  | "proxy-malformed"
  | "authority-trusted"
  | "authority-malformed"
  | "web-doubtful"
  | "unreachable"
  | "syslog-taken"
  | "syslog-sent"
  | "name-of-box"
  | "name-elsewhere"
  | "host-unknown";

/** The result of a test whose connection to `host` failed. */
export function toFailedTest(error: unknown, host: string): NetworkTestResult {
  const failure = classifyConnectionError(error, host) ?? { problem: "lost", host, detail: "" };
  return { ok: false, code: "unreachable", facts: { told: formatConnectionFailure(failure) } };
}

/** Parses "host" or "host:port". An IPv6 address needs brackets only if a port follows. */
export function parseHostAndPort(text: string, defaultPort: number): { host: string; port: number } {
  const trimmed = text.trim();
  if (isIP(trimmed) === 6) return { host: trimmed, port: defaultPort };
  const [, host = trimmed, port] = /^\[?([^\]]*?)\]?(?::(\d{1,5}))?$/.exec(trimmed) ?? [];
  return { host, port: port === undefined ? defaultPort : Number(port) };
}
