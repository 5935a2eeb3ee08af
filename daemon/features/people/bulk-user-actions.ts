// Applies a bulk action to users.

import type { Core } from "#core.ts";
import { isUser } from "#domain/access/actor.ts";
import type { CommandId, UserId } from "#domain/ids.ts";
import type { Actor } from "#domain/money/ledger.ts";
import { includesGroup, subtractGroups } from "#domain/people/group-nesting.ts";
import { type UnitKind, withOptionalActivity } from "#domain/people/organisational-unit.ts";
import { suspensionOf } from "#domain/people/suspension.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { checkNewCredit, measureGroupJoin } from "#features/credit/index.ts";
import { type ActSize, creditSize } from "#http/approvals/request-size.ts";
import { type ActRequest, applyToEach } from "#http/bulk-actions.ts";
import { noSuchUser } from "#http/find-user.ts";
import type { BulkResultView } from "#http/schemas/bulk-actions.ts";
import { finishInTurns } from "#runtime/event-loop.ts";
import type { Command } from "#state/commands.ts";
import { closeUser } from "./account-closing.ts";
import type { UserAct } from "./routes/user-acts.ts";
import { withStoredUnitNames } from "./typed-units.ts";

/**
 * Applies an action to each of the given users. Each user's command gets its own id, so that a repeated
 * request does nothing twice.
 */
export function actOnUsers(
  core: Core,
  users: readonly UserId[],
  typed: UserAct,
  { by, id, language }: ActRequest,
): Promise<BulkResultView> {
  const action = withStoredDepartment(core, typed);
  const find = (user: UserId): User | undefined => core.accounting.query({ name: "user", id: user });
  const act = async (userId: UserId): Promise<Refusal | undefined> => {
    const user = find(userId);
    if (!user) return noSuchUser(userId);
    const outcome = await actOnUser(core, user, action, by, `${id}.${userId}` as CommandId);
    return isRefusal(outcome) ? outcome : undefined;
  };
  return applyToEach(core, language, users, act, (userId) => find(userId)?.name ?? userId);
}

/**
 * Describes the size of a bulk action on users, such as its amount and number of users, which decides whether
 * it needs a second administrator's approval. Returns undefined for actions that never need approval.
 */
export async function measureUserAct(
  core: Core,
  users: readonly string[],
  typed: UserAct,
): Promise<ActSize | undefined> {
  const action = withStoredDepartment(core, typed);
  // Money that is in a till must be on its books at once.
  if ("till" in action) return undefined;
  if ("amount" in action) return creditSize(action.amount, users.length);
  if (action.act === "limit" && !action.limited)
    return { kind: "unlimited", people: users.length, unlimited: true };
  if (action.act === "close") return { kind: "close", people: users.length };
  return finishInTurns(measureGroupJoin(core, users, (user) => profileChangeOf(user, action)));
}

const withStoredDepartment = (core: Core, action: UserAct): UserAct =>
  action.act === "department" ? withStoredUnitNames(core, action) : action;

/** The total credit that an action moves, over all its users. */
export const amountOfUserAct = (users: readonly string[], action: UserAct): number =>
  "amount" in action ? action.amount * users.length : 0;

async function actOnUser(
  core: Core,
  user: User,
  action: UserAct,
  by: Actor,
  id: CommandId,
): Promise<object | Refusal> {
  const { accounting } = core;
  // Administrators may not close their own account, which would lock them out.
  if (action.act === "close" && isUser(by, user)) return refuse("account-authorization-failed");
  if (action.act === "close") return user.closed ? user : closeUser(core.accounting, user, by, action.reason);
  if (user.closed) return refuse("account-closed");
  if (action.act === "top-up" || action.act === "adjust") {
    const { act: name, ...terms } = action;
    const booking = { by, id, user: user.id, ...terms };
    const tooSmall = name === "top-up" ? checkNewCredit(core, booking) : undefined;
    return tooSmall ?? accounting.execute({ name, ...booking });
  }
  if (action.act === "suspend" || action.act === "lift-suspension")
    return changeSuspension(core, user, action, by, id);
  const change = profileChangeOf(user, action);
  if (!change) return checkCanLeave(core, user, action) ?? user;
  // Adding or removing writes the whole list, so it must not overwrite a change that was made meanwhile.
  const seen = action.act === "join" || action.act === "leave" ? { version: user.version ?? 1 } : {};
  return accounting.execute({ name: "change-user", by, id, user: user.id, change, ...seen });
}

async function changeSuspension(
  { accounting, clock, zone }: Core,
  user: User,
  { act: _act, ...terms }: Extract<UserAct, { act: "suspend" | "lift-suspension" }>,
  by: Actor,
  id: CommandId,
): Promise<object | Refusal> {
  const suspension = "reason" in terms ? { ...terms, zone } : null;
  if (!suspension && !suspensionOf(user, clock.now())) return user;
  if (!accounting.query({ name: "every-box-updated" })) return refuse("upgrade-under-way");
  return accounting.execute({ name: "change-user", by, id, user: user.id, change: { suspension } });
}

/** Refuses to take a person out of a group that they are in only through their department or another group. */
function checkCanLeave({ accounting }: Core, user: User, action: UserAct): Refusal | undefined {
  if (action.act !== "leave" || action.kind !== "group") return undefined;
  const inherited = subtractGroups(accounting.query({ name: "groups-of", member: user }), user.groups);
  return includesGroup(inherited, action.unit) ? refuse("group-inherited", { name: action.unit }) : undefined;
}

/** Returns the fields that an action sets on a user. Undefined if it is about money or closing, or adds nothing. */
function profileChangeOf(user: User, action: UserAct): Command<"change-user">["change"] | undefined {
  switch (action.act) {
    case "department":
      return { department: action.department };
    case "groups":
      return { groups: action.groups };
    case "join":
    case "leave":
      if (
        action.asks &&
        action.act === "join" &&
        action.kind === "activity" &&
        !user.activities?.includes(action.unit)
      )
        return { ...withOptionalActivity(user, action.unit), asksActivity: true };
      return unitChange(user, action.kind, action.unit, action.act === "join");
    case "limit":
      return { limited: action.limited };
    case "ask-activity":
      return { asksActivity: action.asks };
    default:
      return undefined;
  }
}

/**
 * Returns the change that adds a user to a unit (such as a site, department or group) or removes the user
 * from it. Returns undefined if nothing would change.
 */
function unitChange(
  user: User,
  kind: UnitKind,
  unit: string,
  joins: boolean,
): Command<"change-user">["change"] | undefined {
  if (kind === "site" || kind === "department") {
    if (joins === (user[kind] === unit)) return undefined;
    return { [kind]: joins ? unit : "" };
  }
  const field = kind === "group" ? "groups" : "activities";
  const before = user[field] ?? [];
  const isUnit = (name: string): boolean => (kind === "group" ? includesGroup([name], unit) : name === unit);
  if (joins === before.some(isUnit)) return undefined;
  if (joins) return { [field]: [...before, unit] };
  const without = (names: readonly string[]): readonly string[] => names.filter((name) => !isUnit(name));
  const optional = kind === "activity" ? user.optionalActivities : undefined;
  return { [field]: without(before), ...(optional && { optionalActivities: without(optional) }) };
}
