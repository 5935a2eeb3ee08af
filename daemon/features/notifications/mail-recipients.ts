// Finds the users who get administrative mails because of their role, and the language to write to each of
// them in.

import type { Core } from "../../core.ts";
import { defined } from "../../domain/defined.ts";
import type { Role, User } from "../../domain/user.ts";
import { type Language, languageOf } from "../../words/index.ts";

const usersPerBatch = 200;

/** Language of a mail to a user: their own, else the box's. */
export const mailLanguageOf = ({ config }: Pick<Core, "config">, user: User | undefined): Language =>
  user?.language === undefined ? config.language : languageOf(user.language);

type UserWithEmail = User & { readonly email: string };

/** Everybody with one of these roles who has a mail address. */
export async function findRecipientsByRole(
  { accounting, clock }: Core,
  roles: readonly Role[],
): Promise<readonly UserWithEmail[]> {
  const found: UserWithEmail[] = [];
  for (let after: User["id"] | undefined; roles.length > 0; ) {
    const people = accounting.query({ name: "users-after", limit: usersPerBatch, ...defined({ after }) });
    found.push(
      ...people.filter((user): user is UserWithEmail =>
        Boolean(user.email && !user.closed && user.roles?.some((role) => roles.includes(role))),
      ),
    );
    after = people.at(-1)?.id;
    if (people.length < usersPerBatch) break;
    await clock.sleep(0);
  }
  return found;
}
