// Every alarm has a cause, and every task in the inbox has something behind it.
import type { Demand } from "../demand.ts";
import type { Site } from "../site.ts";
import { type Json, rowsOf } from "../steps.ts";

/** No walk damages data, sets a clock wrongly, prints past a box or loses one. */
const withoutCause =
  /^(assertion-broken|state-contradicts|check-failed|books-(?!in-review)|archive-|rows-lost|keys-damaged|documents-(lost|unreadable)|clocks?-|time-|unexplained|overrun|store-|secrets?-|box-(dead|damaged|removed|stolen|expired|clock))/;

type Cause = (site: Site, finding: Json) => Promise<boolean> | boolean;

const list = async (site: Site, route: string, query = {}): Promise<Json[]> =>
  rowsOf(await site.read(route, { query }));
const lacks =
  (route: string, fits: (row: Json) => boolean = () => true): Cause =>
  async (site) =>
    !(await list(site, route)).some(fits);
const has =
  (route: string, fits: (row: Json, finding: Json) => boolean = () => true, query = {}): Cause =>
  async (site, finding) =>
    (await list(site, route, query)).some((row) => fits(row, finding));

/** What must be true, by another route, while a finding or a kind of task is shown. */
const causes: Readonly<Record<string, Cause>> = {
  "no-printer": lacks("GET /printers"),
  "no-queue": lacks("GET /queues"),
  "no-default-queue": lacks("GET /queues", (queue) => queue.default),
  "no-price": lacks("GET /prices", ({ name }) => name === "default"),
  "queue-without-printer": has("GET /queues", ({ printers }) => printers.length === 0),
  "terminal-without-printer": has("GET /terminals", ({ printers }) => printers.length === 0),
  "printer-without-queue": async (site, { subject }) =>
    !(await list(site, "GET /queues")).some(({ printers }) => printers.includes(subject)),
  "printer-stopped": has("GET /printers", ({ state }) => state === "stopped"),
  "printer-unreachable": has("GET /printers", ({ state }) => state === "unreachable"),
  debts: has("GET /debts", undefined, { all: true }),
  suspense: has("GET /ledger/suspense"),
  "approvals-wait": has("GET /approvals", ({ state }) => state === "waiting"),
  "budget-open": async (site) => (await site.read("GET /budgets")).budgets.length > 0,
  "key-ended": has("GET /api-keys", ({ state }) => state !== "works"),
  "box-cut-off": (site) => site.isCut,
  "task refund": has(
    "GET /refund-requests",
    (request, task) => request.reservation === task.reservation && !request.decision,
  ),
  "task printer": has(
    "GET /printers",
    ({ name, alerts = [] }, task) => name === task.printer && alerts.length > 0,
  ),
  "task shortage": has("GET /tills", ({ name }, task) => name === task.till),
  "task lease": has("GET /leases", ({ printer }, task) => printer === task.printer),
  "task orders": has("GET /orders", ({ state }) => !["collected", "refused", "canceled"].includes(state)),
  "task approvals": has("GET /approvals", ({ state }) => state === "waiting"),
  "task print-approvals": has("GET /print-approvals"),
  "task unclaimed": has("GET /jobs", undefined, { unclaimed: true }),
};

export const alarms: Demand = {
  async audit(site, complain) {
    const { findings } = await site.read("GET /findings");
    const { tasks } = await site.read("GET /inbox");
    for (const alarm of [...findings, ...tasks]) {
      const name = alarm.code ?? `task ${alarm.of ?? alarm.kind}`;
      if (withoutCause.test(name) || (await causes[name]?.(site, alarm)) === false)
        complain(`${name} has no cause`, alarm);
    }
  },
};
