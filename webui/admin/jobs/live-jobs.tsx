// Lists of jobs that wait or print now, and of unclaimed ones. Several can be chosen and acted on together.
import { ActionIcon } from "@mantine/core";
import { IconTrash } from "@tabler/icons-react";
import { useMemo, useState } from "react";
import type { JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import { type Column, DataTable } from "../../shared/table.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Failed } from "../parts/failed.tsx";
import { Aside, useBeside } from "../parts/aside.tsx";
import { JobActs } from "./job-acts.tsx";
import { DeleteJob, JobAside } from "./job-aside.tsx";
import { type JobColumn, jobColumns } from "./job-columns.tsx";
import { titleOf } from "./job-words.ts";
import { useJobs } from "./jobs-asked.ts";
import { PageHead } from "../parts/page-head.tsx";
import { usePermissions } from "../parts/permissions.tsx";

const owned: readonly JobColumn[] = [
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
const unclaimed: readonly JobColumn[] = ["title", "number", "user", "state", "queue", "pages", "since"];

const title = {
  waiting: "admin.page.jobs",
  printing: "admin.page.printing",
  unclaimed: "admin.page.unclaimed",
} as const;

export function LiveJobs({ which }: { readonly which: "waiting" | "printing" | "unclaimed" }) {
  const words = useWords();
  const { say } = words;
  const beside = useBeside();
  const { addressOf } = beside;
  const [selected, select] = useState<ReadonlySet<string>>(new Set());
  const isOwned = which !== "unclaimed";
  const mayChange = usePermissions()("jobs.change");
  const { data, error, refetch } = useJobs(which);
  const [removed, setRemoved] = useState<JobView>();
  const columns = useMemo(() => {
    const shown = jobColumns(words, addressOf, isOwned ? owned : unclaimed);
    return which === "waiting" && mayChange ? [...shown, removal(words, setRemoved)] : shown;
  }, [words, addressOf, isOwned, which, mayChange]);
  // A deletion that can still be undone is told by its line at the bottom.
  const jobs = data?.jobs.filter(({ deleting }) => !deleting);
  // A job that is no longer held is no longer chosen.
  const chosen = jobs?.filter(({ id, held }) => held && selected.has(id)) ?? [];
  if (error && !data) return <Failed error={error} again={() => void refetch()} />;
  return (
    <>
      <PageHead title={say(title[which])} hint={say(`admin.${which}.hint`)} />
      <DataTable
        name={say(title[which])}
        columns={columns}
        rows={jobs}
        total={data?.total}
        keyOf={({ id }) => id}
        empty={{ title: say(`admin.${which}.none`), hint: say(`admin.${which}.none.hint`) }}
        {...(mayChange && {
          selection: {
            selected,
            select,
            label: (id: string) => {
              const job = jobs?.find((one) => one.id === id);
              return say("admin.job.choose", { title: job ? titleOf(words, job) : id });
            },
          },
          tools: <JobActs chosen={chosen} done={() => select(new Set())} unclaimed={!isOwned} />,
        })}
      />
      <JobAside number={beside.open} close={beside.close} />
      <Aside
        title={say("admin.jobs.delete", { n: 1 })}
        opened={removed !== undefined}
        close={() => setRemoved(undefined)}
      >
        {removed && <DeleteJob key={removed.id} job={removed} close={() => setRemoved(undefined)} focus />}
      </Aside>
    </>
  );
}

/** Column with a button that deletes the job. */
const removal = (words: Words, remove: (job: JobView) => void): Column<JobView> => ({
  key: "delete",
  act: true,
  head: words.say("portal.delete"),
  text: () => "",
  show: (job) => (
    <ActionIcon
      variant="subtle"
      color="gray"
      size={40}
      aria-label={words.say("acts.job.delete", { title: titleOf(words, job) })}
      onClick={() => remove(job)}
    >
      <IconTrash size={18} aria-hidden />
    </ActionIcon>
  ),
});
