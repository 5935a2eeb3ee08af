// Joins two accounts of one person. The one that ends stays as a closed record that leads to the other, because the
// ledger's rows name it and cut-off boxes may still book on it.
//
// Reports by person still show the two accounts apart.

import { intersectRights } from "#domain/access/credential-trust.ts";
import type { Permission } from "#domain/access/role-permissions.ts";
import { defined } from "#domain/defined.ts";
import { type UserId, userAccount } from "#domain/ids.ts";
import { isHeld, isOwnerOnly, type Job, maxJobsPerJoining } from "#domain/jobs/job.ts";
import { rulesOf } from "#domain/jobs/job-phase.ts";
import { listSlices } from "#domain/money/copier-slice.ts";
import { patronOf } from "#domain/people/patron.ts";
import { withRevoked } from "#domain/people/revoked-credentials.ts";
import { suspensionOf } from "#domain/people/suspension.ts";
import { isUserActive, type PersonSource, type User } from "#domain/people/user.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { userFields } from "#state/fields/people.ts";
import { isActingFor } from "#state/people/people-behind.ts";
import { type Key, keys } from "#state/storage/keys.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { maxCards } from "../access/credentials.ts";
import {
  administersDepartmentsOf,
  checkNotAbove,
  findOperator,
  hasPermissionFor,
  isDelegateAbove,
  type RightsView,
} from "../access/limited-operators.ts";
import { type CommandHeader, type CommandTable, usualRules } from "../command-table.ts";
import { joinQuotaUsage } from "../limits/quota-counts.ts";
import { handOverMoney, joinMoney } from "../money/joined-money.ts";
import { nextVersion } from "../optimistic-locking.ts";
import { passReferencesOn } from "../references/passed-references.ts";
import { listKeysThatMayName } from "../references/removed-things.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { findHeir } from "../users.ts";
import { changeLogin } from "./login-change.ts";
import { closeUser, maxLogins, setLogins } from "./people.ts";

export interface JoiningCommands {
  /** Gives `into` all that `from` has, and ends `from`, which may be closed already. Answers with `into`. */
  "join-users": { input: Joining; answer: User };
}

interface Joining {
  readonly from: UserId;
  readonly into: UserId;
  /** Passes on only some of the waiting documents, which are too many for the joining's own transaction. */
  readonly onlyJobs?: true;
}

export const joiningCommands: CommandTable<JoiningCommands> = {
  "join-users": {
    decide: joinUsers,
    ...usualRules.operator("people.change"),
  },
};

/** Checks the rights of `by` for both people itself, so that another decision can call it. */
export function joinUsers(command: Joining & Pick<CommandHeader, "by">, view: View): User | Refusal {
  const from = view.get(keys.user(command.from));
  const into = view.get(keys.user(command.into));
  if (!from || !into) return notFound("user", from ? command.into : command.from);
  const refused =
    checkMayJoin(view, command, from) ??
    checkMayJoin(view, command, into) ??
    checkNotOwnAccount(view, command, into) ??
    checkJoinable(view, from, into);
  if (refused) return refused;
  if (command.onlyJobs) return passSomeJobsOn(view, command, from, into);
  const { code: _code, revoked: _revoked, ...ended } = { ...from, cards: [], joinedTo: into.id };
  view.put(keys.user(from.id), ended);
  for (const id of from.joinedFrom ?? []) {
    const earlier = view.get(keys.user(id));
    if (earlier?.joinedTo) view.put(keys.user(id), { ...earlier, joinedTo: into.id });
  }
  joinMemberships(view, from.id, into.id);
  if (!isUserActive(from, view.at)) removeAddresses(view, from);
  passReferencesOn(view, { kind: "user", name: from.id }, into.id);
  joinQuotaUsage(view, from.id, into);
  joinMoney(view, command.by, ended, into);
  const closed = from.closed
    ? ended
    : closeUser({ name: "close-user", by: command.by, user: from.id, jobs: [], reason: "joined" }, view);
  if (isRefusal(closed)) return closed;
  // The closing may have given `into` a login that the two had shared.
  const joined = takePatron(view, from, takeCredentials(view, from, view.get(keys.user(into.id)) ?? into));
  view.put(keys.user(into.id), joined);
  appendAuditRow(view, command, "users joined", from.login, `to ${into.login}`);
  return joined;
}

function passSomeJobsOn(view: View, command: Pick<CommandHeader, "by">, from: User, into: User): User {
  for (const { id } of listJobsOf(view, from.id).slice(0, maxJobsPerJoining)) {
    const job = view.get(keys.job(id)) as Job;
    view.put(keys.job(id), { ...job, sender: { ...job.sender, user: into.id } });
  }
  appendAuditRow(view, command, "jobs passed on", from.login, `to ${into.login}`);
  return into;
}

