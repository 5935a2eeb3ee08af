// Orders test files so that the slow ones start first and all processes finish at about the same time.

/** Duration in seconds of the slow files in a concurrent run, taken from a run's output. */
const heavyFiles: Readonly<Record<string, number>> = {
  "test/e2e/print-servers/print-server.test.ts": 145,
  "test/e2e/money/coin-crash.test.ts": 105,
  "test/e2e/boxes/released-cluster.test.ts": 100,
  "test/e2e/console/admin.test.ts": 90,
  "test/e2e/copiers/copier.test.ts": 80,
  "test/e2e/copiers/copier-panel.test.ts": 60,
  "test/e2e/terminals/kiosk.test.ts": 75,
  "test/e2e/portal/portal.test.ts": 75,
  "test/e2e/product/every-page.test.ts": 120,
  "test/e2e/boxes/cluster.test.ts": 70,
  "test/e2e/recovery/crash.test.ts": 70,
  "test/e2e/money/payments.test.ts": 65,
  "test/e2e/product/demo-school.test.ts": 180,
  "test/e2e/printing/printers.test.ts": 60,
  "test/e2e/console/same-report.test.ts": 55,
  "test/e2e/boxes/members.test.ts": 50,
  "test/e2e/print-servers/print-server-classes.test.ts": 50,
  "test/e2e/boxes/elsewhere.test.ts": 50,
  "test/e2e/copiers/scans.test.ts": 45,
  "test/e2e/boxes/peers.test.ts": 45,
  "test/e2e/portal/portal-session.test.ts": 40,
  "test/e2e/people/sign-in-services.test.ts": 40,
  "test/e2e/recovery/survive.test.ts": 40,
  "test/e2e/product/npm-package.test.ts": 40,
  "test/e2e/product/generated-client.test.ts": 35,
  "test/e2e/recovery/stop.test.ts": 35,
  "test/e2e/printing/senders.test.ts": 35,
  "test/e2e/printing/print-options.test.ts": 30,
  "test/e2e/printing/originals.test.ts": 45,
  "test/e2e/visitors/visits.test.ts": 30,
  "test/e2e/recovery/years-alone.test.ts": 20,
  "test/e2e/boxes/timeline-elsewhere.test.ts": 20,
  "test/sim/money/planted.test.ts": 150,
  "test/daemon/http/lesser-roles.property.test.ts": 90,
  "test/daemon/features/lists/every-list.test.ts": 35,
  "test/daemon/printing/documents/inspect/golden.test.ts": 50,
  "test/daemon/printing/printers/discovery/discovery.test.ts": 40,
  "test/cluster/etcd/etcd-store.test.ts": 30,
  "test/daemon/printing/printers/drivers/ippeveprinter.test.ts": 25,
  "test/cluster/members/membership.test.ts": 20,
  "test/daemon/ipp/suites.test.ts": 20,
  // Last, when the machine is emptying: beside five other processes, its boxes starve on a slow one.
  "test/e2e/boxes/soak.test.ts": -1,
};

/** Sorts the slow files to the front; the others keep their order. */
export const heavyFirst = (files: readonly string[], seconds = heavyFiles): string[] =>
  files.toSorted((one, other) => (seconds[other] ?? 0) - (seconds[one] ?? 0));
