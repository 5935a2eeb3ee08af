// Finds the users who get administrative mails because of their role, and the language to write to each of
// them in.

import type { Core } from "../../core.ts";
import type { Role, User } from "../../domain/people/user.ts";
import { type Language, languageOf } from "../../words/index.ts";

/** Language of a mail to a user: their own, else the box's. */
export const mailLanguageOf = ({ config }: Pick<Core, "config">, user: User | undefined): Language =>
  user?.language === undefined ? config.language : languageOf(user.language);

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
