// Says when a source is read next. Pure.
import { lastTime } from "../../../domain/hours.ts";
import type { SourceRun } from "../../../domain/source.ts";
import type { Schedule } from "./directory-options.ts";
import { hourMs, minuteMs } from "../../../domain/time-units.ts";

/** A server that was away is asked again after this; a run that broke off has its place taken by another one after that time, too. */
const againMs = 30 * minuteMs;

export type DueRun = "full" | "changes" | undefined;

/** `zone`: of the site, for the hour of the full pass. */
export function dueRun(
  { at, everyHours }: Schedule,
  run: SourceRun | undefined,
  now: number,
  zone: string,
): DueRun {
  const hasRun = run !== undefined;
  if (
    hasRun &&
    (run.endedAt === undefined || run.problem !== undefined) &&
    Math.abs(now - run.startedAt) < againMs
  )
    return undefined;
  if (at !== undefined && (run?.fullAt ?? 0) < lastTime(at, now, zone)) return "full";
  if (everyHours !== undefined && now - (run?.startedAt ?? 0) >= everyHours * hourMs)
    return run?.marker === undefined ? "full" : "changes";
  return undefined;
}
