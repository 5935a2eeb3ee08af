// Works out what a cluster lacks to get through the loss of a box or of the network, as it is proposed to its owner.
import type { Unit } from "../people/organisational-unit.ts";
import type { BoxRecord } from "./box.ts";
import { fitsBox } from "./box-names.ts";

/** Each can be declined for good, like a first step. */
export const precautionSteps = ["second-copy", "cut-plan", "three-voters", "recovery-proof"] as const;
export type PrecautionStep = (typeof precautionSteps)[number];

/** The fewest voters of which one may fail. */
export const votersNeeded = 3;

/** Boxes are given by their names. */
export interface Precautions {
  /** The steps that are neither taken nor declined. */
  readonly open: PrecautionStep[];
  /** For each box without a second copy, the boxes that would keep it. */
  readonly copies: { readonly box: string; readonly on: string[] }[];
  /** The boxes that would make three voters. Empty if too few are fit, since two voters are worse than one. */
  readonly voters: string[];
  /** The boxes that cannot become voters now: they are off, lack etcd, or were forbidden to stand in. */
  readonly unfit: string[];
  /** The site that would have the majority of the voters, while boxes stand elsewhere too. */
  readonly decidingSite?: string;
}

export interface PlacedBox extends Pick<BoxRecord, "id" | "name" | "role"> {
  readonly site: string | undefined;
  /** Its setting `spool.secondCopyOn`. */
  readonly keepers: readonly string[];
  readonly isFitToVote: boolean;
}

export interface PrecautionFacts {
  readonly boxes: readonly PlacedBox[];
  readonly lacksPlan: boolean;
  /** The site has neither a recovery code nor a backup, with which an observer could go on without a lone voter. */
  readonly lacksProof: boolean;
  readonly declined: readonly string[];
}

/** The second one serves while the first is off. */
const maxKeepers = 2;

export const siteTitleOf = (sites: readonly Unit[], box: string): string | undefined =>
  sites.filter(({ boxes }) => boxes?.some((id) => id === box)).map(({ name, title = name }) => title)[0];

export function proposePrecautions({ boxes, declined, ...facts }: PrecautionFacts): Precautions | undefined {
  if (boxes.length < 2) return undefined;
  const copies = boxes.flatMap((box) => proposeKeepers(box, boxes) ?? []);
  const voters = boxes.filter(({ role }) => role === "voter");
  const lacks: Readonly<Record<PrecautionStep, boolean>> = {
    "second-copy": copies.length > 0,
    "cut-plan": facts.lacksPlan,
    "three-voters": boxes.length >= votersNeeded && voters.length < votersNeeded,
    "recovery-proof": facts.lacksProof && voters.length === 1,
  };
  const open = precautionSteps.filter((step) => lacks[step] && !declined.includes(step));
  return open.length === 0 ? undefined : { open, copies, ...proposeVoters(voters, boxes) };
}

/** Documents stay at their site if it has another box. */
function proposeKeepers(box: PlacedBox, boxes: readonly PlacedBox[]) {
  const others = boxes.filter((other) => other !== box);
  if (box.keepers.some((name) => others.some((other) => fitsBox(other, name)))) return undefined;
  const near = others.filter(({ site }) => site === box.site);
  const keepers = (near.length > 0 ? near : others).slice(0, maxKeepers);
  return { box: box.name, on: keepers.map(({ name }) => name) };
}

/** Spreads the voters over the sites, so that no site has the majority if that can be helped. */
function proposeVoters(voters: readonly PlacedBox[], boxes: readonly PlacedBox[]) {
  const chosen = [...voters];
  const countAt = ({ site }: PlacedBox): number => chosen.filter((voter) => voter.site === site).length;
  const others = boxes.filter((box) => !voters.includes(box));
  const unfit = others.flatMap(({ name, isFitToVote }) => (isFitToVote ? [] : name));
  const fit = others.filter(({ isFitToVote }) => isFitToVote);
  while (chosen.length < votersNeeded) {
    const next = fit.sort((a, b) => countAt(a) - countAt(b)).shift();
    if (!next) return { voters: [], unfit };
    chosen.push(next);
  }
  const deciding = chosen.find((voter) => countAt(voter) > chosen.length / 2)?.site;
  return {
    voters: chosen.slice(voters.length).map(({ name }) => name),
    unfit,
    ...(deciding !== undefined && boxes.some(({ site }) => site !== deciding) && { decidingSite: deciding }),
  };
}
