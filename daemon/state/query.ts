// Answers queries from the copy of the state and its indexes. Reads only.
import { unreachable } from "../domain/bug.ts";
import { debtOf, ownMoney, spendable } from "../domain/account.ts";
import { type Delegation, isInForce, isShareable } from "../domain/delegation.ts";
import { findNextGrant } from "../domain/regular-grant.ts";
import { leftOfGrants } from "../domain/grant.ts";
import type { QueueName, UserId } from "../domain/ids.ts";
import { rememberedMs } from "../domain/identity-provider.ts";
import { isHeld, type Job } from "../domain/job.ts";
import { money } from "../domain/money.ts";
import type { Queue } from "../domain/printing.ts";
import { emailOf, loginOf } from "../domain/login.ts";
import { plain } from "../domain/plain.ts";
import { defaultRetention } from "../domain/retention.ts";
import { hasPermission, isWithin, reachOf } from "../domain/permissions.ts";
import type { UnitKind, UnitView } from "../domain/unit.ts";
import { codeDigits, isPresent, type User } from "../domain/user.ts";
import { creditNow } from "./credit.ts";
import { cashDeskQuestion, type CashDeskQuery } from "./cash-desk.ts";
import { activitiesOf } from "./activities.ts";
import { noScanning } from "../domain/scan.ts";
import { integrationQuestion, isIntegrationQuery } from "./integrations.ts";
import { type JobQuery, jobQuestion } from "./job-queries.ts";
import { keys } from "./keys.ts";
import { levelOf } from "./levels.ts";
import type { Answer, PersonCredit, Query, QueryName } from "./queries.ts";
import { administers } from "./decide/delegations.ts";
import { copierQuestion } from "./copier-terms.ts";
import { isPaymentQuery, type PaymentQuery, paymentQuestion } from "./payments.ts";
import { limitQuestion, type LimitQuery } from "./limits.ts";
import type { StateReader } from "./reader.ts";
import {
  first,
  userAt,
  userByName,
  peopleByName,
  cards,
  cardOf,
  userByIndex,
  printCode,
} from "./people-lookup.ts";

export const answer = <N extends QueryName>(query: Query<N>, state: StateReader): Answer<N> =>
  question(query, state) as Answer<N>;

function question(query: Query, state: StateReader): Answer<QueryName> {
  switch (query.name) {
    case "user":
      return state.get(keys.user(query.id));
    case "user-by-login":
    case "user-by-name":
    case "user-by-card":
    case "user-by-code":
    case "user-by-token":
    case "card":
    case "cards":
    case "code":
    case "closed-users":
    case "ended-users":
    case "short-codes":
      return personQuestion(query, state);
    case "claimed":
      return state.get(keys.claim)?.at;
    case "session":
      return state.get(keys.session(query.id));
    case "queue-tokens":
      return [...state.scan("/q/token/")]
        .filter(({ user }) => user === query.user)
        .sort((a, b) => a.createdAt - b.createdAt);
    case "sessions":
      return [...state.scan("/q/session/")]
        .filter(({ user }) => user === query.user)
        .sort((a, b) => a.createdAt - b.createdAt);
    case "messages":
      return state.get(keys.messages(query.user)) ?? [];
    case "debtors":
      return state.people.debtors.list(query);
    case "people":
      return people(state, query);
    case "delegations":
      return delegations(state, query.user);
    case "shared-jobs":
      return sharedJobs(state, query);
    case "people-within":
      return state.people.within(query.reach);
    case "units":
    case "unit":
    case "activities-of":
    case "users-after":
    case "sources":
    case "source":
    case "run":
    case "person-of-source":
      return unitQuestion(query, state);
    case "copiers":
    case "copier-code-owner":
    case "copier-terms":
    case "scan-price":
      return copierQuestion(query, state);
    case "user-count":
      return state.get(keys.userCount) ?? 0;
    case "locked-until":
      return state.get(keys.lock(query.subject))?.tries ?? [];
    case "user-credit":
      return userCredit(state, query.user);
    default:
      return isIntegrationQuery(query) ? integrationQuestion(query, state) : jobOrPlaceQuestion(query, state);
  }
}

