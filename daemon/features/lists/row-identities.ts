// Decides whose account each row of a list is: that of its login, one that the person already has, or a new one with
// a login that is made for it.
import type { Accounting } from "#accounting.ts";
import { defined } from "#domain/defined.ts";
import type { UserId } from "#domain/ids.ts";
import { includesGroup } from "#domain/people/group-nesting.ts";
import { normalizeLogin } from "#domain/people/login.ts";
import { isRenaming, toComparableName } from "#domain/people/person-names.ts";
import type { PersonSource, User } from "#domain/people/user.ts";
import { inTurns, mapInTurns } from "#runtime/event-loop.ts";
import { rowsInTurns } from "#runtime/sheets/rows-in-turns.ts";
import { cellsOfField } from "#runtime/sheets/table.ts";
import {
  createPersonReader,
  dropSharedAddresses,
  findRemark,
  hasLeft,
  type ListedPerson,
  type PersonReaderParts,
} from "./listed-people.ts";
import { FreeLogins, loadTransliteration, toAddressLogin, toNameLogin } from "./made-logins.ts";
import {
  AccountIndex,
  addTo,
  isProvenBy,
  type Match,
  matchPeople,
  maxCandidates,
  mayBeAnotherPerson,
} from "./person-matching.ts";
import { hasField, type ImportedList } from "./reading/columns.ts";
import { isCloudLayout } from "./reading/export-layouts.ts";
import type { LoginOrigin } from "./reading/import-fields.ts";
import type { RefusedRow, RowIdentity } from "./user-import-plan.ts";

export interface IdentityChoices extends Pick<PersonReaderParts, "dates"> {
  /** Given for a list with logins, it makes those that its rows lack. */
  readonly logins?: LoginOrigin | undefined;
  /** For rows by their number, the login of the person's account, or an empty text for a new person. */
  readonly same?: ReadonlyMap<number, string> | undefined;
  readonly group?: string | undefined;
  /** The source that reads this list. The list may change the people who came from that source. */
  readonly source?: string | undefined;
  /** Whether the logins of a list are compared with the accounts, for an operator who can answer. */
  readonly checksLogins?: boolean;
}

interface IdentityDeps extends Omit<PersonReaderParts, "dates"> {
  readonly accounting: Pick<Accounting, "query">;
  readonly now: number;
}

/** A row that the operator should look at, with the accounts of the same name. */
export interface RowToCheck {
  readonly kind: "doubt" | "namesake" | "by-name" | "chosen";
  readonly person: Pick<ListedPerson, "row" | "name" | "address" | "department">;
  /** Absent while the row is in doubt. */
  readonly login?: string;
  readonly candidates: readonly User[];
}

export interface RowIdentities {
  readonly byRow: ReadonlyMap<number, RowIdentity | RefusedRow>;
  /** Absent if no logins are made. */
  readonly loginsFrom?: LoginOrigin;
  readonly toCheck: readonly RowToCheck[];
  /** The accounts that a row may mean although it is refused. They have not left. */
  readonly mentioned: ReadonlySet<string>;
}

const usersPerPage = 1_000;
/** The providers of private mailboxes, whose addresses make poor logins. */
const privateDomain =
  /^(?:gmail|googlemail|outlook|hotmail|live|yahoo|icloud|orange|wanadoo|free|sfr|laposte|gmx|proton)\./;

export async function identifyRows(
  list: ImportedList,
  deps: IdentityDeps,
  choices: IdentityChoices,
): Promise<RowIdentities> {
  const makesLogins = !hasField(list, "login") || choices.logins !== undefined;
  const byRow = new Map<number, RowIdentity | RefusedRow>();
  const none = { byRow, toCheck: [], mentioned: new Set<string>() };
  const hasKeysOrEnds = hasField(list, "id", "address", "birthDate", "lastDay", "active", "off");
  if (!makesLogins && !hasKeysOrEnds && !choices.checksLogins) return none;
  const read = createPersonReader(list, { ...deps, dates: choices.dates });
  const named = new Map<ListedPerson, string>();
  const nameless: ListedPerson[] = [];
  for await (const row of rowsInTurns(list.rows)) {
    const login = normalizeLogin(cellsOfField(list, row, "login")[0] ?? "");
    if (login !== "") named.set(read(row), login);
    else if (makesLogins) nameless.push(read(row));
  }
  if (makesLogins || hasKeysOrEnds)
    for await (const [person, login] of inTurns(named))
      byRow.set(person.row, person.problem ?? toIdentity(deps, person, login, choices.source));
  const checked = choices.checksLogins ? await checkLogins(deps, choices, named, none) : [];
  const rows = { byRow, named, nameless: await dropSharedAddresses(nameless) };
  const found = makesLogins ? await findOrMakeLogins(list, deps, choices, rows) : none;
  return {
    ...found,
    mentioned: new Set([...none.mentioned, ...found.mentioned]),
    toCheck: [...checked, ...found.toCheck],
  };
}

