// Chooses the one purse that pays for a user's job. Prints, copies, scans and orders all ask here, both for the
// price that is shown and for the charge.

import { defined } from "#domain/defined.ts";
import type { ReleaseRefusal } from "#domain/jobs/release-refusals.ts";
import type { Budget } from "#domain/limits/budget.ts";
import {
  type BudgetOwner,
  budgetAccount,
  budgetKinds,
  budgetOwnerOf,
  isSameBudget,
  type OwnedPayerSetting,
  type Purse,
  sortByGenerosity,
  toBudgetName,
} from "#domain/limits/purse.ts";
import { includesGroup } from "#domain/people/group-nesting.ts";
import {
  everyActivity,
  hasActivityChoice,
  mustChooseActivity,
  noActivity,
} from "#domain/people/organisational-unit.ts";
import { isPayingVisitor, type User } from "#domain/people/user.ts";
import { oneFact, refuse } from "#domain/refusal.ts";
import type { DoubtedAccount } from "#domain/refusal-facts.ts";
import { foldForSearch } from "#domain/search-text.ts";
import { groupsOf } from "../people/groups.ts";
import { keys } from "../storage/keys.ts";
import { readTable } from "../storage/tables.ts";
import type { KeyReader } from "../storage/transaction-view.ts";
import { foldLabel, searchAccounts } from "./account-labels.ts";
import { activityOf, mayPrintFor } from "./activities.ts";
import {
  belongsToUnit,
  budgetOf,
  budgetOfPurse,
  findListedBudget,
  isPayerRemoved,
  titleOfBudget,
  unitOfBudget,
} from "./budgets.ts";
import { activitiesOf, hasEveryActivity } from "./offered-activities.ts";

export interface PurseChoice {
  readonly purse: Purse;
  /** The step that gave the answer. `default` means that nothing is set, so the person pays, if the place charges. */
  readonly because: "chosen" | "activity" | "user" | "group" | "department" | "default";
  /** The group whose setting gave the answer. */
  readonly group?: string;
  /** Whether the person may choose to pay from their own credit. */
  readonly allowsCredit: boolean;
}

/** What a job says about its payer. */
export interface PurseRequest {
  /** The purse that was chosen for the job. */
  readonly chosen?: Purse | undefined;
  /** The job's activity, after rules and `activityOf`. */
  readonly activity?: string | undefined;
}

/** Where this holds, the establishment is everybody's only purse. */
export const chargesNothing = (view: KeyReader): boolean =>
  view.get(keys.establishment)?.chargesNothing === true;

/** Returns the purse that was chosen, or else the preset one. Refuses a choice that the user does not have. */
export function choosePurse(
  view: KeyReader,
  user: User,
  request: PurseRequest,
): PurseChoice | ReleaseRefusal {
  const { chosen, activity } = request;
  const preset = findPresetPurse(view, user, activity);
  if (chosen === undefined || chosen === preset.purse || chargesNothing(view)) return preset;
  const choice = { because: "chosen", allowsCredit: preset.allowsCredit } as const;
  const owner = budgetOwnerOf(chosen);
  if (owner) {
    const budget = budgetOf(view, owner);
    return budget && isBudgetMember(view, user, owner)
      ? { ...choice, purse: toBudgetName(budget.owner) }
      : refuse("purse-not-allowed", { name: titleOfBudget(view, owner) });
  }
  const isAllowed =
    chosen === "credit" ? preset.allowsCredit : findPresetPurse(view, user, undefined).purse === chosen;
  return isAllowed
    ? { ...choice, purse: chosen }
    : refuse("purse-not-allowed", chosen === "credit" ? { credit: 1 } : { establishment: 1 });
}

/** Like `choosePurse`, for what cannot be refused any more: a choice that the user does not have is ignored. */
export function choosePurseLeniently(view: KeyReader, user: User, request: PurseRequest): PurseChoice {
  const choice = choosePurse(view, user, request);
  return "refused" in choice ? findPresetPurse(view, user, request.activity) : choice;
}

/**
 * Returns the purse of a job for which none was chosen: the budget of the job's activity, if it pays or that activity is optional; the user's
 * own setting; that of their groups; their department's budget that pays; one that pays and to which they were
 * added; else their credit.
 */
