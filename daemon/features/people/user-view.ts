// A user as the API shows them to an operator.
import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import type { PersonSource, RoleScope, User } from "../../domain/user.ts";
import { personFieldNames, pickFields } from "../../domain/person-fields.ts";
import type { UserView } from "./routes/users.ts";
import { creditParts } from "../credit/index.ts";
import type { PeopleContext } from "./service.ts";

const scopeView = ({ sites, departments }: RoleScope): NonNullable<UserView["scope"]> => ({
  ...(sites ? { sites: [...sites] } : {}),
  ...(departments ? { departments: [...departments] } : {}),
});

/** Optional fields outside the table of the profile, those that the person has. */
function optionalFieldsView({ accounting }: Core, user: User): Partial<UserView> {
  const { logins, kind, endsAt, leavingSince, sources } = user;
  const sourceOf = ({ name, fields }: PersonSource) => {
    const source = accounting.query({ name: "source", source: name });
    return source ? [{ name, title: source.title ?? name, fields: [...fields] }] : [];
  };
  return {
    ...(logins === undefined ? {} : { logins: [...logins] }),
    ...(kind === "guest" ? { guest: true as const } : {}),
    ...defined({ endsAt, leavingSince }),
    ...(sources === undefined ? {} : { sources: sources.flatMap(sourceOf) }),
  };
}

/** A user as the API shows them, with their credit. Of secrets it says only whether they are set. */
export function userView(deps: PeopleContext, user: User): UserView {
  const userCredit = deps.accounting.query({ name: "user-credit", user: user.id });
  return {
    id: user.id,
    login: user.login,
    name: user.name,
    limited: user.limited,
    release: user.release,
    titlesHidden: user.titlesHidden ?? false,
    moreTime: user.moreTime ?? false,
    roles: [...(user.roles ?? [])],
    ...pickFields(user, personFieldNames),
    groups: [...(user.groups ?? [])],
    ...(user.scope === undefined ? {} : { scope: scopeView(user.scope) }),
    ...optionalFieldsView(deps, user),
    cards: user.cards.length,
    code: user.code !== undefined,
    pin: user.pin !== undefined,
    password: user.password !== undefined,
    ...(deps.secondFactors.isOn(user.id) ? { secondFactor: true } : {}),
    closed: user.closed,
    version: user.version ?? 1,
    balance: userCredit?.balance ?? 0,
    reserved: userCredit?.reserved ?? 0,
    spendable: userCredit?.spendable ?? 0,
    ...creditParts(userCredit),
    overdraft: user.overdraft ?? 0,
  };
}
