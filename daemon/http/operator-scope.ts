// Limits what an operator can read from the state and the ledger to the sites and departments that they are
// responsible for (their scope). Users of other sites and departments are hidden, along with those users'
// jobs and money, and so are the printers, terminals, copiers and tills of other sites.

import type { Accounting } from "#accounting.ts";
import type { MeterQuery } from "#books/reports/meter-readings.ts";
import type { Core } from "#core.ts";
import {
  isWithinReach,
  maySeePrinter,
  type Permission,
  type Reach,
  reachOf,
} from "#domain/access/role-permissions.ts";
import { assert } from "#domain/bug.ts";
import type { AccountId, PrinterName, TillName, UserId } from "#domain/ids.ts";
import { budgetAccount } from "#domain/limits/purse.ts";
import type { User } from "#domain/people/user.ts";
import { copierMeterName } from "#domain/printers/meter-reading.ts";
import { notFound, type Refusal, refuseAsShared } from "#domain/refusal.ts";
import type { AlertDevice } from "#domain/reports/alert.ts";
import type { SumsQuery } from "#domain/reports/report.ts";
import { mapInTurns } from "#runtime/event-loop.ts";
import type { NamedThing } from "#state/access/owned-things.ts";
import type { Command } from "#state/commands.ts";
import { accountOwnerOf } from "#state/people/people-index.ts";
import { isTillInScope } from "#state/queries/money/tills.ts";
import { isCopierInScope } from "#state/queries/printers/copiers.ts";
import type { OperatorScope } from "#state/queries/query-table.ts";
import { withPrintersInScope } from "#state/queries/scope-rules.ts";
import { answerInScope } from "#state/queries.ts";
import type { OperatorCaller } from "./handler.ts";
import { sortTillsBySite } from "./till-sites.ts";

/** Returns where a user has a permission, including the departments that name them as manager. */
export function findReach(
  { accounting }: Pick<Core, "accounting">,
  user: User,
  permission: Permission,
): Reach {
  const managedDepartments = accounting
    .query({ name: "units-led-by", user: user.id })
    .flatMap(({ kind, name }) => (kind === "department" ? [name] : []));
  const readsOwnReports = permission === "reports.see" && managedDepartments.length === 0;
  return reachOf(user, permission, readsOwnReports ? listOwnUnmanaged(accounting, user) : managedDepartments);
}

/**
 * A department head who is not the manager of any department may still read their own department's reports,
 * unless that department has a manager or the head's role has a scope.
 */
function listOwnUnmanaged(accounting: Accounting, { department, scope, roles }: User): string[] {
  if (department === undefined || scope !== undefined || !roles?.includes("department-head")) return [];
  const isManaged = accounting
    .query({ name: "units", kind: "department" })
    .some(({ unit }) => unit.name === department && unit.manager !== undefined);
  return isManaged ? [] : [department];
}

/** Tells whether a user exists and belongs to one of these sites or departments. */
export function isUserInReach(
  { accounting }: Pick<Core, "accounting">,
  reach: Reach,
  id: UserId | undefined,
): boolean {
  const person = id === undefined ? undefined : accounting.query({ name: "user", id });
  return person !== undefined && isWithinReach(reach, person);
}

/**
 * Returns `core` restricted to the sites and departments where the user has this permission, or unchanged if
 * they have it everywhere.
 */
export function restrictToScope(core: Core, user: User, permission: Permission): Core {
  const reach = findReach(core, user, permission);
  return reach === "everywhere" ? core : restrictToReach(core, { operator: user.id, reach, permission });
}

/** Returns what the caller may read with another permission than the route's, or undefined if they lack it. */
export function restrictToPermission(
  core: Core,
  { may, me }: OperatorCaller,
  permission: Permission,
): Core | undefined {
  if (!may?.(permission)) return undefined;
  return me ? restrictToScope(core, me, permission) : core;
}

/** Refuses a limited administrator an act on something that is not theirs, where no command would. */
export const checkOwn = ({ scope }: Pick<Core, "scope">, thing: NamedThing): Refusal | undefined =>
  scope?.own.has(thing) === false ? refuseAsShared() : undefined;

