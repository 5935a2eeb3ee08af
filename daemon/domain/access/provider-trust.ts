// Decides whom a sign-in service may sign in.

import type { User } from "../people/user.ts";
import { opens, rolesOf } from "./credential-trust.ts";
import type { IdentityProvider } from "./identity-provider.ts";

/**
 * Whether a service is trusted with this user's role. One from before that choice keeps the people who have already
 * signed in through it, so that no site is locked out. Nobody can reach another operator's account by their name.
 */
export const isTrustedWithRole = ({ name, operators }: IdentityProvider, { subjects }: User): boolean =>
  operators === undefined ? subjects?.[name] !== undefined : operators === "trusted";

/**
 * Whether a service may sign this user in. One who has a role needs a service that is trusted for operators,
 * and must not be found by an address or login that somebody with fewer rights gave them.
 */
export const maySignInAt = (provider: IdentityProvider | undefined, user: User): boolean =>
  !user.roles?.length ||
  (provider !== undefined &&
    isTrustedWithRole(provider, user) &&
    opens(user.setWith?.[provider.finds === "email" ? "email" : "logins"], rolesOf(user)));
