// Makes the card of each group: what is set for it, and what the sample jobs of its people came to. Pure.

import { defined } from "../defined.ts";
import type { PriceProfile } from "../jobs/charges/price.ts";
import type { LongWork } from "../long-work.ts";
import type { GrantPlan } from "../money/grant-plan.ts";
import { expandGroups, includesGroup, type Nesting } from "../people/group-nesting.ts";
import type { Unit } from "../people/organisational-unit.ts";
import { foldForSearch } from "../search-text.ts";
import {
  defaultRightsGroup,
  type GroupRights,
  type PrinterFunction,
  printerFunctions,
  type Rights,
  saysOnlyNever,
} from "./access-right.ts";
import {
  type CountedDetail,
  countPeople,
  describeLikeness,
  type Exception,
  type Loss,
  type Members,
  nameDetail,
  nameSetting,
  tallyDetails,
  tallyLosses,
  tallyTerms,
} from "./group-tally.ts";
import type { Rule } from "./print-rule.ts";
import {
  type Caveat,
  caveats,
  type Obstacle,
  type Overruling,
  type PrintTerms,
  type TermTopic,
  termTopics,
} from "./print-terms.ts";
import type { OwnedPayerSetting, Purse } from "./purse.ts";
import type { Quota } from "./quota.ts";

type FirstMember = Pick<Members, "outcome" | "caveats">;

export interface GroupFacts {
  /** The groups that have a record. */
  readonly units: readonly Unit[];
  readonly members: readonly Members[];
  /** Returns the outcome of somebody who is only in these groups, and in this department. */
  readonly imagine: (groups: readonly string[], department: string | undefined) => FirstMember;
  readonly rights: Rights;
  readonly quotas: readonly Quota[];
  readonly payers: readonly OwnedPayerSetting[];
  readonly gifts: readonly GrantPlan[];
  readonly rules: readonly Rule[];
  /** The price profiles as they are today. */
  readonly prices: readonly PriceProfile[];
}

/** A group with what is set for it. */
interface Group {
  /** `*` for everybody. */
  name: string;
  title: string;
  /** The number of groups above it in the list. A group with several parents is listed under the first. */
  depth: number;
  parents: readonly string[];
  /** The department whose people are in it. */
  department?: string;
  members: Members[];
  rights?: GroupRights;
  /** The name of its row in the rights, which may differ from `name` in capitals and accents. */
  rightsRow?: string;
  quota?: Quota;
  payer?: OwnedPayerSetting;
  gift?: GrantPlan;
  /** Its share of the price in permille, by price profile. */
  shares?: ReadonlyMap<string, number>;
  /** The ids of the rules that name it or its department. For everybody: those that name nobody. */
  rules: string[];
}

/** A loss to another group, for the people who are in both. */
interface Disagreement extends Pick<Overruling, "about" | "function" | "never" | "offers"> {
  readonly winner: string;
  readonly people: number;
  /** Set if these are the only people who would gain the right if the winner said `no` instead of `never`. */
  readonly freesOnlyThem?: true;
}

export interface GroupCard extends Readonly<Group> {
  readonly people: number;
  /** What holds for most of its people, or would for the first. */
  readonly terms: PrintTerms;
  /** What holds besides the payer, for the people whose payer it is. */
  readonly details: readonly CountedDetail[];
  /** The topics on which the card above says the same: that of its first parent, or else everybody's. */
  readonly inherits: readonly TermTopic[];
  readonly exceptions: readonly Exception[];
  /** The caveats that concern at least one member. For an empty group, those that its first member would have. */
  readonly caveats: readonly Caveat[];
  /** Set if its first parent group has the same caveats. */
  readonly inheritsCaveats: boolean;
  /** The functions that rights refuse to its first member or to all, and those that they refuse only on the card above. */
  readonly denied: readonly PrinterFunction[];
  readonly permitted: readonly PrinterFunction[];
  /** The functions that other groups refuse to all its people, where the card above does not say so. */
  readonly forbidden: readonly PrinterFunction[];
  /** Set if it is set to pay from its credit, or else if the groups of most of its people are. */
  readonly prepays: boolean;
  /** Set if nothing is set for it, and it has nothing to say that the card above does not. */
  readonly isPlain: boolean;
  /** Its settings that lose, with the title of what wins. */
  readonly losses: readonly Loss[];
  /** The number of printers at which somebody who is only in this group, and those around it, may print. */
  readonly openPrinters: number;
  /** The purses that pay for its people, whatever setting chose them. */
  readonly purses: readonly Purse[];
  readonly disagreements: readonly Disagreement[];
  /** Set if it has people and none of them can print, unless its first parent has the same obstacle. */
  readonly obstacle?: Obstacle | "unpaid";
}

