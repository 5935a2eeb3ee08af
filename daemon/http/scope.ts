// The box as an operator with a scope sees it: people of other sites and departments, their jobs and their money do not exist.
import type { Accounting } from "../accounting.ts";
import type { AlertDevice } from "../domain/alert.ts";
import type { PrinterName, UserId } from "../domain/ids.ts";
import type { Job } from "../domain/job.ts";
import {
  isPrinterSeen,
  isWithin,
  mayChangePrinter,
  type Reach,
  reachOf,
  type Permission,
} from "../domain/permissions.ts";
import type { Printer } from "../domain/printing.ts";
import type { User } from "../domain/user.ts";
import type { Answer, Query, QueryName } from "../state/queries.ts";
import type { Deps } from "../deps.ts";

/** The same where the permission holds everywhere. */
export function narrowed(deps: Deps, user: User, permission: Permission): Deps {
  const departments = deps.accounting.ask({ name: "units", kind: "department" });
  const headed = departments.flatMap(({ unit }) => (unit.manager === user.id ? [unit.name] : []));
  const reach = reachOf(user, permission, headed);
  if (reach === "everywhere") return deps;
  return {
    ...deps,
    accounting: accountingWithin(deps.accounting, reach, permission),
    books: booksWithin(deps, reach),
  };
}

const accountingWithin = (accounting: Accounting, reach: Reach, permission: Permission): Accounting => ({
  propose: (command, shown) => accounting.propose(command, shown),
  ask: <N extends QueryName>(query: Query<N>) =>
    seen(accounting, reach, query as Query, permission) as Answer<N>,
  follow: (tell) => accounting.follow(tell),
  rows: (limit) => accounting.rows(limit),
  get revision() {
    return accounting.revision;
  },
});

const isSeenIn = (accounting: Accounting, reach: Reach, id: UserId | undefined): boolean => {
  const user = id === undefined ? undefined : accounting.ask({ name: "user", id });
  return user !== undefined && isWithin(reach, user);
};

function seen(accounting: Accounting, reach: Reach, query: Query, permission: Permission): Answer<QueryName> {
  const isTheirs = (printer: Printer): boolean =>
    (permission === "printers.change" ? mayChangePrinter : isPrinterSeen)(reach, printer);
  const isSeen = (job: Job): boolean => isSeenIn(accounting, reach, job.sender.user);
  switch (query.name) {
    case "user":
    case "user-by-login":
    case "user-by-name":
    case "user-by-card":
    case "user-by-code":
    case "user-by-token": {
      const user = accounting.ask(query);
      return user && isWithin(reach, user) ? user : undefined;
    }
    case "people":
    case "debtors":
      return accounting.ask({ ...query, within: reach });
    case "user-count":
      return accounting.ask({
        name: "people",
        sort: "login",
        down: false,
        words: [],
        closed: false,
        within: reach,
        limit: 1,
      }).total;
    case "closed-users":
    case "short-codes":
      return accounting.ask(query).filter((user) => isWithin(reach, user));
    case "units":
      return accounting
        .ask(query)
        .filter(
          ({ unit }) => unit.kind !== "site" || reach === "everywhere" || reach.sites.includes(unit.name),
        );
    case "quota-lines": {
      const { kind, name } = query.owner;
      const isOwn =
        kind === "user" ||
        reach === "everywhere" ||
        (kind === "department" && reach.departments.includes(name));
      return isOwn ? accounting.ask(query) : [];
    }
    case "printers":
      return accounting.ask(query).filter(isTheirs);
    case "printer": {
      const printer = accounting.ask(query);
      return printer && isTheirs(printer) ? printer : undefined;
    }
    case "job":
    case "job-by-number": {
      const job = accounting.ask(query);
      return job && isSeen(job) ? job : undefined;
    }
    case "jobs":
      return accounting.ask(query).filter(isSeen);
    case "ended-job": {
      const ended = accounting.ask(query);
      return ended && isSeen(ended.job) ? ended : undefined;
    }
    case "ended-jobs":
      return accounting.ask(query).filter(({ job }) => isSeen(job));
    default:
      return accounting.ask(query);
  }
}

function booksWithin({ accounting, books }: Deps, reach: Exclude<Reach, "everywhere">): Deps["books"] {
  const isSeen = (row: { readonly user?: UserId }): boolean => isSeenIn(accounting, reach, row.user);
  const users = (): readonly UserId[] => accounting.ask({ name: "people-within", reach });
  // A department's past is its own: it keeps the pages of those who left, and has none that others brought along.
  const isSeenDevice = ({ device: { kind, name } }: { readonly device: AlertDevice }): boolean => {
    const printer =
      kind === "printer" ? accounting.ask({ name: "printer", printer: name as PrinterName }) : undefined;
    return kind === "box" || (printer !== undefined && isPrinterSeen(reach, printer));
  };
  const { sites, departments } = reach;
  const reported = () => ({
    users: accounting.ask({ name: "people-within", reach: { sites, departments: [] } }),
    departments,
  });
  return {
    ...books,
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
  };
}
