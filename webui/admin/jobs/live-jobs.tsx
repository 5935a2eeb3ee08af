// Lists the jobs that print or wait, and those that have no owner.
import { ActionIcon } from "@mantine/core";
import { IconTrash } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useMemo, useState } from "react";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint, LoadError } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import type { Column } from "#shared/tables/table.tsx";
import { Aside, useAside } from "../parts/frame/drawer.tsx";
import { PageHead } from "../parts/frame/page-head.tsx";
import { Section } from "../parts/frame/section.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { settingsQuery } from "../parts/queries.ts";
import { settingUrl } from "../parts/urls.ts";
import { JobActions } from "./job-actions.tsx";
import { buildJobColumns, type JobColumn } from "./job-columns.tsx";
import { DeleteJobForm, JobAside } from "./job-drawer.tsx";
import { JobTable } from "./job-table.tsx";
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
const unclaimedColumns = ownedColumns.filter((key) => key !== "printer" && key !== "price");

/** Only the toast with the undo button mentions a job whose deletion can still be undone. */
const isKept = ({ deleting }: JobView): boolean => !deleting;
/** A job that is no longer held drops out of the selection. */
const isHeld = ({ held }: JobView): boolean => held;

export function LiveJobsPage() {
  const words = useWords();
  const { say } = words;
  const aside = useAside();
  const { addressOf } = aside;
  const mayChange = usePermissions()("jobs.change");
  const { data, error, totals } = useJobs("waiting");
  // Asked for apart, so that they are listed however many jobs wait.
  const printing = useJobs("printing").data?.jobs ?? [];
  const [jobToDelete, setJobToDelete] = useState<JobView>();
  const columns = useMemo(() => {
    const baseColumns = buildJobColumns(words, addressOf, ownedColumns);
    return mayChange ? [...baseColumns, buildDeleteColumn(words, setJobToDelete)] : baseColumns;
  }, [words, addressOf, mayChange]);
  const printingIds = new Set(printing.map(({ id }) => id));
  const rows = data && [...printing, ...data.jobs.filter((job) => isKept(job) && !printingIds.has(job.id))];
  return (
    <>
      <PageHead hint={say("admin.waiting.hint")} />
      <JobTable
        which="waiting"
        columns={columns}
        rows={rows}
        totals={totals}
        error={error}
        total={rows && data.total && rows.length + data.total - data.jobs.length}
        actions={(chosen, done) => <JobActions chosen={chosen.filter(isHeld)} done={done} />}
      />
      <Allowed to="settings.change">
        <HoldTimeLink />
      </Allowed>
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

/** Says how long documents wait, and leads to that setting. */
function HoldTimeLink() {
  const { say } = useWords();
  const setting = useQuery(settingsQuery).data?.settings.find(({ name }) => name === "spool.holdHours");
  if (!setting) return null;
  // The box writes this setting as "24 h" or "2 d", and in French as "2 j" with a no-break space.
  const [count = "", unit] = setting.value.split(/\s/);
  return (
    <PageLink href={settingUrl(setting.name)} size="sm" display="inline-block" py="sm">
      {say(`admin.waiting.kept.${unit === "h" ? "hours" : "days"}`, { count })}
    </PageLink>
  );
}

export function UnclaimedJobs() {
  const words = useWords();
  const { addressOf } = useAside();
  const { data, error } = useJobs("unclaimed");
  if (error && !data) return <LoadError error={error} />;
  if (!data?.jobs.length) return null;
  return (
    <Section title={words.say("admin.page.unclaimed")} isBare>
      <Hint>{words.say("admin.unclaimed.hint")}</Hint>
      <JobTable
        which="unclaimed"
        columns={buildJobColumns(words, addressOf, unclaimedColumns)}
        rows={data.jobs.filter(isKept)}
        total={data.total}
        actions={(chosen, done) => <JobActions chosen={chosen.filter(isHeld)} done={done} unclaimed />}
      />
    </Section>
  );
}

/** Column with a button that deletes the job. */
const buildDeleteColumn = (words: Words, remove: (job: JobView) => void): Column<JobView> => ({
  key: "delete",
  act: true,
  head: words.say("portal.delete"),
  show: (job) =>
    job.held && (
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
