// Finds the users who get administrative mails because of their role.

import type { Core } from "#core.ts";
import type { Role, User } from "#domain/people/user.ts";

type UserWithEmail = User & { readonly email: string };

/** Everybody with one of these roles who has a mail address. */
export const findRecipientsByRole = (
  { accounting }: Core,
  roles: readonly Role[],
): readonly UserWithEmail[] =>
  accounting
    .query({ name: "role-holders" })
    .filter((user): user is UserWithEmail =>
      Boolean(user.email && !user.closed && user.roles?.some((role) => roles.includes(role))),
    );
