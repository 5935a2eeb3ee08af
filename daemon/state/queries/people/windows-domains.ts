// Says whose accounts are in the domain that a name carries.
import { signInAddressOf } from "#domain/access/account-control.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import {
  entraDomain,
  hasNetbiosDomain,
  isDnsDomain,
  listAccounts,
  parseAccount,
  type WindowsAccount,
} from "#domain/people/windows-name.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";

const includesDomain = (domains: readonly string[], domain: string): boolean =>
  domains.some((each) => normalizeLogin(each) === normalizeLogin(domain));

const listSourceDomains = (state: StateReader, { sources = [] }: User): string[] =>
  sources.flatMap(({ name }) => state.get(keys.source(name))?.domains ?? []);

/** Says whether one of the user's sources has this domain, or this name. */
export const hasSourceIn = (state: StateReader, user: User, domain: string): boolean =>
  includesDomain(
    [...(user.sources ?? []).map(({ name }) => name), ...listSourceDomains(state, user)],
    domain,
  );

const isDomainOfSource = (state: StateReader, domain: string): boolean =>
  [...state.scan("/q/source/")].some(({ domains = [] }) => includesDomain(domains, domain));

const hasNamesFromDirectory = (state: StateReader, { sources = [] }: User): boolean =>
  sources.some(
    ({ name, fields }) => fields.includes("windowsNames") && state.get(keys.source(name))?.kind !== "list",
  );

/** Leaves out what was entered for one person's own computer, such as `DESKTOP-4F7\ame`. */
export const listSiteAccounts = (state: StateReader, user: User): WindowsAccount[] =>
  listAccounts(user.windowsNames).filter(
    (each) =>
      !hasNetbiosDomain([each]) ||
      state.people.windows.countIn(each.domain) > 1 ||
      hasNamesFromDirectory(state, user),
  );

/**
 * Says whether the unknown domain before a user's login is the name of a computer. It is if it has the form that
 * Windows gives to new computers, or if the user's real domain is known.
 */
export function isComputerName(state: StateReader, user: User, domain: string): boolean {
  if ((state.domains ?? "any") !== "any" || isDnsDomain(domain) || domain === entraDomain) return false;
  return /^(desktop|laptop)-/.test(domain) || hasNetbiosDomain(listSiteAccounts(state, user));
}

/** Lists the names of a user's accounts in a domain. */
export function listAccountsIn(state: StateReader, user: User, domain: string): string[] {
  const exact = listAccounts(user.windowsNames).filter((each) => each.domain === domain);
  const accounts =
    exact.length > 0
      ? exact
      : listSiteAccounts(state, user).filter((each) => isOtherNameOfDomain(state, user, each, domain));
  return accounts.map(({ account }) => account);
}

/** Microsoft Graph gives no NetBIOS name, and SCIM often no domain at all. */
function isOtherNameOfDomain(state: StateReader, user: User, own: WindowsAccount, domain: string): boolean {
  const accounts = listAccounts(user.windowsNames).filter(({ account }) => account === own.account);
  if (hasNetbiosDomain(accounts) || isDnsDomain(domain)) return false;
  const dnsNames = state.people.windows.listDnsNames(domain);
  if (own.domain !== "" && dnsNames.length > 0) return dnsNames.includes(own.domain);
  if (hasSourceIn(state, user, domain)) return true;
  if (listSourceDomains(state, user).length > 0 && isDomainOfSource(state, domain)) return false;
  const dnsName = own.domain || parseAccount(signInAddressOf(user) ?? "").domain;
  return dnsName.split(".").slice(0, -1).includes(domain);
}

/** Says whether a name's domain is that of other people, while the user is known to be in another one. */
export function isInOtherDomain(
  state: StateReader,
  user: User,
  { account, domain }: WindowsAccount,
): boolean {
  if (listAccountsIn(state, user, domain).length > 0) return false;
  const { windows } = state.people;
  const own = listSiteAccounts(state, user)
    .filter((each) => each.account === account || hasNamesFromDirectory(state, user))
    .flatMap((each) => each.domain || []);
  // One source can hold several domains.
  if (own.some(isDnsDomain) && windows.listDnsNames(domain).length > 0) return true;
  if (hasSourceIn(state, user, domain)) return false;
  // A DNS name says nothing against a NetBIOS name.
  const isComparable = (other: string): boolean => isDnsDomain(other) === isDnsDomain(domain);
  return (
    [...own, ...listSourceDomains(state, user)].some(isComparable) &&
    (windows.countIn(domain) > 0 || isDomainOfSource(state, domain))
  );
}
