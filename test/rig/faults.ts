// Carries out the plan's faults on the boxes, and ends them again.
import { systemClock } from "../../daemon/runtime/clock.ts";
import { Chance } from "../sim/random.ts";
import { type FaultKind, type PlannedFault, planned as plan } from "./plan.ts";
import type { Site } from "./site.ts";
import type { Trouble } from "./soak.ts";

type FaultAction = (site: Site, fault: PlannedFault) => Promise<void>;

const lasts = ({ lastsMs }: PlannedFault): Promise<void> => systemClock.sleep(lastsMs);

const killed =
  (which: (site: Site, fault: PlannedFault) => Promise<number>, etcd?: "etcd"): FaultAction =>
  async (site, fault) => {
    const i = await which(site, fault);
    await site.kill(i, etcd);
    await lasts(fault);
    await site.restart(i);
  };

const paused =
  (what: "daemon" | "etcd" | "both"): FaultAction =>
  async (site, fault) => {
    site.signal(fault.box, what, "SIGSTOP");
    await lasts(fault);
    site.signal(fault.box, what, "SIGCONT");
  };

const cut =
  (lines: (site: Site, fault: PlannedFault) => Iterable<readonly [from: number, to: number]>): FaultAction =>
  async (site, fault) => {
    for (const [from, to] of lines(site, fault)) await site.links.cut(from, to);
    await lasts(fault);
    await site.links.heal();
  };

const planned = async (_: Site, { box }: PlannedFault): Promise<number> => box;
/** Finds the leading voter; during an election, the planned one. */
const deciding = async (site: Site, { box }: PlannedFault): Promise<number> => (await site.findLeader()) ?? box;

function* others(site: Site, box: number): Generator<number> {
  for (const i of site.stations.keys()) if (i !== box) yield i;
}

const doings: Readonly<Record<PlannedFault["kind"], FaultAction>> = {
  "the daemon of the box that decides is killed": killed(deciding),
  "a daemon is killed": killed(planned),
  "a box loses power": killed(planned, "etcd"),
  "an etcd is killed": async (site, { box }) => site.signal(box, "etcd", "SIGKILL"),
  "a daemon is paused": paused("daemon"),
  "an etcd is paused": paused("etcd"),
  "a whole box is paused": paused("both"),
  "a box is cut off": cut(function* (site, { box }) {
    for (const i of others(site, box)) yield* [[box, i] as const, [i, box] as const];
  }),
  "every line is cut": cut(function* (site) {
    for (const from of site.stations.keys()) for (const to of others(site, from)) yield [from, to];
  }),
  "a line is cut one way": cut(function* (_, { box, other }) {
    yield [box, other];
  }),
  "what a box sends is lost": cut(function* (site, { box }) {
    for (const i of others(site, box)) yield [box, i];
  }),
  "a box is restarted": async (site, fault) => {
    await site.stop(fault.box);
    await lasts(fault);
    await site.restart(fault.box);
  },
  "all boxes lose power": async (site, fault) => {
    await Promise.all(site.stations.map((_, i) => site.kill(i, "etcd")));
    await lasts(fault);
    await Promise.all(site.stations.map((_, i) => site.restart(i)));
  },
  // A leader that is silent for some heartbeats leads no more.
  "the lead moves": async (site, fault) => {
    const i = await deciding(site, fault);
    site.signal(i, "etcd", "SIGSTOP");
    await systemClock.sleep(electionMs);
    site.signal(i, "etcd", "SIGCONT");
  },
};

const electionMs = 4_000;

/** One planned fault after the other, for so long. */
export const byPlan =
  (seed: number, forMs: number, kinds?: readonly FaultKind[]): Trouble =>
  async (site, _, happened) => {
    const over = systemClock.timeout(forMs);
    for (const fault of plan(new Chance(seed), site.stations.length, kinds)) {
      await systemClock.sleep(fault.afterMs, over).catch(() => undefined);
      if (over.aborted) return;
      happened(fault.kind);
      await doings[fault.kind](site, fault);
    }
  };
