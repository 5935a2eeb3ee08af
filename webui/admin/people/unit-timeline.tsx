// Timeline of a site, group, department or activity: what its people printed, and who changed its settings.
import { Skeleton, Stack } from "@mantine/core";
import { IconPrinter } from "@tabler/icons-react";
import type { UnitView } from "#features/people/routes/units.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { costToPayer } from "#words/money/purses.ts";
import { formatJobTitle } from "../jobs/job-words.ts";
import { usePermissions } from "../parts/permissions.tsx";
import { maxEvents, RecentEvents, useUnitChanges } from "../parts/unit-events.tsx";
import { endedJobUrl } from "../parts/urls.ts";

export function UnitTimeline({ unit: { kind, name } }: { readonly unit: UnitView }) {
  const words = useWords();
  const { say, priceText, printerName } = words;
  // The ledger does not record the site of a print.
  const hasJobs = usePermissions()("jobs.see") && kind !== "site";
  const { data, error, isLoading } = useApi("GET /api/v1/jobs", {
    query: { ended: true, printed: true, limit: maxEvents, [kind]: name },
    enabled: hasJobs,
  });
  const changes = useUnitChanges({ kind, name });
  const prints = (data?.jobs ?? []).map((job) => ({
    id: job.id,
    at: job.endedAt ?? 0,
    Icon: IconPrinter,
    title: (
      <PageLink href={endedJobUrl(job.id)} inherit c="inherit" dir="auto">
        {formatJobTitle(words, job)}
      </PageLink>
    ),
    detail: [
      job.userName ?? job.login,
      say("person.pages", { n: job.impressions ?? 0 }),
      job.printer && printerName(job.printer),
    ]
      .filter(Boolean)
      .join(" · "),
    end: priceText(costToPayer(job)),
  }));
  if (isLoading) return <Skeleton h={160} />;
  return (
    <Stack gap="xs">
      <ProblemNotice error={error} />
      <RecentEvents events={[...prints, ...changes]} />
      {data?.next !== undefined && (
        <PageLink href={`/admin/jobs/ended?${new URLSearchParams({ [kind]: name })}`} size="sm">
          {say("unit.all-prints")}
        </PageLink>
      )}
    </Stack>
  );
}