/**
 * Compares the rows that have a login with the accounts. The login decides, unless its account may be another
 * person's, or the operator calls the row a new person and the name differs. A new login is added to the account that
 * the person's number or birth date proves, and is shown if an account that the list does not name has their name.
 * `named` gets the login of the account that was found or chosen.
 */
async function checkLogins(
  deps: IdentityDeps,
  choices: IdentityChoices,
  named: Map<ListedPerson, string>,
  { byRow, mentioned }: Pick<ReadRows, "byRow"> & { readonly mentioned: Set<string> },
): Promise<readonly RowToCheck[]> {
  const byLogin: ByLogin = (login) => deps.accounting.query({ name: "user-by-login", login });
  const listed = new Set(named.values());
  const toCheck: RowToCheck[] = [];
  let accounts: AccountIndex | undefined;
  for await (const [person, login] of inTurns(named)) {
    const { row, problem } = person;
    const answer = choices.same?.get(row);
    const user = byLogin(answer || login);
    if (problem && !user) {
      // The login may be damaged, so whoever has the row's name or number has not left.
      accounts ??= await indexAccounts(deps);
      for (const each of listCandidates(accounts, person)) mentioned.add(each.login);
    }
    if (problem) continue;
    if (answer && !user) byRow.set(row, { row, why: "no-such-login", what: answer });
    else if (answer && user) {
      named.set(person, user.login);
      byRow.set(row, toIdentity(deps, person, user.login, choices.source));
      toCheck.push({ kind: "chosen", person, login: user.login, candidates: [user] });
    } else if (!user) {
      accounts ??= await indexAccounts(deps);
      const candidates = listCandidates(accounts, person).filter((each) => !listed.has(each.login));
      const [own, another] = answer === "" ? [] : candidates.filter((each) => isProvenBy(person, each));
      if (own && !another) {
        const identity = toIdentity(deps, person, own.login, choices.source);
        named.set(person, own.login);
        byRow.set(
          row,
          "why" in identity ? identity : { ...identity, logins: [...(own.logins ?? []), login] },
        );
        toCheck.push({ kind: "chosen", person, login: own.login, candidates });
      } else if (candidates.length > 0) toCheck.push({ kind: "namesake", person, login, candidates });
    } else if (wouldTakeOthersAccount(deps, choices, person, user)) {
      byRow.set(row, { row, why: "login-of-another", what: login });
      toCheck.push({ kind: "doubt", person, candidates: [user] });
    }
  }
  return toCheck;
}

/** Says whether a row would get somebody else's account by its login, and no operator has chosen that account. */
export function wouldTakeOthersAccount(
  { accounting }: Pick<IdentityDeps, "accounting">,
  { same, source }: IdentityChoices,
  person: ListedPerson,
  holder: User,
): boolean {
  const answer = same?.get(person.row);
  if (answer && accounting.query({ name: "user-by-login", login: answer })?.id === holder.id) return false;
  if (source !== undefined) {
    // A source knows its own people by their number if it has one, and takes over only plain accounts made here.
    const { sources = [], roles = [] } = holder;
    const goesByLogin = sources.some(({ name }) => name === source)
      ? !person.keys.number && !person.keys.national
      : roles.length === 0 && !sources.some(({ name }) => accounting.query({ name: "source", source: name }));
    if (!goesByLogin) return false;
  }
  return mayBeAnotherPerson(person, holder) || (answer === "" && isRenaming(holder, person.name));
}

interface ReadRows {
  readonly byRow: Map<number, RowIdentity | RefusedRow>;
  /** The rows that have a login, and those that have none. */
  readonly named: ReadonlyMap<ListedPerson, string>;
  readonly nameless: readonly ListedPerson[];
}

