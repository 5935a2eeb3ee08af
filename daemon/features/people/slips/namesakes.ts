// Builds the notes that distinguish the slips of people with the same name in one class. Pure.
import type { User } from "#domain/people/user.ts";
import { type Language, say } from "#words/index.ts";

type Person = Pick<User, "login" | "name" | "department" | "email" | "groups">;

const toClassAndName = ({ department = "", name }: Person): string =>
  [department, ...name.normalize("NFD").replaceAll(/\p{M}/gu, "").toLowerCase().split(/\s+/).sort()].join(
    "\n",
  );

const listFacts = ({ email, groups = [] }: Person): readonly string[] => [
  ...(email ? [email] : []),
  ...groups,
];

/**
 * Returns the notes by login. People with the same name are numbered in the order of their logins, which an
 * import creates in the order of its list. A note also gives a mail address or a group that only this person
 * has.
 */
export function describeNamesakes(
  people: readonly Person[],
  language: Language,
): ReadonlyMap<string, string> {
  const { compare } = new Intl.Collator(language, { numeric: true });
  const notes = new Map<string, string>();
  for (const namesakes of Map.groupBy(people, toClassAndName).values()) {
    if (namesakes.length < 2) continue;
    const holders = Map.groupBy(namesakes.flatMap(listFacts), (fact) => fact);
    for (const [i, person] of namesakes.toSorted((a, b) => compare(a.login, b.login)).entries()) {
      const place = say(language, "slips.paper.namesake", { place: i + 1, total: namesakes.length });
      const fact = listFacts(person).find((each) => holders.get(each)?.length === 1);
      notes.set(person.login, fact === undefined ? place : `${place} (${fact})`);
    }
  }
  return notes;
}
