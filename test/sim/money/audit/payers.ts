// Checks that each job is paid by one purse, and by the right one: the job's choice, the budget of its activity,
// the person's payer, that of their groups, their department's budget, or else their credit.
import type { JobId, UserId } from "#domain/ids.ts";
import type { PayerSetting } from "#domain/limits/purse.ts";
import type { JobRow, MoneyRow } from "#domain/money/ledger.ts";
import {
  accountOfPurse,
  type Check,
  type Choice,
  firstPartOf,
  type Observation,
  type Report,
} from "./observations.ts";
import type { Profile, Records } from "./records.ts";
import type { Timeline } from "./timeline.ts";

/** A purse that is set for a person, and whether it lets them pay themselves instead. */
interface Preset {
  readonly purse: string;
  readonly allowsCredit: boolean;
  /** Of several groups' payers, those of the highest rank are preset. */
  readonly rank: number;
}

/** The settings that decide who pays for one person, at one moment. */
export interface Settings {
  readonly profile: Profile;
  readonly own: PayerSetting | undefined;
  readonly ofGroups: readonly (PayerSetting | undefined)[];
  /** Whether a budget pays by default; undefined if there is no such budget. */
  readonly pays: (budget: string) => boolean | undefined;
}

export function settingsAt(records: Records, user: string, at: number): Settings {
  const { profiles, payers, budgets, guests } = records;
  const valueIn = <T>(timeline: Timeline<T>): T => timeline.during(at, at).at(-1) as T;
  const profile = valueIn(profiles.of(user));
  return {
    profile,
    own: valueIn(payers.of(`user:${user}`)),
    // A visit skips the payer of its group.
    ofGroups: guests.has(user as UserId)
      ? []
      : profile.groups.map((group) => valueIn(payers.of(`group:${group}`))),
    pays: (budget) => valueIn(budgets.of(budget))?.pays,
  };
}

const generosity = ["credit", "department", "named budget", "establishment"];
const rankOf = ({ pays }: PayerSetting): number =>
  generosity.indexOf(pays.includes(":") ? "named budget" : pays);

/** Lists the person's own payer, or else those of all their groups. */
function listSetPayers({ profile, own, ofGroups, pays }: Settings): readonly Preset[] {
  const purseOf = (setting: PayerSetting): string =>
    setting.pays === "department" ? `department:${profile.department}` : setting.pays;
  const holds = (setting: PayerSetting | undefined): setting is PayerSetting =>
    setting !== undefined && (!purseOf(setting).includes(":") || pays(purseOf(setting)) !== undefined);
  const settings = holds(own) ? [own] : ofGroups.filter(holds);
  return settings.map((setting) => ({
    purse: purseOf(setting),
    allowsCredit: !setting.forbidsCredit,
    rank: rankOf(setting),
  }));
}

/** Tells whether the person belongs to a budget's department or activity, or has it as a payer. */
function isMemberOf(settings: Settings, budget: string): boolean {
  const { profile, pays } = settings;
  const units = [`department:${profile.department}`, ...profile.activities.map((name) => `activity:${name}`)];
  const named = listSetPayers(settings).map(({ purse }) => purse);
  return pays(budget) !== undefined && [...units, ...named].includes(budget);
}

/** Lists the purses that may pay for a job of this activity. Empty if its choice is not allowed. */
export function listPurses(
  settings: Settings,
  activity: string | undefined,
  choice: string | undefined,
): string[] {
  const { profile, pays } = settings;
  const all = listSetPayers(settings);
  const set = all.filter(({ rank }) => all.every((other) => other.rank <= rank));
  const department = `department:${profile.department}`;
  if (choice === "credit") return set.length === 0 || set.some((each) => each.allowsCredit) ? [choice] : [];
  if (choice === "establishment") return set.some(({ purse }) => purse === choice) ? [choice] : [];
  if (choice !== undefined) return isMemberOf(settings, choice) ? [choice] : [];
  if (activity !== undefined && pays(`activity:${activity}`)) return [`activity:${activity}`];
  if (set.length > 0) return set.map(({ purse }) => purse);
  return [pays(department) ? department : "credit"];
}

/** Returns a job's purse, or else the budget that its print client named, unless that is one of their activities. */
function choiceOf({ profile, pays }: Settings, { purse, activity }: Choice): string | undefined {
  if (purse !== undefined || activity === undefined || profile.activities.includes(activity)) return purse;
  return pays(`activity:${activity}`) === undefined ? undefined : `activity:${activity}`;
}

export class PayerCheck implements Check {
  readonly #records: Records;
  readonly #report: Report;

  constructor(records: Records, report: Report) {
    this.#records = records;
    this.#report = report;
  }

  observe(observation: Observation): void {
    if (observation.kind !== "booking") return;
    for (const row of observation.rows) {
      if (row.kind === "charge" || row.kind === "refund") this.#checkLegs(row);
      if (observation.command.name === "move-charge") continue;
      // The row that only records the pages of an order names no budget.
      if (row.kind === "charge" && !row.purse && row.reservation?.endsWith(".pages")) continue;
      if (row.kind === "charge" || (row.kind === "job" && row.impressions > 0)) this.#checkPurse(row);
    }
  }

  /** Checks that money moves on the account of the purse that the row names, and on no other payer's. */
  #checkLegs({ id, legs, purse, user }: MoneyRow): void {
    const account = accountOfPurse(purse, user);
    const other = legs.find(
      (leg) => leg.amount !== 0 && /^(user|budget)\./.test(leg.account) && leg.account !== account,
    );
    if (other) this.#report("payers", `row ${id} is for ${purse ?? "credit"}, and moves ${other.account}`);
  }

  /** Copies are made already, so the preset purse pays instead of a choice that is not allowed. */
  #listAllowed(
    { job = "" as JobId, user, activity }: JobRow | MoneyRow,
    at: number,
    choice: Choice,
  ): readonly string[] {
    const { copies, budgets, windows } = this.#records;
    const settings = settingsAt(this.#records, user ?? "", at);
    const chosen = listPurses(settings, activity, choiceOf(settings, choice));
    if (!copies.has(job)) return chosen;
    const purses = chosen.length > 0 ? chosen : listPurses(settings, activity, undefined);
    const hasLimit = (purse: string): boolean =>
      purse.includes(":") &&
      budgets
        .of(purse)
        .during(at, at)
        .some((terms) => !terms?.unlimited || terms.share);
    // The person pays what their budget cannot, unless a lock had to prevent that.
    return purses.some(hasLimit) && !windows.get(job)?.isQuiet ? [...purses, "credit"] : purses;
  }

  #checkPurse(row: JobRow | MoneyRow): void {
    const { windows, changeTimes, now } = this.#records;
    const { job = "", purse = "credit" } = row;
    const { start = 0, end = now() } = windows.get(job) ?? windows.get(firstPartOf(job)) ?? {};
    const moments = [start - 1, ...changeTimes.filter((at) => at >= start && at <= end)];
    const isRunOn = row.kind === "job" && row.impressions === this.#records.runOns.get(firstPartOf(job));
    if (isRunOn && purse === "establishment") return;
    const allowed = new Set(
      this.#records
        .listChoices(job)
        .flatMap((choice) => moments.flatMap((at) => this.#listAllowed(row, at, choice))),
    );
    if (!allowed.has(purse))
      this.#report(
        "payers",
        `row ${row.id} is paid by ${purse}, not by ${[...allowed].join(" or ") || "nobody"}`,
      );
  }
}
