// Turns a printer's PJL messages about one job into a report of how the job ended and how many pages it
// printed. Pure.
import { defined } from "#domain/defined.ts";
import {
  canceledByUserReason,
  type Evidence,
  type FinalState,
} from "#domain/jobs/charges/page-count-evidence.ts";
import type { PrinterStatus } from "../driver-interface.ts";
import type { PjlMessage } from "./pjl-messages.ts";
import { translatePjlStatus } from "./pjl-status-codes.ts";

export interface PjlJobReport {
  /** The printer's page counter before the job. */
  readonly before?: number;
  readonly counter?: number;
  /** The number of the last page that the printer reported as printed. */
  readonly page?: number;
  /** Set if a connection was lost, so some page messages may be missing. */
  readonly missed?: true;
  readonly condition?: PrinterStatus;
  readonly end?: {
    readonly final: Exclude<FinalState, "unknown">;
    readonly pages?: number;
    readonly reasons: readonly string[];
  };
  /** Rises whenever the printer answers one of our queries. */
  readonly answers: number;
}

export const emptyPjlReport: PjlJobReport = { answers: 0 };

/**
 * Job results from the PJL manual ("Job Cancellation"). If the printer names no result, the job completed.
 */
const results: Readonly<Record<string, Pick<NonNullable<PjlJobReport["end"]>, "final" | "reasons">>> = {
  USER_CANCELED: { final: "canceled", reasons: [canceledByUserReason] },
  HOST_CANCELED: { final: "canceled", reasons: ["job-canceled-by-operator"] },
  RESOURCE_CANCELED: { final: "aborted", reasons: ["resources-are-not-ready"] },
};

/** Applies one PJL message to the report on the job that has `token` in its name. */
export function applyPjlMessage(report: PjlJobReport, message: PjlMessage, token: string): PjlJobReport {
  switch (message.kind) {
    case "echo":
      return { ...report, answers: report.answers + 1 };
    case "pagecount":
      // Not every printer echoes, and none tells its counter unasked.
      return { ...report, counter: message.pages, answers: report.answers + 1 };
    case "page":
      // A printed page means that any earlier stop is over.
      return {
        ...report,
        page: Math.max(report.page ?? 0, message.page),
        condition: { state: "processing", reasons: [] },
      };
    case "status": {
      const condition = translatePjlStatus(message.code, message.online);
      return condition ? { ...report, condition } : report;
    }
    case "job": {
      // Ignore messages about other jobs. The previous job may still be ending, so page messages count only
      // after the printer has announced the start of this job.
      if (message.name !== undefined && !message.name.includes(token)) return report;
      if (message.event === "start") return { ...report, page: 0 };
      if (message.event !== "end") return report;
      const result = Object.hasOwn(results, message.result ?? "") ? results[message.result ?? ""] : undefined;
      const pages = defined({ pages: message.pages });
      return { ...report, end: { ...(result ?? { final: "completed", reasons: [] }), ...pages } };
    }
    default:
      return report;
  }
}

/**
 * How far the printer's counter has advanced since the job began. This includes anything else printed in that
 * time.
 */
const counterDelta = ({ before, counter }: PjlJobReport): number | undefined =>
  before !== undefined && counter !== undefined && counter >= before ? counter - before : undefined;

/**
 * Counts a job's impressions from the best source: the job's end message, the last page message, or the
 * counter. Many printers report 0 when they do not count, so any positive number beats a 0.
 */
export function countPjlImpressions(report: PjlJobReport): number | undefined {
  const counted = counterDelta(report);
  const page = report.missed && counted !== undefined ? Math.max(report.page ?? 0, counted) : report.page;
  const counts = [report.end?.pages, page, counted].filter((pages) => pages !== undefined);
  return counts.find((pages) => pages > 0) ?? counts[0];
}

/**
 * Turns the printer's PJL messages about a job into the final account of what was printed (`Evidence`). If
 * the printer gave no impression count, the result's source is `quote`, meaning that only the page count from
 * the job's price quote is known.
 */
export function buildPjlEvidence(report: PjlJobReport, final: FinalState, sent: boolean): Evidence {
  const impressions = countPjlImpressions(report);
  const reasons = report.end?.reasons ?? [];
  return {
    source: impressions === undefined ? "quote" : "pjl",
    final,
    sent,
    ...defined({ impressions }),
    ...(reasons.length === 0 ? {} : { reasons }),
    ...(final === "unknown" && report.condition?.state === "stopped" ? { keeps: true } : {}),
  };
}
