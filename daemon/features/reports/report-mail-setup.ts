// Sets up the regular mailing of a report.
import type { Actor } from "#domain/access/actor.ts";
import { defined } from "#domain/defined.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import {
  isReportMailNarrowed,
  mailedRoles,
  type ReportMail,
  toReportChoices,
} from "#domain/reports/report-mail.ts";
import type { Call } from "#http/handler.ts";
import { uuidv7 } from "#runtime/random.ts";
import { type Language, toFullLanguage } from "#words/index.ts";
import { buildReportTable } from "./build-report.ts";
import { checkMeterName } from "./meter-readings.ts";
import type { ReportSources } from "./report-sources.ts";
import type { reportMailRoutes } from "./routes/report-mails.ts";

type ReportMailRequest = Call<(typeof reportMailRoutes)["POST /api/v1/report-mails"]>["body"];

/** Adds a report mail. The roles among its recipients are stored apart from the addresses. */
export async function addReportMail(
  core: ReportSources,
  request: ReportMailRequest,
  { by, language }: { readonly by: Actor; readonly language: Language },
): Promise<ReportMail | Refusal> {
  if (request.site !== undefined && !core.accounting.query({ name: "every-box-updated" }))
    return refuse("upgrade-under-way");
  const unknown = await checkMeterName(core, request.printer);
  if (unknown) return unknown;
  if (isReportMailNarrowed(request)) {
    // The report itself knows which rows and filters it has.
    const tried = await buildReportTable(
      core,
      request.report,
      { ...toReportChoices(request), limit: 1 },
      language,
    );
    if (isRefusal(tried)) return tried;
  }
  const recipients = {
    to: request.to.filter((each) => !isRole(each)),
    roles: mailedRoles.filter((role) => request.to.includes(role)),
  };
  const mail = {
    id: uuidv7(core.clock.now(), core.random),
    language: toFullLanguage(language),
    zone: core.zone,
    ...request,
    ...recipients,
    ...defined({ within: core.scope?.reach }),
  };
  return core.accounting.execute({ name: "set-report-mail", by, mail });
}

const isRole = (recipient: string): boolean => mailedRoles.some((role) => role === recipient);
