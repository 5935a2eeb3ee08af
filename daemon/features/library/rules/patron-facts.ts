// Compares what a library system says of a patron with their account.
import type { Patron, User } from "#domain/people/user.ts";
import { foldForSearch } from "#domain/search-text.ts";

/** What the library system says of a patron, as far as the box keeps it. The name may be empty. */
export interface PatronFacts {
  readonly displayName: string;
  readonly patron: Patron;
}

/** Only ASCII: a library's database may ignore accents, and each spelling would get its own failed attempts. */
export const isBarcode = (text: string): boolean => /^[A-Za-z0-9][\w.+-]{0,63}$/.test(text);

/**
 * Says whether an account that has a barcode is that of the barcode's present holder, since libraries give old cards
 * to new patrons. The system's own number decides. Without one, one name must have all words of the other.
 */
export function isSamePatron({ patron: before, name }: User, { patron, displayName }: PatronFacts): boolean {
  if (!before) return false;
  if (before.number && before.number.issuer === patron.number?.issuer)
    return before.number.subject === patron.number.subject;
  if (displayName === "" || displayName === name || name === before.barcode) return true;
  return isSameName(name, displayName);
}

/** Says whether a replacement card is this account's. Anybody may enter a card, so a missing name proves nothing. */
export const isOwnNewCard = (user: User, facts: PatronFacts): boolean =>
  isSamePatron(user, facts) && isSameName(user.name, facts.displayName);

function isSameName(one: string, other: string): boolean {
  const known = listWords(one);
  const given = listWords(other);
  return isPartOf(known, given) || isPartOf(given, known);
}

const isPartOf = (part: readonly string[], whole: readonly string[]): boolean =>
  part.length > 0 && part.every((word) => whole.includes(word));

const listWords = (name: string): readonly string[] => foldForSearch(name).match(/\p{L}{2,}/gu) ?? [];

/** Says whether an account already holds these facts. */
export const holdsFacts = ({ patron: before, name }: User, { patron, displayName }: PatronFacts): boolean =>
  (displayName || name) === name &&
  before?.barcode === patron.barcode &&
  before.category === patron.category &&
  before.blocked === patron.blocked &&
  before.number?.subject === patron.number?.subject;
