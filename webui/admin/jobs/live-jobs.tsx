// Pages that list waiting, printing and unclaimed jobs. Several jobs can be selected for a bulk action.
import { ActionIcon } from "@mantine/core";
import { IconTrash } from "@tabler/icons-react";
import { useMemo, useState } from "react";
import type { JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import { LoadError } from "../../shared/states.tsx";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Aside, useAside } from "../parts/drawer.tsx";
import { PageHead } from "../parts/page-head.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { JobActions } from "./job-actions.tsx";
import { buildJobColumns, type JobColumn } from "./job-columns.tsx";
import { DeleteJobForm, JobAside } from "./job-drawer.tsx";
import { formatJobTitle } from "./job-words.ts";
import { useJobs } from "./use-jobs.ts";

const ownedColumns: readonly JobColumn[] = [
  "title",
  "number",
  "user",
  "state",
  "queue",
  "printer",
  "pages",
  "price",
  "since",
];
/** Unclaimed jobs have no user, and therefore no price. */
const unclaimedColumns: readonly JobColumn[] = [
  "title",
  "number",
  "user",
  "state",
  "queue",
  "pages",
  "since",
];

const titleKeys = {
  waiting: "admin.page.jobs",
  printing: "admin.page.printing",
  unclaimed: "admin.page.unclaimed",
} as const;

export function LiveJobsPage({ which }: { readonly which: "waiting" | "printing" | "unclaimed" }) {
  const words = useWords();
  const { say } = words;
  const aside = useAside();
  const { addressOf } = aside;
  const [selected, setSelected] = useState<ReadonlySet<string>>(new Set());
  const isOwned = which !== "unclaimed";
  const mayChange = usePermissions()("jobs.change");
  const { data, error } = useJobs(which);
  const [jobToDelete, setJobToDelete] = useState<JobView>();
  const columns = useMemo(() => {
    const baseColumns = buildJobColumns(words, addressOf, isOwned ? ownedColumns : unclaimedColumns);
    return which === "waiting" && mayChange
      ? [...baseColumns, buildDeleteColumn(words, setJobToDelete)]
      : baseColumns;
  }, [words, addressOf, isOwned, which, mayChange]);
  // Hide jobs whose deletion can still be undone; only the toast with the undo button mentions them.
  const jobs = data?.jobs.filter(({ deleting }) => !deleting);
  // A job that is no longer held drops out of the selection.
  const selectedJobs = jobs?.filter(({ id, held }) => held && selected.has(id)) ?? [];
  if (error && !data) return <LoadError error={error} />;
  return (
    <>
      <PageHead title={say(titleKeys[which])} hint={say(`admin.${which}.hint`)} />
      <DataTable
        name={say(titleKeys[which])}
        columns={columns}
        rows={jobs}
        total={data?.total}
        keyOf={({ id }) => id}
        empty={{ title: say(`admin.${which}.none`), hint: say(`admin.${which}.none.hint`) }}
        {...(mayChange && {
          selection: {
            selected,
            select: setSelected,
            label: (id: string) => {
              const job = jobs?.find((each) => each.id === id);
              return say("admin.job.choose", { title: job ? formatJobTitle(words, job) : id });
            },
            actions: (
              <JobActions chosen={selectedJobs} done={() => setSelected(new Set())} unclaimed={!isOwned} />
            ),
          },
        })}
      />
      <JobAside number={aside.open} close={aside.close} />
      <Aside title={say("admin.jobs.delete", { n: 1 })} close={() => setJobToDelete(undefined)}>
        {jobToDelete && (
          <DeleteJobForm
            key={jobToDelete.id}
            job={jobToDelete}
            close={() => setJobToDelete(undefined)}
            focus
          />
        )}
      </Aside>
    </>
  );
}

/** Column with a button that deletes the job. */
const buildDeleteColumn = (words: Words, remove: (job: JobView) => void): Column<JobView> => ({
  key: "delete",
  act: true,
  head: words.say("portal.delete"),
  show: (job) => (
    <ActionIcon
      variant="subtle"
      color="gray"
      size={40}
      aria-label={words.say("acts.job.delete", { title: formatJobTitle(words, job) })}
      onClick={() => remove(job)}
    >
      <IconTrash size={18} aria-hidden />
    </ActionIcon>
  ),
});
