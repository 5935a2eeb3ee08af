// The box's log on disk. Sign-ins and failed attempts have files of their own, so that a flood of failures
// pushes out neither the sign-ins nor the rest of the log.
import type { LogSink } from "./log.ts";
import { type LogFiles, openLogFiles } from "./log-files.ts";
import { parseLogLine } from "./log-line.ts";

type ReadableLog = Pick<LogFiles, "newestFirst" | "oldest">;

/** Reads and expires all files as one log. */
export interface BoxLog extends ReadableLog, Pick<LogFiles, "forget"> {
  /** Everything but security events. */
  readonly general: LogSink & ReadableLog;
  readonly security: LogSink & ReadableLog;
}

/** Opens the log folder in the data directory. Throws the Fault config-invalid if it cannot be created. */
export async function openBoxLog(data: string): Promise<BoxLog> {
  const general = await openLogFiles(data);
  const signIns = await openLogFiles(data, "sign-ins.");
  const failures = await openLogFiles(data, "failures.");
  const all = [general, signIns, failures];
  return {
    ...joinLogs(all),
    general,
    security: {
      ...joinLogs([signIns, failures]),
      write: (line) => (parseLogLine(line)?.level === "info" ? signIns : failures).write(line),
    },
    forget: async (isExpired) => {
      for (const files of all) await files.forget(isExpired);
    },
  };
}

/** A line's time, as ISO text that sorts. A truncated line has none, and counts as the newest. */
const timeOf = (line: string): string => /"time":"([^"]*)"/.exec(line)?.[1] ?? "~";

const joinLogs = (logs: readonly ReadableLog[]): ReadableLog => ({
  newestFirst: () => mergeNewestFirst(logs.map((log) => log.newestFirst())),
  oldest: async () => {
    const lines = await Promise.all(logs.map((log) => log.oldest()));
    return lines.filter((line) => line !== undefined).toSorted((a, b) => (timeOf(a) < timeOf(b) ? -1 : 1))[0];
  },
});

interface NextLine {
  readonly source: AsyncGenerator<string>;
  readonly line: string;
  readonly time: string;
}

async function* mergeNewestFirst(sources: readonly AsyncGenerator<string>[]): AsyncGenerator<string> {
  const waiting = new Set<NextLine>();
  const advance = async (source: AsyncGenerator<string>): Promise<void> => {
    const { done, value: line } = await source.next();
    if (!done) waiting.add({ source, line, time: timeOf(line) });
  };
  for (const source of sources) await advance(source);
  while (waiting.size > 0) {
    const newest = [...waiting].reduce((a, b) => (b.time > a.time ? b : a));
    waiting.delete(newest);
    yield newest.line;
    await advance(newest.source);
  }
}
