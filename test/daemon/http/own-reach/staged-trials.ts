// The trials that first need something to have happened: a jam, a debt, a scan, a closed month.
import type { JobId, ReservationId, TillName } from "#domain/ids.ts";
import type { CopierPoint } from "#features/copiers/copier-controller.ts";
import { partial } from "#test/fakes/partial.ts";
import { until } from "#test/runner/deadline.ts";
import type { Side, Trial, Trials } from "./trial.ts";

const reason = "agreed";

/** Returns a job that has been released, and that its printer does not finish. */
async function startPrint({ box, holdJob, asOwner, printer }: Side): Promise<string> {
  const job = holdJob();
  box.printsAtOnce = false;
  await asOwner(`POST jobs/${job}/release`, { printer });
  box.printsAtOnce = true;
  return job;
}

async function endPrint(side: Side, final: "completed" | "aborted"): Promise<Trial> {
  const job = await startPrint(side);
  const { accounting, box } = side.box.deps;
  const reservation = accounting.query({ name: "job", id: job as JobId })?.reservation as ReservationId;
  const evidence = { source: "paper-log", final, impressions: 1, sent: true } as const;
  await accounting.execute({ name: "settle", by: { kind: "box", name: box }, reservation, evidence });
  return { params: { job } };
}

function stageScan({ box: { deps }, id, digits, login }: Side): Trial {
  const scan = {
    id: `01900000-0000-7000-8000-0000${digits}`,
    name: login,
    scanner: "any",
    owner: id,
    at: 0,
    bytes: 1,
  };
  Object.assign(deps, { scans: { ...deps.scans, all: () => [scan], assign: async () => scan } });
  return { params: { scan: scan.id } };
}

/** The fake box runs no copier, so this one only takes the list of codes. */
function stageCopier({ box: { deps } }: Side): Trial {
  const running = async () => partial<CopierPoint>({ listCodes: async () => undefined });
  Object.assign(deps.copiers, { running });
  return {};
}

export const stagedTrials: Trials = {
  "DELETE /users/{login}/taught-names/{id}": ({ box, id: user, waiting: id }) => {
    const name = { id, named: "ame", address: "192.0.2.7", at: box.world.now, holds: "always" };
    box.world.apply(new Map([[`/q/taught-names/${user}`, { user, names: [name] }]]));
    return { params: { id } };
  },
  "POST /discovery/printers": ({ box, site }) => {
    const printer = { makeModel: "Laser", color: true, duplex: true };
    Object.assign(box.deps.discovery, { at: async () => [{ uri: "ipp://192.0.2.9/new", printer }] });
    return { body: { address: `${site}.example` }, isOwn: true };
  },
  "POST /terminals/{terminal}/card-readings": ({ box, digits }) => {
    Object.assign(box.deps.terminals, { nextCard: async () => `AB${digits}` });
    return { isSeenByDepartments: true };
  },
  "GET /copiers/{copier}/codes": (side) => ({ ...stageCopier(side), isSeenByDepartments: true }),
  "PUT /scans/{scan}/owner": (side) => ({ ...stageScan(side), body: { login: side.colleague } }),
  "DELETE /scans/{scan}": stageScan,
  "POST /jobs/{job}/stop": async (side) => ({ params: { job: await startPrint(side) } }),
  "POST /jobs/{job}/rest": async (side) => ({ ...(await endPrint(side, "aborted")), body: {} }),
  "PUT /jobs/{job}/approval": (side) => endPrint(side, "completed"),
  "POST /printers/{printer}/rerouting": async (side) => {
    const { box, printer, site, asOwner } = side;
    const to = `${printer}-3`;
    await asOwner(`PUT printers/${to}`, { uri: `folder:/srv/${to}`, site });
    const { printers = [] } = box.deps.accounting.query({ name: "default-queue" }) ?? {};
    await asOwner("PUT queues/main", { mode: "pull", printers: [...printers, to] });
    const job = await startPrint(side);
    box.conditions.set(printer, { name: printer, state: "stopped", reasons: ["media-jam"] });
    box.conditions.set(to, { name: to, state: "idle", reasons: [] });
    return { body: { to, jobs: [job] } };
  },
  "PUT /orders/{order}/state": async ({ order, asPerson }) => {
    await asPerson(`PUT me/orders/${order}`, { price: 1_000 });
    return { body: { state: "printed" } };
  },
  "POST /debts/settlements": async ({ asOwner, login, site, department, box, printer }) => {
    const { id } = await asOwner("POST users", { login: `${login}-debtor`, site, department, limited: true });
    await asOwner(`PATCH users/${login}-debtor`, { overdraft: 10_000 });
    await asOwner(`PUT payers/user/${login}-debtor`, { pays: "credit" });
    await asOwner(`POST jobs/${box.hold("Essay", id).id}/release`, { printer: `${printer}-3` });
    return { body: { people: [{ id, amount: 100 }], how: "written-off", reason } };
  },
  "POST /pay-outs": ({ id }) => ({ body: { people: [{ id, amount: 100 }], reference: reason } }),
  "POST /top-ups/reversals": ({ id, keyOf }) => ({
    body: { key: keyOf("POST /users/{login}/top-ups"), users: [id], reason },
  }),
  "POST /tills/{till}/explanations": ({ box, site }) => ({
    body: { line: box.deps.books.tillDifferences(site as TillName)[0]?.line, reason },
    isOwn: true,
  }),
  "GET /budget-statements/{number}/file": async ({ asOwner, department }) => {
    const { closable } = await asOwner("GET budget-statements");
    if (closable) await asOwner(`PUT closed-months/${closable}`);
    const { statements } = await asOwner("GET budget-statements");
    const { number } = statements.find((each: object) => JSON.stringify(each).includes(department));
    return { params: { number }, query: "as=csv", only: "departments" };
  },
  "POST /report-files": () => ({ body: { report: "users", as: "csv" }, isOwn: true }),
  "GET /report-files/{file}": async ({ answerOf, asAdministrator }) => {
    const isReady = async () => (await asAdministrator("GET report-files")).files[0]?.isReady || undefined;
    await until("the report's file", isReady);
    return { params: { file: answerOf("POST /report-files").id } };
  },
};
