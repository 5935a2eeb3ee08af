// Finds what an erasure must look for besides the logins, names and addresses in a person's record.
import type { Accounting } from "#accounting.ts";
import { accountInName, isGenericName, resemblesPerson } from "#domain/jobs/taught-name.ts";
import { listIdentifiers, type User } from "#domain/people/user.ts";

type State = Pick<Accounting, "query">;

/**
 * Lists what computers call a person: their Windows accounts without the domain, and those of `sentNames` that are
 * made of their own names. Any other could be a shared account's.
 */
export function listComputerNames(state: State, user: User, sentNames: readonly string[]): string[] {
  const { logins } = listIdentifiers(user);
  const own = [...new Set(sentNames)].filter((named) => resemblesPerson(named, user));
  return [...logins.map(accountInName), ...own].filter((named) => {
    const account = accountInName(named);
    return !logins.includes(account) && !isGenericName(named) && !mayMeanAnother(state, user, account);
  });
}

function mayMeanAnother(state: State, user: User, account: string): boolean {
  const match = state.query({ name: "sent-name", sent: account });
  const holders = [
    match.fits === "one" ? match.user : state.query({ name: "user-by-login", login: account }),
    ...state.query({ name: "closed-users", login: account }),
  ];
  return match.fits === "several" || holders.some((holder) => holder && holder.id !== user.id);
}

/** Lists a person's addresses without their `+tag`. Of `office+lea@…` only the tag is Léa's, so it is left out. */
export const listUntaggedAddresses = (user: User): string[] =>
  listIdentifiers(user)
    .emails.map((email) => email.replace(/\+[^@]*/, ""))
    .filter((email) => resemblesPerson(email, { ...user, email: "" }));
