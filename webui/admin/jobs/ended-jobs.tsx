// Pages that list recently ended jobs and jobs that need review.
import { Stack } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { jobEnds } from "#words/choices.ts";
import { useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Filters, useFilters } from "./filters.tsx";
import { ApproveChargesButton } from "./job-approval.tsx";
import { buildFieldColumns, buildJobColumns, buildSavingsColumn, type JobColumn } from "./job-columns.tsx";
import { JobAside } from "./job-drawer.tsx";
import { JobTable } from "./job-table.tsx";
import { UnclaimedJobs } from "./live-jobs.tsx";
import { ReportFilterPills, useReportFilters } from "./report-filters.tsx";
import { isUnpaidCopy, UnpaidCopies } from "./unpaid-copies.tsx";
import { useJobs } from "./use-jobs.ts";

const columnKeys: readonly JobColumn[] = [
  "title",
  "number",
  "user",
  "state",
  "printer",
  "activity",
  "pages",
  "paper",
  "price",
  "charged",
  "ended",
];

export function EndedJobsPage({ which }: { readonly which: "ended" | "review" }) {
  const words = useWords();
  const { say } = words;
  const aside = useAside();
  const { addressOf } = aside;
  const { fields = [] } = useApi("GET /api/v1/job-fields").data ?? {};
  const filters = useFilters(jobEnds);
  const narrowing = useReportFilters();
  const { saved } = narrowing.query;
  const { data, error, totals } = useJobs(
    which,
    which === "ended" ? { ...narrowing.query, ...filters.query } : {},
  );
  // Hide the activity and price columns when they are empty. Most sites use no activity codes. The price
  // column shows a price that was not charged, which exists only for jobs on a queue that records jobs
  // without charging for them, and for those that the establishment pays.
  const isColumnShown = (key: JobColumn): boolean =>
    (key !== "activity" && key !== "price") ||
    (data?.jobs.some(({ [key]: value }) => value !== undefined) ?? false);
  // Every job to review has the same state, so its place goes to the reason.
  const keys = columnKeys
    .filter(isColumnShown)
    .map((key) => (key === "state" && which === "review" ? "why" : key));
  const columns = [
    ...buildJobColumns(words, addressOf, keys),
    ...(saved === undefined ? [] : [buildSavingsColumn(words, saved)]),
    ...buildFieldColumns(fields),
  ];
  const unpaid = data?.jobs.filter(isUnpaidCopy) ?? [];
  const table = { which, columns, error, rows: data?.jobs, total: data?.total };
  return (
    <>
      <PageHead />
      {which === "ended" ? (
        <Stack gap="xs">
          <Hint>{say("admin.ended.hint")}</Hint>
          <Filters filters={filters} />
          <ReportFilterPills narrowing={narrowing} />
          <JobTable {...table} totals={totals} />
        </Stack>
      ) : (
        <Stack gap="xl">
          <UnclaimedJobs />
          <UnpaidCopies jobs={unpaid} />
          {(unpaid.length === 0 || data?.total !== unpaid.length) && (
            <Section title={say("admin.review.unconfirmed")} isBare>
              <Hint>{say("admin.review.hint")}</Hint>
              <JobTable
                {...table}
                rows={data?.jobs.filter((job) => !isUnpaidCopy(job))}
                total={data && data.total - unpaid.length}
                actions={(chosen, done) => <ApproveChargesButton chosen={chosen} done={done} />}
              />
            </Section>
          )}
        </Stack>
      )}
      <JobAside number={aside.open} close={aside.close} />
    </>
  );
}
