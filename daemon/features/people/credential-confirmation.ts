// Confirms that a user's cards and personal addresses are their own.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { User } from "#domain/people/user.ts";
import type { Refusal } from "#domain/refusal.ts";

/** One command confirms this many personal addresses, which keeps its transaction small. */
const maxAddresses = 30;

export function confirmCredentials({ accounting }: Core, user: User, by: Actor): Promise<User | Refusal> {
  const tokens = accounting
    .query({ name: "queue-tokens", user: user.id })
    .flatMap(({ id, setWith }) => (setWith ? [id] : []))
    .slice(0, maxAddresses);
  return accounting.execute({ name: "confirm-credentials", by, user: user.id, cards: user.cards, tokens });
}
