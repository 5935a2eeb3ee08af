// A total is the sum of the rows behind it. The ledger's rows are added up here, without the product's code.
import { sumBy } from "#domain/sum.ts";
import { dayMs } from "#domain/time-units.ts";
import { staff } from "../callers.ts";
import type { Complain, Demand } from "../demand.ts";
import type { Site } from "../site.ts";
import type { Json } from "../steps.ts";

/** In these reports every job stands in exactly one line. */
const reports = ["users", "printers", "departments", "activities"];
const daysCompared = 90;

export const readLedger = async (site: Site, callers = site.callers): Promise<Json[]> =>
  (await site.read("GET /ledger/rows", {}, callers)).lines;

const sumLegs = (rows: readonly Json[], isCounted: (account: string) => boolean): number =>
  sumBy(
    rows.flatMap(({ legs = [] }) => legs),
    (leg: Json) => (leg.currency === "money" && isCounted(leg.account) ? leg.amount : 0),
  );

const createCheck = (complain: Complain) => (what: string, shown: number, sum: number, about?: unknown) => {
  if (shown !== sum) complain(`${what} is not the sum of its rows`, { shown, sum, about });
};

/** These come first, because reading a statement books the free credit that is due. */
async function checkStatements(site: Site, complain: Complain): Promise<void> {
  for (const { login, balance } of (await site.read("GET /users")).users) {
    if (balance === 0 && login in staff) continue;
    const { rows } = await site.read("GET /ledger/statements/{login}", {
      params: { login },
      query: { limit: 1_000 },
    });
    const sum = sumBy(rows, ({ amount }: Json) => amount);
    createCheck(complain)("a statement's balance", balance, sum, login);
  }
}

async function checkBalances(site: Site, rows: readonly Json[], complain: Complain): Promise<void> {
  const check = createCheck(complain);
  for (const { id, login, balance, own, debt = 0, grants, reserved } of (await site.read("GET /users"))
    .users) {
    const sum = sumLegs(rows, (account) => account === `user.${id}`);
    check("a balance", balance, sum, login);
    // Free credit that has ended stays in the balance for as long as a print has reserved it.
    const parts = own - debt + sumBy(grants, ({ amount }: Json) => amount);
    if (balance < parts || balance > parts + reserved) check("a balance by its parts", balance, parts, login);
  }
  for (const { kind, name, balance } of (await site.read("GET /budgets")).budgets)
    check(
      "a budget's balance",
      balance,
      sumLegs(rows, (account) => account.endsWith(`${kind}.${encodeURIComponent(name.toLowerCase())}`)),
      name,
    );
  for (const route of ["GET /debts", "GET /pay-outs"]) {
    const { people, total } = await site.read(route);
    check(
      `the total of ${route}`,
      total,
      sumBy(people, ({ amount }: Json) => amount),
    );
  }
}

async function checkPeriod(site: Site, ledger: readonly Json[], complain: Complain): Promise<void> {
  const check = createCheck(complain);
  const { days } = await site.read("GET /overview", { query: { days: daysCompared } });
  const query = { from: days[0]?.day ?? site.dayOf(site.now - daysCompared * dayMs), to: site.dayOf() };
  const rows = ledger.filter(({ at }) => site.dayOf(at) >= query.from);
  const pages = sumBy(rows, ({ kind, service, impressions }) =>
    kind === "job" && service !== "scan" ? impressions : 0,
  );
  const charged = sumLegs(rows, (account) => account === "revenue");
  check(
    "the overview's pages",
    sumBy(days, ({ mono, color }: Json) => mono + color),
    pages,
  );
  check(
    "the overview's charges",
    sumBy(days, (day: Json) => day.charged),
    charged,
  );
  for (const report of reports) {
    const {
      columns,
      rows: lines,
      total,
    } = await site.read("GET /reports/{report}", { params: { report }, query });
    const figures = columns.filter(({ kind }: Json) => kind !== "text");
    for (const [n, { key, kind }] of figures.entries()) {
      if (kind === "count" || kind === "money")
        check(
          `${key} in the report ${report}`,
          total.values[n] ?? 0,
          sumBy(lines, ({ values }: Json) => values[n] ?? 0),
        );
      if (key === "total") check(`the pages of the report ${report}`, total.values[n], pages);
      if (key === "charged") check(`the charges of the report ${report}`, total.values[n], charged);
    }
  }
}

/** A job stands under one activity in its own row, in the list of that activity and in the report, also after a move. */
async function checkActivities(site: Site, complain: Complain): Promise<void> {
  const query = { from: "2000-01-01", to: "2999-12-31" };
  const { columns, rows } = await site.read("GET /reports/{report}", {
    params: { report: "activities" },
    query,
  });
  const pagesAt = columns.findIndex(({ key }: Json) => key === "total") - 1;
  const listJobs = async (filter: object): Promise<Json> =>
    site.read("GET /jobs", { query: { ended: "true", printed: "true", limit: 1_000, ...filter } });
  const { jobs, next } = await listJobs({});
  if (next !== undefined) return;
  const lines = rows.filter(({ isRest }: Json) => !isRest);
  const names = new Set<string>([
    ...lines.map(({ key }: Json) => key),
    ...jobs.map(({ activity = "" }: Json) => activity),
  ]);
  for (const name of names) {
    const own = jobs.filter(({ activity = "" }: Json) => activity === name);
    const pages = sumBy(own, ({ service, impressions }: Json) => (service === "scan" ? 0 : impressions));
    const shown = lines.find(({ key }: Json) => key === name)?.values[pagesAt] ?? 0;
    createCheck(complain)("an activity's pages", shown, pages, name);
    createCheck(complain)(
      "an activity's list of jobs",
      (await listJobs({ activity: name })).total,
      own.length,
      name,
    );
  }
}

export const totals: Demand = {
  async audit(site, complain) {
    // A cut-off box adds its journal to what it shows, and has it in no ledger yet.
    if (site.isCut) return;
    await checkStatements(site, complain);
    const rows = await readLedger(site);
    await checkBalances(site, rows, complain);
    await checkPeriod(site, rows, complain);
    await checkActivities(site, complain);
  },
};