/** Answers the questions that concern no single person. */
function jobOrPlaceQuestion(
  query: JobQuery | SignInQuery | LimitQuery | PaymentQuery | CashDeskQuery | PrintingQuery,
  state: StateReader,
): Answer<QueryName> {
  switch (query.name) {
    case "job":
    case "job-by-number":
    case "jobs":
    case "ended-job":
    case "ended-jobs":
    case "quote":
    case "reservation":
    case "reservations":
    case "resolution":
      return jobQuestion(query, state);
    case "quotas":
    case "quota-lines":
    case "grant-plans":
    case "due-grants":
    case "rights":
    case "report-mails":
    case "mail-orders":
    case "incidents":
    case "open-alerts":
    case "push-addresses":
    case "rules":
    case "former-rules":
      return limitQuestion(query, state);
    case "tills":
    case "till":
    case "vat":
    case "voucher-batches":
    case "voucher-batch":
    case "has-voucher":
      return cashDeskQuestion(query, state);
    case "providers":
    case "provider":
    case "sign-in":
    case "sign-ins-over":
    case "sign-ins-of":
    case "sessions-of-ticket":
    case "namesakes":
    case "user-by-email":
    case "clouds":
    case "second-factor":
      return signInQuestion(query, state);
    default:
      return isPaymentQuery(query) ? paymentQuestion(query, state) : printingQuestion(query, state);
  }
}

type PersonQuery = Query<
  | "user-by-login"
  | "user-by-name"
  | "user-by-card"
  | "user-by-code"
  | "user-by-token"
  | "card"
  | "cards"
  | "code"
  | "closed-users"
  | "ended-users"
  | "short-codes"
>;

/** Finds users by what proves them, and those whose account or code needs attention. */
function personQuestion(query: PersonQuery, state: StateReader): Answer<PersonQuery["name"]> {
  switch (query.name) {
    case "user-by-login":
    case "user-by-name":
      return userByName(query, state);
    case "user-by-card":
    case "user-by-code":
      return userByIndex(query, state);
    case "user-by-token":
      return userAt(state, state.get(keys.token(query.hash))?.user);
    case "card":
      return first(query.indexes, (id) => cardOf(state, id));
    case "cards":
      return cards(state, query.user);
    case "code":
      return printCode(state, query.user);
    case "closed-users":
      return closedUsers(state, query);
    case "ended-users":
      return endedUsers(state);
    case "short-codes":
      return shortCodes(state);
    default:
      return unreachable(query);
  }
}

const endedUsers = (state: StateReader): User[] =>
  state.people
    .ending()
    .flatMap((id) => state.get(keys.user(id)) ?? [])
    .filter((user) => !user.closed && !isPresent(user, state.at));

type UnitQuery = Query<
  "units" | "unit" | "activities-of" | "users-after" | "sources" | "source" | "run" | "person-of-source"
>;

/** Answers questions about groups, departments, activities and sites, and about the directories that people come from. */
function unitQuestion(query: UnitQuery, state: StateReader): Answer<UnitQuery["name"]> {
  switch (query.name) {
    case "units":
      return units(state, query.kind);
    case "unit":
      return units(state, query.kind).find(({ unit }) => unit.name === query.unit);
    case "activities-of":
      return activitiesOf(state, query);
    case "users-after":
      return [
        ...state.scan("/q/user/", {
          limit: query.limit,
          ...(query.after === undefined ? {} : { after: keys.user(query.after) }),
        }),
      ];
    case "sources":
      return [...state.scan("/q/source/")].sort((a, b) => a.order - b.order);
    case "source":
      return state.get(keys.source(query.source));
    case "run":
      return state.get(keys.run(query.source));
    case "person-of-source":
      return state.get(keys.user(state.get(keys.linked(query.user)) ?? query.user));
    default:
      return unreachable(query);
  }
}

type SignInQuery = Query<
  | "providers"
  | "provider"
  | "sign-in"
  | "sign-ins-over"
  | "sign-ins-of"
  | "sessions-of-ticket"
  | "namesakes"
  | "user-by-email"
  | "clouds"
  | "second-factor"
>;

/** Answers that are forgotten at once. */
const mostForgotten = 20;

