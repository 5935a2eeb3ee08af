// Queries of the home page. The menu also uses the query for tasks, to show their number.
import { useQuery } from "@tanstack/react-query";
import type { MonthView } from "#features/reports/routes/overview.ts";
import type { Answer } from "#shared/api.ts";
import { apiQuery, useApi } from "#shared/queries.ts";
import type { Period } from "#words/periods.ts";
import { firstStepsQuery } from "../diagnosis/queries.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { rarely, slowPollMs } from "../parts/queries.ts";
import type { FindFix } from "./fixes.ts";
import { addStepTasks } from "./step-tasks.ts";

const inboxPolling = {
  meta: { isCostly: (inbox: Answer<"GET /api/v1/inbox"> | undefined) => inbox?.isCostly },
  refetchInterval: slowPollMs,
};

/** Fetches all the findings with this code. */
export const useFindingTasks = (code: string) =>
  useApi("GET /api/v1/inbox", { query: { finding: code }, ...inboxPolling });

/**
 * Returns the operator's tasks and setup steps, leaving out problems that are fixed on a page which the operator may not
 * open.
 */
export function useInbox(findFix: FindFix) {
  const may = usePermissions();
  const { data, error } = useApi("GET /api/v1/inbox", { query: { fold: true }, ...inboxPolling });
  const setsUp = may("settings.change");
  const steps = useQuery({ ...firstStepsQuery, enabled: setsUp });
  // What a cut-off box has done is not in the ledger yet, and the steps could not be taken.
  const isCutOff = useApi("GET /api/v1/outage", { enabled: setsUp }).data?.since !== undefined;
  const allowed = data?.tasks.filter(
    (task) => task.kind !== "finding" || (findFix(task.finding.code)?.permissions.some(may) ?? true),
  );
  // The list waits for the steps, which would otherwise move its lines.
  const tasks =
    allowed && !steps.isLoading ? addStepTasks(allowed, (!isCutOff && steps.data) || []) : undefined;
  const total = data && tasks ? data.total - data.tasks.length + tasks.length : 0;
  return { tasks, total, error };
}

/** A month with more pages than this is fetched at intervals, instead of after every change. */
const busyMonthPages = 50_000;

export const monthQuery = apiQuery("GET /api/v1/overview/month", {
  meta: { isCostly: (month: MonthView | undefined) => (month?.pages ?? 0) > busyMonthPages },
  refetchInterval: slowPollMs,
});

/** Fetches the costs of some days, by default those of the year so far. */
export const useCosts = (days: Partial<Period> = {}) =>
  useApi("GET /api/v1/reports/{report}", {
    params: { report: "costs" },
    query: { ...days, limit: 1 },
    keepsPrevious: true,
    ...rarely,
  });
