// Makes logins for the people of a list that has none: `first.last`, or the start of the mail address.
import { isLogin, normalizeLogin } from "#domain/people/login.ts";
import type { PersonName } from "#domain/people/person-names.ts";

/** People type their login on a terminal's screen, so a long name is shortened. */
const maxMadeLength = 30;

/** Writes a text of any script in ASCII. */
export type Transliterate = (text: string) => string;

/** The tables take 5 MB, so they are loaded with the first list that needs logins. */
export const loadTransliteration = async (): Promise<Transliterate> => (await import("any-ascii")).default;

/** Returns `jean-pierre.de-la-tour`, or an empty text if the surname has no letter or digit. */
export function toNameLogin({ first, last }: PersonName, transliterate: Transliterate): string {
  const listWords = (name: string): string[] =>
    transliterate(name.replaceAll(/[^\p{L}\p{M}\p{N}\p{Cf}'’ʼ]+/gu, " "))
      .toLowerCase()
      .replaceAll(/[^a-z0-9 ]/g, "")
      .split(" ")
      .filter((word) => word !== "");
  // Registers list further first names after a comma.
  const given = listWords(first.split(",")[0] ?? "");
  const family = listWords(last);
  if (family.length === 0) return "";
  const join = (): string => [given.join("-"), family.join("-")].filter((part) => part !== "").join(".");
  while (join().length > maxMadeLength && given.length > 1) given.pop();
  // Stop before only particles are left: `de-la` is no surname.
  while (join().length > maxMadeLength && family.slice(0, -1).some((word) => word.length > 3)) family.pop();
  if (join().length > maxMadeLength) given[0] &&= given[0].slice(0, maxMadeLength / 3);
  return join().slice(0, maxMadeLength).replace(/[.-]$/, "");
}

/** Returns what stands before the `@`, or an empty text if that cannot be a login. */
export function toAddressLogin(address: string): string {
  const login = normalizeLogin(address.slice(0, Math.max(0, address.lastIndexOf("@"))));
  return isLogin(login) ? login : "";
}

/** Hands out logins that nobody has, each one once. */
export class FreeLogins {
  readonly #isTaken: (login: string) => boolean;
  readonly #given: Set<string>;
  /** The last number tried for each login, so that many namesakes take linear time. */
  readonly #numbers = new Map<string, number>();

  constructor(isTaken: (login: string) => boolean, reserved: Iterable<string>) {
    this.#isTaken = isTaken;
    this.#given = new Set(reserved);
  }

  /** Takes `wanted`, or else `fallback`, or else `wanted` with the first free number from 2. */
  take(wanted: string, fallback = ""): string {
    const isFree = (each: string): boolean => !this.#given.has(each) && !this.#isTaken(each);
    let login = isFree(wanted) || !isLogin(fallback) ? wanted : fallback;
    while (!isFree(login)) {
      const number = (this.#numbers.get(wanted) ?? 1) + 1;
      this.#numbers.set(wanted, number);
      login = `${wanted.slice(0, 56)}${number}`;
    }
    this.#given.add(login);
    return login;
  }
}
