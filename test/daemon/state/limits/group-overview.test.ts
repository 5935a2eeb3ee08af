// Tests the overview of groups: the order of the cards, disagreements, and groups that cannot print.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PriceName } from "#domain/ids.ts";
import type { GroupCard, GroupFacts } from "#domain/limits/group-overview.ts";
import { limitsOf, type Quota } from "#domain/limits/quota.ts";
import { finishAtOnce } from "#domain/long-work.ts";
import { money } from "#domain/money/money.ts";
import type { Unit } from "#domain/people/organisational-unit.ts";
import { PersonKinds } from "#state/people/person-kinds.ts";
import { SampleSite } from "#state/release/sample-site.ts";
import { keys } from "#state/storage/keys.ts";
import { operator as by, createSchool } from "../school.ts";
import { allocate, setBudget, setPayer } from "./budget-fixtures.ts";
import { addPerson, addPrinter, readCards, readWithPeople } from "./peopled-sites.ts";

const group = (name: string, ...parents: string[]): Unit => ({ kind: "group", name, parents });
const cohort = (people: number, groups: string[], credit = 10_000) => ({ people, groups, credit });
const quota = (name: string, pages: number, rest: Partial<Quota> = {}): Quota => ({
  owner: { kind: "group", name },
  limits: { pages },
  span: "month",
  zone: "UTC",
  ...rest,
});
const school = {
  units: [group("Élèves"), group("Club", "eleves"), group("6e", "Élèves")],
  cohorts: [cohort(49, ["6e"]), cohort(5, ["6e", "club"]), cohort(13, ["Club", "ELEVES"]), cohort(2, [])],
};
type Change = Partial<GroupFacts & { cohorts: typeof school.cohorts }>;

function buildSchool(change: Change) {
  const {
    units,
    cohorts,
    rights,
    quotas = [],
    payers = [],
    prices = [],
    rules = [],
  } = { ...school, ...change };
  const world = createSchool(money(0));
  for (const name of ["cdi", "lab"]) addPrinter(world, name, { groups: ["Library"] });
  for (const unit of units) world.must({ name: "set-unit", by, unit });
  for (const { people, groups, credit } of cohorts)
    for (let n = 0; n < people; n++) addPerson(world, `p${world.revision}`, { groups }, credit);
  world.apply(new Map([[keys.rights, rights]]));
  for (const quota of quotas) world.must({ name: "set-quota", by, quota });
  for (const { owner, pays } of payers) setPayer(world, owner, { pays });
  for (const profile of prices) world.must({ name: "set-price", by, profile });
  world.must({ name: "set-rules", by, zone: "UTC", rules });
  return readWithPeople(world);
}
const cardsOf = (change: Change): readonly GroupCard[] => readCards(buildSchool(change));
const disagreementsOf = (change: Change) =>
  cardsOf(change).flatMap(({ name, disagreements }) =>
    disagreements.map((each) => ({ ...each, loser: name })),
  );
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
      ["Élèves", 0, 67],
      ["6e", 1, 54],
      ["Club", 1, 18],
      ["10e", 1, 0],
      ["constructor", 0, 0],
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
  const blocked = (cohorts: typeof school.cohorts) =>
    cardsOf({ cohorts }).flatMap(({ name, obstacle }) => (obstacle ? [`${name} ${obstacle}`] : []));
  const sixth = cohort(54, ["6e", "Élèves"], 0);
  assert.deepEqual(blocked([sixth, cohort(1, ["Club", "Élèves"])]), ["6e credit"]);
  assert.deepEqual(blocked([sixth, cohort(1, ["6e", "Élèves"])]), []);
  assert.deepEqual(blocked([sixth]), ["Élèves credit", "* credit"]);
});

test("people whom no setting tells apart share one decision, and other work runs between two decisions", () => {
  const cohorts = Array.from({ length: 40 }, (_, n) => cohort(2, [`course ${n}`, n % 2 ? "6e" : "Club"]));
  const site = new SampleSite(buildSchool({ cohorts, quotas: [quota("6e", 5), quota("Club", 9)] }));
  let decisions = 0;
  const kinds = new PersonKinds(site, () => ({ number: ++decisions }));
  assert.deepEqual([...new Set(kinds.listCohorts("everywhere").map(() => decisions))], [0, 1, 2]);
  assert.deepEqual([finishAtOnce(kinds.listCohorts("everywhere")).length, decisions], [41, 3]);
});

