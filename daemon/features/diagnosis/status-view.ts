// The status of the box as the API shows it.

import type { Core } from "#core.ts";
import { isHeld, isReleased } from "#domain/jobs/job.ts";
import { phaseOf } from "#domain/jobs/job-phase.ts";
import { toClockView } from "#features/network/index.ts";
import { printAddress } from "#runtime/network/addresses.ts";
import type { OperatorScope } from "#state/queries/query-table.ts";
import type { StatusView } from "./routes/status.ts";
import type { DiagnosisContext } from "./service.ts";
import type { BoxStatus } from "./status.ts";

/** Status of the box as the API shows it, with the counts of jobs and users. */
export function buildStatusView(core: DiagnosisContext, status: BoxStatus): StatusView {
  const {
    ready: _ready,
    sandbox: _sandbox,
    damagedKeys: _keys,
    unreadable: _unreadable,
    lostDocuments: _lost,
    engines,
    devices,
    printers,
    ...box
  } = core.scope ? limitToScope(core, core.scope, status) : status;
  const shutOut = core.scope ? [] : core.cluster.shutOut().map(({ name, why }) => ({ name, why }));
  return {
    ...box,
    store: { ...box.store, breaches: [...box.store.breaches] },
    ipp: printAddress(box.ipp),
    ...(box.ipps === undefined ? {} : { ipps: printAddress(box.ipps) }),
    now: core.clock.now(),
    currency: core.currency,
    ...(shutOut.length > 0 ? { shutOut: [...shutOut] } : {}),
    zone: core.zone,
    clock: toClockView(status.clock),
    engines: [...engines],
    jobs: countJobs(core),
    users: core.accounting.query({ name: "user-count" }),
    printers: printers.map(({ name, state, reasons }) => ({ name, state, reasons: [...reasons] })),
    devices: devices.map(({ name, kind, state }) => ({ name, kind, state })),
  };
}

/**
 * Leaves out the printers and devices of other sites, and the inconsistencies of the state, which name
 * accounts of all sites.
 */
function limitToScope(
  { accounting, terminals }: DiagnosisContext,
  scope: OperatorScope,
  status: BoxStatus,
): BoxStatus {
  return {
    ...status,
    store: { ...status.store, breaches: [] },
    spool: { ...status.spool, jobs: accounting.query({ name: "jobs" }).length },
    printers: status.printers.filter(({ name }) => scope.includesPrinter(name)),
    devices: accounting.query({ name: "terminals" }).flatMap(({ name }) => terminals.devices(name)),
  };
}

/** Counts the jobs that are held, unclaimed or printing, and the orders that wait for the print room. */
export function countJobs(core: Core): StatusView["jobs"] {
  const waiting = core.accounting
    .query({ name: "orders" })
    .filter(({ state }) => state === "asked" || state === "accepted");
  const counts = { held: 0, unclaimed: 0, printing: 0, orders: waiting.length };
  for (const job of core.accounting.query({ name: "jobs" })) {
    if (isHeld(job)) counts.held++;
    if (phaseOf(job) === "unowned") counts.unclaimed++;
    if (isReleased(job)) counts.printing++;
  }
  return counts;
}
