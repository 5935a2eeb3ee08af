// Finds the person whom a name means. A name leads to somebody only if it can mean nobody else.
import type { UserId } from "#domain/ids.ts";
import { isGenericName, resemblesPerson } from "#domain/jobs/taught-name.ts";
import {
  findPersonByLogin,
  findPersonByName,
  isAcceptedDomain,
  isDirectoryLogin,
  maxLookupNameLength,
  normalizeEmail,
  normalizeLogin,
  type PeopleByName,
} from "#domain/people/login.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import {
  entraDomain,
  foldEntraName,
  listEntraNames,
  namesComputer,
  parseAccount,
  type WindowsAccount,
} from "#domain/people/windows-name.ts";
import { hourMs } from "#domain/time-units.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { listClosedByEmail, listClosedUsers } from "./leavers.ts";
import { findActiveUser, isContestedAlias, listUsersByEmail, peopleLookups } from "./people-lookup.ts";
import {
  hasSourceIn,
  isComputerName,
  isInOtherDomain,
  listAccountsIn,
  listSiteAccounts,
} from "./windows-domains.ts";

/**
 * The kind of name by which a person was found. `without-domain` is the weakest: the box does not know the domain,
 * which may be a computer's name, and only the rest fits the person.
 */
type NameKind = "login" | "email" | "windows-name" | "display-name" | "without-domain";

export type NameMatch =
  | {
      readonly fits: "one";
      readonly user: User;
      readonly by: NameKind;
      /** The name has no domain that the place knows, so any computer could have an account of that name. */
      readonly isBare: boolean;
      /** Set for an account on one computer, such as `LAPTOP-2\marie`, that another Marie may have chosen. */
      readonly mayBeAnothers?: true;
    }
  | { readonly fits: "several"; readonly among: readonly UserId[] }
  | { readonly fits: "nobody" };

interface Candidate {
  readonly user: User;
  /** Undefined for somebody whom the name may mean, but to whom it must not lead. */
  readonly by: NameKind | undefined;
}

/** A computer goes on sending the name of a closed account for a while. */
const leaversNameMs = 30 * 24 * hourMs;
/** A display name that this many people have or had leads to nobody, so the rest is not read. */
const maxNamesakes = 50;

/** Finds the active user whom a computer names as the sender of a job. */
export function matchSentName(state: StateReader, sent: string): NameMatch {
  const candidates = sent.length > maxLookupNameLength ? [] : listCandidates(state, sent.trim());
  const among = [...new Set(candidates.map(({ user }) => user.joinedTo ?? user.id))];
  if (among.length > 1) return { fits: "several", among };
  const { user, by } = candidates.find((each) => each.by && !each.user.joinedTo) ?? {};
  if (!user || !by || !isUserActive(user, state.at)) return { fits: "nobody" };
  const isBare = by === "without-domain" ? (state.domains ?? "any") === "any" : !/[\\@]/.test(sent);
  return by === "without-domain" && mayBeAnothersAccount(state, sent, user)
    ? { fits: "one", user, by, isBare, mayBeAnothers: true }
    : { fits: "one", user, by, isBare };
}

/** Says whether another person may have given this name to a local account. A numbered login is not chosen by chance. */
function mayBeAnothersAccount(state: StateReader, sent: string, user: User): boolean {
  const { account, domain } = parseAccount(sent);
  return (
    !/\d/.test(account) && isComputerName(state, user, domain) && state.people.resemblesAnother(sent, user.id)
  );
}

/**
 * Says whether a name, once a user has claimed it, can mean nobody else. It leads to no other person, is made of the
 * user's names, and includes the name of its computer or resembles nobody else at the site.
 */
export function isOwnName(state: StateReader, sent: string, user: User): boolean {
  const match = matchSentName(state, sent);
  const isAnothers = match.fits === "one" && !match.mayBeAnothers && match.user.id !== user.id;
  if (isAnothers || match.fits === "several" || isGenericName(sent) || !resemblesPerson(sent, user))
    return false;
  return namesComputer(sent) || !state.people.resemblesAnother(sent, user.id);
}