/** Answers questions about services where people sign in. */
function signInQuestion(query: SignInQuery, state: StateReader): Answer<SignInQuery["name"]> {
  switch (query.name) {
    case "providers":
      return [...state.scan("/q/provider/")];
    case "provider":
      return state.get(keys.provider(query.provider));
    case "sign-in":
      return state.get(keys.signIn(query.id));
    case "sign-ins-of":
      return [...state.scan("/q/sign-in/")].filter(({ user }) => user === query.user).map(({ id }) => id);
    case "sign-ins-over":
      return [...state.scan("/q/sign-in/", { limit: 10 * mostForgotten })]
        .filter(({ at }) => Math.abs(state.at - at) >= rememberedMs)
        .slice(0, mostForgotten)
        .map(({ id }) => id);
    case "sessions-of-ticket":
      return [...state.scan("/q/session/")].filter(
        ({ provider, ticket }) => provider === query.provider && (query.ticket ?? ticket) === ticket,
      );
    case "namesakes":
      return state.get(keys.namesakes(loginOf(query.login))) ?? [];
    case "user-by-email":
      return peopleByName(state).byEmail(emailOf(query.email));
    case "clouds":
      return state.get(keys.clouds(query.user)) ?? {};
    case "second-factor":
      return state.get(keys.secondFactor(query.user));
    default:
      return unreachable(query);
  }
}

type PrintingQuery = Query<
  | "queue"
  | "queue-by-name"
  | "queues"
  | "default-queue"
  | "printer"
  | "printers"
  | "engines"
  | "price"
  | "prices"
  | "terminal"
  | "terminals"
  | "overruns"
  | "reader-profiles"
  | "scanning"
  | "screen"
  | "screens"
  | "boxes"
  | "join-tokens"
  | "box"
  | "issuer"
  | "level"
  | "incarnation"
  | "notices"
  | "retention"
  | "nightly-backup"
  | "backup-secrets"
  | "erasures"
>;

/** Answers questions about printers, queues, prices and terminals. */
function printingQuestion(query: PrintingQuery, state: StateReader): Answer<PrintingQuery["name"]> {
  switch (query.name) {
    case "queue":
      return state.get(keys.queue(query.queue));
    case "queue-by-name":
      return state.get(keys.queue(query.typed as QueueName)) ?? queueWithoutCapitals(state, query.typed);
    case "queues":
      return [...state.scan("/q/queue/")];
    case "default-queue":
      return first([state.get(keys.defaultQueue)], (name) => name && state.get(keys.queue(name)));
    case "printer":
      return state.get(keys.printer(query.printer));
    case "printers":
      return [...state.scan("/q/printer/")];
    case "engines":
      return state.engines ?? [];
    case "price":
      return state.get(keys.price(query.price));
    case "prices":
      return [...state.scan("/q/price/")];
    case "terminal":
      return state.get(keys.terminal(query.terminal));
    case "terminals":
      return [...state.scan("/q/terminal/")];
    case "overruns":
      return state.get(keys.overruns) ?? [];
    case "reader-profiles":
      return state.get(keys.readerProfiles) ?? {};
    case "scanning":
      return state.get(keys.scanning) ?? noScanning;
    case "boxes":
      return [...state.scan("/q/box/")];
    case "box":
      return state.get(keys.box(query.id));
    case "issuer":
      return issuerAt(state, query);
    case "incarnation":
      return state.get(keys.meta)?.incarnation ?? "";
    case "level":
      return levelOf(state.get(keys.meta));
    case "notices":
      return state.get(keys.notices);
    case "retention":
      return { ...defaultRetention, ...state.get(keys.retention) };
    case "nightly-backup":
      return state.get(keys.nightlyBackup);
    case "backup-secrets":
      return state.get(keys.backupSecrets);
    case "erasures":
      return [...state.scan("/q/erased/")];
    case "join-tokens":
      return [...state.scan("/q/join/")];
    case "screen":
      return state.get(keys.screen(query.id));
    case "screens":
      return [...state.scan("/q/screen/")]
        .filter(({ terminal }) => terminal === query.terminal)
        .sort((a, b) => a.createdAt - b.createdAt);
    default:
      return unreachable(query);
  }
}

