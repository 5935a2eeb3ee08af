// Finds the keys of the texts that the public reads: at a terminal, on the visitor's pages and in the portal.
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { findCatalogueKeys, readAppSources } from "#webui/catalogue-parts.ts";
import { en } from "#words/en.ts";

const root = join(import.meta.dirname, "../../..");

/** The files of the daemon that write to the public. What the portal and the kiosk import is found by itself. */
const daemonSources = [
  "daemon/terminals/**/*.ts",
  "daemon/features/terminals/panel/*.ts",
  "daemon/ipp/server/**/*.ts",
  "daemon/http/{error-responses,schemas/format-advice}.ts",
  "daemon/features/credit/{credit-breakdown-view,statement-view}.ts",
  "daemon/features/jobs/{color-elsewhere,job-printers,mail-answer,mail-print}.ts",
  "daemon/features/notifications/{mail-queue-sender,user-messages}.ts",
  "daemon/features/payments/checkout.ts",
  "daemon/features/people/{registration,visits,slips/slips-pdf,slips/namesakes}.ts",
  "daemon/features/print-room/views.ts",
  "daemon/features/privacy/personal-data-export.ts",
  "daemon/features/scans/{incomplete-scans,destinations/scan-deliveries}.ts",
  "daemon/features/sign-in/sign-in-service-pages.ts",
  "daemon/features/tills/*receipt*.ts",
  "daemon/features/vouchers/vouchers-pdf.ts",
  "daemon/words/{messages,stored-reason,problems/advice}.ts",
  "daemon/words/printing/{option-labels,order-ticket,papers,photocopy-sentences}.ts",
];

/** Public texts whose keys those files do not spell out: those of a two-line display, and some of mails. */
const alsoPublic =
  /^pad\.|^old-browser\.|^job\.away\.|^because\.import|^mail\.(message|card-added|password-set|budget-low|approval|order|slip|visit)\./;

/** Those files build some keys from a prefix, under which there are also texts that only operators read. */
const forOperators = [
  /^staff\.|^gift\.reason$/,
  /^(connection|step|trial|rule\.do)\.(?!black$)/,
  /^reason\.(calibration-|snmp-|test-page-|printer-needs-driver)/,
  /^approval\.(?!approve$)/,
  /^calibration\./,
  /^printer\.(?!(idle|processing|stopped|unreachable|unknown)$)/,
  /^right\.(?!(print|print-color|copy|copy-color|scan-\w+|i?fax)$)/,
  /^thing\.(?!(activity|visit|account|card|code|document|job|printer|budget|queue|receipt|user|payment|order|scan)$)/,
  /^field\.(?!(resume-\w+|options|paperType|until|to|purse|address|amount|card|code|file|job|login|name|number|pages|password|pin|printer|reason|size|recipients|value)$)/,
  /^audit\.(field|label)\./,
  /^import\.field\.(?!(name|login|email|department|groups|activities|site|comment)$)/,
  /^(recovery\.mail|mail\.incident|orders\.lost)\./,
  /^timeline\.state\.all$/,
  /^admin\.price\.default$/,
  /^detail\.(?!(self|delegation-end|past|finishes-conflict|uncollated-bound|only-offered|yourself|login|name|too-(short|long|small|big|few|many)|positive|most-money|card|digits|missing|whole-number|options|characters|email|other|page-list)$|scan-|folder-|cloud-|recipient-|mail-(off|missing|large|failed)|fax-|right-)/,
  /^refused\.(update|network|time|till|receipt|backup|restore|month|cluster|join|journal|etcd|recovery|setup|settings?|logo|nesting|panel|run|public|group|slips|test-page|approval)-/,
  /^refused\.(box-(?!cut-off|silent|takes)|copier-(code|counter|profile|trial|not)|account-authorization-failed\.(oneself|rule|waiting|voucher|above|groups|unlimited|purses|scans))/,
  /^refused\.(coin-line-|coin-trial-|coins-not-ready|device-kind-|port-|terminal-elsewhere)/,
  /^refused\.(currency-fixed|voucher-owed|budget-in-use|charge-not-movable|accounts-not-set|not-a-fec|not-in-suspense|payment-(not-held|findings|test)|jobs-wait-here|shuts-you-out|still-in-use|too-large-to-store|right-is-never|already-claimed|slip-needs-mail|printer-not-calibrated|upgrade-under-way\.full)/,
  /^refused\.(cannot-join|card-taken\.(patron|holder)|no-such-thing\.holder|disk-not-offered|not-an-appliance|source-unread|takeover-)/,
];

export function listPublicKeys(): string[] {
  const sources = [
    ...readAppSources("portal"),
    ...readAppSources("kiosk"),
    ...globSync(daemonSources, { cwd: root }).map((file) => readFileSync(join(root, file), "utf8")),
  ];
  const named = new Set(sources.flatMap(findCatalogueKeys));
  return Object.keys(en)
    .filter((key) => named.has(key.replace(/@\w+$/, "")) || alsoPublic.test(key))
    .filter((key) => !forOperators.some((pattern) => pattern.test(key)));
}
