// Injects the planned faults into the boxes, and heals them afterwards.
import { systemClock } from "../../daemon/runtime/clock.ts";
import { Chance } from "../sim/random.ts";
import { type FaultKind, type PlannedFault, planFaults } from "./plan.ts";
import type { Site } from "./site.ts";
import type { FaultInjector } from "./soak.ts";

type FaultAction = (site: Site, fault: PlannedFault) => Promise<void>;

const waitForDuration = ({ lastsMs }: PlannedFault): Promise<void> => systemClock.sleep(lastsMs);

const killFault =
  (which: (site: Site, fault: PlannedFault) => Promise<number>, etcd?: "etcd"): FaultAction =>
  async (site, fault) => {
    const i = await which(site, fault);
    await site.kill(i, etcd);
    await waitForDuration(fault);
    await site.restart(i);
  };

const pauseFault =
  (what: "daemon" | "etcd" | "both"): FaultAction =>
  async (site, fault) => {
    site.signal(fault.box, what, "SIGSTOP");
    await waitForDuration(fault);
    site.signal(fault.box, what, "SIGCONT");
  };

const cutFault =
  (lines: (site: Site, fault: PlannedFault) => Iterable<readonly [from: number, to: number]>): FaultAction =>
  async (site, fault) => {
    for (const [from, to] of lines(site, fault)) await site.links.cut(from, to);
    await waitForDuration(fault);
    await site.links.heal();
  };

const plannedBox = async (_: Site, { box }: PlannedFault): Promise<number> => box;
/**
 * Returns the index of the cluster's leader. If there is none, as during an election, returns the box named
 * in the planned fault.
 */
const leadingBox = async (site: Site, { box }: PlannedFault): Promise<number> =>
  (await site.findLeader()) ?? box;

function* others(site: Site, box: number): Generator<number> {
  for (const i of site.stations.keys()) if (i !== box) yield i;
}

const faultActions: Readonly<Record<PlannedFault["kind"], FaultAction>> = {
  "the leader's daemon is killed": killFault(leadingBox),
  "a daemon is killed": killFault(plannedBox),
  "a box loses power": killFault(plannedBox, "etcd"),
  "an etcd is killed": async (site, { box }) => site.signal(box, "etcd", "SIGKILL"),
  "a daemon is paused": pauseFault("daemon"),
  "an etcd is paused": pauseFault("etcd"),
  "a whole box is paused": pauseFault("both"),
  "a box is cut off": cutFault(function* (site, { box }) {
    for (const i of others(site, box)) yield* [[box, i] as const, [i, box] as const];
  }),
  "every network link is cut": cutFault(function* (site) {
    for (const from of site.stations.keys()) for (const to of others(site, from)) yield [from, to];
  }),
  "a line is cut one way": cutFault(function* (_, { box, other }) {
    yield [box, other];
  }),
  "a box's outgoing packets are lost": cutFault(function* (site, { box }) {
    for (const i of others(site, box)) yield [box, i];
  }),
  "a box is restarted": async (site, fault) => {
    await site.stop(fault.box);
    await waitForDuration(fault);
    await site.restart(fault.box);
  },
  "all boxes lose power": async (site, fault) => {
    await Promise.all(site.stations.map((_, i) => site.kill(i, "etcd")));
    await waitForDuration(fault);
    await Promise.all(site.stations.map((_, i) => site.restart(i)));
  },
  // Pause the leader: after some missed heartbeats, the others elect a new one.
  "the lead moves": async (site, fault) => {
    const i = await leadingBox(site, fault);
    site.signal(i, "etcd", "SIGSTOP");
    await systemClock.sleep(electionMs);
    site.signal(i, "etcd", "SIGCONT");
  },
};

const electionMs = 4_000;

/** Injects the planned faults one after the other for the given time. */
export const injectPlannedFaults =
  (seed: number, forMs: number, kinds?: readonly FaultKind[]): FaultInjector =>
  async (site, _, happened) => {
    const over = systemClock.timeout(forMs);
    for (const fault of planFaults(new Chance(seed), site.stations.length, kinds)) {
      await systemClock.sleep(fault.afterMs, over).catch(() => undefined);
      if (over.aborted) return;
      happened(fault.kind);
      await faultActions[fault.kind](site, fault);
    }
  };
