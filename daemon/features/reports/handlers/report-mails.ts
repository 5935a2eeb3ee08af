// Reports by mail: who gets which.
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { mailedRoles, type ReportMail } from "../../../domain/report-mail.ts";
import { uuidv7 } from "../../../runtime/random.ts";
import type { reportMailRoutes, ReportMailView } from "../routes/report-mails.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { ReportsContext } from "../service.ts";
import { sendReportNow } from "../report-mails.ts";

export const reportMailHandlers: Handlers<typeof reportMailRoutes, ReportsContext> = {
  "GET /api/v1/report-mails": (deps) => ({
    ready: deps.mailer.isSetUp,
    mails: deps.accounting.query({ name: "report-mails" }).map(viewOf),
  }),

  "POST /api/v1/report-mails": async (deps, { body, by, language }) => {
    const recipients = {
      to: body.to.filter((each) => !isRole(each)),
      roles: mailedRoles.filter((role) => body.to.includes(role)),
    };
    const mail = {
      id: uuidv7(deps.clock.now(), deps.random),
      language,
      zone: deps.zone,
      ...body,
      ...recipients,
    };
    const outcome = await deps.accounting.execute({ name: "set-report-mail", by, mail });
    return isRefusal(outcome) ? outcome : viewOf(outcome);
  },

  "DELETE /api/v1/report-mails/{mail}": (deps, { params, by }) =>
    deps.accounting.execute({ name: "remove-report-mail", by, mail: params.mail }),

  "POST /api/v1/report-mails/{mail}/send": async (deps, { params }) => {
    const mail = deps.accounting.query({ name: "report-mails" }).find(({ id }) => id === params.mail);
    if (!mail) return refuse("no-such-thing", { kind: "report", name: params.mail });
    return sendReportNow(deps, mail);
  },
};

const isRole = (recipient: string): boolean => mailedRoles.some((role) => role === recipient);

const viewOf = ({
  id,
  report,
  span,
  as,
  to,
  roles: wanted = [],
  heads = false,
  sent,
}: ReportMail): ReportMailView => ({
  id,
  report,
  span,
  as,
  to: [...to, ...wanted],
  heads,
  sent,
});
