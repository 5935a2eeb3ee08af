// Places in the manual for each page of the console.
import type { Key } from "../../../daemon/words/index.ts";
import type { HelpAddress } from "../../help/chapters.ts";

/** Every page has its place: one that is added does not compile without. */
export const helpOf: Readonly<Record<Extract<Key, `admin.page.${string}`>, HelpAddress>> = {
  "admin.page.home": "console#home",
  "admin.page.printers": "printers",
  "admin.page.queues": "queues",
  "admin.page.print-servers": "print-servers",
  "admin.page.terminals": "terminals",
  "admin.page.copiers": "copiers",
  "admin.page.scans": "scans",
  "admin.page.prices": "prices",
  "admin.page.rights": "rules#rights",
  "admin.page.rules": "rules#rules",
  "admin.page.accounts": "people",
  "admin.page.sources": "directories#sources",
  "admin.page.sign-in": "sign-in",
  "admin.page.groups": "people#units",
  "admin.page.departments": "people#units",
  "admin.page.activities": "people#units",
  "admin.page.sites": "people#units",
  "admin.page.jobs": "jobs#now",
  "admin.page.printing": "jobs#now",
  "admin.page.unclaimed": "jobs#unclaimed",
  "admin.page.ended": "jobs#ended",
  "admin.page.review": "jobs#review",
  "admin.page.orders": "print-room",
  "admin.page.report-departments": "reports",
  "admin.page.report-printers": "reports",
  "admin.page.report-users": "reports",
  "admin.page.report-activities": "reports",
  "admin.page.report-groups": "reports",
  "admin.page.report-formats": "reports",
  "admin.page.report-sources": "reports",
  "admin.page.report-comparison": "reports#kinds",
  "admin.page.report-largest-users": "reports#kinds",
  "admin.page.report-rarely-used": "reports#kinds",
  "admin.page.report-savings": "reports#kinds",
  "admin.page.report-environment": "reports#kinds",
  "admin.page.report-operations": "reports#faults",
  "admin.page.report-alerts": "reports#faults",
  "admin.page.report-transactions": "reports#kinds",
  "admin.page.report-statement": "reports#kinds",
  "admin.page.payments": "online-payments#payments",
  "admin.page.payment-contracts": "online-payments#contract",
  "admin.page.refunds": "money#refunds",
  "admin.page.pay-outs": "money#leavers",
  "admin.page.debts": "money#debts",
  "admin.page.cash-desk": "cash-desk",
  "admin.page.closings": "cash-desk#closings",
  "admin.page.vouchers": "vouchers",
  "admin.page.ledger": "books",
  "admin.page.vat": "books#vat",
  "admin.page.system": "log#state",
  "admin.page.boxes": "boxes",
  "admin.page.certificate": "certificates",
  "admin.page.network": "network#address",
  "admin.page.log": "log#log",
  "admin.page.settings": "settings#change",
  "admin.page.privacy": "personal-data#privacy",
  "admin.page.backup": "backup#backup",
  "admin.page.about": "log#bundle",
  "admin.page.api": "integrations#api",
  "admin.page.api-keys": "integrations#keys",
  "admin.page.webhooks": "integrations#webhooks",
  "admin.page.job-fields": "jobs#fields",
  "admin.page.approvals": "roles#approvals",
  "admin.page.school-year": "directories#school-year",
};

/** Places for pages outside the menu: single records, and those before signing in. */
export const helpBeside = {
  account: "people#record",
  "set-up": "first-run",
  "not-yours": "roles#administrators",
} as const satisfies Record<string, HelpAddress>;

/** Places for the steps of the first run, in their order. */
export const helpOfStep: readonly HelpAddress[] = (
  ["code", "place", "network", "printer", "calibration", "prices", "person", "ready"] as const
).map((heading): HelpAddress => `first-run#${heading}`);
