// Adds a card to a user's account at their own request.

import { markOf } from "#access/sign-in-rate-limit.ts";
import type { Actor } from "#domain/access/actor.ts";
import { countOf } from "#domain/access/sign-in-lockout.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { addCard, type NewCard } from "./cards.ts";
import type { PeopleContext } from "./service.ts";

/**
 * Adds a card whose number the user typed. The answer tells whether the number is somebody's, so every number
 * counts against the user like a guess, and one that is taken counts against the box too.
 */
export async function addTypedCard(
  context: PeopleContext,
  me: User,
  card: NewCard,
  { by, address }: { readonly by: Actor; readonly address: string },
): Promise<User | Refusal> {
  const { cardNumberAttempts: tries, secrets, box } = context;
  const description = { way: "web", proof: "card", user: me, address } as const;
  const mark = markOf(secrets, `card ${secrets.cardIndex(card.number)}`);
  const refusal = await tries.admit(
    [{ ...countOf("card-numbers", me.id), mark, marked: "once" }],
    description,
  );
  if (refusal) return refusal;
  const outcome = await tries.attempt(
    [{ ...countOf("web-codes", box), mark, marked: "once" }],
    description,
    async () => {
      const added = await addCard(context, me, by, card);
      return isRefusal(added) && added.refused === "card-taken" ? undefined : added;
    },
  );
  return isRefusal(outcome) && outcome.refused === "sign-in-failed" ? refuse("card-taken") : outcome;
}
