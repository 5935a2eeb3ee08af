// Decides which cards and which code count when a row of a list and the person's account disagree.
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import { isRevoked } from "#domain/people/revoked-credentials.ts";
import { isCardValid, type User, type UserCard } from "#domain/people/user.ts";
import type { Clock } from "#runtime/clock.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { CredentialNote, PersonRow } from "./user-import-plan.ts";

interface CredentialDeps {
  readonly accounting: Pick<Accounting, "query">;
  readonly secrets: Pick<Secrets, "cardIndexes" | "codeIndexes">;
  readonly clock: Pick<Clock, "now">;
}

export interface CardChoices {
  /** Whether a new card ends the person's cards that their row lacks. It does by default. */
  readonly replaceCards?: boolean | undefined;
  readonly source?: string | undefined;
}

/** Takes the revoked cards and code out of a row, adds the cards that it replaces, and notes both for the operator. */
export function settleCredentials(
  deps: CredentialDeps,
  listed: PersonRow,
  user: User | undefined,
  { replaceCards = true, source }: CardChoices,
): PersonRow {
  if (!user) return listed;
  const { cardIndexes, codeIndexes } = deps.secrets;
  const { code, ...withoutCode } = listed;
  const isCodeRevoked = code !== undefined && isRevoked(user, codeIndexes(code));
  const revoked = listed.cards.filter((number) => isRevoked(user, cardIndexes(number)));
  const cards = listed.cards.filter((number) => !revoked.includes(number));
  // A source replaces its own cards when it is synchronised.
  const old = source === undefined ? listOldCards(deps, cards, user) : [];
  const ofSources = (user.sources ?? []).flatMap((entry) => entry.cards ?? []);
  const replacedCards = old.filter(({ id }) => replaceCards && !ofSources.includes(id));
  const notes: CredentialNote[] = [
    ...revoked.map((number) => ({ kind: "card-revoked" as const, ends: number.slice(-2).toUpperCase() })),
    ...(isCodeRevoked ? [{ kind: "code-revoked" as const }] : []),
    ...old.map((card) => ({
      kind: replacedCards.includes(card) ? ("card-replaced" as const) : ("card-kept" as const),
      ...defined({ ends: card.ends }),
    })),
  ];
  if (notes.length === 0) return listed;
  return { ...(isCodeRevoked ? withoutCode : listed), cards, replacedCards, notes };
}

/** Lists the user's cards that a row lacks, if it brings a new one. */
function listOldCards(
  { accounting, secrets, clock }: CredentialDeps,
  numbers: readonly string[],
  user: User,
): readonly UserCard[] {
  const listed = numbers.map((number) => secrets.cardIndexes(number));
  if (listed.every((indexes) => indexes.some((index) => user.cards.includes(index)))) return [];
  return accounting
    .query({ name: "cards", user: user.id })
    .filter((card) => isCardValid(card, clock.now()) && !listed.flat().includes(card.id));
}
