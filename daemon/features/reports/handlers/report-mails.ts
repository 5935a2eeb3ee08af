// Handlers that set which reports are mailed to whom.
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { ReportMail } from "../../../domain/reports/report-mail.ts";
import type { Handlers } from "../../../http/handler.ts";
import { addReportMail } from "../report-mail-setup.ts";
import { sendReportNow } from "../report-mails.ts";
import type { ReportMailView, reportMailRoutes } from "../routes/report-mails.ts";
import type { ReportsContext } from "../service.ts";

export const reportMailHandlers: Handlers<typeof reportMailRoutes, ReportsContext> = {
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
    if (!mail) return refuse("no-such-thing", { kind: "report", name: params.mail });
    return sendReportNow(context, mail);
  },
};

const toReportMailView = ({
  id,
  report,
  span,
  as,
  to,
  roles: roleRecipients = [],
  heads = false,
  sent,
  printer,
}: ReportMail): ReportMailView => ({
  id,
  report,
  span,
  as,
  to: [...to, ...roleRecipients],
  heads,
  sent,
  ...defined({ printer }),
});
