// What the tests of the site's servers share: their result, and how they read an address.
import { isIP } from "node:net";

/** Result, by its key in `daemon/words/` (`network.test.…`), with its facts. */
export interface NetworkTestResult {
  readonly ok: boolean;
  readonly said: NetworkTestCode;
  readonly facts?: Readonly<Record<string, string | number>>;
}

export type NetworkTestCode =
  | "name-found"
  | "name-unknown"
  | "name-silent"
  | "time-right"
  | "time-off"
  | "time-silent"
  | "time-refuses"
  | "time-unsynchronised"
  | "proxy-answers"
  | "proxy-password"
  | "proxy-refuses"
  | "proxy-silent"
  | "syslog-taken"
  | "syslog-sent"
  | "syslog-silent"
  | "name-of-box"
  | "name-elsewhere"
  | "host-unknown";

/** Host and port as people write them; IPv6 in brackets, or bare without a port. */
export function hostAndPort(text: string, standard: number): { host: string; port: number } {
  const trimmed = text.trim();
  if (isIP(trimmed) === 6) return { host: trimmed, port: standard };
  const [, host = trimmed, port] = /^\[?([^\]]*?)\]?(?::(\d{1,5}))?$/.exec(trimmed) ?? [];
  return { host, port: port === undefined ? standard : Number(port) };
}
