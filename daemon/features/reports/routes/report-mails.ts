// Routes for reports that are mailed at the end of each day, week or month.
import { z } from "zod";
import { mailedReports, reportFormats } from "#domain/reports/report.ts";
import { mailedRoles, mailSpans } from "#domain/reports/report-mail.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done } from "#http/schemas/shapes.ts";
import { reportQuery } from "./reports.ts";

const maxRecipients = 50;

const params = z.object({ mail: z.string().max(100) });
const recipient = z
  .union([z.email().max(254), z.enum(mailedRoles)])
  .describe("A mail address, or a role, which stands for all users with that role.");
const fields = {
  report: z.enum(mailedReports),
  printer: z.string().min(1).max(200).exactOptional().describe("The only device to report."),
  by: reportQuery.by,
  site: reportQuery.site,
  department: reportQuery.department,
  activity: reportQuery.activity,
  group: reportQuery.group,
  span: z.enum(mailSpans),
  as: z.enum(reportFormats),
  to: z.array(recipient).max(maxRecipients),
};

const reportMail = z
  .object({
    id: z.string(),
    ...fields,
    heads: z.boolean().describe("Also send each head of a department the report for that department."),
    sent: z.iso.date().describe("First day of the last period that was mailed."),
  })
  .meta({ id: "ReportMail" });
export type ReportMailView = z.output<typeof reportMail>;

export const reportMailRoutes = defineRoutes("books", {
  "GET /api/v1/report-mails": {
    summary: {
      en: "The scheduled report mails. `ready`: whether a mail server is set up",
      fr: "Les envois de rapports planifiés. `ready` : si un serveur de messagerie est configuré",
    },
    permission: "local.change",
    answer: z.object({ ready: z.boolean(), mails: z.array(reportMail) }),
  },
  "POST /api/v1/report-mails": {
    summary: {
      en: "Schedule a daily, weekly or monthly report mail",
      fr: "Planifier l'envoi quotidien, hebdomadaire ou mensuel d'un rapport",
    },
    permission: "local.change",
    ...usualSafeguards,
    body: z.strictObject({ ...fields, heads: z.boolean().exactOptional() }),
    answer: reportMail,
  },
  "DELETE /api/v1/report-mails/{mail}": {
    summary: { en: "Cancel a scheduled report mail", fr: "Annuler l'envoi planifié d'un rapport" },
    permission: "local.change",
    ...usualSafeguards,
    params,
    answer: done,
  },
  "POST /api/v1/report-mails/{mail}/send": {
    summary: {
      en: "Mail the report of the last period now",
      fr: "Envoyer maintenant le rapport de la dernière période",
    },
    permission: "local.change",
    ...usualSafeguards,
    params,
    answer: z.object({ mails: z.int() }),
  },
});
