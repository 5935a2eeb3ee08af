// The jobs that wait for a printer, or those that ended there.
import { Stack } from "@mantine/core";
import { useMemo } from "react";
import { useWords } from "#shared/languages/words.tsx";
import { DataTable } from "#shared/tables/table.tsx";
import { jobEnds } from "#words/choices.ts";
import { Filters, useFilters } from "../jobs/filters.tsx";
import { buildJobColumns } from "../jobs/job-columns.tsx";
import { JobAside } from "../jobs/job-drawer.tsx";
import { useJobs } from "../jobs/use-jobs.ts";
import { useAside } from "../parts/frame/drawer.tsx";

const columnKeys = {
  waiting: ["title", "number", "user", "state", "pages", "since"],
  ended: ["title", "number", "user", "state", "pages", "charged", "ended"],
} as const;

interface Props {
  readonly printer: string;
  readonly which: keyof typeof columnKeys;
}

export function PrinterJobs({ printer, which }: Props) {
  const words = useWords();
  const { say } = words;
  const { open, close, addressOf } = useAside({ keepsTab: true });
  const filters = useFilters(jobEnds);
  const isEnded = which === "ended";
  const { data, error } = useJobs(
    isEnded ? "ended" : "live",
    isEnded ? { ...filters.query, printer } : { waitsFor: printer },
  );
  const columns = useMemo(
    () => buildJobColumns(words, addressOf, columnKeys[which]),
    [words, addressOf, which],
  );
  return (
    <>
      {isEnded && (
        <Stack mb="sm">
          <Filters filters={filters} isOnePrinter />
        </Stack>
      )}
      <DataTable
        name={say(`printer.tab.${which}`)}
        columns={columns}
        rows={data?.jobs.filter(({ deleting }) => !deleting)}
        error={error}
        total={data?.total}
        keyOf={({ id }) => id}
        empty={{
          title: say(`admin.${which}.none`),
          hint: say(isEnded ? "admin.ended.none.hint" : "printer.waiting.none.hint"),
        }}
      />
      <JobAside number={open} close={close} />
    </>
  );
}
