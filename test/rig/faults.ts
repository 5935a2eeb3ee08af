// Injects the planned faults into the boxes, and heals them afterwards.
import { systemClock } from "#runtime/clock.ts";
import { Chance } from "#test/sim/random.ts";
import type { History } from "./history.ts";
import { type FaultKind, type PlannedFault, planFaults } from "./plan.ts";
import type { Site } from "./site.ts";
import { listLinkCauses } from "./statements/causes.ts";

/** Injects faults while users work; the users stop when it resolves. It calls `happened` for each fault. */
export type FaultInjector = (site: Site, history: History, happened: (kind: string) => void) => Promise<void>;

interface FaultAction {
  readonly loss: Parameters<typeof listLinkCauses>[0];
  /** The boxes that suffer it; by default the one that the plan names. */
  readonly hits?: (site: Site, fault: PlannedFault) => Promise<readonly number[]>;
  /** Plants the fault at the boxes that it hits, and heals it. */
  readonly inject: (site: Site, boxes: readonly number[], fault: PlannedFault) => Promise<unknown>;
}

const killFault = (etcd?: "etcd"): FaultAction => ({
  loss: "off",
  inject: async (site, boxes, { lastsMs }) => {
    await Promise.all(boxes.map((i) => site.kill(i, etcd)));
    await systemClock.sleep(lastsMs);
    await Promise.all(boxes.map((i) => site.restart(i)));
  },
});

const pauseFault = (what: "daemon" | "etcd" | "both", forMs?: number): FaultAction => ({
  loss: what === "etcd" ? "etcd" : "off",
  inject: async (site, boxes, { lastsMs }) => {
    for (const i of boxes) site.signal(i, what, "SIGSTOP");
    await systemClock.sleep(forMs ?? lastsMs);
    for (const i of boxes) site.signal(i, what, "SIGCONT");
  },
});

const cutFault = (cut: (site: Site, fault: PlannedFault) => Promise<void>): FaultAction => ({
  loss: "cut",
  inject: async (site, _, fault) => {
    await cut(site, fault);
    await systemClock.sleep(fault.lastsMs);
    await site.links.heal();
  },
});

const allBoxes = async (site: Site): Promise<number[]> => [...site.stations.keys()];
/**
 * Returns the index of the cluster's leader. If there is none, as during an election, returns the box named
 * in the planned fault.
 */
const leadingBox = async (site: Site, { box }: PlannedFault): Promise<number[]> => [
  (await site.findLeader()) ?? box,
];

async function cutOutgoing(site: Site, box: number): Promise<void> {
  for (const i of site.stations.keys()) if (i !== box) await site.links.cut(box, i);
}

export async function cutOffBox(site: Site, box: number): Promise<void> {
  await cutOutgoing(site, box);
  for (const i of site.stations.keys()) if (i !== box) await site.links.cut(i, box);
}

const electionMs = 4_000;

const faultActions: Readonly<Record<PlannedFault["kind"], FaultAction>> = {
  "the leader's daemon is killed": { ...killFault(), hits: leadingBox },
  "a daemon is killed": killFault(),
  "a box loses power": killFault("etcd"),
  "an etcd is killed": {
    loss: "etcd",
    inject: async (site, _, { box }) => site.signal(box, "etcd", "SIGKILL"),
  },
  "a daemon is paused": pauseFault("daemon"),
  "an etcd is paused": pauseFault("etcd"),
  "a whole box is paused": pauseFault("both"),
  "a box is cut off": cutFault((site, { box }) => cutOffBox(site, box)),
  "every network link is cut": {
    ...cutFault(async (site) => {
      for (const box of site.stations.keys()) await cutOutgoing(site, box);
    }),
    hits: allBoxes,
  },
  "a line is cut one way": {
    ...cutFault((site, { box, other }) => site.links.cut(box, other)),
    hits: async (_, { box, other }) => [box, other],
  },
  "a box's outgoing packets are lost": cutFault((site, { box }) => cutOutgoing(site, box)),
  "a box is restarted": {
    loss: "off",
    inject: async (site, _, { box, lastsMs }) => {
      await site.stop(box);
      await systemClock.sleep(lastsMs);
      await site.restart(box);
    },
  },
  "all boxes lose power": { ...killFault("etcd"), hits: allBoxes },
  // Pause the leader: after some missed heartbeats, the others elect a new one.
  "the lead moves": { ...pauseFault("etcd", electionMs), hits: leadingBox },
};

/** Injects the planned faults one after the other for the given time. */
export const injectPlannedFaults =
  (seed: number, forMs: number, kinds?: readonly FaultKind[]): FaultInjector =>
  async (site, { observed }, happened) => {
    const over = systemClock.timeout(forMs);
    for (const planned of planFaults(new Chance(seed), site.stations.length, kinds)) {
      await systemClock.sleep(planned.afterMs, over).catch(() => undefined);
      if (over.aborted) return;
      happened(planned.kind);
      const { loss, hits, inject } = faultActions[planned.kind];
      const boxes = (await hits?.(site, planned)) ?? [planned.box];
      const fault = observed.begin({
        name: planned.kind,
        causes: boxes.flatMap((i) => listLinkCauses(loss, site.at(i).name, site.members)),
        sides: loss === "cut" ? Math.max(2, boxes.length) : 1,
      });
      await inject(site, boxes, planned);
      fault.to = systemClock.monotonic();
    }
  };
