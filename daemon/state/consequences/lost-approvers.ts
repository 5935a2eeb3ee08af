// Finds whose prints need an approval that nobody could give any longer.
import type { Reach } from "#domain/access/role-permissions.ts";
import type { UserId } from "#domain/ids.ts";
import type { Approver } from "#domain/limits/print-approval.ts";
import { concernsPerson, type Rule } from "#domain/limits/print-rule.ts";
import type { LongWork } from "#domain/long-work.ts";
import { includesGroup } from "#domain/people/group-nesting.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import { listApprovers } from "../limits/print-approvers.ts";
import { readRuleBook } from "../limits/rule-books.ts";
import { groupsOf, readNesting } from "../people/groups.ts";
import { listUnitsManagedBy } from "../people/units.ts";
import { keys } from "../storage/keys.ts";
import type { StateReader } from "../storage/reader.ts";
import { findAffectedPeople } from "./affected-people.ts";
import type { ComparedStates } from "./compared-states.ts";
import type { HarmList } from "./harm-list.ts";

/** Of a group's members whom a change leaves as they are, this many are tried as approvers. */
const maxMembersTried = 100;

/** The rules of one state that ask for an approval, and who can give it. */
class Approvals {
  readonly rules: ReadonlyMap<string, { readonly rule: Rule; readonly approver: Approver }>;
  readonly #state: StateReader;
  readonly #changed: readonly UserId[];
  readonly #members = new Map<string, readonly UserId[]>();

  /** `changed` are the people of whom today's index may be wrong in this state. */
  constructor(state: StateReader, changed: readonly UserId[] = []) {
    this.#state = state;
    this.#changed = changed;
    this.rules = new Map(
      (readRuleBook(state)?.rules ?? []).flatMap((rule) =>
        rule.action.do === "approve" && !rule.off
          ? [[rule.id, { rule, approver: rule.action.approver }]]
          : [],
      ),
    );
  }

  /** Whether a rule can hold for a person's prints, and nobody could approve them. */
  isUnanswered(ruleId: string, id: UserId): boolean {
    const state = this.#state;
    const [asking, user] = [this.rules.get(ruleId), state.get(keys.user(id))];
    if (!asking || !user || !isUserActive(user, state.at)) return false;
    const { rule, approver } = asking;
    const candidates = approver.kind === "group" ? this.#findTwoMembers(approver.name) : [];
    if (listApprovers(state, approver, user, candidates).length > 0) return false;
    return concernsPerson(rule, { ...user, user: id, groups: groupsOf(state, user) });
  }

  /** Whether a person may be one whom a rule asks. */
  mayAsk(id: UserId): boolean {
    return this.rules.values().some(({ approver }) => {
      if (approver.kind === "person") return (approver.user ?? id) === id;
      if (approver.kind === "group") return this.#isMember(id, approver.name);
      return listUnitsManagedBy(this.#state, id).length > 0;
    });
  }

  /** Nobody approves their own prints, so two members serve everybody. */
  #findTwoMembers(group: string): readonly UserId[] {
    return this.#members.getOrInsertComputed(group, () => {
      const state = this.#state;
      const limit = this.#changed.length + maxMembersTried;
      const known = new Set([
        ...state.people.listSomeMembers(group, readNesting(state), limit),
        ...this.#changed,
      ]);
      return [
        ...known
          .values()
          .filter((id) => this.#isMember(id, group))
          .take(2),
      ];
    });
  }

  #isMember(id: UserId, group: string): boolean {
    const state = this.#state;
    const user = state.get(keys.user(id));
    return user !== undefined && isUserActive(user, state.at) && includesGroup(groupsOf(state, user), group);
  }
}

/** An account that has reached its end is closed a moment later. The state before that closing is judged before the end. */
function rewindBeforeEnds({ before, after }: ComparedStates, people: readonly UserId[]): StateReader {
  const hasRunOut = ({ id, closed, endedAt }: User): boolean =>
    !closed && endedAt === undefined && after.get(keys.user(id))?.closed === true;
  const at = people
    .flatMap((id) => before.get(keys.user(id)) ?? [])
    .filter(hasRunOut)
    .reduce((earliest, { endsAt = Infinity }) => Math.min(earliest, endsAt - 1), before.at);
  return Object.create(before, { at: { value: at } });
}

export function* findLostApprovers(states: ComparedStates, within: Reach, harms: HarmList): LongWork<void> {
  const { after, changed } = states;
  const people = [...changed].flatMap(
    (key) => (/^\/q\/user\/(.+)/.exec(key)?.[1] as UserId | undefined) ?? [],
  );
  const now = new Approvals(after, people);
  if (now.rules.size === 0) return;
  const old = new Approvals(rewindBeforeEnds(states, people), people);
  const affected = findAffectedPeople(states);
  const isForAll = affected === "everybody" || people.some((id) => old.mayAsk(id));
  for (const { id } of after.people.listActive({ words: [], within }, readNesting(after))) {
    yield;
    // A newcomer had no approver to lose.
    if ((!isForAll && !affected.has(id)) || states.before.get(keys.user(id))?.closed !== false) continue;
    for (const rule of now.rules.keys())
      if (now.isUnanswered(rule, id) && !old.isUnanswered(rule, id))
        harms.add({ kind: "approver", rule }, { user: after.get(keys.user(id)) });
  }
}

/** Makes the test of whether a rule still has nobody to approve a person's prints today. */
export function createApproverTest(state: StateReader): (rule: string, id: UserId) => boolean {
  const today = new Approvals(state);
  return (rule, id) => today.isUnanswered(rule, id);
}