export function findPresetPurse(view: KeyReader, user: User, activity: string | undefined): PurseChoice {
  if (chargesNothing(view)) return { purse: "establishment", because: "default", allowsCredit: false };
  const [setting] = listSettings(view, user);
  const allowsCredit = !setting?.forbidsCredit;
  const ofActivity =
    activity === undefined ? undefined : budgetOf(view, { kind: "activity", name: activity });
  const pays = ofActivity?.pays || user.optionalActivities?.includes(activity ?? "");
  if (ofActivity && pays && isBudgetMember(view, user, ofActivity.owner))
    return { purse: toBudgetName(ofActivity.owner), because: "activity", allowsCredit };
  if (setting) {
    const { kind, name } = setting.owner;
    const group = kind === "group" ? name : undefined;
    return { purse: setting.purse, because: kind, allowsCredit, ...defined({ group }) };
  }
  const ofDepartment = departmentBudgetOf(view, user);
  const budget = ofDepartment?.pays ? ofDepartment : listJoinedBudgets(view, user).find(({ pays }) => pays);
  return budget
    ? { purse: toBudgetName(budget.owner), because: budget.owner.kind, allowsCredit }
    : { purse: "credit", because: "default", allowsCredit };
}

/** The words with which a print client or a mail's subject asks for the sender's own credit. */
const creditWords: ReadonlySet<string> = new Set(["credit", "personal", "personnel"]);

/** Each meaning of a typed account is read from the state, and a transaction takes only so many records. */
const maxMeanings = 10;

/** What a job says about its account: a purse that was chosen, and an activity that was chosen or typed. */
export interface NamedAccount {
  readonly purse?: Purse | undefined;
  readonly activity?: string | undefined;
}

interface FoundAccount extends NamedAccount {
  /** Why the job has to wait until its owner chooses who pays. */
  readonly refusal?: ReleaseRefusal;
  /** The same, for the question that is asked in its place. */
  readonly doubt?: DoubtedAccount;
}

/** Finds the purse and the activity that a job names. A chosen purse settles every doubt about a typed account. */
export function findNamedAccount(
  view: KeyReader,
  user: User,
  { purse, activity }: NamedAccount,
): FoundAccount {
  const outside = activity === noActivity ? findPurseOutsideActivities(view, user) : undefined;
  if (outside) return { purse: purse ?? outside };
  const typed = activity === undefined ? {} : findTypedAccount(view, user, activity);
  return purse === undefined ? typed : { purse, activity: typed.activity };
}

/** Says why the account that a job names cannot pay, if it cannot. */
export function checkNamedAccount(
  view: KeyReader,
  user: User,
  named: NamedAccount,
): ReleaseRefusal | undefined {
  const { refusal, purse: chosen, activity } = findNamedAccount(view, user, named);
  const choice = refusal ?? choosePurse(view, user, { chosen, activity });
  return "refused" in choice ? choice : undefined;
}

/**
 * Returns the purse that was chosen for a job, or else the one that its sender typed and may use. A typed purse is
 * stored in the job's `activity`, so whatever writes an activity there must save this as the job's `purse`.
 */
export function findChosenPurse(view: KeyReader, user: User, named: NamedAccount): Purse | undefined {
  if (named.purse !== undefined) return named.purse;
  return checkNamedAccount(view, user, named) ? undefined : findNamedAccount(view, user, named).purse;
}

/** An account of other people is refused like an unknown one, so that nobody learns a title by trying codes. */
function findTypedAccount(view: KeyReader, user: User, typed: string): FoundAccount {
  const because = (reason: "unknown" | "ambiguous" | "isClosed"): FoundAccount => {
    const doubt: DoubtedAccount = { account: typed, ...oneFact(reason, 1) };
    return { doubt, refusal: refuse("purse-not-allowed", { ...doubt, typed: 1 }) };
  };
  const meanings = listMeanings(view, user, typed);
  if (meanings.length > maxMeanings) return because("ambiguous");
  const [owner, another] = meanings.filter(
    (each) => belongsToUnit(view, user, each) || isBudgetMember(view, user, each),
  );
  const isCreditWord = creditWords.has(foldLabel(typed)) && !mayPrintFor(view, user, typed);
  if (isCreditWord && !meanings.some((each) => budgetOf(view, each))) return { purse: "credit" };
  // Whoever has every activity lacks only the closed ones.
  const isClosed = hasEveryActivity(view, user) && meanings.some(({ kind }) => kind === "activity");
  if (!owner) return because(isClosed ? "isClosed" : "unknown");
  if (another) return because("ambiguous");
  const activity = owner.kind === "activity" ? owner.name : undefined;
  if (unitOfBudget(view, owner).closed) return { activity, ...because("isClosed") };
  const budget = budgetOf(view, owner);
  if (!budget) return { activity };
  // The name of one of the user's activities is also what a screen stores, and leaves the payer as it is preset.
  const isPreset = mayPrintFor(view, user, typed) && (!budget.pays || isBudgetMember(view, user, owner));
  return isPreset ? { activity } : { activity, purse: toBudgetName(budget.owner) };
}

