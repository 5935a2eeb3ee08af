// Logins: accepted forms, and the user meant by a name that a computer, a phone or a person gives.

/** Characters of a login: twice what Windows allows in an account's name. */
export const longestLogin = 64;
/** Longest name that is looked up: a login, and an Internet domain of full length. */
export const longestName = longestLogin + 1 + 253;

/**
 * Letters and digits of any script, and the signs that systems allow in account names: dot, dash, underscore, plus, @, apostrophe and ampersand.
 * Spaces, slashes, colons, commas, semicolons and quotation marks part logins from other things in URIs, commands, sign-ins and lists.
 */
const login = /^[\p{L}\p{N}][\p{L}\p{M}\p{N}._+@'&-]{0,63}$/u;

/** Says whether a text has an accepted form of a login. */
export const isLogin = (text: string): boolean => login.test(text);

/** One spelling for what looks the same: accents composed (macOS sends them apart), and the apostrophe that phones type instead of the plain one. */
const spelled = (typed: string): string =>
  typed
    .normalize("NFC")
    .replaceAll(/[\u2019\u02bc]/g, "'")
    .trim();

/** Login as it is stored: "Renée" → "renée". */
export const loginOf = (typed: string): string => spelled(typed).toLowerCase().normalize("NFC");

/** Domains whose names mean the people of this box. "any": those of every domain, as long as the box knows one directory at most. */
export type Domains = "any" | readonly string[];

export interface PeopleByName<Person> {
  byLogin(login: string): Person | undefined;
  /** Person with this login in the directory that has this domain. */
  byDomain?(login: string, domain: string): Person | undefined;
  /** Only user with this mail address, entered by an administrator. */
  byEmail(address: string): Person | undefined;
}

/** The person with this login. An exact spelling comes first, for logins that differ only by capitals. */
export function personWithLogin<Person>(
  typed: string,
  { byLogin }: Pick<PeopleByName<Person>, "byLogin">,
): Person | undefined {
  const exact = spelled(typed);
  if (!isLogin(exact)) return undefined;
  return byLogin(exact) ?? byLogin(loginOf(exact));
}

/**
 * The person whom a name means: `amelie`, `SCHOOL\amelie` and `amelie@school.example` are all amelie. The whole name is a login first, then a mail
 * address, then a login with its domain.
 */
export function personNamed<Person>(
  typed: string,
  domains: Domains,
  people: PeopleByName<Person>,
): Person | undefined {
  if (typed.length > longestName) return undefined;
  const [, windowsDomain, rest = ""] = /^([^\\]*)\\([^\\]+)$/.exec(typed.trim()) ?? [];
  // AzureAD\amelie@school.example: the address says where she is from.
  if (windowsDomain !== undefined && rest.includes("@")) return personNamed(rest, domains, people);
  if (windowsDomain !== undefined)
    return (
      people.byDomain?.(loginOf(rest), windowsDomain) ??
      (counts(windowsDomain, domains) ? personWithLogin(rest, people) : undefined)
    );
  const whole = personWithLogin(typed, people);
  if (whole !== undefined) return whole;
  const at = typed.lastIndexOf("@");
  if (at < 1) return undefined;
  const byEmail = people.byEmail(emailOf(typed));
  if (byEmail !== undefined) return byEmail;
  const login = typed.slice(0, at);
  const domain = typed.slice(at + 1);
  return (
    people.byDomain?.(loginOf(login), domain) ??
    (counts(domain, domains) ? personWithLogin(login, people) : undefined)
  );
}

/** Mail addresses are compared without capitals. */
export const emailOf = (typed: string): string => loginOf(typed);

const counts = (domain: string, domains: Domains): boolean =>
  domains === "any" || domains.some((known) => loginOf(known) === loginOf(domain));
