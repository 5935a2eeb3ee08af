// The API handlers of the reports feature.

import { identityOf } from "#domain/access/actor.ts";
import { isRefusal, notFound, refuse } from "#domain/refusal.ts";
import type { ReportMail } from "#domain/reports/report-mail.ts";
import { completeView } from "#http/complete-view.ts";
import { withCurrentOrFormerUser } from "#http/find-user.ts";
import type { Handlers } from "#http/handler.ts";
import { zoneOfReport } from "#http/report-period.ts";
import { exportAuditList } from "./audit/export.ts";
import { listChanges, listSignIns, readChanges, readSignIns } from "./audit/lists.ts";
import { exportEntries, summarizeEntries } from "./bookkeeping/entries.ts";
import { changeBookkeeping, showBookkeeping } from "./bookkeeping/settings.ts";
import { buildReportTable } from "./build-report.ts";
import { showClasses } from "./class-report.ts";
import { reportMediaTypes, streamReportFile } from "./files.ts";
import { prepareReportFile } from "./long-report.ts";
import { listReadings } from "./meter-readings.ts";
import { addReportMail } from "./report-mail-setup.ts";
import { sendReportNow } from "./report-mails.ts";
import type { ReportMailView } from "./routes/report-mails.ts";
import type { ReportView } from "./routes/reports.ts";
import type { routes } from "./routes.ts";
import type { ReportsContext } from "./service.ts";
import { getReportSiteName } from "./site-name.ts";
import { exportActivityStatements } from "./statements/activity-files.ts";
import { showActivityStatement } from "./statements/activity-statements.ts";
import { closeMonth, listAwaitedBoxes, listStatements } from "./statements/closed-months.ts";
import { exportJournal } from "./statements/journal-file.ts";
import { exportStatement } from "./statements/statement-file.ts";
import { readTimeline } from "./timeline/timeline.ts";