test("activities share one decision while their budgets can pay for a page, and each card names its own", () => {
  const world = createSchool(money(0));
  for (const [name, amount] of Object.entries({ choir: 500, play: 90_000, trip: 499 })) {
    const owner = { kind: "activity", name } as const;
    world.must({ name: "set-unit", by, unit: { ...owner, title: `The ${name}` } });
    setBudget(world, owner, { pays: true });
    allocate(world, owner, amount);
    addPerson(world, name, { groups: [name], activities: [name] }, 0);
  }
  const state = readWithPeople(world);
  let decisions = 0;
  const kinds = new PersonKinds(new SampleSite(state), () => ({ number: ++decisions }));
  assert.deepEqual(
    ["choir", "play", "trip"].map((name) => kinds.imagine({ activities: [name] }).number),
    [1, 1, 2],
  );
  assert.deepEqual(
    readCards(state)
      .slice(0, -1)
      .map(({ terms, purses, obstacle }) => [terms.payer.title, ...purses, obstacle]),
    [
      ["The choir", "activity:choir", undefined],
      ["The play", "activity:play", undefined],
      ["The trip", "activity:trip", "budget"],
    ],
  );
});

test("printers of different groups share one decision unless a right tells the groups apart", () => {
  const rights = { Club: { all: { print: true }, printerGroups: { Library: color("never").all } } };
  const world = createSchool(money(0));
  for (const name of ["Library", "Lab", "Office"]) addPrinter(world, name.toLowerCase(), { groups: [name] });
  world.apply(new Map([[keys.rights, rights]]));
  const site = new SampleSite(readWithPeople(world));
  const countDecisions = (group: string): number =>
    site.dividePrinters([group]).standIns.filter(({ all }) => all.some(({ groups }) => groups?.length))
      .length;
  assert.deepEqual(["6e", "Club"].map(countDecisions), [1, 2]);
});

test("the group overview shows how many printers each group may use, given its own, inherited and default permissions", () => {
  const countsOf = (rights: GroupFacts["rights"]) =>
    Object.fromEntries(cardsOf({ rights }).map(({ name, openPrinters }) => [name, openPrinters]));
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

test("a group is plain only if nothing is set for it and the card above says the same", () => {
  const listPlain = (change: Change) => cardsOf(change).flatMap(({ name, isPlain }) => (isPlain ? name : []));
  assert.deepEqual(listPlain({}), ["Élèves", "6e", "Club"]);
  assert.deepEqual(listPlain({ quotas: [quota("Élèves", 5)] }), ["6e", "Club"]);
  // Most pupils are in the class, so the club differs from the pupils' card.
  assert.deepEqual(listPlain({ quotas: [quota("6e", 5)] }), []);
});

test("a card names the bans of everybody that its own rights lift", () => {
  const rights = { "*": { all: { fax: false } }, Club: color(false), "6e": color("never") };
  assert.deepEqual(
    cardsOf({ rights }).map(({ name, permitted }) => [name, ...permitted]),
    [["Élèves"], ["6e"], ["Club", "fax"], ["*"]],
  );
});

test("a group without a parent shows the ban and the payer that all its people have from another group", () => {
  const cards = cardsOf({
    units: [],
    cohorts: [cohort(3, ["students", "year1"]), cohort(1, ["students", "tutors"]), cohort(2, ["tutors"])],
    rights: { students: color("never") },
    payers: [{ owner: { kind: "group", name: "students" }, pays: "credit" }],
  });
  assert.deepEqual(
    cards.slice(0, -1).map(({ name, forbidden, isPlain, prepays }) => [name, forbidden, isPlain, prepays]),
    [
      ["students", [], false, true],
      ["tutors", [], true, false],
      ["year1", ["print-color"], false, true],
    ],
  );
});

test("everybody's card names the budget that pays for the people in no group", () => {
  const world = createSchool(money(0));
  setBudget(world, { kind: "department", name: "Sales" }, { pays: true, unlimited: true });
  for (const login of ["bob", "eve"]) addPerson(world, login, { department: "Sales" }, 0);
  const card = readCards(readWithPeople(world)).at(-1);
  assert.deepEqual([card?.terms.payer.pays, card?.exceptions.length], ["department", 1]);
});
