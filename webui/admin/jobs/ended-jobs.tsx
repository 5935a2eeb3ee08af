// Lists of jobs that ended lately, and of those for review.
import { Stack } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import { ask } from "../../shared/api.ts";
import { DataTable } from "../../shared/table.tsx";
import { useWords } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { Filters, jobEnds, useFilters } from "./filters.tsx";
import { useBeside } from "../parts/aside.tsx";
import { ApproveCharges } from "./job-approval.tsx";
import { JobAside } from "./job-aside.tsx";
import { fieldColumns, type JobColumn, jobColumns, savedColumn } from "./job-columns.tsx";
import { useJobs } from "./jobs-asked.ts";
import { Narrowing, useNarrowing } from "./narrowing.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { usePermissions } from "../parts/permissions.tsx";

const shown: readonly JobColumn[] = [
  "title",
  "number",
  "user",
  "state",
  "printer",
  "activity",
  "pages",
  "price",
  "charged",
  "ended",
];

/** Before the answer is there. */
const none = { fields: [] };

export function EndedJobs({ which }: { readonly which: "ended" | "review" }) {
  const words = useWords();
  const { say } = words;
  const beside = useBeside();
  const { addressOf } = beside;
  const { data: { fields } = none } = useQuery({
    queryKey: ["job-fields"],
    queryFn: () => ask("GET /api/v1/job-fields"),
  });
  const filters = useFilters(jobEnds);
  const narrowing = useNarrowing();
  const { saved } = narrowing.query;
  const { data, error, refetch } = useJobs(
    which,
    which === "ended" ? { ...narrowing.query, ...filters.query } : {},
  );
  const [selected, select] = useState<ReadonlySet<string>>(new Set());
  const chosen = data?.jobs.filter(({ id }) => selected.has(id)) ?? [];
  const label = (id: string): string =>
    say("admin.job.choose", { title: data?.jobs.find((job) => job.id === id)?.title || id });
  const mayChange = usePermissions()("jobs.change");
  const together = which === "review" &&
    mayChange && {
      selection: { selected, select, label },
      tools: <ApproveCharges chosen={chosen} done={() => select(new Set())} />,
    };
  const columns = useMemo(() => {
    // Most places give no codes, and few have a queue that only records, whose jobs have a price and no charge.
    const isTold = (key: JobColumn): boolean =>
      (key !== "activity" && key !== "price") ||
      (data?.jobs.some(({ [key]: value }) => value !== undefined) ?? false);
    return [
      ...jobColumns(words, addressOf, shown.filter(isTold)),
      ...(saved === undefined ? [] : [savedColumn(words, saved)]),
      ...fieldColumns(fields),
    ];
  }, [words, addressOf, data, fields, saved]);
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say(`admin.page.${which}`)} hint={say(`admin.${which}.hint`)} />
      {which === "ended" && (
        <Stack mb="sm" gap="xs">
          <Filters filters={filters} />
          <Narrowing narrowing={narrowing} />
        </Stack>
      )}
      <DataTable
        name={say(`admin.page.${which}`)}
        columns={columns}
        rows={data?.jobs}
        total={data?.total}
        keyOf={({ id }) => id}
        {...together}
        empty={{ title: say(`admin.${which}.none`), hint: say(`admin.${which}.none.hint`) }}
      />
      <JobAside number={beside.open} close={beside.close} />
    </>
  );
}