export interface GroupOverview {
  /** Each group after its parent, the largest first. Everybody comes last. */
  readonly cards: readonly GroupCard[];
}

const openGroup = (name: string): Group => ({
  name,
  title: name,
  depth: 0,
  parents: [],
  members: [],
  rules: [],
});

/** The groups, by their names without capitals and accents. */
class Groups extends Map<string, Group> {
  readonly everybody = openGroup(defaultRightsGroup);
  readonly #nesting: Nesting = { parentsOf: (name) => this.of(name).parents, groupsOfDepartment: () => [] };
  readonly #banned = new Map<string, number>();

  /** Returns a group, which is added if there is none. */
  of(name: string): Group {
    if (name === defaultRightsGroup) return this.everybody;
    const group = this.get(foldForSearch(name)) ?? openGroup(name);
    this.set(foldForSearch(name), group);
    return group;
  }

  isInside(group: string, outer: string): boolean {
    return includesGroup(expandGroups(this.#nesting, { groups: [group] }), outer);
  }

  /** Counts the people from whom the winner's `never` takes a right that any group gives them. */
  countBanned({ function: name, winner = "" }: Overruling): number {
    const isBanned = ({ outcome }: Members): boolean =>
      outcome.overrulings.some((each) => each.function === name && each.winner === winner);
    const key = `${name} ${winner}`;
    const people = this.#banned.get(key) ?? countPeople(this.of(winner).members.filter(isBanned));
    this.#banned.set(key, people);
    return people;
  }
}

export function* buildGroupOverview(facts: GroupFacts): LongWork<GroupOverview> {
  const groups = new Groups();
  for (const { name, title = name, parents = [], department } of facts.units)
    Object.assign(groups.of(name), { title, parents }, defined({ department }));
  for (const group of groups.values()) group.parents = group.parents.map((name) => groups.of(name).name);
  for (const members of facts.members) {
    for (const name of members.groups) groups.of(name).members.push(members);
    groups.everybody.members.push(members);
    yield;
  }
  addSettings(groups, facts);
  const closed = new Set(facts.units.flatMap(({ name, closed }) => (closed ? [name] : [])));
  const listed = listInOrder(groups).filter(({ name, members }) => members.length > 0 || !closed.has(name));
  const cards = new Map<Group, GroupCard>();
  const everybody = yield* buildCard(groups, groups.everybody, facts.imagine([], undefined), undefined);
  for (const group of listed) {
    yield;
    const first = facts.imagine([group.name], group.department);
    const parent = group.parents[0] === undefined ? undefined : cards.get(groups.of(group.parents[0]));
    cards.set(group, yield* buildCard(groups, group, first, parent ?? everybody));
  }
  return { cards: [...cards.values(), everybody] };
}

function addSettings(groups: Groups, { rights, quotas, payers, gifts, rules, prices }: GroupFacts): void {
  for (const [name, row] of Object.entries(rights))
    Object.assign(groups.of(name), {
      rights: row,
      rightsRow: name,
    });
  for (const quota of quotas) groups.of(quota.owner.name).quota = quota;
  for (const payer of payers) groups.of(payer.owner.name).payer = payer;
  for (const gift of gifts) groups.of(gift.group).gift = gift;
  for (const { name: price, groups: shares = {} } of prices)
    for (const [name, permille] of Object.entries(shares))
      groups.of(name).shares = new Map(groups.of(name).shares).set(price, permille);
  const byDepartment = Map.groupBy(
    groups.values(),
    ({ department }) => department && foldForSearch(department),
  );
  for (const { id, when, off } of rules) {
    // A rule for named people is about them, whatever group it also asks for.
    if (off || when.logins) continue;
    const named =
      when.groups?.map((name) => groups.of(name)) ??
      when.departments?.flatMap((name) => byDepartment.get(foldForSearch(name)) ?? []);
    for (const group of new Set(named ?? [groups.everybody])) group.rules.push(id);
  }
}

const collator = new Intl.Collator("fr", { numeric: true });

function listInOrder(groups: Groups): readonly Group[] {
  const sorted = Array.from(groups.values(), (group) => ({ group, people: countPeople(group.members) }))
    .sort((a, b) => b.people - a.people || collator.compare(a.group.title, b.group.title))
    .map(({ group }) => group);
  const children = Map.groupBy(sorted, ({ parents }) => parents[0]);
  const listed = new Set<Group>();
  const add = (group: Group, depth: number): void => {
    if (listed.has(group)) return;
    group.depth = depth;
    listed.add(group);
    for (const child of children.get(group.name) ?? []) add(child, depth + 1);
  };
  for (const group of [...(children.get(undefined) ?? []), ...sorted]) add(group, 0);
  return [...listed];
}

function findObstacle({ members }: Pick<GroupCard, "members">): GroupCard["obstacle"] {
  if (!members.every(({ obstacle }) => obstacle)) return undefined;
  const byObstacle = Map.groupBy(members, ({ obstacle }) => obstacle);
  if (byObstacle.has("unpaid")) return "unpaid";
  return [...byObstacle].sort(([, a], [, b]) => countPeople(b) - countPeople(a))[0]?.[0];
}

function* buildCard(
  groups: Groups,
  group: Group,
  first: FirstMember,
  above: GroupCard | undefined,
): LongWork<GroupCard> {
  const parent = above?.name === defaultRightsGroup ? undefined : above;
  // Everybody's card is about the people who are in no group.
  const counted = above ? group.members : group.members.filter((each) => each.groups.length === 0);
  const { terms, exceptions } = tallyTerms(counted, first.outcome);
  yield;
  const members = counted.length > 0 ? counted : [{ groups: [], people: [], ...first }];
  const losses = tallyLosses(foldForSearch(group.name), members);
  yield;
  // A group that wins over a group that it is in makes an exception on purpose.
  const disputed = new Set(
    losses.filter(
      ({ by, winner = "" }) => by === "group" && counted.length > 0 && !groups.isInside(winner, group.name),
    ),
  );
  const obstacle = findObstacle(group);
  const found = caveats.filter((caveat) => members.some((each) => each.caveats?.includes(caveat)));
  const excepted = new Set(exceptions.flatMap((each) => (each.about === "payer" ? each.members : [])));
  const details = tallyDetails(members.filter((each) => !excepted.has(each)));
  const card = {
    ...group,
    people: countPeople(group.members),
    terms,
    details,
    inherits: above ? listInherited({ ...group, terms, details }, above) : [],
    ...compareRights(group, first, members, above),
    prepays: isPrepaying(groups, group) ?? parent?.prepays ?? false,
    exceptions,
    caveats: found,
    inheritsCaveats: found.join() === parent?.caveats.join(),
    losses: selectLosses(groups, losses, members, disputed),
    openPrinters: first.outcome.terms.printers,
    purses: [...new Set(group.members.map(({ outcome }) => outcome.purse))],
    disagreements: listDisagreements(groups, disputed),
    ...defined({ obstacle: obstacle && parent && findObstacle(parent) === obstacle ? undefined : obstacle }),
  };
  return { ...card, isPlain: above !== undefined && isPlain(card, above) };
}

function compareRights(
  { rights }: Group,
  first: FirstMember,
  members: readonly FirstMember[],
  above: GroupCard | undefined,
): Pick<GroupCard, "denied" | "permitted" | "forbidden"> {
  const ofAll = printerFunctions.filter((name) =>
    members.every(({ outcome }) => outcome.denied.includes(name)),
  );
  const denied = [...new Set([...first.outcome.denied, ...ofAll])];
  return {
    denied,
    permitted: above?.denied.filter((name) => !denied.includes(name)) ?? [],
    // The terms count the printers that refuse to print.
    forbidden: ofAll.filter(
      (name) =>
        above && name !== "print" && !above.denied.includes(name) && (rights?.all[name] ?? true) === true,
    ),
  };
}

/** Returns undefined for a group that has neither a payer nor people. */
function isPrepaying(groups: Groups, { payer, members }: Group): boolean | undefined {
  if (payer || members.length === 0) return payer && payer.pays === "credit";
  const prepaying = members.filter((each) => {
    const payers = new Set(each.groups.flatMap((name) => groups.of(name).payer?.pays ?? []));
    return payers.size === 1 && payers.has("credit");
  });
  return 2 * countPeople(prepaying) > countPeople(members);
}

type Told = Pick<GroupCard, "terms" | "details" | "members" | "department">;

function listInherited(card: Told, above: GroupCard): TermTopic[] {
  const listUsual = ({ details, members }: Told): string => {
    const total = countPeople(members);
    return details.flatMap((each) => (2 * (each.people ?? total) >= total ? nameDetail(each) : [])).join();
  };
  const toldAbove = new Set(above.details.map(nameDetail));
  const hasOwnBudget = card.department !== undefined && card.terms.payer.pays === "department";
  // Everybody's card is about other people, so it cannot say how many of these a detail concerns.
  const isUntold = (detail: CountedDetail): boolean =>
    !toldAbove.has(nameDetail(detail)) || (detail.people !== undefined && above.name === defaultRightsGroup);
  const hasOwnDetails = listUsual(card) !== listUsual(above) || card.details.some(isUntold);
  return termTopics.filter(
    (about) =>
      JSON.stringify(card.terms[about]) === JSON.stringify(above.terms[about]) &&
      !(about === "payer" && (hasOwnBudget || hasOwnDetails)),
  );
}

/** The exceptions of a nested group are also counted on its parent's card. */
const isPlain = (card: Omit<GroupCard, "isPlain">, above: GroupCard): boolean =>
  !(card.quota || card.payer || card.gift || card.rights || card.shares || card.rules.length > 0) &&
  card.inherits.length === termTopics.length &&
  card.forbidden.length === 0 &&
  card.caveats.join() === above.caveats.join() &&
  (card.exceptions.length === 0 || card.depth > 0) &&
  (card.obstacle === undefined || card.obstacle === "unpaid");

/** Whether the cards of the groups inside a group already say what holds for the people of one of its exceptions. */
export function createToldBelowTest(
  all: readonly GroupCard[],
): (card: GroupCard, exception: Exception) => boolean {
  const cards = new Map(all.map((card) => [foldForSearch(card.name), card]));
  const isBelow = (card: GroupCard | undefined, outer: GroupCard): boolean => {
    const parent = card && card.depth > 0 ? cards.get(foldForSearch(card.parents[0] ?? "")) : undefined;
    return parent !== undefined && (parent === outer || isBelow(parent, outer));
  };
  return (outer, { about, members, laterFrom }) =>
    laterFrom === undefined &&
    members.every(({ groups, outcome }) =>
      groups.some((name) => {
        const card = cards.get(foldForSearch(name));
        return (
          card && isBelow(card, outer) && describeLikeness(card.terms)[about] === outcome.likeness[about]
        );
      }),
    );
}

/**
 * Keeps one loss for each setting, under its most frequent winner. A setting that holds for most members is left out
 * if the exceptions or the disagreements already count the others.
 */
function selectLosses(
  groups: Groups,
  losses: readonly Loss[],
  all: readonly Members[],
  disputed: ReadonlySet<Loss>,
): GroupCard["losses"] {
  return [...Map.groupBy(losses, nameSetting).values()].flatMap((ofSetting) => {
    const loss = ofSetting[0] as Loss;
    const members = [...new Set(ofSetting.flatMap((each) => each.members))];
    const isPartial = ofSetting.some((each) => each.isPartial);
    const isCounted =
      loss.about === "quota" || loss.about === "payer" || ofSetting.every((each) => disputed.has(each));
    if (isCounted && members.length < all.length && 2 * countPeople(members) <= countPeople(all)) return [];
    const winner = loss.by === "group" ? groups.of(loss.winner ?? "").title : loss.winner;
    return { ...loss, members, isPartial, ...defined({ winner }) };
  });
}

function listDisagreements(groups: Groups, losses: Iterable<Loss>): Disagreement[] {
  const found = new Map<string, Disagreement>();
  for (const loss of losses) {
    const { about, never, offers } = loss;
    const { name: winner, rights } = groups.of(loss.winner ?? "");
    const key = `${about} ${loss.function} ${winner}`;
    if (found.has(key)) continue;
    const people = countPeople(loss.members);
    // With a `no`, a row that had only `never` would escape the rights of everybody else.
    const escapes = groups.everybody.rights && rights && saysOnlyNever(rights);
    const freesOnlyThem = (loss.isLiftable && !escapes && groups.countBanned(loss) === people) || undefined;
    found.set(key, {
      about,
      winner,
      people,
      ...defined({ function: loss.function, never, offers, freesOnlyThem }),
    });
  }
  return [...found.values()];
}
