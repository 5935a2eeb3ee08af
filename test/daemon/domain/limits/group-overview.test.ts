// Tests the overview of groups: the order of the cards, disagreements, and groups that cannot print.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  buildGroupOverview,
  type Cohort,
  type GroupCard,
  type GroupFacts,
  type Obstacle,
} from "../../../../daemon/domain/limits/group-overview.ts";
import type { PriceName, PrinterName } from "../../../../daemon/domain/ids.ts";
import { money } from "../../../../daemon/domain/money/money.ts";
import type { Unit } from "../../../../daemon/domain/people/organisational-unit.ts";
import { limitsOf, type Quota } from "../../../../daemon/domain/limits/quota.ts";

const group = (name: string, ...parents: string[]): Unit => ({ kind: "group", name, parents });
const cohort = (people: number, groups: string[], obstacle?: Obstacle): Cohort => ({
  people,
  groups,
  purse: "credit",
  findObstacle: () => obstacle,
});
const quota = (name: string, pages: number, rest: Partial<Quota> = {}): Quota => ({
  owner: { kind: "group", name },
  limits: { pages },
  span: "month",
  zone: "UTC",
  ...rest,
});
const school: GroupFacts = {
  units: [group("Élèves"), group("Club", "eleves"), group("6e", "Élèves")],
  cohorts: [
    cohort(49, ["6e", "Élèves"]),
    cohort(5, ["6e", "club", "Élèves"]),
    cohort(13, ["Club", "ELEVES"]),
    cohort(3, []),
  ],
  rights: {},
  quotas: [],
  payers: [],
  rules: [],
  prices: [],
  printers: [{ name: "hall" as PrinterName }, { name: "cdi" as PrinterName, groups: ["Library"] }],
};
function cardsOf(change: Partial<GroupFacts>): readonly GroupCard[] {
  const work = buildGroupOverview({ ...school, ...change });
  for (let step = work.next(); ; step = work.next()) if (step.done) return step.value.cards;
}
const disagreementsOf = (change: Partial<GroupFacts>) =>
  cardsOf(change).flatMap(({ disagreements }) => disagreements);
const color = (tick: boolean | "never") => ({ all: { "print-color": tick } });
const clubLoses = {
  about: "right",
  function: "print-color",
  loser: "Club",
  winner: "6e",
  people: 5,
  never: true,
};

test("the group overview shows each group once under its first parent, and the all-users group last", () => {
  const units = [...school.units, group("10e", "Élèves", "Club"), { ...group("Old"), closed: true } as const];
  assert.deepEqual(
    cardsOf({ units, quotas: [quota("constructor", 1)] }).map(({ name, depth, people }) => [
      name,
      depth,
      people,
    ]),
    [
      ["constructor", 0, 0],
      ["Élèves", 0, 67],
      ["6e", 1, 54],
      ["10e", 1, 0],
      ["Club", 1, 18],
      ["*", 0, 70],
    ],
  );
});

test("a group's ban overrides another group's permission, and the overview counts those affected", () => {
  const rights = { "6E": color("never"), club: color(true) };
  assert.deepEqual(disagreementsOf({ rights }), [{ ...clubLoses, freesOnlyThem: true }]);
});

test("the group overview does not suggest lifting a group's colour ban if that would affect other people or change nothing", () => {
  const rights = { "6e": color("never"), Club: color(true) };
  assert.deepEqual(disagreementsOf({ rights: { ...rights, Élèves: color(true) } }), [clubLoses]);
  assert.deepEqual(disagreementsOf({ rights: { ...rights, "*": { all: { fax: false } } } }), [clubLoses]);
  const doubled = disagreementsOf({ rights: { ...rights, Élèves: color("never") } });
  assert.deepEqual(
    doubled.filter(({ winner }) => winner === "6e"),
    [clubLoses],
  );
});

test("the group overview reports a conflict if a group allows colour and its subgroup says `no`, but not if it says `never`", () => {
  assert.deepEqual(disagreementsOf({ rights: { Élèves: color(true), "6e": color("never") } }), []);
  assert.deepEqual(disagreementsOf({ rights: { Élèves: color(false), Club: color(true) } }), []);
  assert.deepEqual(disagreementsOf({ rights: { Élèves: color(true), "6e": color(false) } }), [
    { about: "right", function: "print-color", loser: "6e", winner: "Élèves", people: 54 },
  ]);
});

test("two groups' printer-specific permissions conflict only if they concern the same printer", () => {
  const never = { all: {}, printerGroups: { Library: color("never").all } };
  const yesAt = (printer: string) => ({ all: {}, printers: { [printer]: color(true).all } });
  assert.deepEqual(disagreementsOf({ rights: { "6e": never, Club: yesAt("hall") } }), []);
  assert.deepEqual(disagreementsOf({ rights: { "6e": never, Club: yesAt("cdi") } }), [clubLoses]);
});

