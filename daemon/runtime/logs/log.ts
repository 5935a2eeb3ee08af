// Writes the log: one JSON line per event on stderr. The log never contains secrets or document titles.
import { pino } from "pino";
import type { LogLevel } from "#domain/log-level.ts";

/** A log line's fields. Keep them flat, because only top-level fields are redacted by name. */
export type LogFacts = Readonly<Record<string, unknown>>;

/** `event` is a fixed phrase, never built from data. */
export interface Log {
  debug(event: string, facts?: LogFacts): void;
  info(event: string, facts?: LogFacts): void;
  warn(event: string, facts?: LogFacts): void;
  error(event: string, facts?: LogFacts): void;
  /** Returns a child logger that adds the component's name as `room` to every line. */
  child(name: string): Log;
}

/** Field names whose values are redacted, in case they are logged by mistake. */
export const secretNames: readonly string[] = [
  "pin",
  "code",
  "card",
  "number",
  "password",
  "community",
  "secret",
  "token",
  "key",
  "authorization",
  "cookie",
  "title",
  "document",
];

/** Destination of lines: stderr, or a test's collector. */
export interface LogSink {
  write(line: string): void;
}

const stderr = pino.destination({ fd: 2, sync: true });

/**
 * Strips user names and passwords from URLs, such as those of printers or a proxy, in a text that leaves the
 * box.
 */
export const stripUrlCredentials = (text: string): string => text.replaceAll(urlCredentials, "//");

/** Like `stripUrlCredentials`, but leaves a mark where a user name and password were. */
export const maskUrlCredentials = (text: string): string => text.replaceAll(urlCredentials, credentialsMask);
export const credentialsMask = "//•••@";

/** Goes up to the last `@` before the path, since a password may contain one. */
const urlCredentials = /\/\/[^/\s"]*@/g;

/** Creates a sink that writes to stderr and to the given sinks. */
export const teeWithStderr = (...others: readonly LogSink[]): LogSink => ({
  write: (line) => {
    stderr.write(line);
    for (const other of others) other.write(line);
  },
});

/** Creates a log that writes to `sink`, else to stderr, and censors the fields that hold secrets. */
export function createLog({
  level,
  sink = stderr,
}: {
  level: LogLevel | (() => LogLevel);
  sink?: LogSink;
}): Log {
  const settings = {
    level: "debug",
    base: null,
    redact: { paths: [...secretNames], censor: "[secret]" },
    timestamp: pino.stdTimeFunctions.isoTime,
  };
  const logger: Pino = pino(settings, sink);
  return wrapPino(logger, (wanted) => ranks[wanted] >= ranks[typeof level === "string" ? level : level()]);
}

type Pino = ReturnType<typeof pino>;

const ranks: Readonly<Record<LogLevel, number>> = { debug: 0, info: 1, warn: 2, error: 3 };

const wrapPino = (logger: Pino, isOn: (level: LogLevel) => boolean): Log => ({
  // Check the level first: debug is usually off, and building an error's stack is expensive.
  debug: (event, facts) => void (isOn("debug") && logger.debug(toLogFields(facts), event)),
  info: (event, facts) => void (isOn("info") && logger.info(toLogFields(facts), event)),
  warn: (event, facts) => void (isOn("warn") && logger.warn(toLogFields(facts), event)),
  error: (event, facts) => logger.error(toLogFields(facts), event),
  child: (name) => wrapPino(logger.child({ room: name }), isOn),
});

/**
 * Logs only an error's kind, code, message, cause and stack, because other properties may hold sensitive
 * data.
 */
function toLogFields(facts: LogFacts | undefined): Record<string, unknown> {
  if (facts?.error === undefined) return { ...facts };
  const { error, ...rest } = facts;
  if (!(error instanceof Error)) return { ...rest, error: String(error) };
  const code = "code" in error ? String(error.code) : undefined;
  const cause = error.cause instanceof Error ? error.cause.message : undefined;
  return { ...rest, error: error.message, errorKind: error.name, errorCode: code, cause, stack: error.stack };
}
