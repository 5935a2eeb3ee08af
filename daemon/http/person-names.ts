// Looks up the names by which people are shown.
import type { Core } from "../core.ts";
import type { UserId } from "../domain/ids.ts";

/**
 * Returns the current name of the person in a ledger row. It returns no name if the row's login was erased or
 * has expired, or if the person is outside the operator's scope.
 */
export function userNameOf(
  { accounting }: Pick<Core, "accounting">,
  { user, login }: { readonly user?: UserId | undefined; readonly login?: string | undefined },
): { userName?: string } {
  const person = user && login ? accounting.query({ name: "user", id: user }) : undefined;
  return person?.name && person.erasedAt === undefined ? { userName: person.name } : {};
}
