// Finds the groups whose cards say the same, such as the classes of one year. Pure.
import type { GroupCard } from "./group-overview.ts";

/** The fields of a setting that say whose it is, or when it was saved. */
const ownFields: ReadonlySet<string> = new Set(["owner", "group", "version", "now", "immediate"]);

/** Returns a text that is equal for cards that differ only in their names and in their numbers of people. */
function describeCard(card: GroupCard): string {
  const { parents, rights, quota, payer, gift, shares = [], rules, terms, purses, caveats, forbidden } = card;
  const details = card.inherits.includes("payer") ? [] : card.details;
  const settings = [parents, rights, quota, payer, gift, [...shares], rules];
  return JSON.stringify([settings, terms, details, purses.toSorted(), caveats, forbidden], (field, value) => {
    if (ownFields.has(field) || (field === "title" && value === card.title)) return undefined;
    const isRecord = typeof value === "object" && value !== null && !Array.isArray(value);
    return isRecord ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
  });
}

/** The exceptions of a nested group are also counted on its parent's card. */
const hasNothingOfItsOwn = ({
  obstacle = "unpaid",
  disagreements,
  losses,
  exceptions,
  depth,
}: GroupCard): boolean =>
  obstacle === "unpaid" &&
  disagreements.length + losses.length === 0 &&
  (exceptions.length === 0 || depth > 0);

/**
 * Maps the first card of each set of alike ones to the others. A card under which another is listed is in no set,
 * nor is one with a warning.
 */
export function findAlikeCards(
  cards: readonly GroupCard[],
  isKept: (card: GroupCard) => boolean,
): ReadonlyMap<GroupCard, readonly GroupCard[]> {
  const parents = new Set(cards.map((card) => card.parents[0]));
  const foldable = cards.filter(
    (card) => !parents.has(card.name) && !isKept(card) && hasNothingOfItsOwn(card),
  );
  const sets = [...Map.groupBy(foldable, describeCard).values()];
  return new Map(sets.flatMap(([first, ...others]) => (first && others.length > 0 ? [[first, others]] : [])));
}
