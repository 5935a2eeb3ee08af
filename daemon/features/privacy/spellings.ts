// Judges which of a person's logins and names could mean somebody or something else. This is done at the
// erasure, since only hashes remain afterwards.
import type { Accounting } from "#accounting.ts";
import { maxPhraseWords, type Spellings, splitNameParts } from "#books/index.ts";
import type { UserId } from "#domain/ids.ts";
import type { UserIdentifiers } from "#domain/people/user.ts";

type State = Pick<Accounting, "query">;

/** Everyday words of a print service, in English and French, that are also names or the logins of shared accounts. */
const ordinaryWords: ReadonlySet<string> = new Set(
  `accueil admin april avril bill black blanc blanche book brown bureau caisse card carte cash cheque class classe
  club color colour copie copy cours credit desk eleve exam gift grand grant green guest hall invite janvier june
  library livre march mark mars noel noir note office page pages paper papier petit price print printer prof
  refund room rose rouge salle scan school sport staff stage student teacher test user visitor white will`.split(
    /\s+/,
  ),
);

/** A shorter spelling turns up by chance in codes and file names. */
const minDistinctiveLength = 6;
/** A word that occurs in more people's names than this is nobody's own. */
const maxComparedPeople = 500;

export function judgeSpellings(
  state: State,
  user: UserId,
  { logins, names }: Pick<UserIdentifiers, "logins" | "names">,
): Spellings {
  const isShared = (text: string): boolean => hasNamesake(state, user, text);
  const ambiguous = [...names, ...logins.filter((login) => /^\p{L}+$/u.test(login))].filter(
    (text) => isShared(text) || isOrdinaryWord(state, text),
  );
  const nameParts = names.flatMap(splitNameParts);
  const distinctive = [
    ...names.filter((name) => !ambiguous.includes(name)).flatMap(listOrders),
    ...logins.map((login) => splitNameParts(login).join(" ")).filter((login) => isCoined(login, nameParts)),
  ].filter(
    (spelling) =>
      spelling.length >= minDistinctiveLength &&
      spelling.split(" ").some((part) => /\p{L}/u.test(part) && !ordinaryWords.has(part)) &&
      !isShared(spelling),
  );
  return { ambiguous, distinctive };
}

/** Spells a name of several parts with each of them first, and without spaces as Windows does. */
function listOrders(name: string): string[] {
  const parts = splitNameParts(name);
  if (parts.length < 2 || parts.length > maxPhraseWords) return [];
  return [parts.join(""), ...parts.map((_, n) => [...parts.slice(n), ...parts.slice(0, n)].join(" "))];
}

/** Says whether a login is no word of any language, such as `p.martin`, `e20417` or Paul Martin's `pmartin`. */
const isCoined = (login: string, nameParts: readonly string[]): boolean =>
  /\P{L}/u.test(login) ||
  (!nameParts.includes(login) && nameParts.some((part) => part.length > 3 && login.includes(part)));

/** Says whether the text is part of the name or the login of somebody else who has an open account. */
function hasNamesake(state: State, user: UserId, text: string): boolean {
  const words = splitNameParts(text);
  const { users, total } = state.query({
    name: "people",
    words,
    sort: "login",
    down: false,
    closed: false,
    limit: maxComparedPeople,
  });
  const contains = (other: string): boolean =>
    ` ${splitNameParts(other).join(" ")} `.includes(` ${words.join(" ")} `);
  // Typed texts call people by a whole login, so `paul.roy` is no namesake of `paul`.
  const isInLogin = (login: string): boolean => (words.length > 1 ? contains(login) : login === words[0]);
  return (
    total > maxComparedPeople ||
    users.some(({ id, name, login }) => id !== user && (contains(name) || isInLogin(login)))
  );
}

function isOrdinaryWord(state: State, text: string): boolean {
  const [word = "", ...more] = splitNameParts(text);
  const isUnit = (kind: "department" | "activity" | "group"): boolean =>
    state.query({ name: "unit", kind, unit: text }) !== undefined;
  return (
    more.length === 0 &&
    (ordinaryWords.has(word) || isUnit("department") || isUnit("activity") || isUnit("group"))
  );
}
