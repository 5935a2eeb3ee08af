// Maps each refusal code to its IPP status, HTTP status and user-facing messages. No other place maps these
// codes.
import type { RefusalCode } from "../domain/refusal.ts";
import { entry, ippStatuses, type RefusalEntry } from "./refusal-entry.ts";

const notPrintedHere = [
  "client-error-document-format-not-supported",
  415,
  { reason: "unsupported-document-format" },
] as const;

export const refusals: Readonly<Record<RefusalCode, RefusalEntry>> = {
  "account-authorization-failed": entry(
    "account-authorization-failed",
    "client-error-account-authorization-failed",
    403,
    {
      reason: "account-authorization-failed",
      more: {
        above: ["above"],
        groups: ["groups"],
        purses: ["purses"],
        scans: ["scans"],
        unlimited: ["unlimited"],
        untrusted: ["untrusted"],
      },
    },
  ),
  "account-closed": entry("account-closed", "client-error-account-closed", 403, {
    reason: "account-closed",
    more: { balance: ["balance"] },
  }),
  "account-info-needed": entry("account-info-needed", "client-error-account-info-needed", 403, {
    reason: "account-info-needed",
  }),
  "account-limit-reached": entry("account-limit-reached", "client-error-account-limit-reached", 402, {
    reason: "account-limit-reached",
    more: {
      payer: ["payer", "missing"],
      here: ["here"],
      lent: ["lent", "spendable"],
      spendable: ["missing", "spendable"],
      missing: ["missing"],
    },
  }),
  "already-exists": entry("already-exists", "client-error-not-possible", 409, {
    more: { named: ["kind", "name"] },
  }),
  "backup-under-way": entry("backup-under-way", "client-error-not-possible", 409),
  "backup-unusable": entry("backup-unusable", "client-error-bad-request", 422, {
    more: { detail: ["detail"] },
  }),
  "bad-input": entry("bad-input", "client-error-bad-request", 400, {
    more: { detail: ["field", "detail"], field: ["field"] },
  }),
  "approval-needed": entry("approval-needed", "client-error-not-possible", 409),
  "approval-then-repeat": entry("approval-then-repeat", "client-error-not-possible", 409),
  "approval-separate": entry("approval-separate", "client-error-not-possible", 409),
  "approval-own": entry("approval-own", "client-error-not-authorized", 403, { more: { related: ["name"] } }),
  "already-claimed": entry("already-claimed", "client-error-not-possible", 410),
  // A temporary error: the request itself is fine and can be retried.
  "box-cut-off": entry("box-cut-off", "server-error-service-unavailable", 503),
  "box-shut-out": entry("box-shut-out", "server-error-service-unavailable", 503),
  "payment-not-held": entry("payment-not-held", "client-error-not-possible", 409),
  "box-quarantined": entry("box-quarantined", "server-error-service-unavailable", 503),
  "box-needed": entry("box-needed", "client-error-not-possible", 409, { more: { named: ["name"] } }),
  "box-not-awaited": entry("box-not-awaited", "client-error-not-possible", 409),
  "box-not-new": entry("box-not-new", "client-error-not-possible", 409),
  "box-expected": entry("box-expected", "client-error-not-possible", 409, {
    more: { named: ["name", "day"] },
  }),
  "box-outdated": entry("box-outdated", "server-error-service-unavailable", 503),
  "box-observes": entry("box-observes", "client-error-not-authorized", 403),
  "box-silent": entry("box-silent", "server-error-temporary-error", 503, { more: { named: ["name"] } }),
  "box-takes-no-more": entry("box-takes-no-more", "client-error-not-possible", 409, {
    more: { left: ["most", "left"] },
  }),
  "browser-needed": entry("browser-needed", "client-error-not-authorized", 403),
  "jobs-wait-here": entry("jobs-wait-here", "client-error-not-possible", 409, { more: { counted: ["n"] } }),
  "cloud-access-ended": entry("cloud-access-ended", "client-error-not-possible", 409),
  "cloud-address": entry("cloud-address", "client-error-not-possible", 409),
  "cloud-file-missing": entry("cloud-file-missing", "client-error-not-found", 404),
  "cloud-folder-too-large": entry("cloud-folder-too-large", "client-error-not-possible", 409, {
    more: { counted: ["n"] },
  }),
  "cloud-not-told": entry("cloud-not-told", "server-error-temporary-error", 502),
  "cloud-silent": entry("cloud-silent", "server-error-temporary-error", 502),
  "cluster-already": entry("cluster-already", "client-error-not-possible", 409),
  "cluster-answers": entry("cluster-answers", "client-error-not-possible", 409),
  "cluster-none": entry("cluster-none", "client-error-not-possible", 409),
  "cluster-silent": entry("cluster-silent", "server-error-temporary-error", 503),
  "etcd-missing": entry("etcd-missing", "client-error-not-possible", 409),
  "join-token-unreadable": entry("join-token-unreadable", "client-error-bad-request", 400),
  "box-removed": entry("box-removed", "client-error-not-authorized", 403),
  "coin-refused": entry("coin-refused", "client-error-not-possible", 409),
  "card-needs-secret": entry("card-needs-secret", "client-error-not-authenticated", 401),
  "slip-ended": entry("slip-ended", "client-error-not-authenticated", 401),
  "first-password": entry("first-password", "client-error-not-authenticated", 403),
  "password-of-slip": entry("password-of-slip", "client-error-bad-request", 400),
  "slips-not-made": entry("slips-not-made", "client-error-not-possible", 409),
  "slip-needs-mail": entry("slip-needs-mail", "client-error-not-possible", 409),
  "password-common": entry("password-common", "client-error-bad-request", 400),
  "card-awaited": entry("card-awaited", "client-error-not-possible", 409),
  "card-ended": entry("card-ended", "client-error-not-authorized", 403, { more: { until: ["until"] } }),
  "card-not-paid": entry("card-not-paid", "client-error-not-possible", 409),
  "card-not-given": entry("card-not-given", "client-error-not-possible", 409),
  "card-no-number": entry("card-no-number", "client-error-not-possible", 409),
  "card-random-number": entry("card-random-number", "client-error-not-possible", 409),
  "card-unread": entry("card-unread", "client-error-not-possible", 409),
  "card-unknown": entry("card-unknown", "client-error-not-authenticated", 401),
  "backup-not-made": entry("backup-not-made", "server-error-temporary-error", 502, {
    more: { detail: ["detail"] },
  }),
  "scan-not-delivered": entry("scan-not-delivered", "server-error-temporary-error", 502, {
    more: { detail: ["detail"] },
  }),
  "scan-not-made": entry("scan-not-made", "server-error-device-error", 502, { more: { detail: ["detail"] } }),
  "card-taken": entry("card-taken", "client-error-not-possible", 409),
  "changed-meanwhile": entry("changed-meanwhile", "client-error-not-possible", 412, {
    more: { named: ["kind", "name"] },
  }),
  "code-refused": entry("code-refused", "client-error-not-possible", 409, { more: { digits: ["digits"] } }),
  "code-wrong": entry("code-wrong", "client-error-not-authenticated", 401),
  "command-conflict": entry("command-conflict", "client-error-not-possible", 422),
  "currency-fixed": entry("currency-fixed", "client-error-not-possible", 409),
  "directory-away": entry("directory-away", "server-error-temporary-error", 503),
  "directory-locked": entry("directory-locked", "client-error-not-authorized", 403),
  "directory-must-change": entry("directory-must-change", "client-error-not-authorized", 403),
  "directory-restricted": entry("directory-restricted", "client-error-not-authorized", 403),
  "document-damaged": entry("document-damaged", "client-error-document-format-error", 422, {
    reason: "document-format-error",
  }),
  "document-empty": entry("document-empty", "client-error-document-unprintable-error", 422, {
    reason: "document-unprintable-error",
  }),
  "document-font-missing": entry("document-font-missing", "client-error-document-unprintable-error", 422, {
    reason: "document-unprintable-error",
  }),
  "document-for-browser": entry("document-for-browser", ...notPrintedHere),
  "document-for-mail": entry("document-for-mail", ...notPrintedHere),
  "document-for-program": entry("document-for-program", ...notPrintedHere),
  "document-format-not-supported": entry(
    "document-format-not-supported",
    "client-error-document-format-not-supported",
    415,
    {
      reason: "unsupported-document-format",
      more: { other: ["other"] },
    },
  ),
  "document-locked": entry("document-locked", "client-error-document-password-error", 422, {
    reason: "document-password-error",
  }),
  "document-password-error": entry("document-password-error", "client-error-document-password-error", 422, {
    reason: "document-password-error",
  }),
  "document-too-large": entry("document-too-large", "client-error-request-entity-too-large", 413),
  "document-unreadable": entry("document-unreadable", "client-error-document-unprintable-error", 422, {
    reason: "document-unprintable-error",
  }),
  // The document is on a box that is not responding, so the client may retry.
  "job-not-here": entry("job-not-here", "client-error-document-access-error", 503, {
    reason: "resources-are-not-ready",
  }),
  "job-password-wait": entry("job-password-wait", "client-error-not-possible", 409, {
    reason: "job-password-wait",
    more: { operator: ["number"] },
  }),
  "job-not-possible": entry("job-not-possible", "client-error-not-possible", 409, {
    more: { nothing: ["reservation"], shared: ["number"], uncharged: ["uncharged"], printing: ["printing"] },
  }),
  "rest-begins-again": entry("rest-begins-again", "client-error-not-possible", 409),
  "printer-not-available": entry("printer-not-available", "client-error-not-possible", 409),
  "printer-not-stopped": entry("printer-not-stopped", "client-error-not-possible", 409),
  "rest-not-found": entry("rest-not-found", "client-error-not-possible", 409),
  "rest-not-ready": entry("rest-not-ready", "client-error-not-possible", 409),
  "rest-page-needed": entry("rest-page-needed", "client-error-not-possible", 409),
  "job-not-printing": entry("job-not-printing", "client-error-not-possible", 409),
  "job-prints-elsewhere": entry("job-prints-elsewhere", "server-error-temporary-error", 503, {
    more: { named: ["box", "printer"] },
  }),
  "job-not-found": entry("job-not-found", "client-error-not-found", 404),
  "join-token-expired": entry("join-token-expired", "client-error-not-authorized", 403),
  "join-token-unknown": entry("join-token-unknown", "client-error-not-authorized", 403),
  "journal-forked": entry("journal-forked", "client-error-not-possible", 409),
  locked: entry("locked", "client-error-not-authorized", 429, { more: { until: ["until"] } }),
  "mail-failed": entry("mail-failed", "client-error-not-possible", 502, {
    more: { remedy: ["detail", "remedy"], told: ["detail", "told"], detail: ["detail"] },
  }),
  "group-inherited": entry("group-inherited", "client-error-not-possible", 409, {
    more: { named: ["name"] },
  }),
  "nesting-impossible": entry("nesting-impossible", "client-error-not-possible", 409, {
    more: { circle: ["circle"], closed: ["closed"], deep: ["n"] },
  }),
  "network-fixed": entry("network-fixed", "client-error-not-possible", 409),
  "network-not-pending": entry("network-not-pending", "client-error-not-possible", 410),
  "no-such-thing": entry("no-such-thing", "client-error-not-found", 404, {
    more: { simulated: ["kind", "name", "settings"], named: ["kind", "name"], kind: ["kind"] },
  }),
  "update-by-system": entry("update-by-system", "client-error-not-possible", 409),
  "update-under-way": entry("update-under-way", "client-error-not-possible", 409),
  "update-unusable": entry("update-unusable", "client-error-bad-request", 422, {
    more: { detail: ["detail"] },
  }),
  "password-wrong": entry("password-wrong", "client-error-document-password-error", 422),
  "pin-wrong": entry("pin-wrong", "client-error-not-authorized", 422),
  "price-changed": entry("price-changed", "client-error-not-possible", 409, {
    more: { purse: ["purse"], "cut-off": ["cutOff", "total"], effect: ["effect", "total"], total: ["total"] },
  }),
  "copier-closed": entry("copier-closed", "client-error-not-possible", 409),
  "copier-elsewhere": entry("copier-elsewhere", "client-error-not-possible", 409, {
    more: { named: ["name", "box"] },
  }),
  "copier-silent": entry("copier-silent", "server-error-temporary-error", 503, { more: { named: ["name"] } }),
  "copier-codes-lower": entry("copier-codes-lower", "client-error-not-possible", 409),
  "copier-codes-other": entry("copier-codes-other", "client-error-not-possible", 409),
  "copier-codes-unknown": entry("copier-codes-unknown", "client-error-not-possible", 409, {
    more: { named: ["codes"] },
  }),
  "copier-counter-unknown": entry("copier-counter-unknown", "client-error-not-possible", 409),
  "copier-profile-unknown": entry("copier-profile-unknown", "client-error-bad-request", 400, {
    more: { named: ["profiles"] },
  }),
  "copier-trial-first": entry("copier-trial-first", "client-error-not-possible", 409),
  "panel-off": entry("panel-off", "client-error-not-possible", 409),
  "panel-needs-counters": entry("panel-needs-counters", "client-error-not-possible", 409),
  "panel-no-sign-in": entry("panel-no-sign-in", "client-error-not-possible", 409),
  "panel-trial-first": entry("panel-trial-first", "client-error-not-possible", 409),
  "copier-not-counted": entry("copier-not-counted", "client-error-not-possible", 409, {
    more: { named: ["name"] },
  }),
  "orders-off": entry("orders-off", "client-error-not-possible", 409),
  "order-state": entry("order-state", "client-error-not-possible", 409),
  "payment-least": entry("payment-least", "client-error-not-possible", 409, { more: { total: ["total"] } }),
  "payment-off": entry("payment-off", "client-error-not-possible", 409),
  "payment-refused": entry("payment-refused", "client-error-not-possible", 502, {
    more: { told: ["name", "told"], named: ["name"] },
  }),
  "payment-silent": entry("payment-silent", "server-error-temporary-error", 503, {
    more: { named: ["name"] },
  }),
  "payment-credited": entry("payment-credited", "client-error-not-possible", 409),
  "payment-findings-full": entry("payment-findings-full", "client-error-not-possible", 409),
  "payments-open": entry("payments-open", "client-error-not-possible", 409),
  "transfers-off": entry("transfers-off", "client-error-not-possible", 409),
  "proof-needed": entry("proof-needed", "client-error-not-authorized", 403, { more: { most: ["most"] } }),
  "provider-off": entry("provider-off", "client-error-not-found", 404),
  "provider-refused": entry("provider-refused", "client-error-not-authenticated", 401, {
    more: { named: ["name"] },
  }),
  "provider-silent": entry("provider-silent", "server-error-temporary-error", 503, {
    more: { named: ["name"] },
  }),
  "provider-other-account": entry("provider-other-account", "client-error-not-authorized", 403),
  "provider-outsider": entry("provider-outsider", "client-error-not-authorized", 403),
  "provider-still-signed-in": entry("provider-still-signed-in", "client-error-not-authorized", 403),
  "provider-untrusted": entry("provider-untrusted", "client-error-not-authorized", 403),
  "provider-unknown-person": entry("provider-unknown-person", "client-error-not-authorized", 403, {
    more: { named: ["login"] },
  }),
  "public-name-needed": entry("public-name-needed", "client-error-not-possible", 409),
  "printer-busy": entry("printer-busy", "server-error-busy", 503, { reason: "resources-are-not-ready" }),
  "printer-not-calibrated": entry("printer-not-calibrated", "client-error-not-possible", 409, {
    more: { reason: ["name", "reason"] },
  }),
  "printer-not-compatible": entry("printer-not-compatible", "client-error-not-possible", 409, {
    reason: "resources-are-not-supported",
    more: {
      "again-copy": ["page", "copy"],
      "again-other": ["page", "other"],
      again: ["page"],
      "option-other": ["option", "other"],
      option: ["option"],
      other: ["other"],
      "no-queue": ["noQueue"],
    },
  }),
  "printer-unreachable": entry("printer-unreachable", "server-error-device-error", 503, {
    reason: "printer-stopped",
  }),
  "queue-closed": entry("queue-closed", "server-error-not-accepting-jobs", 503, {
    more: { named: ["name"] },
  }),
  "queue-paused": entry("queue-paused", "server-error-busy", 503, {
    reason: "printer-stopped",
    more: { named: ["name"] },
  }),
  "pool-stopped": entry("pool-stopped", "server-error-busy", 503, {
    reason: "printer-stopped",
    more: { named: ["name"] },
  }),
  "registration-closed": entry("registration-closed", "client-error-not-authorized", 403),
  "registration-code": entry("registration-code", "client-error-not-authenticated", 422),
  "registration-domain": entry("registration-domain", "client-error-not-authorized", 403, {
    more: { named: ["domains"] },
  }),
  "registration-over": entry("registration-over", "client-error-not-possible", 410),
  "charge-not-movable": entry("charge-not-movable", "client-error-not-possible", 409, {
    more: { same: ["same"], establishment: ["establishment"], gone: ["gone"] },
  }),
  "month-not-closable": entry("month-not-closable", "client-error-not-possible", 409, {
    more: { next: ["next"], running: ["running"], old: ["old"] },
  }),
  "month-not-closed": entry("month-not-closed", "client-error-not-found", 404, {
    more: { month: ["month"] },
  }),
  "refunded-before": entry("refunded-before", "client-error-not-possible", 409),
  "restore-under-way": entry("restore-under-way", "client-error-not-possible", 409),
  "settings-changed": entry("settings-changed", "client-error-not-possible", 409, {
    more: { by: ["setting", "by"], setting: ["setting"] },
  }),
  "setup-code-wrong": entry("setup-code-wrong", "client-error-not-authenticated", 401),
  "passkey-refused": entry("passkey-refused", "client-error-not-authenticated", 401),
  "passkey-unknown": entry("passkey-unknown", "client-error-not-found", 404),
  "passkeys-unavailable": entry("passkeys-unavailable", "client-error-not-possible", 409),
  "too-many-passkeys": entry("too-many-passkeys", "client-error-not-possible", 409),
  "second-factor-needed": entry("second-factor-needed", "client-error-not-authenticated", 401),
  "sign-in-over": entry("sign-in-over", "client-error-not-possible", 410),
  "sign-in-failed": entry("sign-in-failed", "client-error-not-authenticated", 401),
  "not-at-printer": entry("not-at-printer", "client-error-not-authorized", 403, {
    more: { named: ["name"] },
  }),
  // A full spool is temporary, so clients may retry.
  "spool-full": entry("spool-full", "server-error-temporary-error", 507),
  // A user's own spool quota is not temporary, so clients should report it instead of retrying forever.
  "spool-quota-reached": entry("spool-quota-reached", "server-error-too-many-jobs", 507),
  "credit-left": entry("credit-left", "client-error-not-possible", 409, {
    more: {
      debt: ["name", "debt"],
      payment: ["name", "total"],
      reserved: ["reserved"],
      lent: ["lent"],
      balance: ["balance"],
    },
  }),
  "field-synced": entry("field-synced", "client-error-not-possible", 409, { more: { named: ["name"] } }),
  "budget-in-use": entry("budget-in-use", "client-error-not-possible", 409, {
    more: {
      reserved: ["name", "reserved"],
      balance: ["name", "balance"],
      debt: ["name", "debt"],
      group: ["name", "group"],
    },
  }),
  "budget-reached": entry("budget-reached", "client-error-account-limit-reached", 402, {
    reason: "account-limit-reached",
    more: {
      payer: ["payer", "missing"],
      "here-credit": ["name", "here", "allowsCredit"],
      here: ["name", "here"],
      "lent-credit": ["name", "left", "lent", "allowsCredit"],
      lent: ["name", "left", "lent"],
      "manager-credit": ["name", "left", "manager", "allowsCredit"],
      manager: ["name", "left", "manager"],
      credit: ["name", "left", "allowsCredit"],
      left: ["name", "left"],
    },
  }),
  "purse-not-allowed": entry("purse-not-allowed", "client-error-account-authorization-failed", 403, {
    reason: "account-authorization-failed",
    more: { budget: ["name"], credit: ["credit"] },
  }),
  "quota-reached": entry("quota-reached", "client-error-account-limit-reached", 402, {
    reason: "account-limit-reached",
    more: {
      "cut-off": ["cutOff"],
      "manager-pages": ["name", "pages", "manager"],
      "manager-color": ["name", "color", "manager"],
      "manager-money": ["name", "left", "manager"],
      "unit-pages": ["name", "pages"],
      "unit-color": ["name", "color"],
      "unit-money": ["name", "left"],
      pages: ["pages"],
      color: ["color"],
      money: ["left"],
    },
  }),
  "job-field-needed": entry("job-field-needed", "client-error-account-info-needed", 409, {
    reason: "account-info-needed",
    more: { named: ["name"] },
  }),
  "activity-needed": entry("activity-needed", "client-error-account-info-needed", 409, {
    reason: "account-info-needed",
  }),
  "pin-needed": entry("pin-needed", "client-error-not-authorized", 403, { more: { named: ["name"] } }),
  "watermark-format": entry("watermark-format", "client-error-not-possible", 409),
  "watermark-options": entry("watermark-options", "client-error-not-possible", 409),
  "watermark-raw-queue": entry("watermark-raw-queue", "client-error-not-possible", 409),
  "watermark-unavailable": entry("watermark-unavailable", "client-error-not-possible", 409),
  "document-unchangeable": entry("document-unchangeable", "client-error-not-possible", 409),
  "locked-print-lost": entry("locked-print-lost", "client-error-not-possible", 409),
  "printer-not-cleared": entry("printer-not-cleared", "client-error-not-authorized", 403, {
    more: { named: ["name"] },
  }),
  "copier-code-missing": entry("copier-code-missing", "client-error-not-authorized", 403, {
    more: { named: ["name"] },
  }),
  "printer-closed": entry("printer-closed", "client-error-not-possible", 409, {
    more: { opens: ["name", "opens"] },
  }),
  "right-missing": entry("right-missing", "client-error-account-authorization-failed", 403, {
    reason: "account-authorization-failed",
    more: { named: ["function", "name"], function: ["function"] },
  }),
  "right-is-never": entry("right-is-never", "client-error-not-possible", 409, {
    more: { named: ["group", "function"] },
  }),
  "rule-refuses": entry("rule-refuses", "client-error-not-possible", 403, { more: { message: ["message"] } }),
  "rule-asks": entry("rule-asks", "client-error-not-possible", 409, { more: { message: ["message"] } }),
  "rule-approval-needed": entry("rule-approval-needed", "client-error-not-possible", 409, {
    more: { named: ["manager"] },
  }),
  "rule-approval-awaited": entry("rule-approval-awaited", "client-error-not-possible", 409, {
    more: { "cut-off": ["manager", "cutOff"], named: ["manager"] },
  }),
  "rule-approval-declined": entry("rule-approval-declined", "client-error-not-possible", 409, {
    more: { named: ["manager"] },
  }),
  "rule-approval-over": entry("rule-approval-over", "client-error-not-possible", 409),
  "rule-approver-missing": entry("rule-approver-missing", "client-error-not-possible", 409),
  "rule-redirects": entry("rule-redirects", "client-error-not-possible", 409, { more: { named: ["name"] } }),
  "run-over": entry("run-over", "client-error-not-possible", 409),
  "run-under-way": entry("run-under-way", "client-error-not-possible", 409),
  "shuts-you-out": entry("shuts-you-out", "client-error-not-possible", 409),
  "logo-blank": entry("logo-blank", "client-error-bad-request", 422),
  "logo-too-large": entry("logo-too-large", "client-error-bad-request", 422),
  "logo-unreadable": entry("logo-unreadable", "client-error-bad-request", 422),
  "still-in-use": entry("still-in-use", "client-error-not-possible", 409, {
    more: { named: ["kind", "name"] },
  }),
  "strength-too-low": entry("strength-too-low", "client-error-not-authorized", 403, {
    reason: "account-info-needed",
  }),
  "test-page-not-printed": entry("test-page-not-printed", "client-error-not-possible", 409, {
    more: { reason: ["name", "reason"] },
  }),
  "receipt-counted": entry("receipt-counted", "client-error-not-possible", 409),
  "till-closed": entry("till-closed", "client-error-not-possible", 409, { more: { named: ["name"] } }),
  "till-elsewhere": entry("till-elsewhere", "client-error-not-possible", 409, {
    more: { named: ["name", "box"] },
  }),
  "receipt-overtaken": entry("receipt-overtaken", "client-error-not-possible", 409),
  "till-keeps-cash": entry("till-keeps-cash", "client-error-not-possible", 409),
  "till-open": entry("till-open", "client-error-not-possible", 409, { more: { named: ["name", "by"] } }),
  "confirmation-too-weak": entry("confirmation-too-weak", "client-error-not-authorized", 403),
  "uploads-busy": entry("uploads-busy", "server-error-busy", 503),
  "waiting-lists-full": entry("waiting-lists-full", "client-error-not-possible", 409),
  "visits-full": entry("visits-full", "server-error-busy", 503),
  "visits-off": entry("visits-off", "client-error-not-possible", 409),
  "voucher-over": entry("voucher-over", "client-error-not-possible", 410),
  "voucher-unknown": entry("voucher-unknown", "client-error-not-found", 404),
  "voucher-used": entry("voucher-used", "client-error-not-possible", 409),
  "time-differs": entry("time-differs", "client-error-not-possible", 409),
  "time-untrusted": entry("time-untrusted", "client-error-not-possible", 409),
  "too-many-addresses": entry("too-many-addresses", "client-error-not-possible", 409),
  "too-large-to-store": entry("too-large-to-store", "client-error-not-possible", 409, {
    more: { parts: ["parts"], long: ["long"] },
  }),
  "upgrade-under-way": entry("upgrade-under-way", "client-error-not-possible", 409, {
    more: { full: ["full"] },
  }),
};

/** Returns the IPP status code of a refusal. */
export const refusalIppStatus = (code: RefusalCode): number => ippStatuses[refusals[code].ipp];
/** Returns the HTTP status of a refusal. */
export const refusalHttpStatus = (code: RefusalCode): number => refusals[code].http;
