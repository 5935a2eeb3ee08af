// A table of jobs, of which an operator may select several to act on them together.
import { type ReactNode, useState } from "react";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import type { Answer } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { DataTable, type TableProps } from "#shared/tables/table.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { formatJobTitle } from "./job-words.ts";

interface Props extends Pick<TableProps<JobView>, "name" | "columns" | "rows" | "error" | "total"> {
  readonly which: "waiting" | "unclaimed" | "ended" | "review";
  /** The sums of all matching jobs, if `rows` are only the first of them. */
  readonly totals?: Answer<"GET /api/v1/jobs">["totals"];
  /** The buttons of the selection bar. */
  readonly actions?: ((chosen: JobView[], done: () => void) => ReactNode) | undefined;
}

export function JobTable({ which, actions, totals, ...table }: Props) {
  const words = useWords();
  const { say, count, money } = words;
  const mayChange = usePermissions()("jobs.change");
  const [selected, select] = useState<ReadonlySet<string>>(new Set());
  const chosen = table.rows?.filter(({ id }) => selected.has(id)) ?? [];
  const label = (job: JobView): string => say("admin.job.choose", { title: formatJobTitle(words, job) });
  const { total = 0, rows = [] } = table;
  const isCapped = total > rows.length;
  const sumUp = (found: readonly JobView[]) => {
    const sum = (field: "impressions" | "price" | "charged"): number =>
      found.reduce((all, job) => all + (job[field] ?? 0), 0);
    return {
      title: say("admin.jobs.total", { n: isCapped ? total : found.length }),
      ...(isCapped
        ? {
            pages: totals ? count(totals.impressions) : "…",
            charged: totals ? money(totals.charged ?? 0) : "…",
          }
        : { pages: count(sum("impressions")), price: money(sum("price")), charged: money(sum("charged")) }),
    };
  };
  const buttons = mayChange && actions?.(chosen, () => select(new Set()));
  return (
    <DataTable
      name={say(which === "waiting" ? "admin.page.jobs" : `admin.page.${which}`)}
      {...table}
      sumUp={(which === "waiting" || which === "ended") && rows.length > 1 ? sumUp : undefined}
      keyOf={({ id }) => id}
      empty={`admin.${which}.none`}
      {...(buttons ? { selection: { selected, select, label, actions: buttons } } : {})}
    />
  );
}
