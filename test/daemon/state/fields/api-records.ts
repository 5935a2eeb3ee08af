// For each edited record of the core, where the API takes and shows it. An extra has such a file in its own folder.

import type { Contract } from "#contract.ts";
import { contract, type RouteName } from "#contract.ts";
import * as establishment from "#state/fields/establishment.ts";
import * as limits from "#state/fields/limits.ts";
import * as money from "#state/fields/money.ts";
import * as people from "#state/fields/people.ts";
import * as printers from "#state/fields/printers.ts";
import { type ApiRecord, holdToApi } from "./api-record.ts";

const answer = <Name extends RouteName>(route: Name): Contract[Name]["answer"] => contract[route].answer;
const body = <Name extends RouteName>(route: Name): Contract[Name]["body" & keyof Contract[Name]] =>
  Reflect.get(contract[route], "body");

const secret = "a secret, which is never shown";
const ownRoute = "has a route of its own";
const byIpp = "is set and read by IPP";
const flat = "its fields stand beside the others";
const ofKind = "has one name for each kind of source";
const byAuthor = "follows from the reach of whoever adds the record";
const forScope = "only decides who may change the record";

export const apiRecords: readonly ApiRecord[] = [
  holdToApi(printers.printerFields, {
    takes: [body("PUT /api/v1/printers/{printer}")],
    shows: [answer("GET /api/v1/printers/{printer}")],
    view: "printers/views.ts buildPrinterView",
    notTaken: {
      open: "is called `hours`",
      "accounting.sealed": "is made from `code` and `account`",
      "login.sealed": "is made from `password`",
      "snmp.keys": "are made from the two passwords",
      "snmp.encrypts": "follows from `encryption`",
    },
    notShown: {
      open: "is called `hours`",
      "accounting.sealed": secret,
      "login.sealed": secret,
      "snmp.keys": secret,
    },
  }),
  holdToApi(printers.queueFields, {
    takes: [body("PUT /api/v1/queues/{queue}")],
    shows: [answer("PUT /api/v1/queues/{queue}")],
    view: "printers/views.ts buildQueueView",
    notTaken: {
      leastStrength: "is called `least`",
      pausedSince: "is called `paused`",
      confidential: "has no route",
      location: byIpp,
      notice: byIpp,
    },
    notShown: {
      leastStrength: "is called `least`",
      pausedSince: "is called `paused`",
      confidential: "has no route",
      location: byIpp,
      notice: byIpp,
    },
  }),
  holdToApi(
    { default: {} },
    {
      takes: [body("PUT /api/v1/queues/{queue}")],
      shows: [answer("PUT /api/v1/queues/{queue}")],
      view: "printers/views.ts buildQueueView",
      notTaken: { default: "is called `makeDefault`" },
      notShown: {},
    },
  ),
  holdToApi(printers.copierFields, {
    takes: [body("PUT /api/v1/copiers/{copier}")],
    shows: [answer("PUT /api/v1/copiers/{copier}")],
    view: "copiers/views.ts buildCopierView",
    notTaken: { panel: ownRoute },
    notShown: { panel: ownRoute },
  }),
  holdToApi(printers.copierFields.panel.fields, {
    takes: [body("PUT /api/v1/copiers/{copier}/panel")],
    shows: [answer("PUT /api/v1/copiers/{copier}/panel")],
    view: "copiers/panel/view.ts buildPanelView",
    notTaken: { secretHash: "the box makes the secret, on `newSecret`" },
    notShown: { secretHash: secret },
  }),
  holdToApi(printers.terminalFields, {
    takes: [body("PUT /api/v1/terminals/{terminal}")],
    shows: [answer("PUT /api/v1/terminals/{terminal}")],
    view: "terminals/terminal-view.ts buildTerminalView",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(printers.readerProfileFields, {
    takes: [body("PUT /api/v1/reader-profiles/{profile}")],
    shows: [answer("PUT /api/v1/reader-profiles/{profile}")],
    view: "terminals/handlers.ts toReaderProfileView",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(money.priceProfileFields, {
    takes: [body("PUT /api/v1/prices/{price}")],
    shows: [answer("PUT /api/v1/prices/{price}")],
    view: "printers/views.ts buildPriceView",
    notTaken: { next: "is the prices that come with `from`", within: byAuthor },
    notShown: { within: forScope },
  }),
  holdToApi(money.grantPlanFields, {
    takes: [body("PUT /api/v1/grants/{group}")],
    shows: [answer("GET /api/v1/grants").shape.plans],
    view: "credit/grants.ts buildPlansView",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(money.tillFields, {
    takes: [body("PUT /api/v1/tills/{till}")],
    shows: [answer("PUT /api/v1/tills/{till}")],
    view: "tills/views.ts buildTillView",
    notTaken: { box: "is the box that is asked, with `here`", within: byAuthor },
    notShown: { within: forScope },
  }),
  holdToApi(money.contractFields, {
    takes: [body("PUT /api/v1/payment-contracts/{contract}")],
    shows: [answer("PUT /api/v1/payment-contracts/{contract}")],
    view: "payments/views.ts toContractView",
    notTaken: { mode: "follows from the secrets", statuses: ownRoute },
    notShown: { statuses: "are summed up in `testPayment`" },
  }),
  holdToApi(
    { secrets: {} },
    {
      takes: [body("PUT /api/v1/payment-contracts/{contract}")],
      shows: [answer("PUT /api/v1/payment-contracts/{contract}")],
      view: "payments/views.ts toContractView",
      notTaken: { secrets: "are among `fields`" },
      notShown: {},
    },
  ),
  holdToApi(money.vatFields, {
    takes: [body("PUT /api/v1/ledger/vat-rule")],
    shows: [answer("GET /api/v1/ledger/vat-rule")],
    view: "none",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(money.bookkeepingFields, {
    takes: [body("PATCH /api/v1/bookkeeping")],
    shows: [answer("GET /api/v1/bookkeeping")],
    view: "none",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(limits.quotaFields, {
    takes: [body("PUT /api/v1/quotas/{kind}/{name}")],
    shows: [answer("GET /api/v1/quotas").shape.quotas],
    view: "who-may-what/views.ts toQuotaView",
    notTaken: { limits: flat },
    notShown: { limits: flat, now: "the answer to a change has `laterFrom` instead" },
  }),
  holdToApi(limits.quotaFields.limits.fields, {
    takes: [body("PUT /api/v1/quotas/{kind}/{name}")],
    shows: [answer("GET /api/v1/quotas").shape.quotas],
    view: "who-may-what/views.ts toQuotaView",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(limits.budgetFields, {
    takes: [body("PATCH /api/v1/budgets/{kind}/{name}")],
    shows: [answer("GET /api/v1/budgets/{kind}/{name}")],
    view: "who-may-what/budget-setup.ts toBudgetView",
    notTaken: { within: byAuthor },
    notShown: { within: forScope },
  }),
  holdToApi(limits.payerFields, {
    takes: [body("PUT /api/v1/payers/{kind}/{name}")],
    shows: [answer("GET /api/v1/payers").shape.payers],
    view: "who-may-what/payer-setup.ts toPayerView",
    notTaken: { forbidsCredit: "is the opposite of `allowsCredit`" },
    notShown: { forbidsCredit: "is the opposite of `allowsCredit`" },
  }),
  holdToApi(limits.rightsFields, {
    takes: [body("PUT /api/v1/rights/{group}")],
    shows: [answer("PUT /api/v1/rights/{group}")],
    view: "who-may-what/views.ts toRightsRow",
    notTaken: { all: "is `ticks` without a printer", printerGroups: "is `ticks` with `printerGroup`" },
    notShown: {},
  }),
  holdToApi(limits.ruleBookFields, {
    takes: [body("PUT /api/v1/rules")],
    shows: [answer("PUT /api/v1/rules")],
    view: "who-may-what/views.ts toRulesView",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(limits.ruleBookFields.rules[1].each.fields, {
    takes: [body("PUT /api/v1/rules").shape.rules],
    shows: [answer("PUT /api/v1/rules").shape.rules],
    view: "none",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(people.userFields, {
    takes: [body("PATCH /api/v1/users/{login}")],
    shows: [answer("GET /api/v1/users/{login}")],
    view: "people/user-view.ts buildUserView",
    notTaken: {
      cards: ownRoute,
      closed: ownRoute,
      code: ownRoute,
      password: ownRoute,
      pin: ownRoute,
      kind: "is set by the route that adds a guest",
      language: "is chosen by the person",
      optionalActivities: "are set by adding the person to a budget",
      "suspension.since": "is set by the box",
    },
    notShown: {
      kind: "is called `guest`",
      language: "is shown only to the person",
      "suspension.since": "is in the audit log",
    },
  }),
  holdToApi(people.unitFields, {
    takes: [
      body("PUT /api/v1/groups/{name}"),
      body("PUT /api/v1/departments/{name}"),
      body("PUT /api/v1/activities/{name}"),
      body("PUT /api/v1/sites/{name}"),
    ],
    shows: [answer("PUT /api/v1/groups/{name}")],
    view: "people/unit-view.ts toUnitView",
    notTaken: { source: "is set by an import or a directory", within: byAuthor },
    notShown: { within: forScope },
  }),
  holdToApi(people.sourceFields, {
    takes: [body("PUT /api/v1/sources/{source}")],
    shows: [answer("PUT /api/v1/sources/{source}")],
    view: "directories/source-view.ts buildSourceView",
    notTaken: {
      kind: "follows from which options are sent",
      options: ofKind,
      secret: "is called `password`",
      sealedKey: "is called `clientKey`",
      token: ownRoute,
    },
    notShown: { options: ofKind, secret: secret, sealedKey: secret, token: secret },
  }),
  holdToApi(people.providerFields, {
    takes: [body("PUT /api/v1/sign-in-services/{service}")],
    shows: [answer("PUT /api/v1/sign-in-services/{service}")],
    view: "sign-in/handlers.ts toServiceView",
    notTaken: {
      fence: "is called `fenced`",
      operators: "is called `forOperators`",
      signOutAnswer: "comes from the metadata",
    },
    notShown: {
      fence: "is called `fenced`",
      operators: "is called `forOperators`",
      signOutAnswer: "comes from the metadata",
    },
  }),
  holdToApi(establishment.establishmentFields, {
    takes: [body("PUT /api/v1/establishment")],
    shows: [answer("GET /api/v1/establishment"), answer("GET /api/v1/activities")],
    view: "settings/establishment.ts buildEstablishmentView",
    notTaken: {},
    notShown: { networks: ownRoute },
  }),
  holdToApi(establishment.calendarFields, {
    takes: [body("PUT /api/v1/establishment")],
    shows: [answer("GET /api/v1/establishment")],
    view: "settings/calendar.ts buildCalendarView",
    notTaken: {},
    notShown: { whenClosed: ownRoute },
  }),
  holdToApi(establishment.approvalRuleFields, {
    takes: [body("PUT /api/v1/approvals")],
    shows: [answer("PUT /api/v1/approvals")],
    view: "none",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(establishment.cutPlanFields, {
    takes: [body("PUT /api/v1/cluster/cut-plan")],
    shows: [answer("GET /api/v1/cluster/cut-plan")],
    view: "none",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(establishment.retentionFields, {
    takes: [body("PATCH /api/v1/privacy")],
    shows: [answer("GET /api/v1/privacy")],
    view: "none",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(
    { asked: {} },
    {
      takes: [body("PUT /api/v1/job-fields")],
      shows: [answer("GET /api/v1/job-fields")],
      view: "none",
      notTaken: { asked: "is called `fields`" },
      notShown: { asked: "is called `fields`" },
    },
  ),
  holdToApi(establishment.jobFieldFields, {
    takes: [body("PUT /api/v1/job-fields").shape.fields],
    shows: [answer("GET /api/v1/job-fields").shape.fields],
    view: "jobs/job-view.ts toJobFieldView",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(establishment.printRoomFields, {
    takes: [body("PUT /api/v1/print-room")],
    shows: [answer("GET /api/v1/print-room")],
    view: "print-room/views.ts toRoomView",
    notTaken: {},
    notShown: {},
  }),
  holdToApi(establishment.scanningFields, {
    takes: [body("PUT /api/v1/scanning")],
    shows: [answer("GET /api/v1/scanning")],
    view: "scans/views.ts buildScanningView",
    notTaken: { "folder.secret": "is called `password`", scanners: ownRoute },
    notShown: { "folder.secret": secret, "scanners.ftpHash": secret },
  }),
  holdToApi(establishment.scanningFields.scanners.each.fields, {
    takes: [body("PUT /api/v1/scanning/scanners/{scanner}")],
    shows: [answer("PUT /api/v1/scanning/scanners/{scanner}")],
    view: "scans/views.ts toScannerView",
    notTaken: { name: "is in the path", ftpHash: "is made from `password`" },
    notShown: { ftpHash: secret },
  }),
  holdToApi(establishment.nightlyBackupFields, {
    takes: [body("PUT /api/v1/nightly-backup")],
    shows: [answer("GET /api/v1/nightly-backup").shape.plan],
    view: "backup/nightly-backup-view.ts buildNightlyBackupView",
    notTaken: { otherDisk: "is what the box finds at `folder`", paused: "is set by a restore" },
    notShown: { otherDisk: "is the opposite of `sameDisk`" },
  }),
  holdToApi(establishment.backupSecretFields, {
    takes: [body("PUT /api/v1/nightly-backup")],
    shows: [answer("GET /api/v1/nightly-backup").shape.plan],
    view: "none",
    notTaken: {},
    notShown: { passphrase: secret, password: secret },
  }),
  holdToApi(establishment.reportMailFields, {
    takes: [body("POST /api/v1/report-mails")],
    shows: [answer("POST /api/v1/report-mails")],
    view: "reports/handlers.ts toReportMailView",
    notTaken: { language: "is that of the request", roles: "are among `to`", within: byAuthor },
    notShown: { language: "is that of whoever added the mail", roles: "are among `to`", within: forScope },
  }),
  holdToApi(establishment.webhookFields, {
    takes: [body("POST /api/v1/webhooks")],
    shows: [answer("GET /api/v1/webhooks").shape.webhooks],
    view: "integrations/handlers.ts toWebhookView",
    notTaken: { sealedUrl: "is made from the password in `url`", secret: "the box makes it" },
    notShown: { sealedUrl: secret, secret: "is shown once, when the webhook is added" },
  }),
];