/** A joining moves money and documents, and lets one person's cards open the other's account. */
const neededPermissions: readonly Permission[] = ["people.change", "money.correct", "jobs.release"];

function checkMayJoin(view: View, { by }: Pick<CommandHeader, "by">, person: User): Refusal | undefined {
  const rights: RightsView = { ...view.stamp, get: (key) => view.getStored(key) };
  const operator = findOperator(rights, by);
  if (operator === "unlimited") return undefined;
  if (!operator) return refuse("account-authorization-failed");
  if (!neededPermissions.every((permission) => hasPermissionFor(operator, permission, person)))
    return "user" in operator ? notFound("user", person.id) : refuse("account-authorization-failed");
  return !administersDepartmentsOf(rights, operator, person) || isDelegateAbove(rights, person, operator)
    ? refuse("account-authorization-failed", { above: person.login })
    : checkNotAbove(rights, operator, person);
}

/** Nobody takes another person's documents, addresses and login for themselves, also not through their API key. */
function checkNotOwnAccount(view: View, { by }: Pick<CommandHeader, "by">, into: User): Refusal | undefined {
  return isActingFor(view, by, into.id) ? refuse("cannot-join", { own: into.login }) : undefined;
}

/** An operator's word that two accounts are one person must not open such a document to the other account. */
const isLockedToOwner = (job: Job): boolean => isOwnerOnly(job) || job.pin !== undefined;

function checkJoinable(view: View, from: User, into: User): Refusal | undefined {
  const isOrdinary = ({ login, visit, joinedTo }: User): boolean => login !== "" && !visit && !joinedTo;
  if (from.id === into.id || !isOrdinary(from) || !isOrdinary(into)) return refuse("cannot-join");
  if (!isUserActive(into, view.at)) return refuse("cannot-join", { closed: into.login });
  // A role is only ever given by hand.
  if (from.roles?.length) return refuse("cannot-join", { role: from.login });
  if (hasOwnSource(view, from, into)) return refuse("cannot-join", { synced: from.login });
  if (isPrinting(view, from)) return refuse("cannot-join", { printing: from.login });
  if (listJobsOf(view, from.id).some(isLockedToOwner))
    return refuse("cannot-join", { confidential: from.login });
  return from.cards.length + into.cards.length > maxCards
    ? badInput("card", "too-many", { n: maxCards })
    : undefined;
}

/** A directory, list or library that knows only the account that ends could no longer sign its person in. */
function hasOwnSource(view: View, from: User, into: User): boolean {
  if (from.closed || from.leavingSince !== undefined) return false;
  const isShared = (source: string): boolean => into.sources?.some(({ name }) => name === source) === true;
  return (
    (from.patron !== undefined && into.patron === undefined) ||
    (from.sources ?? []).some(({ name }) => view.get(keys.source(name)) && !isShared(name))
  );
}

function isPrinting(view: View, { id }: User): boolean {
  const account = view.get(keys.account(userAccount(id)));
  if (account && (account.reserved > 0 || listSlices(account, view.at).length > 0)) return true;
  return listJobsOf(view, id).some((job) => !rulesOf(job).mayChange);
}

const listJobsOf = (view: View, id: UserId): Job[] =>
  listKeysThatMayName(view, { kind: "user", name: id }, "/q/job/").flatMap((key) => {
    const job = view.peek(key as Key) as Job | undefined;
    return job?.sender.user === id ? [job] : [];
  });

/** The personal addresses of an account that had ended must not print again. */
function removeAddresses(view: View, { id }: User): void {
  for (const key of listKeysThatMayName(view, { kind: "user", name: id }, keys.token("")))
    if (view.get(key as `/q/token/${string}`)?.user === id) view.delete(key as Key);
}

/** Where both were added to a budget or taken out of it, what was set for `into` holds. */
function joinMemberships(view: View, from: UserId, into: UserId): void {
  const [given, own] = [view.get(keys.budgetMember(from)), view.get(keys.budgetMember(into))];
  if (!given || !own) return;
  const known = [...own.joined, ...own.left];
  const unite = (list: "joined" | "left") => [
    ...own[list],
    ...given[list].filter(
      ({ kind, name }) => !known.some((each) => each.kind === kind && each.name === name),
    ),
  ];
  view.put(keys.budgetMember(into), { ...own, joined: unite("joined"), left: unite("left") });
}

