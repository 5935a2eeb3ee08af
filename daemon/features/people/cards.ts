// Adds a card to a user.
import type { Core } from "../../core.ts";
import type { Actor } from "../../domain/ledger.ts";
import type { User } from "../../domain/user.ts";
import type { Outcome } from "../../state/commands.ts";
import type { PeopleContext } from "./service.ts";

/** Adds a card; one that belongs to another person is refused, and administrators are told. */
export async function addCard(
  deps: PeopleContext,
  { id: user }: User,
  by: Actor,
  { number, endsAt }: { readonly number: string; readonly endsAt?: number },
): Promise<Outcome<"add-card">> {
  const card = cardOf(deps, number);
  const end = endsAt === undefined ? {} : { endsAt };
  const outcome = await deps.accounting.execute({ name: "add-card", by, user, ...card, ...end });
  deps.cardClaims.heard(outcome, { user, ...card });
  return outcome;
}

/** Index of a card, and its last characters, by which its owner knows it. */
export const cardOf = (deps: Core, number: string): { index: string; ends: string } => ({
  index: deps.secrets.cardIndex(number),
  ends: number.slice(-2).toUpperCase(),
});
