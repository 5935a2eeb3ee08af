// Says whether all the people of a group, an activity or a department are within some sites and departments.
import { isClaimedBy, isSubScope, isWithinReach } from "#domain/access/role-permissions.ts";
import { budgetAccount } from "#domain/limits/purse.ts";
import { expandGroups } from "#domain/people/group-nesting.ts";
import type { Unit, UnitKind } from "#domain/people/organisational-unit.ts";
import { foldForSearch } from "#domain/search-text.ts";
import type { LimitedReach } from "../decide/access/limited-reach.ts";
import { budgetOf, isBudgetWithin, storedBudgetAccount } from "../money/budgets.ts";
import { hasEveryActivity } from "../money/offered-activities.ts";
import { listStoredUnits, readWholeNesting } from "../people/units.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import type { KeyReader } from "../storage/transaction-view.ts";

/** The names of units, without capitals and accents, by where the people are whom they concern. */
interface Presence {
  readonly inside: Set<string>;
  readonly outside: Set<string>;
}

interface Outsiders {
  /** Without capitals and accents. */
  readonly logins: Set<string>;
  useEveryActivity: boolean;
}

export class UnitOwnership {
  readonly #state: StateReader;
  readonly #reach: LimitedReach;
  readonly #presences = new Map<UnitKind, Presence>();
  #outsiders: Outsiders | undefined;

  constructor(state: StateReader, reach: LimitedReach) {
    this.#state = state;
    this.#reach = reach;
  }

  has(kind: "group" | "activity", name: string, records: KeyReader): boolean {
    const { inside, outside } = this.#findPresence(kind);
    if (name === "*" || outside.has(foldForSearch(name))) return false;
    const unit: Unit = records.get(keys.unit(kind, name)) ?? { kind, name };
    if (!this.#isClaimed(unit, inside)) return false;
    if (kind === "group") return true;
    // Whoever has every activity may have printed for this one, without being among its members.
    const isAddedHere = isSubScope(unit.within, this.#reach);
    return this.#hasMoneyOf(name, records) && (isAddedHere || !this.#findOutsiders().useEveryActivity);
  }

  /** A rule without ids ignores the accents of a login, so it can also reach another person. */
  isLikeLoginOutside(login: string): boolean {
    return this.#findOutsiders().logins.has(foldForSearch(login));
  }

  #findOutsiders(): Outsiders {
    if (this.#outsiders) return this.#outsiders;
    this.#outsiders = { logins: new Set(), useEveryActivity: false };
    for (const user of this.#state.scan("/q/user/")) {
      if (isWithinReach(this.#reach, user)) continue;
      this.#outsiders.logins.add(foldForSearch(user.login));
      if (hasEveryActivity(this.#state, user)) this.#outsiders.useEveryActivity = true;
    }
    return this.#outsiders;
  }

  hasDepartment(name: string): boolean {
    const { inside, outside } = this.#findPresence("department");
    const folded = foldForSearch(name);
    return !outside.has(folded) && (inside.has(folded) || this.#reach.departments.includes(name));
  }

  /** An activity's head spends its budget and reads its past, which outlasts the budget's removal. */
  #hasMoneyOf(name: string, records: KeyReader): boolean {
    const owner = { kind: "activity", name } as const;
    if (budgetOf(records, owner)) return isBudgetWithin(records, this.#reach, owner);
    const hadBudget = records.get(keys.account(budgetAccount(owner))) !== undefined;
    return !hadBudget || isSubScope(storedBudgetAccount(records, budgetAccount(owner)).within, this.#reach);
  }

  #isClaimed(unit: Unit, inside: Presence["inside"]): boolean {
    const manager = unit.manager && this.#state.get(keys.user(unit.manager));
    if (manager && !isWithinReach(this.#reach, manager)) return false;
    if (unit.department !== undefined && !this.hasDepartment(unit.department)) return false;
    return isClaimedBy(this.#reach, unit, inside.has(foldForSearch(unit.name)));
  }

  #findPresence(kind: UnitKind): Presence {
    const presence = this.#presences.get(kind) ?? this.#buildPresence(kind);
    this.#presences.set(kind, presence);
    return presence;
  }

  #buildPresence(kind: UnitKind): Presence {
    const { labels } = this.#state.people;
    const nesting = readWholeNesting(this.#state);
    const presence: Presence = { inside: new Set(), outside: new Set() };
    for (const [name, members] of labels.countAll(kind, nesting)) {
      const isInside = labels.count({ kind, name }, nesting, this.#reach) === members;
      presence[isInside ? "inside" : "outside"].add(foldForSearch(name));
    }
    if (kind === "department") return presence;
    // Somebody else's unit counts even while it is empty, and so do the groups around it.
    for (const unit of listStoredUnits(this.#state, kind)) {
      if (this.#isClaimed(unit, presence.inside)) continue;
      const names = kind === "group" ? expandGroups(nesting, { groups: [unit.name] }) : [unit.name];
      for (const name of names) presence.outside.add(foldForSearch(name));
    }
    return presence;
  }
}
