// Order of test files: heavy ones begin first, so that the processors end together.

/** Seconds that heavy files take beside others. The output of a run has the time of each file. */
const heavyFiles: Readonly<Record<string, number>> = {
  "test/e2e/kiosk.test.ts": 150,
  "test/e2e/print-server.test.ts": 135,
  "test/e2e/printers.test.ts": 110,
  "test/e2e/cluster.test.ts": 80,
  "test/e2e/coin-crash.test.ts": 80,
  "test/e2e/peers.test.ts": 75,
  "test/e2e/survive.test.ts": 65,
  "test/e2e/senders.test.ts": 65,
  "test/e2e/elsewhere.test.ts": 65,
  "test/e2e/admin.test.ts": 65,
  "test/e2e/members.test.ts": 60,
  "test/e2e/department-budget.test.ts": 60,
  "test/e2e/payments.test.ts": 60,
  "test/e2e/portal.test.ts": 60,
  "test/e2e/copier.test.ts": 75,
  "test/e2e/admin-printers.test.ts": 50,
  "test/e2e/same-report.test.ts": 50,
  "test/e2e/demo-school.test.ts": 50,
  "test/e2e/first-run.test.ts": 50,
  "test/e2e/kiosk-outlook.test.ts": 50,
  "test/e2e/admin-boxes.test.ts": 90,
  "test/e2e/every-page.test.ts": 50,
  "test/e2e/portal-session.test.ts": 45,
  "test/e2e/admin-integrations.test.ts": 45,
  "test/e2e/admin-reports.test.ts": 40,
  "test/e2e/kiosk-dearer.test.ts": 40,
  "test/e2e/full-disk.test.ts": 40,
  "test/daemon/printing/documents/inspect/golden.test.ts": 170,
  "test/daemon/printing/printers/discovery/discovery.test.ts": 40,
  "test/cluster/membership.test.ts": 30,
  "test/cluster/etcd-store.test.ts": 25,
  "test/daemon/printing/documents/inspect/inspection.test.ts": 25,
  "test/daemon/printing/documents/convert/office-ink.test.ts": 25,
  "test/daemon/printing/printers/drivers/ippeveprinter.test.ts": 20,
  "test/architecture/imports.test.ts": 20,
  "test/daemon/printing/documents/convert/conversion.test.ts": 20,
  "test/daemon/ipp/suites.test.ts": 20,
};

/** The light files keep their order. */
export const heavyFirst = (files: readonly string[], seconds = heavyFiles): string[] =>
  files.toSorted((one, other) => (seconds[other] ?? 0) - (seconds[one] ?? 0));
