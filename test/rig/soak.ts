// Runs one soak: boxes joined to a cluster, users at all of them during the faults, then everything is healed and audited.
import { defined } from "../../daemon/domain/defined.ts";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { Chance } from "../sim/random.ts";
import { type MoneyAudit, standing, violations } from "./audit.ts";
import { type SiteFacts, settled } from "./found.ts";
import { History } from "./history.ts";
import type { Links } from "./links.ts";
import { Site } from "./site.ts";
import { furnish, Workload } from "./workload.ts";

export interface SoakOptions {
  readonly seed: number;
  readonly boxes: number;
  readonly links: Links;
  readonly say: (line: string) => void;
  /** Program of another checkout, with a bug in it. */
  readonly program?: string;
  /** Number of places with a user at all times. */
  readonly places?: number;
}

/** Faults while users work; they go home when it is over. `happened`: told of each fault. */
export type Trouble = (site: Site, history: History, happened: (kind: string) => void) => Promise<void>;

export interface SoakResult {
  readonly history: History;
  readonly faults: ReadonlyMap<string, number>;
  readonly violations: readonly string[];
  /** Result for the acknowledged movements of money; absent where the boxes did not work again. */
  readonly standing?: MoneyAudit;
  /** Log and ledger of each box. */
  readonly kept: readonly { readonly name: string; readonly log: string; readonly dump: string }[];
}

/** Each with a pause of that length on average between two people: so many that work goes on while some of them wait out an election. */
const usualPlaces = 40;
const pauseMs = 1_000;
const tellEveryMs = 10_000;

export async function soak(
  { seed, boxes, links, say, program, places = usualPlaces }: SoakOptions,
  trouble: Trouble,
): Promise<SoakResult> {
  const history = new History();
  const faults = new Map<string, number>();
  await using site = await Site.start({ boxes, links, ...defined({ program }) });
  await site.formCluster(boxes);
  await furnish(site, history);
  say(`${boxes} boxes are one ledger, joined by ${links.kind}; seed ${seed}`);

  const day = new AbortController();
  const over = day.signal;
  const beganAt = systemClock.monotonic();
  const tell = (): void => {
    const { done, refused, unknown } = history.fates();
    const count = [...faults.values()].reduce((sum, n) => sum + n, 0);
    say(
      `${timeOf(systemClock.monotonic() - beganAt)}  ${history.operations} operations (${done} done, ${refused} refused, ${unknown} unknown), ${count} faults`,
    );
  };
  const workload = await Workload.prepare(site, history);
  const people = Array.from({ length: places }, (_, i) =>
    workload.live(new Chance(seed * 1_000 + i + 1), pauseMs, over),
  );
  const told = (async () => {
    while (!over.aborted) {
      await systemClock.sleep(tellEveryMs, over).catch(() => undefined);
      tell();
    }
  })();
  const wrong: string[] = [];
  let found: SiteFacts | undefined;
  try {
    await trouble(site, history, (kind) => faults.set(kind, (faults.get(kind) ?? 0) + 1)).finally(() =>
      day.abort(),
    );
    await Promise.all(people);
    await told;
    await site.links.heal();
    await site.waitUntilConnected();
    found = await settled(site);
    wrong.push(...violations(history, found));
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
    ...(found ? { standing: standing(history, found) } : {}),
  };
}

const timeOf = (ms: number): string =>
  `${Math.floor(ms / 60_000)}:${String(Math.floor(ms / 1000) % 60).padStart(2, "0")}`;
