// Confirms that a device's first document has arrived under its owner's name.
import { Button, Card, Group, Stack, Text, ThemeIcon, Title } from "@mantine/core";
import { IconCheck } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import { Link } from "wouter";
import type { JobView } from "#features/jobs/routes/jobs.ts";
import type { MeView } from "#features/people/routes/me.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { JobThumbnail } from "../jobs/thumbnail.tsx";

const newest = { limit: 10 };

/** Finds a job that came with the person's password since the page was opened. It may be printed already. */
export function useFirstPasswordJob(enabled: boolean): { readonly at: number } | undefined {
  const options = { enabled, refetchOnMount: "always" } as const;
  const lists = [
    useApi("GET /api/v1/me/jobs", options),
    useApi("GET /api/v1/me/history", { ...options, query: newest }),
  ];
  const [earlierIds, setEarlierIds] = useState<readonly string[]>();
  if (!enabled || !lists.every(({ data, isFetchedAfterMount }) => data && isFetchedAfterMount))
    return undefined;
  const jobs = lists.flatMap(({ data }): readonly JobView[] => data?.jobs ?? []);
  if (!earlierIds) return void setEarlierIds(jobs.map(({ id }) => id));
  const job = jobs.findLast(
    ({ id, senderSteps }) => senderSteps?.includes("password") && !earlierIds.includes(id),
  );
  return job && { at: job.createdAt ?? 0 };
}

interface Props {
  readonly me: MeView;
  /** When the first document was sent. */
  readonly firstUsedAt: number;
  readonly children: ReactNode;
}

export function DeviceReady({ me, firstUsedAt, children }: Props) {
  const { say, when } = useWords();
  const { data } = useApi("GET /api/v1/me/jobs", { query: newest });
  const job = data?.jobs.find(({ createdAt }) => createdAt === firstUsedAt);
  return (
    <Stack w="100%" maw={420} mx="auto" pt="xl">
      <Stack gap="xs" align="center" ta="center" role="status">
        <ThemeIcon size={56} radius="xl" bg="var(--quoin-ready-tint)" c="var(--quoin-ready)">
          <IconCheck size={28} aria-hidden />
        </ThemeIcon>
        <Title order={1} size="h3">
          {say("adding.ready")}
        </Title>
        <Text c="dimmed">{say("adding.ready.what")}</Text>
      </Stack>
      {job && (
        <Card p="sm" withBorder>
          <Group wrap="nowrap">
            <JobThumbnail job={job} />
            <div style={{ minWidth: 0 }}>
              <Text fw={600} lineClamp={2} className="wraps">
                {job.title || say("portal.untitled")}
              </Text>
              <Hint>
                {job.impressions !== undefined && `${say("portal.pages", { n: job.impressions })} · `}
                {when(firstUsedAt)}
              </Hint>
            </div>
          </Group>
        </Card>
      )}
      {job?.held && me.cards > 0 && <Text ta="center">{say("adding.ready.card")}</Text>}
      <Button component={Link} href="/">
        {say("adding.ready.list")}
      </Button>
      {children}
    </Stack>
  );
}
