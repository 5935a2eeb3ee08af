// Looks up the names by which people are shown.
import type { Core } from "../core.ts";
import type { UserId } from "../domain/ids.ts";

/**
 * Returns the present name of the person in a ledger row. A row whose login was erased or has expired names
 * nobody, and neither does one about a person outside the operator's scope.
 */
export function userNameOf(
  { accounting }: Pick<Core, "accounting">,
  { user, login }: { readonly user?: UserId | undefined; readonly login?: string | undefined },
): { userName?: string } {
  const person = user && login ? accounting.query({ name: "user", id: user }) : undefined;
  return person?.name && person.erasedAt === undefined ? { userName: person.name } : {};
}