function issuerAt(state: StateReader, { box, at }: Query<"issuer">): string | undefined {
  const issuers = state.get(keys.issuers(box)) ?? [];
  return (issuers.find(({ since }) => since <= at) ?? issuers.at(-1))?.name || undefined;
}

function queueWithoutCapitals(state: StateReader, typed: string): Queue | undefined {
  const [queue, another] = [...state.scan("/q/queue/")].filter(
    ({ name }) => name.toLowerCase() === typed.toLowerCase(),
  );
  return another === undefined ? queue : undefined;
}

function people(state: StateReader, asked: Query<"people">): Answer<"people"> {
  const { ids, ...page } = state.people.page(asked);
  return { ...page, users: ids.flatMap((id) => state.get(keys.user(id)) ?? []) };
}

const delegations = (state: StateReader, user: UserId): Delegation[] =>
  [...state.scan("/q/delegation/")].filter(
    (each) => (each.from === user || each.to === user) && isInForce(each, state.at),
  );

function sharedJobs(state: StateReader, { user: id, operates, printers = [] }: Query<"shared-jobs">): Job[] {
  const user = userAt(state, id);
  if (!user) return [];
  const isAdmin = operates && printers.some((printer) => administers(state, user, printer));
  const isOperator = operates && hasPermission(user, "jobs.release");
  const reach = reachOf(user, "jobs.release", []);
  const owners = new Set(delegations(state, id).flatMap(({ from, to }) => (to === id ? [from] : [])));
  const isTheirs = ({ sender }: Job): boolean => {
    if (sender.user === undefined || sender.user === id) return false;
    if (isAdmin || owners.has(sender.user)) return true;
    const owner = isOperator ? userAt(state, sender.user) : undefined;
    return owner !== undefined && isWithin(reach, owner);
  };
  const all =
    isAdmin || isOperator ? state.jobs.all() : [...owners].flatMap((owner) => [...state.jobs.jobsOf(owner)]);
  return [...all]
    .filter((job) => isHeld(job) && isShareable(job) && isTheirs(job))
    .sort((a, b) => (a.id < b.id ? -1 : 1));
}

function units(state: StateReader, kind: UnitKind): UnitView[] {
  const members = new Map(state.people.units(kind));
  const known = [...state.scan("/q/unit/")].filter((unit) => unit.kind === kind);
  const set = known.map((unit) => ({ unit, members: members.get(unit.name) ?? 0 }));
  for (const { name } of known) members.delete(name);
  const words = members.entries().map(([name, count]) => ({ unit: { kind, name }, members: count }));
  return [...set, ...words].sort((a, b) => (shownName(a) < shownName(b) ? -1 : 1));
}

const shownName = ({ unit }: UnitView): string => plain(unit.title ?? unit.name);

const closedUsers = (state: StateReader, { login, owed = false }: Query<"closed-users">): User[] =>
  state.people
    .left(login)
    .flatMap((person) => (owed && !person.owed ? [] : (state.get(keys.user(person.id)) ?? [])))
    // The index knows logins without their accents, and "rené" is not "rene".
    .filter((user) => loginOf(user.login) === loginOf(login));

const withAccount = (user: User | undefined): User | undefined =>
  user?.visit === undefined ? user : undefined;

function shortCodes(state: StateReader): User[] {
  const digits = codeDigits(state.get(keys.userCount) ?? 0);
  return [...state.scan("/q/code/")].flatMap((code) =>
    code.digits === undefined || code.digits >= digits ? [] : (withAccount(userAt(state, code.user)) ?? []),
  );
}

function userCredit(state: StateReader, id: UserId): PersonCredit | undefined {
  const credit = creditNow(state, id, state.at);
  if (!credit) return undefined;
  const { account, plan } = credit;
  return {
    balance: account.balance,
    reserved: money(account.reserved),
    spendable: spendable(account),
    limited: account.limited,
    own: ownMoney(account),
    debt: debtOf(account),
    grants: leftOfGrants(account),
    ...(plan ? { coming: findNextGrant(account, plan, state.at) } : {}),
  };
}
