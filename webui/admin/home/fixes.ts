// Pages of the console where each finding of the box is fixed; repairs on the machine are described by the box itself.
import type { Key } from "../../../daemon/words/index.ts";
import { accountAt, printerAt, sourceAt } from "../parts/addresses.ts";

interface Fix {
  readonly at: string;
  readonly key: Extract<Key, `admin.fix.${string}`>;
}

/** A device is named after its terminal: hall/serial-line. */
const terminal = (device: string): Fix => ({
  at: `/admin/terminals?open=${encodeURIComponent(device.split("/")[0] ?? "")}`,
  key: "admin.fix.terminal",
});
const boxes = (): Fix => ({ at: "/admin/boxes", key: "admin.fix.boxes" });
const copier = (name: string): Fix => ({
  at: `/admin/copiers?open=${encodeURIComponent(name)}`,
  key: "admin.fix.copier",
});
const certificate = (): Fix => ({ at: "/admin/certificate", key: "admin.fix.certificate-page" });

const fixes: Readonly<Record<string, (subject: string) => Fix>> = {
  "no-price": () => ({ at: "/admin/prices?add=1", key: "admin.fix.price" }),
  "price-missing": (printer) => ({ at: printerAt(printer), key: "admin.fix.printer" }),
  "no-printer": () => ({ at: "/admin/printers?add=1", key: "admin.fix.add-printer" }),
  "no-queue": () => ({ at: "/admin/queues?add=1", key: "admin.fix.add-queue" }),
  "no-default-queue": () => ({ at: "/admin/queues", key: "admin.fix.default-queue" }),
  "queue-without-printer": (queue) => ({
    at: `/admin/queues?open=${encodeURIComponent(queue)}`,
    key: "admin.fix.queue",
  }),
  overrun: () => ({ at: "/admin/queues", key: "admin.fix.overrun" }),
  "overrun-unowned": () => ({ at: "/admin/queues", key: "admin.fix.overrun" }),
  "printer-without-queue": () => ({ at: "/admin/queues", key: "admin.fix.choose-queue" }),
  "printer-certificate": (printer) => ({ at: printerAt(printer), key: "admin.fix.certificate" }),
  "printer-never-asked": (printer) => ({ at: printerAt(printer), key: "admin.fix.ask" }),
  "printer-copies-unproven": (printer) => ({ at: printerAt(printer), key: "admin.fix.calibrate" }),
  "printer-uncalibrated": (printer) => ({ at: printerAt(printer), key: "admin.fix.calibrate" }),
  "printer-snmp": (printer) => ({ at: printerAt(printer), key: "admin.fix.see-printer" }),
  "time-unset": () => ({ at: "/admin/network", key: "admin.fix.clock" }),
  "time-stepped": () => ({ at: "/admin/network", key: "admin.fix.clock" }),
  "time-back": () => ({ at: "/admin/network", key: "admin.fix.clock" }),
  unexplained: (printer) => ({ at: printerAt(printer), key: "admin.fix.see-printer" }),
  reviews: () => ({ at: "/admin/jobs/review", key: "admin.fix.review" }),
  "printer-unreachable": (printer) => ({ at: printerAt(printer), key: "admin.fix.see-printer" }),
  "printer-stopped": (printer) => ({ at: printerAt(printer), key: "admin.fix.see-printer" }),
  "printer-supply": (printer) => ({ at: printerAt(printer), key: "admin.fix.see-printer" }),
  "codes-short": (login) => ({ at: accountAt(login), key: "admin.fix.code" }),
  "source-awaits": (source) => ({ at: sourceAt(source), key: "admin.fix.source" }),
  "source-problem": (source) => ({ at: sourceAt(source), key: "admin.fix.source" }),
  "card-claimed": (login) => ({ at: accountAt(login), key: "admin.fix.card" }),
  "mail-failed": () => ({ at: "/admin/settings?q=mail.", key: "admin.fix.mail" }),
  "mail-server": () => ({ at: "/admin/settings?q=mail.", key: "admin.fix.mail" }),
  "approvals-wait": () => ({ at: "/admin/approvals", key: "admin.fix.approvals" }),
  debts: () => ({ at: "/admin/refunds/debts", key: "admin.fix.debts" }),
  "coins-unclaimed": () => ({ at: "/admin/cash-desk", key: "admin.fix.coins" }),
  "payments-unbooked": () => ({ at: "/admin/payments", key: "admin.fix.payments" }),
  "payments-waiting": () => ({ at: "/admin/payments", key: "admin.fix.payments" }),
  "payments-inbox-full": () => ({ at: "/admin/payments", key: "admin.fix.payments" }),
  "copier-alarm": copier,
  "copier-elsewhere": copier,
  "copier-profile": copier,
  "device-absent": terminal,
  "device-failed": terminal,
  "device-ambiguous": terminal,
  "device-profile": terminal,
  "device-cards-empty": terminal,
  "device-card-lost": terminal,
  "device-not-allowed": terminal,
  "device-library": terminal,
  "device-package": terminal,
  "device-pcscd-stopped": terminal,
  "device-pcscd-refuses": terminal,
  "device-reader-seized": terminal,
  "device-reader-unserved": terminal,
  "device-reader-busy": terminal,
  "device-reader-contacts-only": terminal,
  "device-reader-silent": terminal,
  "device-reader-mode": terminal,
  "device-reader-no-cards": terminal,
  "box-copy": boxes,
  "box-damaged": boxes,
  "books-unsound": () => ({ at: "/admin/ledger", key: "admin.fix.books" }),
  "books-vat": () => ({ at: "/admin/ledger", key: "admin.fix.mistakes" }),
  "archive-receipts": () => ({ at: "/admin/ledger", key: "admin.fix.mistakes" }),
  "archive-lines": () => ({ at: "/admin/ledger", key: "admin.fix.mistakes" }),
  "books-behind": () => ({ at: "/admin/system", key: "admin.fix.system" }),
  "books-stopped": () => ({ at: "/admin/system", key: "admin.fix.system" }),
  "state-contradicts": () => ({ at: "/admin/system", key: "admin.fix.system" }),
  "disk-readable": () => ({ at: "/admin/system", key: "admin.fix.system" }),
  "recovery-key": () => ({ at: "/admin/system", key: "admin.fix.system" }),
  "settings-wait": () => ({ at: "/admin/settings", key: "admin.fix.settings" }),
  "settings-undone": () => ({ at: "/admin/settings", key: "admin.fix.settings" }),
  "restore-failed": () => ({ at: "/admin/backup", key: "admin.fix.restore" }),
  "backup-failed": () => ({ at: "/admin/backup", key: "admin.fix.restore" }),
  "backup-overdue": () => ({ at: "/admin/backup", key: "admin.fix.restore" }),
  "backup-paused": () => ({ at: "/admin/backup", key: "admin.fix.restore" }),
  "keys-damaged": () => ({ at: "/admin/backup", key: "admin.fix.restore" }),
  "documents-unreadable": () => ({ at: "/admin/jobs?sort=since", key: "admin.fix.review" }),
  "spool-full": () => ({ at: "/admin/jobs?sort=since", key: "admin.fix.spool" }),
  "no-tls": () => ({ at: "/admin/settings?q=listen", key: "admin.fix.tls" }),
  "certificate-ends": certificate,
  "certificate-ended": certificate,
  "certificate-order": certificate,
  "certificate-names": certificate,
  "certificate-open": certificate,
  "certificate-lost": certificate,
};

export const fixOf = (code: string, subject = ""): Fix | undefined =>
  (fixes[code] ?? (/^device-(cctalk|hopper|mdb)-/.test(code) ? terminal : undefined))?.(subject);
