// A table of jobs, of which an operator may select several to act on them together.
import { type ReactNode, useState } from "react";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useWords } from "#shared/languages/words.tsx";
import { DataTable, type TableProps } from "#shared/tables/table.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { formatJobTitle } from "./job-words.ts";

interface Props extends Pick<TableProps<JobView>, "name" | "columns" | "rows" | "error" | "total"> {
  readonly which: "waiting" | "unclaimed" | "ended" | "review";
  /** The buttons of the selection bar. */
  readonly actions?: ((chosen: JobView[], done: () => void) => ReactNode) | undefined;
}

export function JobTable({ which, actions, ...table }: Props) {
  const words = useWords();
  const { say } = words;
  const mayChange = usePermissions()("jobs.change");
  const [selected, select] = useState<ReadonlySet<string>>(new Set());
  const chosen = table.rows?.filter(({ id }) => selected.has(id)) ?? [];
  const label = (id: string): string => {
    const job = table.rows?.find((each) => each.id === id);
    return say("admin.job.choose", { title: job ? formatJobTitle(words, job) : id });
  };
  const buttons = mayChange && actions?.(chosen, () => select(new Set()));
  return (
    <DataTable
      name={say(which === "waiting" ? "admin.page.jobs" : `admin.page.${which}`)}
      {...table}
      keyOf={({ id }) => id}
      empty={`admin.${which}.none`}
      {...(buttons ? { selection: { selected, select, label, actions: buttons } } : {})}
    />
  );
}