test("when two groups give the same people different quotas, the group overview names the group whose quota is enforced", () => {
  const offered = { offered: { beyond: "refuse" } } as const;
  for (const quotas of [
    [quota("6e", 100), quota("Club", 200)],
    [quota("6e", 30, { span: "week" }), quota("Club", 100)],
    [quota("6e", 10, offered), quota("Club", 500)],
  ])
    assert.deepEqual(
      disagreementsOf({ quotas }).map(({ about, winner, people }) => [about, winner, people]),
      [["quota", limitsOf(undefined, quotas)[0]?.quota.owner.name, 5]],
    );
  assert.deepEqual(disagreementsOf({ quotas: [quota("6e", 100), quota("Club", 100)] }), []);
});

test("a member of two groups gets the lower price, and prints at the establishment's cost if either group does", () => {
  const payers = [
    { owner: { kind: "group", name: "6e" }, pays: "credit" },
    { owner: { kind: "group", name: "Club" }, pays: "establishment" },
  ] as const;
  const prices = [
    {
      name: "default" as PriceName,
      mono: money(500),
      color: money(2000),
      sizes: {},
      groups: { "6e": 500, Club: 800 },
    },
  ];
  assert.deepEqual(disagreementsOf({ payers, prices }), [
    { about: "payer", loser: "6e", winner: "Club", people: 5 },
    { about: "price", loser: "Club", winner: "6e", people: 5 },
  ]);
});

test("the group overview lists active print rules under their groups, and general rules under the all-users group", () => {
  const action = { do: "black" } as const;
  const rules = [
    { id: "club", when: { groups: ["club", "Club"] }, action },
    { id: "all", when: { pagesOver: 10 }, action },
    { id: "off", when: {}, action, off: true as const },
    { id: "lina", when: { groups: ["6e"], logins: ["lina"] }, action },
    { id: "maths", when: { departments: ["Maths"] }, action },
  ];
  assert.deepEqual(
    cardsOf({ rules }).map((card) => card.rules),
    [[], [], ["club"], ["all"]],
  );
});

test("a group is flagged as unable to print only if no member can, and its subgroups do not repeat the warning", () => {
  const blocked = (cohorts: Cohort[]) =>
    cardsOf({ cohorts }).flatMap(({ name, obstacle }) => (obstacle ? [`${name} ${obstacle}`] : []));
  const sixth = cohort(54, ["6e", "Élèves"], "credit");
  assert.deepEqual(blocked([sixth, cohort(1, ["Club", "Élèves"])]), ["6e credit"]);
  assert.deepEqual(blocked([sixth, cohort(1, ["6e", "Élèves"])]), []);
  assert.deepEqual(blocked([sixth]), ["Élèves credit", "* credit"]);
});

test("with 100,000 people in 1,000 groups, the overview stops checking a group at its first member who can print", () => {
  let checks = 0;
  const findObstacle = (): undefined => void checks++;
  const cohorts = Array.from({ length: 100_000 }, (_, n) => ({
    ...cohort(1, [`g${n % 1000}`, `g${(n + 1) % 1000}`]),
    findObstacle,
  }));
  const cards = cardsOf({ units: [], cohorts });
  assert.deepEqual([cards.length, cards[0]?.people, checks], [1001, 200, 999]);
});

test("the group overview shows how many printers each group may use, given its own, inherited and default permissions", () => {
  const printers = [...school.printers, { name: "lab" as PrinterName, groups: ["Library"] }];
  const countsOf = (rights: GroupFacts["rights"]) =>
    Object.fromEntries(cardsOf({ rights, printers }).map(({ name, openPrinters }) => [name, openPrinters]));
  assert.deepEqual(countsOf({}), { Élèves: 3, "6e": 3, Club: 3, "*": 3 });
  assert.deepEqual(
    countsOf({
      eleves: { all: { print: false }, printerGroups: { Library: { print: true } } },
      "6e": { all: {}, printers: { lab: { print: "never" } } },
      Club: { all: { print: true } },
      "*": { all: { print: false } },
    }),
    { Élèves: 2, "6e": 1, Club: 3, "*": 0 },
  );
});

test("computing the group overview yields to other work between sets of people", () => {
  let judged = 0;
  const findObstacle = (): Obstacle => {
    judged += 1;
    return "credit";
  };
  const cohorts = [...school.cohorts].map((each) => ({ ...each, findObstacle }));
  const seen = new Set(buildGroupOverview({ ...school, cohorts }).map(() => judged));
  assert.deepEqual([...seen].filter(Boolean), [1, 2, 3, 4]);
});