async function findOrMakeLogins(
  list: ImportedList,
  deps: IdentityDeps,
  choices: IdentityChoices,
  { byRow, named, nameless }: ReadRows,
): Promise<RowIdentities> {
  const byLogin = (login: string): User | undefined =>
    deps.accounting.query({ name: "user-by-login", login });
  const loginsFrom = choices.logins ?? chooseOrigin(list, nameless);
  const [accounts, transliterate] = await Promise.all([indexAccounts(deps), loadTransliteration()]);
  const mentioned = new Set(named.values());
  const wanted = new Map<ListedPerson, { login: string; fallback?: string }>();
  for await (const person of inTurns(nameless)) {
    const fromAddress = { login: toAddressLogin(person.address), fallback: person.address };
    const fromName = { login: toNameLogin(person.parts, transliterate) };
    const made = (loginsFrom === "email" ? [fromAddress, fromName] : [fromName, fromAddress]).find(
      ({ login }) => login,
    );
    const problem = findRemark(list, person) ?? person.problem ?? checkAnswer(person, choices, byLogin);
    if (made && !problem) wanted.set(person, made);
    else byRow.set(person.row, problem ?? { row: person.row, why: "no-name", what: "" });
    if (!wanted.has(person)) for (const { login } of listCandidates(accounts, person)) mentioned.add(login);
  }
  const matches = await matchPeople([...wanted.keys()], {
    accounts,
    decided: new Map([
      ...(await listDecided(named, choices, byLogin)),
      ...listAlreadyAdded(wanted.keys(), choices, accounts),
    ]),
    byWantedLogin: (person) =>
      wanted.get(person)?.fallback ? byLogin(wanted.get(person)?.login ?? "") : undefined,
    isKeptElsewhere: (user) => listOtherSources(user, choices.source).length > 0,
    lacksGroup: ({ groups = [] }) => Boolean(choices.group) && groups.length === 0,
    isOutsider: (user) => isOutsider(deps, user, choices.group),
    ...(loginsFrom === "email"
      ? { byAddress: (email) => byLogin(email) ?? deps.accounting.query({ name: "user-by-email", email }) }
      : {}),
  });
  const free = new FreeLogins(
    (login) => deps.accounting.query({ name: "is-login-taken", login }),
    named.values(),
  );
  const namesakes = new Map<string, ListedPerson[]>();
  for await (const person of inTurns(wanted.keys()))
    if (person.name !== "" && matches.get(person.row)?.kind !== "repeated")
      addTo(namesakes, toComparableName(person.name), person);
  const toCheck: RowToCheck[] = [];
  for await (const [person, made] of inTurns(wanted)) {
    const { row, name } = person;
    const match = matches.get(row) ?? { kind: "new" };
    const user = "user" in match ? match.user : undefined;
    const candidates = match.kind === "doubt" ? match.candidates : listCandidates(accounts, person, user);
    for (const { login } of match.kind === "doubt" ? candidates : user ? [user] : []) mentioned.add(login);
    if (match.kind === "repeated" && match.isOtherName) {
      byRow.set(row, { row, why: "same-number", what: String(match.row) });
      for (const { login } of candidates) mentioned.add(login);
    } else if (match.kind === "repeated")
      byRow.set(row, { row, why: "same-person", what: String(match.row) });
    else if (match.kind === "doubt") {
      byRow.set(row, { row, why: "which-person", what: name || person.address });
      toCheck.push({ kind: "doubt", person, candidates });
    } else if (!user && hasLeft(person, deps.now))
      byRow.set(row, { row, why: "has-left", what: name || person.address });
    else {
      const login = user?.login ?? free.take(made.login, made.fallback);
      byRow.set(row, nameIdentity(toIdentity(deps, person, login, choices.source), list, person, user));
      const hasNamesake = candidates.length > 0 || (namesakes.get(toComparableName(name))?.length ?? 0) > 1;
      if (choices.same?.has(row)) toCheck.push({ kind: "chosen", person, login, candidates });
      else if (match.kind === "by-name") toCheck.push({ kind: "by-name", person, login, candidates });
      else if (!user && hasNamesake) toCheck.push({ kind: "namesake", person, login, candidates });
    }
  }
  return { byRow, loginsFrom, toCheck, mentioned };
}

/** Addresses give the logins if the list is of a cloud service, or if most people have one at the same domain. */
function chooseOrigin(list: ImportedList, people: readonly ListedPerson[]): LoginOrigin {
  if (isCloudLayout(list.layout) || hasField(list, "address") || !hasField(list, "name", "lastName"))
    return "email";
  const addresses = new Set(people.flatMap(({ address }) => address || []));
  const [domain = "", another] = new Set(
    [...addresses].map((address) => address.slice(address.indexOf("@") + 1)),
  );
  const isOfSite = another === undefined && !privateDomain.test(domain);
  return isOfSite && 2 * addresses.size > people.length ? "email" : "name";
}

export async function* listUsersInScope(accounting: IdentityDeps["accounting"]): AsyncGenerator<User> {
  for (let after: UserId | undefined; ;) {
    const page = accounting.query({ name: "users-after", limit: usersPerPage, ...defined({ after }) });
    for await (const user of inTurns(page))
      if (accounting.query({ name: "is-in-scope", user: user.id })) yield user;
    after = page.at(-1)?.id;
    if (page.length < usersPerPage) return;
  }
}

