// Counts a job's pages by the printer's life count, where its driver has no number: the count before, and the count once it stops moving.
import type { Evidence, ExpectedPages } from "../../../domain/evidence.ts";
import type { LifeCount } from "../../../domain/printing.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { JobWatcher } from "../drivers/contract.ts";
import type { Agent } from "./agent.ts";

const lookEveryMs = 1_000;
/** Some count a sheet once it lies in the tray, and rest between two copies. */
const stillMs = 10_000;
/** Time limit for bytes that were taken long ago and bring no page: cleaning, warming up, or a fault. */
const patienceMs = 3 * 60_000;

/** Says whether the driver knows how many pages came out. A 0 counts only for a job that was stopped. */
export const isCounted = ({ impressions, sheets = 0, final }: Evidence): boolean =>
  (impressions ?? 0) > 0 || sheets > 0 || (impressions === 0 && (final === "aborted" || final === "canceled"));

/** Change of the count by a complete job: at least, and at most where blank backs count and A3 counts twice. */
export function wholeJob(
  { impressions, copies, duplex, large = 0 }: ExpectedPages,
  unit: LifeCount["unit"],
): { least: number; most: number } {
  const sheets = duplex ? copies * Math.ceil(impressions / copies / 2) : impressions;
  if (unit === "sheets") return { least: sheets, most: sheets };
  return { least: impressions, most: (duplex ? 2 * sheets : impressions) + large };
}

interface Pages {
  readonly pages: number;
  /** The count no longer moves and the printer rests, or all pages are out. */
  readonly over: boolean;
}

/** undefined: the count jumped back, or shows more than the job has. Neither says anything. */
async function watchCount(
  agent: Pick<Agent, "moment">,
  before: LifeCount,
  expected: ExpectedPages,
  { clock, progress, signal }: Pick<JobWatcher, "progress" | "signal"> & { readonly clock: Clock },
): Promise<Pages | undefined> {
  const whole = wholeJob(expected, before.unit);
  let pages = 0;
  for (let movedAt = clock.monotonic(); ; await clock.sleep(lookEveryMs)) {
    const now = await agent.moment();
    const out = now?.count?.unit === before.unit ? now.count.count - before.count : pages;
    if (out < pages || out > whole.most) return undefined;
    if (out > pages) movedAt = clock.monotonic();
    pages = out;
    if (pages >= whole.least) return { pages, over: true };
    const stoodMs = clock.monotonic() - movedAt;
    if (now?.state === "idle" && stoodMs >= stillMs) return { pages, over: true };
    if (now === undefined || stoodMs >= patienceMs || (signal.aborted && stoodMs >= stillMs)) return { pages, over: false };
    if (now.state === "stopped") progress({ state: "stopped", impressions: pages, reasons: now.reasons });
    else progress({ state: "printing", impressions: pages });
  }
}

/** The driver's evidence with the number that it lacks; as it was where the count says nothing. */
export async function withPages(
  evidence: Evidence,
  agent: Pick<Agent, "moment">,
  before: LifeCount,
  expected: ExpectedPages,
  following: Parameters<typeof watchCount>[3],
): Promise<Evidence> {
  const seen = await watchCount(agent, before, expected, following);
  // One that never moved counts nothing, or much later.
  if (seen === undefined || seen.pages === 0) return evidence;
  const isWhole = seen.pages >= wholeJob(expected, before.unit).least;
  const final = isWhole && evidence.final === "unknown" ? "completed" : seen.over ? evidence.final : "unknown";
  return { ...evidence, source: "snmp", final, [before.unit]: seen.pages };
}
