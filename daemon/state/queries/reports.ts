// Queries about reports.
import type { ReportMail } from "../../domain/report-mail.ts";
import { keys } from "../keys.ts";
import type { QueryTable } from "./query-table.ts";

export interface ReportQueries {
  /** Reports that go out by mail. */
  "report-mails": { input: object; answer: readonly ReportMail[] };
}

export const reportQueries: QueryTable<ReportQueries> = {
  "report-mails": { answer: (state) => Object.values(state.get(keys.reportMails) ?? {}), scope: "unscoped" },
};
