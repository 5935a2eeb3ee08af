// People to whom mails about the site go, by their roles.
import { defined } from "../../domain/defined.ts";
import type { Role, User } from "../../domain/user.ts";
import { type Language, languageOf } from "../../words/index.ts";
import type { Core } from "../../core.ts";

const peopleAtOnce = 500;

/** Language of a mail to a user: their own, else the box's. */
export const languageFor = ({ config }: Pick<Core, "config">, user: User | undefined): Language =>
  user?.language === undefined ? config.language : languageOf(user.language);

type Reachable = User & { readonly email: string };

/** Everybody with one of these roles who has a mail address. */
export async function peopleWith(
  { accounting, clock }: Core,
  roles: readonly Role[],
): Promise<readonly Reachable[]> {
  const found: Reachable[] = [];
  for (let after: User["id"] | undefined; roles.length > 0; ) {
    const people = accounting.query({ name: "users-after", limit: peopleAtOnce, ...defined({ after }) });
    found.push(
      ...people.filter((user): user is Reachable =>
        Boolean(user.email && !user.closed && user.roles?.some((role) => roles.includes(role))),
      ),
    );
    after = people.at(-1)?.id;
    if (people.length < peopleAtOnce) break;
    await clock.sleep(0);
  }
  return found;
}
