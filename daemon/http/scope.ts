// The box as an operator with a scope sees it: people of other sites and departments, their jobs and their money do not exist.
import type { Accounting } from "../accounting.ts";
import type { AlertDevice } from "../domain/alert.ts";
import type { PrinterName, UserId } from "../domain/ids.ts";
import { isPrinterSeen, isWithin, type Permission, reachOf } from "../domain/permissions.ts";
import type { User } from "../domain/user.ts";
import { answerInScope } from "../state/queries.ts";
import type { OperatorScope } from "../state/queries/query-table.ts";
import type { Core } from "../core.ts";

/** The same where the permission holds everywhere. */
export function narrowed(deps: Core, user: User, permission: Permission): Core {
  const departments = deps.accounting.query({ name: "units", kind: "department" });
  const headed = departments.flatMap(({ unit }) => (unit.manager === user.id ? [unit.name] : []));
  const reach = reachOf(user, permission, headed);
  if (reach === "everywhere") return deps;
  const includesUser = (id: UserId | undefined): boolean => {
    const person = id === undefined ? undefined : deps.accounting.query({ name: "user", id });
    return person !== undefined && isWithin(reach, person);
  };
  const scope = { reach, permission, includesUser };
  return { ...deps, accounting: accountingWithin(deps.accounting, scope), books: booksWithin(deps, scope) };
}

/** Applies the `scope` of each query's entry. Commands are checked when they are decided. */
const accountingWithin = (accounting: Accounting, scope: OperatorScope): Accounting => ({
  execute: (command, shown) => accounting.execute(command, shown),
  query: (query) => answerInScope(query, scope, (unscoped) => accounting.query(unscoped)),
  follow: (tell) => accounting.follow(tell),
  rows: (limit) => accounting.rows(limit),
  get revision() {
    return accounting.revision;
  },
});

/** Names every member instead of spreading `books`, so that a new search does not compile until it is here. */
function booksWithin({ accounting, books }: Core, { reach, includesUser }: OperatorScope): Core["books"] {
  const isSeen = (row: { readonly user?: UserId }): boolean => includesUser(row.user);
  const users = (): readonly UserId[] => accounting.query({ name: "people-within", reach });
  // A department's past is its own: it keeps the pages of those who left, and has none that others brought along.
  const isSeenDevice = ({ device: { kind, name } }: { readonly device: AlertDevice }): boolean => {
    const printer =
      kind === "printer" ? accounting.query({ name: "printer", printer: name as PrinterName }) : undefined;
    return kind === "box" || (printer !== undefined && isPrinterSeen(reach, printer));
  };
  const { sites, departments } = reach;
  const reported = () => ({
    users: accounting.query({ name: "people-within", reach: { sites, departments: [] } }),
    departments,
  });
  return {
    endedJobs: (asked) => books.endedJobs(asked.user === undefined ? { ...asked, users: users() } : asked),
    endedJob: (id) => {
      const row = books.endedJob(id);
      return row && isSeen(row) ? row : undefined;
    },
    jobsByNumber: (box, number) => books.jobsByNumber(box, number).filter(isSeen),
    // People without a record have neither site nor department.
    formerPerson: async () => undefined,
    report: (asked) => books.report({ ...asked, ...reported() }),
    transactions: (asked) => books.transactions({ ...asked, ...reported() }),
    alerts: async (asked, limit) => {
      const found = await books.alerts(asked, limit);
      return { ...found, alerts: found.alerts.filter(isSeenDevice) };
    },
    deviceAlerts: async (asked, now) => {
      const found = await books.deviceAlerts(asked, now);
      return { ...found, devices: found.devices.filter(isSeenDevice) };
    },
    takings: (from, to) => books.takings(from, to, users()),
    *entries(asked) {
      for (const entry of books.entries(asked)) if (entry === undefined || isSeen(entry.row)) yield entry;
    },
    // Unscoped: the operator gets the whole answer.
    archive: books.archive,
    archiveRows: books.archiveRows,
    chargesOfJob: books.chargesOfJob,
    correctedVat: books.correctedVat,
    dump: books.dump,
    entry: books.entry,
    follow: books.follow,
    isLookedAt: books.isLookedAt,
    lastPrints: books.lastPrints,
    lateJobs: books.lateJobs,
    lateMovements: books.lateMovements,
    mistakes: books.mistakes,
    printed: books.printed,
    receiptRows: books.receiptRows,
    rowCount: books.rowCount,
    rowsAfter: books.rowsAfter,
    ruleTrial: books.ruleTrial,
    statement: books.statement,
    tillRows: books.tillRows,
    timeline: books.timeline,
    use: books.use,
    verification: books.verification,
    verify: books.verify,
  };
}
