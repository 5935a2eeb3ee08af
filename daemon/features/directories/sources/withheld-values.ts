// Names the aliases and cards that a source gives a person, but that the person did not get.

import type { Accounting } from "#accounting.ts";
import type { SourceName } from "#domain/ids.ts";
import { isRevoked } from "#domain/people/revoked-credentials.ts";
import type { User } from "#domain/people/user.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { FoundPerson, PersonProblem } from "./source-person.ts";

interface Lookups {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "cardIndex">;
}

/** `user` is the person as the run has just stored them. A card is named by its last two characters. */
export function* listWithheld(
  { accounting, secrets }: Lookups,
  source: SourceName,
  { row, cards = [] }: FoundPerson,
  user: User,
): Iterable<PersonProblem> {
  for (const alias of user.sources?.find(({ name }) => name === source)?.aliases ?? []) {
    if (alias === user.login) continue;
    const rivals = !user.logins?.includes(alias)
      ? [accounting.query({ name: "user-by-login", login: alias })]
      : alias === user.email?.toLowerCase()
        ? []
        : accounting.query({ name: "users-by-email", email: alias }).filter(({ id }) => id !== user.id);
    const [rival] = rivals;
    if (rivals.length > 0)
      yield { row, why: "alias-twice", what: rival ? `${alias} (${rival.login})` : alias };
  }
  for (const card of cards) {
    const index = secrets.cardIndex(card);
    const why = isRevoked(user, [index]) ? "card-revoked" : "card-withheld";
    if (!user.cards.includes(index)) yield { row, why, what: card.slice(-2).toUpperCase() };
  }
}
