// Sorts a directory's groups into pupils, staff and others, and counts the people that this gives.
import type { SourcePreview } from "#features/directories/routes/sources.ts";
import type { UnitView } from "#features/people/routes/units.ts";
import { foldForSearch } from "../../../daemon/words/index.ts";

export type Audience = NonNullable<UnitView["audience"]>;
type Membership = NonNullable<SourcePreview["memberships"]>[number];
/** The answers by group. A group that is absent follows the groups that contain it. */
export type Answers = ReadonlyMap<string, Audience>;

export interface DirectoryGroup {
  readonly name: string;
  readonly people: number;
  readonly examples: readonly string[];
  /** The groups, listed before this one, that hold all its people. */
  readonly within: readonly string[];
}

const pupilWord = /^(etudiante?|eleve|lyceen|collegien|student|pupil)s?$/;
const staffWord =
  /^(enseignante?|prof|professeur|personnel|biatss|chercheur|staff|faculty|teacher|employee|researcher)s?$/;
/** Words that say nothing about who is in a group. Any other, such as "anciens", makes a name doubtful. */
const fillerWord = /^(g|gg|grp|groupe?|tous|les|all)$/;

export function proposeAudience(name: string): Audience | undefined {
  const words = foldForSearch(name)
    .split(/[^a-z0-9]+/)
    .filter((word) => word !== "" && !fillerWord.test(word));
  if (words.length === 0) return undefined;
  if (words.every((word) => pupilWord.test(word))) return "pupils";
  return words.every((word) => staffWord.test(word)) ? "staff" : undefined;
}

/** Lists the groups, the largest first. Of two that have the same people, one with a telling name comes first. */
export function listGroups(memberships: readonly Membership[]): DirectoryGroup[] {
  const found = new Map<string, { name: string; people: number; examples: string[]; within: Set<string> }>();
  for (const { groups, people, example } of memberships) {
    const together = new Set(groups);
    for (const name of groups) {
      const group = found.get(name) ?? { name, people: 0, examples: [], within: together };
      group.people += people;
      if (group.examples.length < 2) group.examples.push(example);
      group.within = new Set([...group.within].filter((other) => together.has(other)));
      found.set(name, group);
    }
  }
  const isDoubtful = (name: string): number => (proposeAudience(name) ? 0 : 1);
  const sorted = [...found.values()].sort(
    (a, b) => b.people - a.people || isDoubtful(a.name) - isDoubtful(b.name),
  );
  const places = new Map(sorted.map(({ name }, place) => [name, place]));
  return sorted.map((group, place) => ({
    ...group,
    within: [...group.within].filter((other) => (places.get(other) ?? place) < place),
  }));
}

/** What holds for somebody who is in these groups. Who is on both sides counts as staff. */
export const findAudience = (groups: readonly string[], answers: Answers): Audience =>
  (["staff", "pupils"] as const).find((each) => groups.some((name) => answers.get(name) === each)) ??
  "others";

/** Returns an answer for each group, except where the groups that contain it already settle who its people are. */
export function completeAnswers(
  groups: readonly DirectoryGroup[],
  answerOf: (name: string) => Audience,
): Answers {
  const answers = new Map<string, Audience>();
  for (const { name, within } of groups) {
    const [inherited, own] = [findAudience(within, answers), answerOf(name)];
    if (inherited === "others" || (inherited === "pupils" && own === "staff")) answers.set(name, own);
  }
  return answers;
}

export function countAudiences(memberships: readonly Membership[], answers: Answers) {
  const counts = { pupils: 0, staff: 0, others: 0, both: 0, withoutGroup: 0 };
  for (const { groups, people } of memberships) {
    const audience = findAudience(groups, answers);
    counts[audience] += people;
    if (audience === "staff" && groups.some((name) => answers.get(name) === "pupils")) counts.both += people;
    if (groups.length === 0) counts.withoutGroup += people;
  }
  return counts;
}
