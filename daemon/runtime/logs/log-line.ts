// Parses one line of the box's log files.
import type { LogLevel } from "#domain/log-level.ts";

export interface LogFileLine {
  readonly at: number;
  readonly level: LogLevel;
  /** The component that logged the line; "" for the box itself. */
  readonly part: string;
  readonly event: string;
  readonly facts: Record<string, string>;
}

/** pino's numeric log levels. */
const levels: Readonly<Record<number, LogLevel>> = { 20: "debug", 30: "info", 40: "warn", 50: "error" };

/**
 * Parses a line of a log file. Returns undefined if it was truncated by a power cut or is not a Quoin log
 * line.
 */
export function parseLogLine(raw: string): LogFileLine | undefined {
  try {
    const { level, time, room = "", msg, ...facts } = JSON.parse(raw) as Record<string, unknown>;
    const at = Date.parse(String(time));
    const levelName = levels[Number(level)];
    if (levelName === undefined || !Number.isFinite(at)) return undefined;
    const factEntries = Object.entries(facts).map(([name, fact]) => [
      name,
      typeof fact === "string" ? fact : JSON.stringify(fact),
    ]);
    return {
      at,
      level: levelName,
      part: String(room),
      event: String(msg ?? ""),
      facts: Object.fromEntries(factEntries),
    };
  } catch {
    return undefined;
  }
}
