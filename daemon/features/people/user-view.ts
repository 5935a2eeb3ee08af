// A user as the API shows them to an operator.

import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { finishAtOnce, type LongWork, mapInSteps } from "#domain/long-work.ts";
import { subtractGroups } from "#domain/people/group-nesting.ts";
import { isActivityUnasked } from "#domain/people/organisational-unit.ts";
import { patronOf } from "#domain/people/patron.ts";
import { personFieldNames, pickFields } from "#domain/people/person-fields.ts";
import { hasWorkingCode } from "#domain/people/slip.ts";
import { suspensionOf } from "#domain/people/suspension.ts";
import type { PersonSource, User } from "#domain/people/user.ts";
import { buildCreditBreakdown } from "#features/credit/index.ts";
import { isShutOutByRole } from "#features/sign-in/index.ts";
import { completeView } from "#http/complete-view.ts";
import { findPasswordSource } from "./password-source.ts";
import type { UserView } from "./routes/users.ts";
import type { PeopleContext } from "./service.ts";

/** Fields that the view shows as they are stored. */
const copiedFields = [
  ...personFieldNames,
  "id",
  "login",
  "logins",
  "name",
  "limited",
  "release",
  "scope",
  "optionalActivities",
  "endsAt",
  "leavingSince",
  "closed",
] as const;

/** Builds the API's view of a user, with their credit. For secrets it shows only whether they are set. */
export function buildUserView(
  context: PeopleContext,
  user: User,
): Omit<UserView, "hasMoreRights" | "refusal" | "standing"> {
  const { accounting } = context;
  const { id } = user;
  const userCredit = accounting.query({ name: "user-credit", user: id });
  // The outcome of a command does not yet show that it ended a slip, or unlinked the user from a sign-in service.
  const stored = accounting.query({ name: "user", id }) ?? user;
  const sourceOf = ({ name, fields }: PersonSource) => {
    const source = accounting.query({ name: "source", source: name });
    return source ? [{ name, title: source.title ?? name, fields }] : [];
  };
  const inheritedGroups = subtractGroups(accounting.query({ name: "groups-of", member: user }), user.groups);
  const untrusted = [...accounting.query({ name: "untrusted-credentials", user: id })];
  const signInServices = Object.keys(stored.subjects ?? {});
  const suspension = suspensionOf(user, context.clock.now());
  return completeView({
    ...pickFields(user, copiedFields),
    titlesHidden: user.titlesHidden ?? false,
    moreTime: user.moreTime ?? false,
    roles: user.roles ?? [],
    groups: user.groups ?? [],
    overdraft: user.overdraft ?? 0,
    version: user.version ?? 1,
    ...(inheritedGroups.length === 0 ? {} : { inheritedGroups }),
    ...(untrusted.length === 0 ? {} : { untrusted }),
    ...(signInServices.length === 0 ? {} : { signInServices }),
    roleNeedsPassword: isShutOutByRole(context, stored) || undefined,
    guest: user.kind === "guest" || undefined,
    suspension: suspension && pickFields(suspension, ["reason", "lastDay"]),
    slipEndsAt: stored.slip?.endsAt,
    sources: user.sources?.flatMap(sourceOf),
    activityUnasked: isActivityUnasked(user) || undefined,
    cards: user.cards.length,
    code: hasWorkingCode(stored, accounting.query({ name: "slip-code-cutoff" })),
    pin: user.pin !== undefined,
    password: user.password !== undefined,
    passwordSource: findPasswordSource(context, user),
    patron: patronOf(user) !== undefined || undefined,
    secondFactor: context.secondFactors.isOn(id) || undefined,
    balance: userCredit?.balance ?? 0,
    reserved: userCredit?.reserved ?? 0,
    spendable: userCredit?.spendable ?? 0,
    ...buildCreditBreakdown(userCredit),
  });
}

/** Builds the views of some users, each with whether they can print now. */
export function* buildViewsWithStanding(
  context: PeopleContext,
  users: readonly User[],
): LongWork<UserView[]> {
  const standings = yield* context.accounting.query({ name: "standings", users: users.map(({ id }) => id) });
  return yield* mapInSteps(users.entries(), ([i, user]) => ({
    ...buildUserView(context, user),
    ...defined({ standing: standings[i] }),
  }));
}

/** Builds the view of one user, and says whether they have more rights than the operator who asks. */
export function buildUserDetails(context: PeopleContext, user: User, by: Actor): UserView {
  const refusal = context.accounting.query({
    name: "operator-refusal",
    by,
    permission: "cards.change",
    user: user.id,
  });
  const view = finishAtOnce(buildViewsWithStanding(context, [user]))[0] as UserView;
  return refusal?.with?.above === undefined ? view : { ...view, hasMoreRights: true };
}