async function indexAccounts({ accounting, now }: IdentityDeps): Promise<AccountIndex> {
  const accounts = new AccountIndex(now);
  for await (const user of listUsersInScope(accounting)) accounts.add(user);
  return accounts;
}

/** Lists the accounts that have the person's name or national number, after the one that was found for them. */
const listCandidates = (
  accounts: AccountIndex,
  { name, keys }: ListedPerson,
  found?: User,
): readonly User[] =>
  [
    ...(found ? [found] : []),
    ...[accounts.withKey(keys.national), accounts.withName(name)].flatMap((users) =>
      users.slice(0, maxCandidates),
    ),
  ].filter(({ id }, i, all) => all.findIndex((user) => user.id === id) === i);

type ByLogin = (login: string) => User | undefined;

function checkAnswer(
  { row }: ListedPerson,
  { same }: IdentityChoices,
  byLogin: ByLogin,
): RefusedRow | undefined {
  const login = same?.get(row);
  return login && !byLogin(login) ? { row, why: "no-such-login", what: login } : undefined;
}

function listDecided(
  named: ReadRows["named"],
  { same }: IdentityChoices,
  byLogin: ByLogin,
): Promise<readonly (readonly [number, Match])[]> {
  const logins = [...(same ?? []), ...[...named].map(([{ row }, login]) => [row, login] as const)];
  return mapInTurns(logins, ([row, login]): [number, Match] => {
    const user = byLogin(login);
    return [row, user ? { kind: "chosen", user } : { kind: "new" }];
  });
}

/** The answer "a new person" adds them once: a second import finds their name with their birth date or number. */
function listAlreadyAdded(
  people: Iterable<ListedPerson>,
  { same }: IdentityChoices,
  accounts: AccountIndex,
): readonly (readonly [number, Match])[] {
  return [...people].flatMap(({ row, name, department, keys }) => {
    if (same?.get(row) !== "") return [];
    const user = accounts
      .withKey(keys.national ?? keys.birth)
      .find(
        (each) =>
          toComparableName(each.name) === toComparableName(name) &&
          each.department === department &&
          Object.values(keys).every((key) => each.listKeys?.includes(key)),
      );
    return user ? [[row, { kind: "chosen", user }] as const] : [];
  });
}

const isOutsider = ({ accounting }: IdentityDeps, member: User, group = ""): boolean =>
  group !== "" &&
  (member.groups ?? []).length > 0 &&
  !includesGroup(accounting.query({ name: "groups-of", member }), group);

const listOtherSources = (user: User | undefined, source: string | undefined): readonly PersonSource[] =>
  (user?.sources ?? []).filter(({ name }) => name !== source);

/** Works out the keys and the end that the row gives the account with this login. */
function toIdentity(
  { accounting, now }: IdentityDeps,
  person: ListedPerson,
  login: string,
  source: string | undefined,
): RowIdentity | RefusedRow {
  const { row, keys, endsAt, isActive } = person;
  const user = accounting.query({ name: "user-by-login", login });
  const isEnded = user?.endsAt !== undefined && user.endsAt <= now;
  const isOff = hasLeft(person, now);
  if (isOff && !user) return { row, why: "has-left", what: login };
  const sources = listOtherSources(user, source);
  const isProtected = (user?.roles ?? []).length + sources.length > 0;
  const movesEnd = isOff ? !isEnded : endsAt !== undefined && endsAt !== user?.endsAt;
  if (isProtected && movesEnd) return { row, why: "not-ended", what: login };
  if (isOff) return { login, isOff, ...(isEnded ? {} : { endsAt: now }) };
  const kept = (user?.listKeys ?? []).filter((key) => !(key.slice(0, key.indexOf(".")) in keys));
  const listKeys = [...kept, ...Object.values(keys)].sort();
  const storesKeys =
    Object.keys(keys).length > 0 && !sources.some(({ fields }) => fields.includes("listKeys"));
  const end = endsAt ?? (isActive && isEnded && !isProtected ? 0 : undefined);
  return { login, ...defined({ endsAt: end }), ...(storesKeys ? { listKeys } : {}) };
}

/** Adds the name, first name first. A name that differs only in its spelling stays as the account has it. */
function nameIdentity(
  identity: RowIdentity | RefusedRow,
  list: ImportedList,
  person: ListedPerson,
  user: User | undefined,
): RowIdentity | RefusedRow {
  if ("why" in identity || person.name === "") return identity;
  const [shown] = isCloudLayout(list.layout) ? cellsOfField(list, person, "name") : [];
  const name = shown ?? person.name;
  return {
    ...identity,
    name: user && toComparableName(user.name) === toComparableName(name) ? user.name : name,
  };
}