/** Returns the field by which an answer says that a thing also concerns others. */
export const markIfShared = (core: Pick<Core, "scope">, thing: NamedThing): { shared?: true } =>
  checkOwn(core, thing) ? { shared: true } : {};

/** Returns the reach of one site. Other sites are unknown to an operator who is limited to sites alone. */
export function findSiteReach(
  { accounting, scope }: Pick<Core, "accounting" | "scope">,
  site: string,
): OperatorScope["reach"] | Refusal {
  const isHidden = scope?.reach.departments.length === 0 && !scope.reach.sites.includes(site);
  return isHidden || !accounting.query({ name: "unit", kind: "site", unit: site })
    ? notFound("site", site)
    : { sites: [site], departments: [] };
}

type PeopleFilter = Pick<SumsQuery, "users">;
export type ScopeLimits = Pick<OperatorScope, "operator" | "reach" | "permission">;

export function restrictToReach<C extends Core>(core: C, limits: ScopeLimits): C {
  const scope = buildScope(core, limits);
  return {
    ...core,
    scope,
    accounting: scopeAccounting(core.accounting, scope),
    books: scopeBooks(core, scope),
  };
}

function buildScope(core: Pick<Core, "accounting">, limits: ScopeLimits): OperatorScope {
  const { accounting } = core;
  const { reach } = limits;
  const includesPrinter: OperatorScope["includesPrinter"] = (name) =>
    maySeePrinter(reach, accounting.query({ name: "printer", printer: name }) ?? {});
  const scope: OperatorScope = {
    ...limits,
    own: accounting.query({ name: "ownership", reach }),
    includesUser: (id) => isUserInReach(core, reach, id),
    includesPrinter,
    includesTerminal: (terminal) =>
      withPrintersInScope(accounting.query({ name: "terminal", terminal }), { includesPrinter }) !==
      undefined,
    includesScanner: ({ name, terminal }) => {
      const copier = accounting.query({ name: "copiers" }).find((each) => each.name === (name as string));
      return (
        (terminal === undefined || scope.includesTerminal(terminal)) &&
        (!copier || isCopierInScope(copier, scope))
      );
    },
    includesBox: (id) => {
      const sites = accounting
        .query({ name: "units", kind: "site" })
        .filter(({ unit }) => unit.boxes?.includes(id));
      return sites.length === 0 || sites.some(({ unit }) => maySeePrinter(reach, { site: unit.name }));
    },
  };
  return scope;
}

/**
 * Limits query results to the operator's sites and departments, in the way that the `scope` field of each
 * query's definition declares. Commands are checked against the operator's scope when they are decided. Only
 * the site of a till is checked here, because finding it takes a search of all sites.
 */
function scopeAccounting(accounting: Accounting, scope: OperatorScope): Accounting {
  const isHidden = (till: TillName): boolean => {
    const found = accounting.query({ name: "till", till });
    return found !== undefined && !isTillInScope(found.till, scope);
  };
  return {
    execute: async (command) => {
      const till = tillNamedBy(command as Command);
      return till !== undefined && isHidden(till) ? notFound("till", till) : accounting.execute(command);
    },
    query: (query) => answerInScope(query, scope, (unscoped) => accounting.query(unscoped)),
    rehearse: () => {
      const rehearsed = accounting.rehearse();
      const scoped = scopeAccounting(rehearsed, buildScope({ accounting: rehearsed }, scope));
      // A rehearsal has only the rows of the operator's own command.
      return { ...scoped, rows: (limit) => rehearsed.rows(limit) };
    },
    follow: (listener) => accounting.follow(listener),
    rows: refuseWholeLedger,
    get revision() {
      return accounting.revision;
    },
  };
}

function tillNamedBy(command: Command): TillName | undefined {
  const till = "till" in command ? command.till : undefined;
  return typeof till === "object" ? till.name : till;
}

