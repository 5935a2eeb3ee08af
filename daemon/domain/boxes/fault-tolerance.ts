// How many voters may fail, judged by the links that the voters have seen between each other.
import { type Refusal, refuse } from "../refusal.ts";

/** What one voter says of its links. */
export interface VoterLinks {
  /** The other voters whose daemon and etcd both answer it. */
  readonly reached: readonly string[];
  /** The number of voting members that its etcd counts. */
  readonly voters: number;
}

export interface AnsweringVoter {
  readonly id: string;
  /** Undefined at a voter that has just started. */
  readonly links: VoterLinks | undefined;
}

export interface FaultTolerance {
  readonly mayFail: number;
  /** What `mayFail` would be if the links that nobody has tried were sound. */
  readonly mayFailAtBest: number;
  /** The voters that answer, but have a broken link to another that does. */
  readonly unlinked: readonly string[];
}

type IsLinked = (a: AnsweringVoter, b: AnsweringVoter) => boolean;

const isUnbroken: IsLinked = (a, b) =>
  a.links?.reached.includes(b.id) !== false && b.links?.reached.includes(a.id) !== false;
const isSeen: IsLinked = (a, b) => isUnbroken(a, b) && (a.links ?? b.links) !== undefined;

/** `voters` counts all that are on record, the silent ones too. */
export function judgeFaultTolerance(answering: readonly AnsweringVoter[], voters: number): FaultTolerance {
  const counted = Math.max(voters, ...answering.map(({ links }) => links?.voters ?? 0));
  const majority = Math.floor(counted / 2) + 1;
  const countSpare = (isLinked: IsLinked): number =>
    Math.max(0, countFullyLinked(answering, isLinked) - majority);
  return {
    mayFail: countSpare(isSeen),
    mayFailAtBest: countSpare(isUnbroken),
    unlinked: answering
      .filter((a) => answering.some((b) => a !== b && !isUnbroken(a, b)))
      .map(({ id }) => id),
  };
}

/** Returns the size of the largest group in which each voter is linked to every other. */
function countFullyLinked([first, ...others]: readonly AnsweringVoter[], isLinked: IsLinked): number {
  if (!first) return 0;
  const linked = others.filter((other) => isLinked(first, other));
  const withFirst = 1 + countFullyLinked(linked, isLinked);
  return linked.length === others.length
    ? withFirst
    : Math.max(withFirst, countFullyLinked(others, isLinked));
}

/** Refuses to let the last voter go, or one without which those that answer would lose their majority. */
export function refuseNeededVoter(
  voters: readonly { readonly id: string; readonly name: string }[],
  silent: readonly string[],
  leaver: string,
): Refusal | undefined {
  const { name = "" } = voters.find(({ id }) => id === leaver) ?? {};
  if (voters.length === 1) return refuse("box-needed", { name });
  const away = voters.filter(({ id }) => silent.includes(id));
  const hasMajority = (members: number): boolean => 2 * away.length < members;
  if (silent.includes(leaver) || !hasMajority(voters.length) || hasMajority(voters.length - 1))
    return undefined;
  return refuse("box-needed", { name, names: away.map((each) => each.name).join(", ") });
}