/** Lists the departments and activities that a typed account can mean. Names count before codes and titles. */
function listMeanings(view: KeyReader, user: User, typed: string): readonly BudgetOwner[] {
  if (mayPrintFor(view, user, typed)) return [{ kind: "activity", name: typed }];
  const name = typed.trim();
  const budgets = [budgetOwnerOf(name), ...budgetKinds.map((kind) => ({ kind, name }))].flatMap(
    (owner) => budgetOf(view, owner)?.owner ?? [],
  );
  if (budgets.length > 0) return budgets;
  // A unit that only its members name has no record for the search to find.
  const own = budgetKinds.flatMap((kind) =>
    [(kind === "activity" ? user.activities : user.department) ?? []]
      .flat()
      .flatMap((each) =>
        each !== everyActivity && foldLabel(each) === foldLabel(name) ? [{ kind, name: each }] : [],
      ),
  );
  // This name may stand for a typed code (`readTypedAccount`), and must not be read as a code again.
  const isName = view.get(keys.unit("activity", typed))?.code !== undefined;
  const found = [...searchAccounts(view, name), ...own].filter(
    (owner) => !isName || owner.kind !== "activity" || owner.name === typed,
  );
  return [...new Map(found.map((owner) => [budgetAccount(owner), owner])).values()];
}

/** Returns a job's activity before any rule: choosing the budget of an activity also chooses that activity. */
export function activityOfChoice(view: KeyReader, user: User, named: NamedAccount): string | undefined {
  const { purse, activity } = findNamedAccount(view, user, named);
  const owner = budgetOwnerOf(purse);
  const isOfActivity = owner?.kind === "activity" && mayPrintFor(view, user, owner.name);
  return isOfActivity ? owner.name : activityOf(view, user, activity);
}

/** Returns what pays for a job without an activity, if all of the user's activities are optional. */
export function findPurseOutsideActivities(view: KeyReader, user: User): Purse | undefined {
  const { activities = [], optionalActivities = [] } = activitiesOf(view, user);
  if (optionalActivities.length === 0 || activities.length > optionalActivities.length) return undefined;
  return listOwnPurses(view, user).find((purse) => budgetOwnerOf(purse)?.kind !== "activity");
}

/**
 * Returns the question of which activity a job is for, if its owner is asked that and has not answered. Whether the
 * job waits for the answer is told by `waitsForActivity`.
 */
export function checkActivityChosen(
  view: KeyReader,
  user: User,
  named: NamedAccount,
): ReleaseRefusal | undefined {
  const member = activitiesOf(view, user);
  if (!member.asksActivity || !hasActivityChoice(member)) return undefined;
  const { purse, activity, doubt } = findNamedAccount(view, user, named);
  // Where the question is optional, choosing a payer answers it too.
  const answer = mustChooseActivity(member) ? activityOfChoice(view, user, named) : (purse ?? activity);
  if (answer !== undefined) return undefined;
  const activities = user.activities?.filter((each) => each !== everyActivity) ?? [];
  return refuse("activity-needed", { activities: activities.join("\n"), ...doubt });
}

const isListed = (view: KeyReader, { id }: User, list: "joined" | "left", owner: BudgetOwner): boolean =>
  view
    .get(keys.budgetMember(id))
    ?.[list].some((each) => isSameBudget(each, owner) && findListedBudget(view, each)) ?? false;

const listJoinedBudgets = (view: KeyReader, user: User): readonly Budget[] => [
  ...(view.get(keys.budgetMember(user.id))?.joined.flatMap((each) => findListedBudget(view, each) ?? []) ??
    []),
  ...(user.optionalActivities?.flatMap((name) => ownBudgetOf(view, user, { kind: "activity", name }) ?? []) ??
    []),
];

/** Returns the budget, unless the user was removed from it. */
const unlessLeft = (view: KeyReader, user: User, budget: Budget | undefined): Budget | undefined =>
  budget && !isListed(view, user, "left", budget.owner) ? budget : undefined;

/** Whether a budget pays for a user because they are in its unit, and in one of its groups if it names any. */
function isCoveredByUnit(view: KeyReader, user: User, owner: BudgetOwner): boolean {
  if (!belongsToUnit(view, user, owner) || isListed(view, user, "left", owner)) return false;
  const groups = budgetOf(view, owner)?.groups;
  return !groups || groupsOf(view, user).some((group) => includesGroup(groups, group));
}

