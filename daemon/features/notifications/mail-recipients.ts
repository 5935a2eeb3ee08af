// Finds the users who get administrative mails because of their role.

import type { Core } from "#core.ts";
import { currentAddressOf, type Role, type User } from "#domain/people/user.ts";

type UserWithEmail = User & { readonly email: string };

/** Everybody with one of these roles who has a mail address and has not left. */
export const findRecipientsByRole = (
  { accounting, clock }: Core,
  roles: readonly Role[],
): readonly UserWithEmail[] =>
  accounting
    .query({ name: "role-holders" })
    .filter((user): user is UserWithEmail =>
      Boolean(
        currentAddressOf(user, clock.now(), accounting.query({ name: "sources" })) &&
          user.roles?.some((role) => roles.includes(role)),
      ),
    );
