// Multiplies the pages of Windows' prints by their copies. Event 307 has the pages of one copy, and event 805 of the
// same job has the number of copies.
import { sortInSteps } from "#domain/long-work.ts";
import { finishInTurns, inTurns } from "#runtime/event-loop.ts";
import { isPageCount, type LoggedPrint, type PrintLog, skipLine } from "./logged-print.ts";

/** Job numbers repeat, so only events this close together belong to one job. */
export const maxPairGapMs = 60_000;

export interface CopiesEvent extends Pick<LoggedPrint, "computer" | "number" | "at" | "source"> {
  readonly copies: number;
}

const jobKeyOf = ({ computer, number }: CopiesEvent | LoggedPrint): string => `${computer} ${number}`;
/** Overlapping exports have the same print twice, and both must get its copies. */
const printKeyOf = (print: LoggedPrint): string => `${jobKeyOf(print)} ${print.at}`;

/** If a print's events disagree, the lowest number counts. Events that were not used are listed as skipped. */
export async function applyCopies(log: PrintLog, events: readonly CopiesEvent[]): Promise<PrintLog> {
  const nearest = await findNearestPrints(log.prints, events);
  const copiesOf = new Map<string, number>();
  for await (const [{ copies }, print] of inTurns(nearest)) {
    const key = printKeyOf(print);
    copiesOf.set(key, Math.min(copies, copiesOf.get(key) ?? copies));
  }
  const prints: LoggedPrint[] = [];
  const skipped = [...log.skipped];
  for await (const event of inTurns(events)) {
    const print = nearest.get(event);
    const isUsed = print && copiesOf.get(printKeyOf(print)) === event.copies;
    if (!isUsed) skipped.push(skipLine(event.source, "other-event"));
  }
  for await (const print of inTurns(log.prints)) {
    const impressions = print.impressions * (copiesOf.get(printKeyOf(print)) ?? 1);
    if (isPageCount(impressions)) prints.push({ ...print, impressions });
    else skipped.push(skipLine(print.source, "not-understood"));
  }
  return { prints, skipped };
}

/** Looks backwards and then forwards in time, so that the later of two equally near prints wins. */
async function findNearestPrints(
  prints: readonly LoggedPrint[],
  events: readonly CopiesEvent[],
): Promise<Map<CopiesEvent, LoggedPrint>> {
  const nearest = new Map<CopiesEvent, LoggedPrint>();
  const timeline = await finishInTurns(sortInSteps([...events, ...prints], (a, b) => a.at - b.at));
  for (const entries of [timeline, timeline.toReversed()]) {
    const lastPrints = new Map<string, LoggedPrint>();
    for await (const entry of inTurns(entries)) {
      if (!("copies" in entry)) {
        lastPrints.set(jobKeyOf(entry), entry);
        continue;
      }
      const print = lastPrints.get(jobKeyOf(entry));
      const earlier = nearest.get(entry);
      const maxGapMs = earlier ? entry.at - earlier.at : maxPairGapMs;
      if (print && Math.abs(print.at - entry.at) <= maxGapMs) nearest.set(entry, print);
    }
  }
  return nearest;
}