/** Finds a user by a name that a person types. Unlike a computer, whoever types a login means that login. */
export function findTypedName(state: StateReader, typed: string): User | undefined {
  const name = parseAccount(typed);
  const isWindowsName = name.domain !== "" && listByAddress(state, typed).length === 0;
  const [holder, another] = isWindowsName ? listInDomain(state, name).filter(({ closed }) => !closed) : [];
  return another ? undefined : (holder ?? findByLogin(state, typed));
}

function listCandidates(state: StateReader, sent: string): Candidate[] {
  const byAddress = listByAddress(state, sent);
  if (byAddress.length > 0) return byAddress;
  const name = parseAccount(sent);
  if (name.domain === "") return listByBareName(state, sent, name);
  return name.domain === entraDomain ? listByEntraName(state, sent, name) : listByDomain(state, sent, name);
}

/** A user principal name is a login, an alias or a mail address. */
function listByAddress(state: StateReader, sent: string): Candidate[] {
  const address = sent.slice(sent.indexOf("\\") + 1);
  if (!address.includes("@")) return [];
  const user = findPersonByLogin(address, loginLookups(state));
  const name = normalizeLogin(address);
  const found = user ? foundBy("login", [user]) : foundBy("email", listUsersByEmail(state, name));
  // A leaver's address often becomes an alias of their manager, while their computer still sends it.
  const isAlias = found.some(
    ({ user: { login, email = "" } }) => ![login, normalizeEmail(email)].includes(name),
  );
  const leavers = isAlias
    ? [
        ...listClosedByEmail(state, name),
        ...listClosedUsers(state, name.replace(/@.*/, "")).filter(({ logins }) => logins?.includes(name)),
      ].filter(({ closedAt = 0 }) => state.at - closedAt < leaversNameMs)
    : [];
  return [...found, ...foundBy(undefined, leavers)];
}

/** Makers' drivers leave the domain out, so a login counts no more than somebody else's Windows name. */
function listByBareName(state: StateReader, sent: string, { account }: WindowsAccount): Candidate[] {
  const isJoinedName = /^\p{Lu}\S*\p{Lu}\S*$/u.test(sent) && /\p{Ll}/u.test(sent);
  return [
    ...listByLogin(state, sent, "login"),
    ...listHolders(state, account).map(
      (user): Candidate => ({ user, by: hasSiteAccount(state, user, account) ? "windows-name" : undefined }),
    ),
    ...(isJoinedName ? listByDisplayName(state, account) : []),
  ];
}

function listByDomain(state: StateReader, sent: string, name: WindowsAccount): Candidate[] {
  const { account, domain } = name;
  const inDomain = listInDomain(state, name);
  if (inDomain.length > 0) return foundBy("windows-name", inDomain);
  // A former login still counts, because Windows keeps it until the person signs out.
  const hasOtherAccount = (user: User): boolean =>
    user.login === account && listAccountsIn(state, user, domain).length > 0;
  const isPossible = ({ user }: Candidate): boolean =>
    !hasOtherAccount(user) && !isInOtherDomain(state, user, name);
  const byLogin = listByLogin(state, sent, "without-domain").filter(isPossible);
  const [known] = byLogin.filter(({ user, by }) => by && hasSourceIn(state, user, domain));
  const by = isAcceptedDomain(domain, state.domains ?? "any") ? "without-domain" : undefined;
  const holders = listHolders(state, account).filter((user) => hasSiteAccount(state, user, account));
  const isRival = (holder: Candidate): boolean =>
    isPossible(holder) && (!known || hasSourceIn(state, holder.user, domain));
  return [...(known ? foundBy("login", [known.user]) : byLogin), ...foundBy(by, holders).filter(isRival)];
}

