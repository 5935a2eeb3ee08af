// Hashes a password that somebody chose, unless guessers would try it first. Stored passwords are never judged.
import { readFile } from "node:fs/promises";
import { minPasswordLength } from "#domain/access/password-length.ts";
import { type Refusal, refuse } from "#domain/refusal.ts";
import type { Secrets } from "./secrets.ts";

interface PasswordOwner {
  readonly login: string;
  readonly name: string;
}

/** Words that people at a French or English site think of first, and that the list has only in part. */
const obviousWords = [
  "quoin",
  "password",
  "motdepasse",
  "administrateur",
  "administrator",
  "admin",
  "azerty",
  "qwerty",
];
/** Rows of keys and other runs of characters. Any part of one, in either direction, is refused. */
const runs = [
  "01234567890123456789",
  "abcdefghijklmnopqrstuvwxyz",
  "qwertyuiopasdfghjklzxcvbnm",
  "azertyuiopqsdfghjklmwxcvbn",
];

/** Removes case, accents and spaces, which a guesser varies first. */
const fold = (text: string): string =>
  text
    .normalize("NFKD")
    .replaceAll(/[\p{M}\s]/gu, "")
    .toLowerCase();

const isRun = (text: string): boolean =>
  runs.some((run) => run.includes(text) || run.includes([...text].reverse().join("")));
const isRepetition = (text: string): boolean => /^(.{1,4})\1+$/su.test(text);

/** Removes the owner's names and the obvious words from a folded password. */
function removeObviousWords(password: string, { login, name }: PasswordOwner): string {
  const words = [login, ...`${login} ${name}`.split(/[^\p{L}\p{M}]+/u), ...obviousWords].map(fold);
  return words
    .filter((word) => word.length > 1)
    .sort((a, b) => b.length - a.length)
    .reduce((rest, word) => rest.replaceAll(word, ""), password);
}

/**
 * Reads zxcvbn's common passwords, as the text of a JSON list. Importing the package would keep them in memory,
 * although passwords are rarely set and a box has little memory.
 */
const readCommonPasswords = (): Promise<string> =>
  readFile(new URL(import.meta.resolve("@zxcvbn-ts/language-common/src/passwords.json")), "utf8");

/** Says whether a password is a common one, or little more than its owner's name or the product's. */
export async function isEasyToGuess(typed: string, owner: PasswordOwner): Promise<boolean> {
  const list = await readCommonPasswords();
  const isCommon = (text: string): boolean =>
    isRun(text) ||
    isRepetition(text) ||
    (text.length >= minPasswordLength && list.includes(JSON.stringify(text)));
  const password = fold(typed);
  const rest = removeObviousWords(password, owner);
  if (isCommon(password)) return true;
  // Fewer digits and signs than the shortest password, beside a name, protect nothing.
  return rest !== password && (isCommon(rest) || (rest.length < minPasswordLength && !/\p{L}/u.test(rest)));
}

/** Returns the hash to store for a new password. */
export const hashChosenPassword = async (
  secrets: Pick<Secrets, "hashSecret">,
  typed: string,
  owner: PasswordOwner,
): Promise<string | Refusal> =>
  (await isEasyToGuess(typed, owner))
    ? refuse("password-common", { field: "password" })
    : secrets.hashSecret(typed);
