// Reads from the state what the overview of groups is made of: the settings, and the sample jobs of each kind of person.
import { isWithinReach, type Reach } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { pricesAt } from "#domain/jobs/charges/price.ts";
import { judgeByRows, printerFunctions } from "#domain/limits/access-right.ts";
import type { GroupFacts } from "#domain/limits/group-overview.ts";
import { describeLikeness, type Members, type Outcome } from "#domain/limits/group-tally.ts";
import type { PagePayer } from "#domain/limits/print-terms.ts";
import { budgetOwnerOf, type Purse, toBudgetName } from "#domain/limits/purse.ts";
import { quotaAccount, spanAt, termsOf } from "#domain/limits/quota.ts";
import { type LongWork, mapInSteps } from "#domain/long-work.ts";
import { storedQuotaAccount } from "../limits/quota-usage.ts";
import type { CountedLimit } from "../limits/remaining-quota.ts";
import { prepareRights, readAllRights } from "../limits/rights.ts";
import { readRuleBook } from "../limits/rule-books.ts";
import type { Replacement } from "../money/alike-activities.ts";
import { titleOfBudget } from "../money/budgets.ts";
import { listOverrulings } from "../overruled-settings.ts";
import { createCaveatFinder } from "../release/print-caveats.ts";
import type { Blocker, SamplePrints } from "../release/sample-prints.ts";
import { anyDepartment, SampleSite } from "../release/sample-site.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import { readTable } from "../storage/tables.ts";
import { groupsOf } from "./groups.ts";
import { type Cohort, createPrepayTest, PersonKinds } from "./person-kinds.ts";
import { listStoredUnits } from "./units.ts";

interface Kind extends Outcome {
  readonly blocker: Blocker | undefined;
  readonly prepays: boolean;
  /** The limits whose last change may wait for the next period. */
  readonly changed: readonly (CountedLimit & ReturnType<typeof spanAt>)[];
}

export function* readGroupFacts(state: StateReader, within: Reach): LongWork<GroupFacts> {
  yield* prepareRights(state);
  const site = new SampleSite(state, within);
  const kinds = new PersonKinds(site, createSummarizer(site), (kind, each) =>
    nameActivity(state, kind, each),
  );
  const newcomers = new PersonKinds(site, (samples) => readOutcome(site, samples));
  const findCaveats = createCaveatFinder(state);
  const members: Members[] = [];
  for (const cohort of yield* kinds.listCohorts(within)) {
    const caveats = findCaveats(cohort);
    for (const each of yield* toMembers(state, cohort)) members.push({ ...each, caveats });
  }
  return {
    units: listStoredUnits(state, "group"),
    rights: readAllRights(state),
    quotas: readTable(state, "group-quotas").values(),
    payers: readTable(state, "group-payers").values(),
    gifts: readTable(state, "grant-plans").values(),
    rules: readRuleBook(state)?.rules ?? [],
    prices: [...state.scan("/q/price/")].map((profile) => pricesAt(profile, state.at)),
    members,
    // An operator learns nothing of the budget and the quota of a department beyond their reach.
    imagine: (groups, named = anyDepartment) => {
      const department = isWithinReach(within, { department: named }) ? named : anyDepartment;
      return {
        outcome: newcomers.imagine({ groups, department }),
        caveats: findCaveats({ groups: groupsOf(state, { groups, department }), department, members: [] }),
      };
    },
  };
}

function readOutcome(site: SampleSite, samples: SamplePrints): Outcome {
  const terms = samples.describeTerms();
  const { purse, because } = samples.choice;
  const others = samples.listOtherBudgets();
  const rights = site.readRights(samples.groups);
  return {
    terms,
    likeness: describeLikeness(terms),
    personal: [
      ...(because === "user" ? (["payer"] as const) : []),
      ...(terms.quotas.some(({ kind }) => kind === "user") ? (["quotas"] as const) : []),
    ],
    purse,
    others,
    details: samples.describeDetails(others),
    denied: printerFunctions.filter((name) => !judgeByRows(rights, name, undefined).allowed),
    overrulings: listOverrulings(site, samples),
  };
}

function createSummarizer(site: SampleSite): (samples: SamplePrints) => Kind {
  const prepays = createPrepayTest(site.state);
  return (samples) => ({
    ...readOutcome(site, samples),
    // A site that has no printer yet needs no warning on every card.
    blocker: site.hasPrinters ? samples.findBlocker() : undefined,
    prepays: prepays(samples.choice),
    changed: samples
      .listLimits()
      .filter(({ isIdle, quota: { now, version = 1 } }) => !isIdle && !now && version > 1)
      .map((limit) => ({ ...limit, ...spanAt(limit.quota, site.state.today) })),
  });
}

/** Names a real activity wherever the budget of its stand-in pays. */
function nameActivity(state: StateReader, kind: Kind, { real, standIn }: Replacement): Kind {
  const { payer } = kind.terms;
  const isStandIn = (purse: Purse): boolean => budgetOwnerOf(purse)?.name === standIn;
  if (![kind.purse, ...kind.others].some(isStandIn) && payer.color?.title !== standIn) return kind;
  const owner = { kind: "activity", name: real } as const;
  const toReal = (purse: Purse): Purse => (isStandIn(purse) ? toBudgetName(owner) : purse);
  const title = titleOfBudget(state, owner);
  const rename = (each: PagePayer): PagePayer => (each.title === standIn ? { ...each, title } : each);
  const color = payer.color && rename(payer.color);
  const terms = { ...kind.terms, payer: { ...rename(payer), ...defined({ color }) } };
  return {
    ...kind,
    terms,
    likeness: describeLikeness(terms),
    purse: toReal(kind.purse),
    others: kind.others.map(toReal),
    overrulings: kind.overrulings.map((each) =>
      each.winner === standIn ? { ...each, winner: title } : each,
    ),
  };
}

/** Divides a cohort by the day from which its changed quotas apply. */
function* toMembers(
  state: StateReader,
  { kind, groups, department, members }: Cohort<Kind>,
): LongWork<Members[]> {
  const { blocker, prepays, changed } = kind;
  const isStuck = blocker && !blocker.awaitsRefill && members.every(({ funds }) => funds < blocker.missing);
  const cause = isStuck ? blocker.obstacle : undefined;
  const obstacle = cause === "credit" && prepays ? ("unpaid" as const) : cause;
  const days = yield* mapInSteps(members, ({ id }) => findLaterStart(state, changed, id));
  return Array.from(
    Map.groupBy(members, (_, n) => days[n]),
    ([laterFrom, people]) => ({
      groups,
      people,
      outcome: kind,
      ...defined({ department, obstacle, laterFrom }),
    }),
  );
}

const findLaterStart = (state: StateReader, changed: Kind["changed"], id: UserId): string | undefined =>
  changed.find((limit) => {
    const owner = limit.owner.kind === "user" ? { ...limit.owner, name: id } : limit.owner;
    const account =
      state.get(keys.quotaUsage(owner))?.accounts[limit.unit] ?? quotaAccount(owner, limit.unit, limit.first);
    return termsOf(limit, limit.next, storedQuotaAccount(state, account)).limit !== limit.limit;
  })?.next;
