// Runs one soak test: forms a cluster, runs users at all boxes while faults are injected, then heals
// everything and audits the result.
import { defined } from "../../daemon/domain/defined.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { Chance } from "../sim/random.ts";
import { auditMovements, findViolations, type MoneyAudit } from "./audit.ts";
import { type SiteFacts, waitForFinalState } from "./final-state.ts";
import { History } from "./history.ts";
import type { Links } from "./links.ts";
import { Site } from "./site.ts";
import { furnishSite, Workload } from "./workload.ts";

export interface SoakOptions {
  readonly seed: number;
  readonly boxes: number;
  readonly links: Links;
  readonly say: (line: string) => void;
  /** Entry point of another checkout, which contains a planted bug. */
  readonly program?: string;
  /** Number of concurrent simulated users. */
  readonly places?: number;
}

/** Injects faults while users work; the users stop when it resolves. It calls `happened` for each fault. */
export type FaultInjector = (site: Site, history: History, happened: (kind: string) => void) => Promise<void>;

export interface SoakResult {
  readonly history: History;
  readonly faults: ReadonlyMap<string, number>;
  readonly violations: readonly string[];
  /** Audit of the acknowledged money movements; unset if the boxes did not recover. */
  readonly standing?: MoneyAudit;
  /** Log and ledger of each box. */
  readonly kept: readonly { readonly name: string; readonly log: string; readonly dump: string }[];
}

/**
 * Default number of concurrent users, each pausing `pauseMs` on average. The number is high enough that some
 * users keep working while others wait for a leader election.
 */
const defaultUserCount = 40;
const pauseMs = 1_000;
const progressEveryMs = 10_000;

export async function runSoak(
  { seed, boxes, links, say, program, places = defaultUserCount }: SoakOptions,
  trouble: FaultInjector,
): Promise<SoakResult> {
  const history = new History();
  const faults = new Map<string, number>();
  await using site = await Site.start({ boxes, links, ...defined({ program }) });
  await site.formCluster(boxes);
  await furnishSite(site, history);
  say(`${boxes} boxes are one ledger, joined by ${links.kind}; seed ${seed}`);

  const day = new AbortController();
  const over = day.signal;
  const beganAt = systemClock.monotonic();
  const report = (): void => {
    const { done, refused, unknown } = history.outcomes();
    const count = [...faults.values()].reduce((sum, n) => sum + n, 0);
    say(
      `${formatElapsed(systemClock.monotonic() - beganAt)}  ${history.operations} operations (${done} done, ${refused} refused, ${unknown} unknown), ${count} faults`,
    );
  };
  const workload = await Workload.prepare(site, history);
  const people = Array.from({ length: places }, (_, i) =>
    workload.live(new Chance(seed * 1_000 + i + 1), pauseMs, over),
  );
  const progress = (async () => {
    while (!over.aborted) {
      await systemClock.sleep(progressEveryMs, over).catch(() => undefined);
      report();
    }
  })();
  const wrong: string[] = [];
  let found: SiteFacts | undefined;
  try {
    await trouble(site, history, (kind) => faults.set(kind, (faults.get(kind) ?? 0) + 1)).finally(() =>
      day.abort(),
    );
    await Promise.all(people);
    await progress;
    await site.links.heal();
    await site.waitUntilConnected();
    found = await waitForFinalState(site);
    wrong.push(...findViolations(history, found));
  } catch (error) {
    const cause = error instanceof Error && error.cause !== undefined ? `: ${error.cause}` : "";
    wrong.push(`everything should work again once all is healed; ${error}${cause}`);
  }
  const kept = site.logs().map(({ name, text }) => ({
    name,
    log: text,
    dump: found?.boxes.find((box) => box.name === name)?.dump ?? "",
  }));
  return {
    history,
    faults,
    violations: wrong,
    kept,
    ...(found ? { standing: auditMovements(history, found) } : {}),
  };
}

const formatElapsed = (ms: number): string =>
  `${Math.floor(ms / 60_000)}:${String(Math.floor(ms / 1000) % 60).padStart(2, "0")}`;
