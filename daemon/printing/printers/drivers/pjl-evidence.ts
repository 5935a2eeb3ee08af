// Sums up a printer's PJL messages about one job. Pure: answers in, evidence out.
import { defined } from "../../../domain/defined.ts";
import { type Evidence, type FinalState, stoppedByPerson } from "../../../domain/evidence.ts";
import type { PrinterStatus } from "./contract.ts";
import type { PjlAnswer } from "./pjl-answers.ts";
import { conditionOf } from "./pjl-conditions.ts";

export interface PjlJobReport {
  /** The printer's own counter of pages before the job. */
  readonly before?: number;
  readonly counter?: number;
  /** The last page told to be out. */
  readonly page?: number;
  /** A connection was lost, and with it what it would have told of pages. */
  readonly missed?: true;
  readonly condition?: PrinterStatus;
  readonly end?: {
    readonly final: Exclude<FinalState, "unknown">;
    readonly pages?: number;
    readonly reasons: readonly string[];
  };
  /** Number of questions that were answered. */
  readonly answers: number;
}

export const nothingHeard: PjlJobReport = { answers: 0 };

/** The manual, "Job Cancellation"; a printer that names no result completed the job. */
const results: Readonly<Record<string, Pick<NonNullable<PjlJobReport["end"]>, "final" | "reasons">>> = {
  USER_CANCELED: { final: "canceled", reasons: [stoppedByPerson] },
  HOST_CANCELED: { final: "canceled", reasons: ["job-canceled-by-operator"] },
  RESOURCE_CANCELED: { final: "aborted", reasons: ["resources-are-not-ready"] },
};

/** Adds one answer of the printer to the report on the job that has `token` in its name. */
export function hear(heard: PjlJobReport, answer: PjlAnswer, token: string): PjlJobReport {
  switch (answer.kind) {
    case "echo":
      return { ...heard, answers: heard.answers + 1 };
    case "pagecount":
      return { ...heard, counter: answer.pages };
    case "page":
      // A page that comes out ends a stop that was reported before.
      return {
        ...heard,
        page: Math.max(heard.page ?? 0, answer.page),
        condition: { state: "processing", reasons: [] },
      };
    case "status": {
      const condition = conditionOf(answer.code, answer.online);
      return condition ? { ...heard, condition } : heard;
    }
    case "job": {
      // A job before this one may end after this one began; pages told until then were its own.
      if (answer.name !== undefined && !answer.name.includes(token)) return heard;
      if (answer.event === "start") return { ...heard, page: 0 };
      if (answer.event !== "end") return heard;
      const result = Object.hasOwn(results, answer.result ?? "") ? results[answer.result ?? ""] : undefined;
      const pages = answer.pages === undefined ? {} : { pages: answer.pages };
      return { ...heard, end: { ...(result ?? { final: "completed", reasons: [] }), ...pages } };
    }
    default:
      return heard;
  }
}

/** Pages since the job began by the printer's own counter, which counts whatever else it printed in that time. */
const difference = ({ before, counter }: PjlJobReport): number | undefined =>
  before !== undefined && counter !== undefined && counter >= before ? counter - before : undefined;

/**
 * Counts a job's impressions, by the best source first: what the printer says of the whole job, the last page it told of, its counter.
 * Many say 0 where they do not count, so any number proves more than a 0 does.
 */
export function impressionsOf(heard: PjlJobReport): number | undefined {
  const counted = difference(heard);
  const page = heard.missed && counted !== undefined ? Math.max(heard.page ?? 0, counted) : heard.page;
  const told = [heard.end?.pages, page, counted].filter((pages) => pages !== undefined);
  return told.find((pages) => pages > 0) ?? told[0];
}

/** Turns the report on a job into evidence; without a count of impressions its source is the quote. */
export function evidenceOf(heard: PjlJobReport, final: FinalState, sent: boolean): Evidence {
  const impressions = impressionsOf(heard);
  const reasons = heard.end?.reasons ?? [];
  return {
    source: impressions === undefined ? "quote" : "pjl",
    final,
    sent,
    ...defined({ impressions }),
    ...(reasons.length === 0 ? {} : { reasons }),
    ...(final === "unknown" && heard.condition?.state === "stopped" ? { keeps: true } : {}),
  };
}