export const handlers: Handlers<typeof routes, ReportsContext> = {
  // Serves who changed what and who tried to get in, as pages and as files.

  "GET /api/v1/audit/changes": (context, { query, language }) => listChanges(context, query, language),

  "GET /api/v1/audit/changes/file": (context, { query: { as, ...filter }, language }) =>
    exportAuditList("changes", readChanges(context, filter, language), { as, language, zone: context.zone }),

  "GET /api/v1/audit/sign-ins": (context, { query, language }) => listSignIns(context, query, language),

  "GET /api/v1/audit/sign-ins/file": (context, { query: { as, ...filter }, language }) =>
    exportAuditList("sign-ins", readSignIns(context, filter, language), { as, language, zone: context.zone }),

  // Serves the devices' meter readings.

  "GET /api/v1/meter-readings": (context, { query }) => listReadings(context, query),

  // Closes months, and serves their statements and journals.

  "PUT /api/v1/closed-months/{month}": (context, { params, query, by, language }) =>
    closeMonth(context, { ...params, ...query }, { by, language }),

  "GET /api/v1/closed-months/{month}/journal": (context, { params, query, language }) =>
    exportJournal(context, params.month, { ...query, language }),

  "GET /api/v1/budget-statements": async (context, { query, language }) => {
    const view = await listStatements(context, query);
    if (isRefusal(view) || view.closable === undefined) return view;
    const awaitedBoxes = await listAwaitedBoxes(context, view.closable, language);
    return awaitedBoxes.length > 0 ? { ...view, awaitedBoxes } : view;
  },

  "GET /api/v1/budget-statements/{number}/file": (context, { params, query, language }) =>
    exportStatement(context, params, { ...query, language }),

  "GET /api/v1/me/budget-statements": (context, { query, me }) =>
    listStatements(context, { ...query, head: me.id }),

  "GET /api/v1/me/budget-statements/{number}/file": (context, { params, query, me, language }) =>
    exportStatement(context, { ...params, head: me.id }, { ...query, language }),

  // Tells a teacher what their classes printed.

  "GET /api/v1/me/classes": (context, { query, me }) => showClasses(context, me.id, query),

  // Serves the monthly statements of activities.

  "GET /api/v1/activities/{name}/statement": (context, { params, query, language }) =>
    context.books.isDamaged
      ? refuse("ledger-damaged")
      : showActivityStatement(context, { ...query, activity: params.name }, language),

  "GET /api/v1/activity-statements/file": (context, { query, language }) =>
    context.books.isDamaged ? refuse("ledger-damaged") : exportActivityStatements(context, query, language),

  // The bookkeeper's journal and its settings.

  "GET /api/v1/bookkeeping": (context, { language }) => showBookkeeping(context, language),

  "PATCH /api/v1/bookkeeping": (context, { body, by, language }) =>
    changeBookkeeping(context, body, { by, language }),

  "GET /api/v1/closed-months/{month}/entries": (context, { params }) =>
    summarizeEntries(context, params.month),

  "GET /api/v1/closed-months/{month}/entries/file": (context, { params, query }) =>
    exportEntries(context, params.month, query),

  // The pages and money of the last days, and the month's cost.

  "GET /api/v1/overview": async (context, { query }) => ({
    zone: context.zone,
    days: await context.overview.listDays(context, query.days),
  }),
  "GET /api/v1/overview/month": (context) => context.overview.readMonth(context),

  // Files of reports that are made in the background: started, listed and downloaded.

  "GET /api/v1/report-files": ({ backgroundFiles }, { by }) => ({
    files: backgroundFiles.list(identityOf(by)),
  }),

  "POST /api/v1/report-files": async (context, { body: { report, as, query = {} }, by, language }) => {
    const file = await prepareReportFile(context, report, query, { as, language });
    return isRefusal(file) ? file : context.backgroundFiles.start(file, identityOf(by));
  },

  "GET /api/v1/report-files/{file}": ({ backgroundFiles }, { params, by }) =>
    backgroundFiles.find(params.file, identityOf(by)) ?? notFound("report file", params.file),

  // Set which reports are mailed to whom.

  "GET /api/v1/report-mails": (context) => ({
    ready: context.mailer.isSetUp,
    mails: context.accounting.query({ name: "report-mails" }).map(toReportMailView),
  }),

  "POST /api/v1/report-mails": async (context, { body, by, language }) => {
    const outcome = await addReportMail(context, body, { by, language });
    return isRefusal(outcome) ? outcome : toReportMailView(outcome);
  },

  "DELETE /api/v1/report-mails/{mail}": (context, { params, by }) =>
    context.accounting.execute({ name: "remove-report-mail", by, mail: params.mail }),

  "POST /api/v1/report-mails/{mail}/send": async (context, { params }) => {
    const mail = context.accounting.query({ name: "report-mails" }).find(({ id }) => id === params.mail);
    if (!mail) return notFound("report", params.mail);
    return sendReportNow(context, mail);
  },

  // Builds reports from the ledger, and serves them as tables or as files.

  "GET /api/v1/reports/{report}": async (context, { params, query, language }) => {
    if (context.books.isDamaged) return refuse("ledger-damaged");
    const table = await buildReportTable(context, params.report, query, language);
    return isRefusal(table)
      ? table
      : ({
          ...table,
          zone: zoneOfReport(context, table),
          site: await getReportSiteName(context),
        } as unknown as ReportView);
  },

  "GET /api/v1/reports/{report}/file": async (context, { params, query: { as, ...query }, language }) => {
    const file = await prepareReportFile(context, params.report, query, { as, language });
    if (isRefusal(file)) return file;
    return {
      name: file.name,
      type: reportMediaTypes[as],
      body: await streamReportFile(file.order, file.more),
    };
  },

  // A user's timeline: their jobs and money movements in time order.

  "GET /api/v1/users/{login}/timeline": (context, { params, query, language }) =>
    withCurrentOrFormerUser(context, params.login, (user) => readTimeline(context, user, query, language)),
};

const toReportMailView = ({ to, roles = [], heads = false, ...mail }: ReportMail): ReportMailView =>
  completeView({ ...mail, to: [...to, ...roles], heads });
