// What staff find a person by, besides their login, name and units.
import { listIdentifiers, type User } from "#domain/people/user.ts";

/** Lists a user's other and former logins, their former names, their mail addresses and their note. */
export function listSearchedDetails(user: User): string[] {
  const { logins, names, emails } = listIdentifiers(user);
  return [...logins, ...names, ...emails, user.comment ?? ""].filter(
    (detail) => detail !== "" && detail !== user.login && detail !== user.name,
  );
}

/** Cuts each address after its "@". Everybody shares the site's domain, so a name in it must not find them all. */
export const withoutDomains = (text: string): string => text.replaceAll(/@\S+/g, "@");