/** Returns `into` with the cards and logins of `from`, and with its code and PIN if it has none. */
function takeCredentials(view: View, from: User, into: User): User {
  for (const index of from.cards) {
    const card = view.get(keys.card(index));
    if (card) view.put(keys.card(index), { ...card, user: into.id });
  }
  const code = from.code === undefined ? undefined : view.get(keys.code(from.code));
  if (from.code !== undefined && code) {
    if (into.code === undefined) view.put(keys.code(from.code), { ...code, user: into.id });
    else view.delete(keys.code(from.code));
  }
  // A source gives its aliases to `into` itself, or not at all.
  const aliases = (from.sources ?? []).flatMap(({ aliases = [] }) => aliases);
  const others = (from.logins ?? []).filter((login) => !aliases.includes(login));
  // A login that is shared with a third person must go on meaning neither.
  const logins = [from.login, ...others].filter((login) => !view.get(keys.namesakes(login)));
  const setWith = defined({
    ...into.setWith,
    pin: (into.pin === undefined ? from : into).setWith?.pin,
    code: (into.code === undefined ? from : into).setWith?.code,
    logins: intersectRights([into.setWith?.logins, from.setWith?.logins]),
  });
  const joined: User = {
    ...into,
    ...defined({ code: into.code ?? from.code, pin: into.pin ?? from.pin }),
    // Otherwise the cards of a suspended account would print again.
    ...defined({ suspension: suspensionOf(into, view.at) ?? suspensionOf(from, view.at) }),
    ...(Object.keys(setWith).length > 0 && { setWith }),
    ...defined({ sources: into.sources?.map((entry) => withCardsOf(from, entry)) }),
    cards: [...into.cards, ...from.cards],
    logins: [...new Set([...(into.logins ?? []), ...logins.slice(0, maxLogins)])],
    listKeys: [...new Set([...(into.listKeys ?? []), ...(from.listKeys ?? [])])],
    joinedFrom: [...(into.joinedFrom ?? []), ...(from.joinedFrom ?? []), from.id],
    version: nextVersion(into),
  };
  return withoutEmpty<User>(setLogins(view, into, withRevoked(joined, from.revoked ?? [])), userFields);
}

/**
 * Returns `into` as the patron that `from` was, unless it has a source, a password or a role of its own. The library
 * is not asked about a barcode that is only a login, and it recognises its patron by the name that it gave.
 */
function takePatron(view: View, { id, name, patron }: User, into: User): User {
  if (!patron || into.patron || into.sources?.length || !patronOf({ ...into, patron })) return into;
  const subject = patron.number?.subject;
  if (subject !== undefined && view.get(keys.linked(subject)) === id) view.put(keys.linked(subject), into.id);
  // The library may have given the old card to somebody else, whose login it then is.
  const renamed = changeLogin(view, into, { login: patron.barcode });
  return setLogins(view, into, { ...into, ...(isRefusal(renamed) ? {} : renamed), name, patron });
}

/** A card that a source gave stays that source's to take away. Without a digest, its next run looks at it. */
function withCardsOf(from: User, entry: PersonSource): PersonSource {
  const given = from.sources?.find(({ name }) => name === entry.name)?.cards ?? [];
  const cards = from.cards.filter((card) => given.includes(card));
  return cards.length > 0 ? { ...entry, digest: "", cards: [...(entry.cards ?? []), ...cards] } : entry;
}

/**
 * Runs after every decision, and passes on what has reached an account since it was joined: what a cut-off box printed,
 * took or gave back, a late payment, or the refund of an old charge. A confidential or PIN-protected document that
 * arrives so late stays behind until it expires. Pages that are booked or refunded so late do not change the kept
 * account's quota.
 */
export function followJoinedUsers(view: View): void {
  if (view.isAlone) return;
  const findJoined = (id: UserId | undefined): User | undefined => {
    const user = id && view.peek(keys.user(id));
    return user?.joinedTo ? user : undefined;
  };
  for (const [key, record] of [...view.writes]) {
    if (!record) continue;
    if (key.startsWith("/q/job/")) {
      const job = record as Job;
      const heir =
        isHeld(job) && !isLockedToOwner(job) ? findHeir(view, findJoined(job.sender.user)) : undefined;
      if (heir) view.put(keys.job(job.id), { ...job, sender: { ...job.sender, user: heir.id } });
    } else if (key.startsWith("/q/user/")) {
      alignJoined(view, record as User);
    } else if (key.startsWith(userAccountPrefix)) {
      const from = findJoined(key.slice(userAccountPrefix.length) as UserId);
      const heir = findHeir(view, from);
      if (from && heir) handOverMoney(view, { kind: "box", name: view.box }, from, heir);
    }
  }
}

/** Whoever is responsible for a person's site or department is so for all of their history. */
function alignJoined(view: View, { joinedFrom = [], site, department }: User): void {
  for (const id of joinedFrom) {
    const joined = view.get(keys.user(id));
    if (!joined?.joinedTo || (joined.site === site && joined.department === department)) continue;
    const { site: _site, department: _department, ...rest } = joined;
    view.put(keys.user(id), { ...rest, ...defined({ site, department }) });
  }
}

const userAccountPrefix = keys.account(userAccount("" as UserId));
