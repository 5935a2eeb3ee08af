// Tells staff whose card a number is. A number opens its holder's documents, so each answer is logged.
import type { Core } from "#core.ts";
import { signatureOf } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import type { User } from "#domain/people/user.ts";
import { addFacts, isRefusedAs, type Refusal } from "#domain/refusal.ts";
import { splitSearchWords } from "#domain/search-text.ts";
import type { Caller, OperatorCaller } from "#http/handler.ts";
import { restrictToPermission } from "#http/operator-scope.ts";
import { cardNumber } from "#http/schemas/shapes.ts";
import type { PeopleSearch } from "#state/people/people-index.ts";
import type { CardHolder } from "#state/queries/access/credentials.ts";

/** Finds who has or had a card, if the caller may manage that person's cards. */
export function lookUpCard(core: Core, caller: OperatorCaller, typed: string): CardHolder | undefined {
  const number = cardNumber.safeParse(typed).data;
  if (number === undefined) return undefined;
  const holder = restrictToPermission(core, caller, "cards.change")?.accounting.query({
    name: "card-holder",
    indexes: core.secrets.cardIndexes(number),
  });
  if (holder) recordCardLookup(core, caller, holder.user);
  return holder;
}

export function recordCardLookup({ recordSecurityEvent }: Core, { by, browser }: Caller, holder: User): void {
  const origin = by.name === "cli" && !by.user ? ({ way: "socket" } as const) : { address: browser.address };
  recordSecurityEvent({ kind: "card-lookup", way: "web", user: holder, ...signatureOf(by), ...origin });
}

/** Returns the filter for what staff have typed into a list of people. */
export const toPeopleSearch = (
  core: Core,
  caller: OperatorCaller,
  typed = "",
): Pick<PeopleSearch, "words" | "inDetails" | "also"> => ({
  words: splitSearchWords(typed),
  inDetails: true,
  ...defined({ also: lookUpCard(core, caller, typed)?.user.id }),
});

/** Adds the holder's name to a refusal to give or remove a card. Any other outcome is returned as it is. */
export function nameCardHolder(
  core: Core,
  caller: OperatorCaller,
  number: string,
  outcome: User | Refusal,
): User | Refusal {
  if (!isRefusedAs(outcome, "card-taken", "no-such-thing")) return outcome;
  const found = lookUpCard(core, caller, number);
  if (!found || found.isRevoked) return outcome;
  return addFacts(outcome, { holder: `${found.user.name} (${found.user.login})` });
}