/** After `AzureAD\` comes the display name of a cloud-only account, or the short name of a synchronised one. */
function listByEntraName(state: StateReader, sent: string, name: WindowsAccount): Candidate[] {
  const byDisplayName = listByDisplayName(state, name.account);
  const entered = listInDomain(state, name);
  if (entered.length > 0)
    return [...foundBy("windows-name", entered), ...byDisplayName.filter(({ by }) => by)];
  const holders = listHolders(state, name.account).filter((user) =>
    hasSiteAccount(state, user, name.account),
  );
  return [
    ...holders.map(
      (user): Candidate => ({ user, by: mayUseEntra(state, user) ? "windows-name" : undefined }),
    ),
    ...byDisplayName,
    ...listByLogin(state, sent, "without-domain").filter(
      ({ user }) => holders.length === 0 || listSiteAccounts(state, user).length === 0,
    ),
  ];
}

/** A former name leads to nobody, and neither does that of a guest, who may have chosen it. */
function listByDisplayName(state: StateReader, account: string): Candidate[] {
  const name = foldEntraName(account);
  const users = readUsers(state, state.people.windows.byEntraName.list(name, maxNamesakes));
  if (users.length === maxNamesakes) return foundBy(undefined, users);
  const leadsTo = (user: User): boolean =>
    !user.closed &&
    user.kind !== "guest" &&
    mayUseEntra(state, user) &&
    listEntraNames(user.name).includes(name);
  return users
    .filter(({ closed, closedAt = 0 }) => !closed || state.at - closedAt < leaversNameMs)
    .map((user) => ({ user, by: leadsTo(user) ? "display-name" : undefined }));
}

/**
 * Says whether a name in the domain `AzureAD` may mean this user: either the site accepts that domain, or the
 * user comes from a cloud directory or by SCIM.
 */
const mayUseEntra = (state: StateReader, { sources = [] }: User): boolean =>
  isAcceptedDomain(entraDomain, state.domains ?? "any") ||
  sources.some(({ name }) => ["cloud", "scim"].includes(state.get(keys.source(name))?.kind ?? ""));

/** Lists who has an account of this name in any domain. A leaver counts, unless the name was given anew. */
function listHolders(state: StateReader, account: string): User[] {
  const users = readUsers(state, state.people.windows.byAccount.list(account));
  const open = users.filter(({ closed }) => !closed);
  if (open.length > 0) return open;
  return users.filter(({ login, closedAt = 0 }) => login !== account && state.at - closedAt < leaversNameMs);
}

const listInDomain = (state: StateReader, { account, domain }: WindowsAccount): User[] =>
  listHolders(state, account).filter((user) => listAccountsIn(state, user, domain).includes(account));

const hasSiteAccount = (state: StateReader, user: User, account: string): boolean =>
  listSiteAccounts(state, user).some((each) => each.account === account);

function listByLogin(state: StateReader, sent: string, by: NameKind): Candidate[] {
  const user = findByLogin(state, sent);
  if (user) return [{ user, by }];
  const { account } = parseAccount(sent);
  const namesakes = isDirectoryLogin(account) ? state.get(keys.namesakes(account)) : undefined;
  return foundBy(undefined, readUsers(state, namesakes ?? []));
}

const findByLogin = (state: StateReader, name: string): User | undefined =>
  findPersonByName(name, state.domains ?? "any", loginLookups(state));

/** Where several people share a login, only the domain of their source tells them apart. */
function loginLookups(state: StateReader): PeopleByName<User> {
  const { byLogin, byEmail } = peopleLookups(state);
  return {
    byEmail,
    byLogin: (login) =>
      state.get(keys.namesakes(login)) || isContestedAlias(state, login) ? undefined : byLogin(login),
    byDomain(login, domain) {
      const [user, another] = (state.get(keys.namesakes(login)) ?? [state.get(keys.login("local", login))])
        .flatMap((id) => findActiveUser(state, id) ?? [])
        .filter((each) => hasSourceIn(state, each, domain));
      return another ? undefined : user;
    },
  };
}

const foundBy = (by: NameKind | undefined, users: readonly User[]): Candidate[] =>
  users.map((user) => ({ user, by }));

const readUsers = (state: StateReader, ids: readonly UserId[]): User[] =>
  ids.flatMap((id) => state.get(keys.user(id)) ?? []);