/** Stands for a query that cannot be limited. Its route must need a permission that no limited role gives. */
function refuseWholeLedger(): never {
  assert(false, "an operator who is limited to sites or departments does not read the whole ledger");
}

/**
 * Limits ledger queries to the operator's sites and departments. Each member of `books` is written out here
 * rather than copied with `...books`, so that a new ledger query does not compile until it is handled here.
 */
function scopeBooks({ accounting, books }: Core, scope: OperatorScope): Core["books"] {
  const { reach, includesUser, includesPrinter } = scope;
  const isRowVisible = (row: { readonly user?: UserId }): boolean => includesUser(row.user);
  const users = (): readonly UserId[] => accounting.query({ name: "people-within", reach });
  // A query that already names people, as that of one site does, keeps those of them who are in scope.
  const usersOf = (query: PeopleFilter): readonly UserId[] =>
    query.users ? [...new Set(query.users).intersection(new Set(users()))] : users();
  // Reports use the department at the time of printing, so a department keeps the pages of people who left.
  const reportScope = (query: PeopleFilter) =>
    query.users
      ? { users: usersOf(query), departments: [] }
      : {
          users: accounting.query({ name: "people-within", reach: { sites: reach.sites, departments: [] } }),
          departments: reach.departments,
        };
  const isAccountVisible = (account: AccountId): boolean => includesUser(accountOwnerOf(account));
  return {
    endedJobs: (query) =>
      books.endedJobs(includesUser(query.user) ? query : { ...query, users: usersOf(query) }),
    endedJob: (id) => [books.endedJob(id) ?? []].flat().find(isRowVisible),
    printEndsAt: (printer, since) => books.printEndsAt(printer, since).filter(isRowVisible),
    jobByWatermark: (number) => [books.jobByWatermark(number) ?? []].flat().find(isRowVisible),
    jobsByNumber: (box, number) => books.jobsByNumber(box, number).filter(isRowVisible),
    chargesOfJob: (job) => books.chargesOfJob(job).filter(isRowVisible),
    // A deleted user has no site or department, so an operator who is limited to some sites or departments
    // never sees one.
    formerPerson: async () => undefined,
    statement: (account, options) => (isAccountVisible(account) ? books.statement(account, options) : []),
    budgetUse: async (account, period) =>
      accounting.query({ name: "budgets" }).some(({ owner }) => budgetAccount(owner) === account)
        ? books.budgetUse(account, period)
        : { spenders: [], movements: [] },
    timeline: async (query) => (includesUser(query.user) ? books.timeline(query) : []),
    report: (query) => books.report({ ...query, ...reportScope(query) }),
    periodSums: (query) => books.periodSums({ ...query, ...reportScope(query) }),
    sizeSums: (query) => books.sizeSums({ ...query, ...reportScope(query) }),
    activityEntries: (query) => books.activityEntries({ ...query, ...reportScope(query) }),
    budgetSpending: async (period) => {
      const visible = accounting
        .query({ name: "budgets" })
        .flatMap(({ owner }): string[] => (scope.own.hasBudget(owner) ? [budgetAccount(owner)] : []));
      return (await books.budgetSpending(period)).filter(({ key }) => visible.includes(key));
    },
    owed: (query) => books.owed({ ...query, users: usersOf(query) }),
    paymentSums: (query) =>
      books.paymentSums({
        ...query,
        ...reportScope(query),
        tills: sortTillsBySite(accounting, reach.sites, query.tills),
      }),
    transactions: (query) => books.transactions({ ...query, ...reportScope(query) }),
    changes: async (query) => {
      const people = await mapInTurns(users(), (id) => {
        const user = accounting.query({ name: "user", id });
        return user && { id, logins: accounting.query({ name: "login-spans", of: user }) };
      });
      return books.changes({ ...query, within: people.filter((each) => each !== undefined) });
    },
    closedMonth: async (query) => {
      const found = await books.closedMonth(query);
      const statements = found?.statements.filter(({ budget }) => scope.own.hasBudget(budget)) ?? [];
      return found && { ...found, statements };
    },
    // The entries sum the money of all sites and departments.
    journalYear: async () => undefined,
    lateJobs: (query) => books.lateJobs({ ...query, ...reportScope(query) }),
    lateMovements: (query) => books.lateMovements({ ...query, ...reportScope(query) }),
    suspense: async (held) => (await books.suspense(held)).filter(isRowVisible),
    ruleTrial: (query, from) => books.ruleTrial({ ...query, users: users() }, from),
    takings: (from, to) => books.takings(from, to, users()),
    alerts: (query, limit) =>
      books.alerts({ ...query, among: listDevices(accounting, scope, query.among) }, limit),
    deviceAlerts: (query, now) =>
      books.deviceAlerts({ ...query, among: listDevices(accounting, scope, query.among) }, now),
    meterReadings: (query, limit) => books.meterReadings(narrowMeters(accounting, scope, query), limit),
    meterPeriods: (query, limit) => books.meterPeriods(narrowMeters(accounting, scope, query), limit),
    lastPrints: (printers) => books.lastPrints(printers.filter(includesPrinter)),
    printed: (printers, ...period) =>
      books.printed(
        printers.filter((name) => includesPrinter(name as PrinterName)),
        ...period,
      ),
    tillRows: (till, query) => books.tillRows(till, { ...query, includesUser }),
    tillHeldBefore: (till, row) => books.tillHeldBefore(till, row),
    hasMoney: () => books.hasMoney(),
    recentDifferenceRows: (since) =>
      books
        .recentDifferenceRows(since)
        .filter(({ till }) => accounting.query({ name: "till", till: till.name })),
    receiptRows: async (till, receipt) => (await books.receiptRows(till, receipt)).filter(isRowVisible),
    entry: (id) => [books.entry(id) ?? []].flat().find(({ row }) => isRowVisible(row)),
    *entries(query) {
      for (const entry of books.entries(query))
        if (entry === undefined || isRowVisible(entry.row)) yield entry;
    },
    // These answers name no user.
    firstMovement: (from) => books.firstMovement(from),
    correctedVat: books.correctedVat,
    follow: books.follow,
    isDamaged: books.isDamaged,
    isLookedAt: books.isLookedAt,
    rowCount: books.rowCount,
    tillDifferences: books.tillDifferences,
    tillReversals: books.tillReversals,
    archive: refuseWholeLedger,
    archiveRows: refuseWholeLedger,
    dump: refuseWholeLedger,
    mistakes: refuseWholeLedger,
    rowsAfter: refuseWholeLedger,
    use: refuseWholeLedger,
    verification: refuseWholeLedger,
    verify: refuseWholeLedger,
  };
}