/** Returns the budget of one of the user's units, if it pays for them. */
function ownBudgetOf(view: KeyReader, user: User, owner: BudgetOwner): Budget | undefined {
  const budget = budgetOf(view, owner);
  return budget && (isCoveredByUnit(view, user, owner) || isListed(view, user, "joined", owner))
    ? budget
    : undefined;
}

/**
 * Whether a user may charge a budget: they were added to it, are among those of its unit that it pays for, or
 * have it as their payer, and were not removed from it.
 */
export const isBudgetMember = (view: KeyReader, user: User, owner: BudgetOwner): boolean =>
  isListed(view, user, "joined", owner) ||
  isCoveredByUnit(view, user, owner) ||
  listSettings(view, user).some(({ purse }) => {
    const named = budgetOwnerOf(purse);
    return named !== undefined && isSameBudget(named, owner);
  });

/** Lists the purses that a user has without access to every activity, the preset one first. */
export function listOwnPurses(view: KeyReader, user: User): readonly Purse[] {
  if (chargesNothing(view)) return ["establishment"];
  const preset = findPresetPurse(view, user, activityOf(view, user, undefined));
  const ofUnits = [
    departmentBudgetOf(view, user),
    ...(user.activities ?? []).map((name) => ownBudgetOf(view, user, { kind: "activity", name })),
    ...listJoinedBudgets(view, user),
  ];
  const purses: readonly Purse[] = [
    preset.purse,
    findPresetPurse(view, user, undefined).purse,
    ...listSettings(view, user).flatMap(({ purse }) => (budgetOwnerOf(purse) ? [purse] : [])),
    ...ofUnits.flatMap((budget) => (budget ? [toBudgetName(budget.owner)] : [])),
    ...(preset.allowsCredit ? ["credit" as const] : []),
  ];
  return [...new Set(purses)];
}

/**
 * Lists the budgets, and the establishment, that a new or changed user can charge and could not before. The
 * budgets of all activities are listed as `activity:*`.
 */
export function listGainedPurses(view: KeyReader, before: User | undefined, after: User): readonly Purse[] {
  if (after.closed || chargesNothing(view)) return [];
  const former = before?.closed ? undefined : before;
  const hasAll = (user: User | undefined): boolean => user !== undefined && hasEveryActivity(view, user);
  const gainsAll = hasAll(after) && !hasAll(former) && (view.get(keys.activityBudgetCount) ?? 0) > 0;
  const had = former ? listOwnPurses(view, former) : [];
  return [
    ...(gainsAll ? [toBudgetName({ kind: "activity", name: everyActivity })] : []),
    ...listOwnPurses(view, after).filter((purse) => purse !== "credit" && !had.includes(purse)),
  ];
}

/** Lists the budgets that a user is likely to charge next: the preset one, the department's and the activity's. */
export function listLikelyBudgets(
  view: KeyReader,
  user: User,
  activity: string | undefined,
): readonly Budget[] {
  const budgets = [
    budgetOfPurse(view, findPresetPurse(view, user, undefined).purse),
    departmentBudgetOf(view, user),
    activity === undefined ? undefined : budgetOf(view, { kind: "activity", name: activity }),
  ].filter((budget) => budget !== undefined);
  return [...new Map(budgets.map((budget) => [toBudgetName(budget.owner), budget])).values()];
}

const departmentBudgetOf = (view: KeyReader, user: User): Budget | undefined =>
  user.department === undefined
    ? undefined
    : ownBudgetOf(view, user, { kind: "department", name: user.department });

/**
 * Lists the settings that apply to a user, with the purse that each stands for: their own alone, or else those
 * of their groups, the most generous first. A setting whose budget does not exist is left out.
 */
function listSettings(view: KeyReader, user: User): readonly (OwnedPayerSetting & { purse: Purse })[] {
  const resolve = (setting: OwnedPayerSetting | undefined): (OwnedPayerSetting & { purse: Purse })[] => {
    if (!setting || isPayerRemoved(view, setting)) return [];
    const { pays } = setting;
    if (pays === "credit" || pays === "establishment") return [{ ...setting, purse: pays }];
    const budget =
      pays === "department"
        ? departmentBudgetOf(view, user)
        : unlessLeft(view, user, budgetOfPurse(view, pays));
    return budget ? [{ ...setting, purse: toBudgetName(budget.owner) }] : [];
  };
  const own = resolve(view.get(keys.payer(user.id)));
  const ofGroups = own.length > 0 || isPayingVisitor(user) ? undefined : readTable(view, "group-payers");
  if (!ofGroups || ofGroups.isEmpty) return own;
  return sortByGenerosity(
    groupsOf(view, user)
      .map(foldForSearch)
      .flatMap((group) => resolve(ofGroups.get(group))),
  );
}
