// Handlers that set which reports are mailed to whom.
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { mailedRoles, type ReportMail } from "../../../domain/report-mail.ts";
import type { Handlers } from "../../../http/handler.ts";
import { uuidv7 } from "../../../runtime/random.ts";
import { sendReportNow } from "../report-mails.ts";
import type { ReportMailView, reportMailRoutes } from "../routes/report-mails.ts";
import type { ReportsContext } from "../service.ts";

export const reportMailHandlers: Handlers<typeof reportMailRoutes, ReportsContext> = {
  "GET /api/v1/report-mails": (context) => ({
    ready: context.mailer.isSetUp,
    mails: context.accounting.query({ name: "report-mails" }).map(toReportMailView),
  }),

  "POST /api/v1/report-mails": async (context, { body, by, language }) => {
    const recipients = {
      to: body.to.filter((each) => !isRole(each)),
      roles: mailedRoles.filter((role) => body.to.includes(role)),
    };
    const mail = {
      id: uuidv7(context.clock.now(), context.random),
      language,
      zone: context.zone,
      ...body,
      ...recipients,
    };
    const outcome = await context.accounting.execute({ name: "set-report-mail", by, mail });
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

const isRole = (recipient: string): boolean => mailedRoles.some((role) => role === recipient);

const toReportMailView = ({
  id,
  report,
  span,
  as,
  to,
  roles: roleRecipients = [],
  heads = false,
  sent,
}: ReportMail): ReportMailView => ({
  id,
  report,
  span,
  as,
  to: [...to, ...roleRecipients],
  heads,
  sent,
});
