// The members of units are counted from an index. The counts have to be those of a walk through all people.
import assert from "node:assert/strict";
import { test } from "node:test";
import { expandGroups, type Nesting } from "#domain/people/group-nesting.ts";
import type { User } from "#domain/people/user.ts";
import { PeopleIndex } from "#state/people/people-index.ts";

const createPerson = (n: number, year: number): User =>
  ({
    id: `u${n}`,
    login: `u${n}`,
    name: `Person ${n}`,
    cards: [],
    closed: (n + year) % 9 === 0,
    department: `d${n % 4}`,
    groups: [`g${(n + year) % 13}`, `g${(n * 7) % 30}`, `year ${year}`],
  }) as unknown as User;

function createNesting(onLookUp: () => void = () => undefined): Nesting {
  return {
    parentsOf: (group) => {
      onLookUp();
      const n = Number(group.slice(1));
      return n > 2 ? [`g${n >> 1}`, "all"] : [];
    },
    groupsOfDepartment: (department) => (department === "d1" ? ["g9", "staff"] : []),
  };
}

test("a group's member count includes each person once, however they belong to it", () => {
  const index = new PeopleIndex();
  const nesting = createNesting();
  for (const year of [0, 1, 2]) {
    const people = Array.from({ length: 200 }, (_, n) => createPerson(n, year));
    for (const person of people) index.put(person, undefined);
    const walked = new Map<string, number>();
    for (const group of people.flatMap((person) => (person.closed ? [] : expandGroups(nesting, person))))
      walked.set(group, (walked.get(group) ?? 0) + 1);
    assert.deepEqual(index.labels.countAll("group", nesting), walked);
    assert.equal(
      index.listActive({ words: [], unit: { kind: "group", name: "g4" } }, nesting).length,
      walked.get("g4"),
    );
    assert.equal(index.labels.findInUnit({ kind: "group", name: `year ${year - 1}` }).size, 0);
  }
});

test("counting the members of nested groups takes no more group lookups for 1,000 users than for 100", () => {
  const countLookUps = (people: number): number => {
    const index = new PeopleIndex();
    for (let n = 0; n < people; n++) index.put(createPerson(n, 0), undefined);
    let lookUps = 0;
    index.labels.countAll(
      "group",
      createNesting(() => lookUps++),
    );
    return lookUps;
  };
  assert.equal(countLookUps(1_000), countLookUps(100));
});