/** Lists the printers and boxes whose alerts the operator may see: all, or those of `among`. */
const listDevices = (
  accounting: Accounting,
  scope: OperatorScope,
  among?: readonly AlertDevice[],
): AlertDevice[] =>
  [
    ...accounting
      .query({ name: "printers" })
      .flatMap(({ name }) => (scope.includesPrinter(name) ? [{ kind: "printer", name } as const] : [])),
    ...accounting
      .query({ name: "boxes" })
      .flatMap(({ id }) => (scope.includesBox(id) ? [{ kind: "box", name: id } as const] : [])),
  ].filter(({ kind, name }) => among?.some((each) => each.kind === kind && each.name === name) ?? true);

/** Narrows a search of meter readings to the operator's devices. A removed device has no site, and is left out. */
function narrowMeters(accounting: Accounting, scope: OperatorScope, query: MeterQuery): MeterQuery {
  const isAsked = (name: string): boolean => query.printers?.includes(name) ?? true;
  const printers = accounting.query({ name: "printers" }).map(({ name }) => name);
  const copiers = accounting
    .query({ name: "copiers" })
    .filter((copier) => isAsked(copierMeterName(copier.name)) && isCopierInScope(copier, scope))
    .map(({ name }) => copierMeterName(name));
  return { ...query, printers: [...printers.filter(isAsked).filter(scope.includesPrinter), ...copiers] };
}
