// The user names that people have taught the box by claiming a job, and how much such a name says.
import type { JobId, UserId } from "../ids.ts";
import type { User } from "../people/user.ts";
import { foldForSearch } from "../search-text.ts";

/** Beyond it, a person's oldest name is forgotten. */
export const maxTaughtNames = 20;

export interface TaughtName {
  /** The job whose claim taught it. */
  readonly id: JobId;
  /** The name as the computer sends it. */
  readonly named: string;
  /** Where and when it was claimed. It counts at any address. */
  readonly address: string;
  readonly at: number;
  /** `with-page` once the name has led a job to the wrong person. It then leads to nobody. */
  readonly holds: "always" | "while-alone" | "with-page";
}

export interface TaughtNames {
  readonly user: UserId;
  /** Oldest first. */
  readonly names: readonly TaughtName[];
}

/** What phones send for everybody, and what systems and makers call an account. */
const deviceWords =
  `mobile phone iphone ipad android anonymous anonyme chronos mopria unknown nobody none remote remroot root system
  user utilisateur owner proprietaire admin administrator administrateur default defaultuser local guest invite
  pc computer laptop desktop macbook imac windows ubuntu pi hp dell lenovo asus acer samsung`.split(/\s+/);
/** What people call an account that is nobody's in particular. A site may have given out such a login on purpose. */
const commonWords =
  `visitor visiteur public kiosk kioskuser student etudiant pupil eleve teacher prof professeur enseignant staff
  library bibliotheque cdi accueil reception office bureau lab salle classe poste home family famille mac air pro`.split(
    /\s+/,
  );
const genericWords: ReadonlySet<string> = new Set([...deviceWords, ...commonWords]);

/** The account in `COMPUTER\account` or `account@domain`, without case and accents. */
export const accountInName = (named: string): string => foldForSearch(named.replace(/^.*\\|@.*$/g, ""));

const wordsOf = (text: string): string[] => foldForSearch(text).match(/\p{L}+/gu) ?? [];

/** Says whether many people's devices send this name. The empty name counts as generic. */
export function isGenericName(named: string): boolean {
  const words = wordsOf(accountInName(named));
  return named === "" || (words.length > 0 && words.every((word) => genericWords.has(word)));
}

/** Says whether devices send this very name for everybody, so that it means nobody even where it is a login. */
export const isDeviceName = (named: string): boolean => deviceWords.includes(accountInName(named));

/** A shorter account would be the beginning of too many names to say anything about a person. */
const minResemblingLetters = 3;

/** Says whether a name is the beginning of one of a person's names, as `ame` is of Amélie. */
export function resemblesPerson(
  named: string,
  { login, name, email = "" }: Pick<User, "login" | "name" | "email">,
): boolean {
  const letters = wordsOf(accountInName(named)).join("");
  const parts = wordsOf(name);
  const joined = [parts, parts.toReversed(), wordsOf(login), wordsOf(accountInName(email))];
  const forms = [...parts, ...joined.map((words) => words.join(""))];
  return letters.length >= minResemblingLetters && forms.some((form) => form.startsWith(letters));
}

/** A login such as `eleve12` is given out, and not chosen by chance. */
export const isNumbered = (named: string): boolean => /\d/.test(accountInName(named));

/**
 * Says whether a login is one that a stranger's computer would hardly have as its account: `amelie.brunel` or
 * `e20417`, but not `amelie`, `abrunel` or `marie2`.
 */
export function isDistinctiveLogin(named: string, { name }: Pick<User, "name">): boolean {
  if (isGenericName(named)) return false;
  const letters = wordsOf(accountInName(named)).join("");
  const parts = wordsOf(name).filter((part) => part.length >= minResemblingLetters);
  return /\d{3}/.test(accountInName(named)) || parts.filter((part) => letters.includes(part)).length > 1;
}

/** Returns the form in which two spellings of one user name are equal. */
export const foldSentName = (named: string): string => named.normalize().toLowerCase();
