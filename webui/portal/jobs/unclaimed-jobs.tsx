// Asks about jobs that came from this device without a name, and then proposes to add the printer in one's own name.

import { Button, Card, Group, Stack, Text } from "@mantine/core";
import { useInterval } from "@mantine/hooks";
import { IconClock } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { Link } from "wouter";
import type { MyJobView } from "#features/jobs/routes/my-jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { useApi } from "#shared/queries.ts";
import { formatRecent } from "#words/recent.ts";
import { findObstacle } from "../devices/this-device.ts";
import { useDeclinedJobs } from "./declined-jobs.ts";

const ClaimByWord = lazySection(() => import("./claim-by-word.tsx").then((file) => file.ClaimByWord), 144);

export function UnclaimedJobs() {
  const { say, language } = useWords();
  const { data, dataUpdatedAt, refetch } = useApi("GET /api/v1/me/unclaimed");
  const [declined, decline] = useDeclinedJobs();
  const offered = data?.jobs.filter(({ id }) => !declined.includes(id)) ?? [];
  const cards = offered.map(({ id, createdAt, until, impressions: n, needsWord }) => {
    // This device's clock may be wrong, and the box's decides.
    const now = Math.min(Math.max(dataUpdatedAt, createdAt + 1), until - 1);
    const at = formatRecent(language, createdAt, now);
    return (
      <Question key={id} title={say("portal.from-here.question")}>
        <Text>
          {n === undefined ? say("portal.from-here.unread", { at }) : say("portal.from-here", { n, at })}
        </Text>
        {needsWord ? <ClaimByWord job={id} /> : <ClaimButton job={id} />}
        <Button variant="default" onClick={() => decline(id)}>
          {say("portal.from-here.no")}
        </Button>
        <TimeLeft ms={until - now} refresh={refetch} />
      </Question>
    );
  });
  return <SteadyRows>{cards}</SteadyRows>;
}

function ClaimButton({ job }: { readonly job: string }) {
  const { say } = useWords();
  const claim = useApiAction("POST /api/v1/me/unclaimed/{job}", { params: { job }, body: {} });
  return (
    <>
      <ProblemNotice error={claim.error} />
      <Button size="lg" loading={claim.isPending} onClick={() => claim.mutate()}>
        {say("portal.from-here.mine")}
      </Button>
    </>
  );
}

function TimeLeft({ ms, refresh }: { readonly ms: number; readonly refresh: () => unknown }) {
  const { say } = useWords();
  useInterval(refresh, 20_000, { autoInvoke: true });
  return (
    <Group gap={6} justify="center">
      <IconClock size={16} aria-hidden />
      <Hint>{say("portal.from-here.left", { minutes: Math.max(1, Math.floor(ms / 60_000)) })}</Hint>
    </Group>
  );
}

/** Follows a claim, or says why a job from this address is not offered. */
export function DeviceAdvice({ jobs }: { readonly jobs: readonly MyJobView[] }) {
  const { say } = useWords();
  const [declined, decline] = useDeclinedJobs();
  const claimed = jobs.flatMap(({ id, senderSteps }) =>
    senderSteps?.at(-1) === "claimed" && !declined.includes(id) ? id : [],
  );
  if (claimed.length > 0)
    return (
      <Question title={say("portal.own-device")}>
        <AddThisDevice />
        <Button variant="subtle" onClick={() => decline(...claimed)}>
          {say("portal.own-device.later")}
        </Button>
      </Question>
    );
  return (
    <WithheldJob>
      <AddThisDevice />
    </WithheldJob>
  );
}

export function WithheldJob({ children }: { readonly children?: ReactNode }) {
  const { say } = useWords();
  const { data: { withheld } = {} } = useApi("GET /api/v1/me/unclaimed");
  if (!withheld) return null;
  return (
    <Question title={say("portal.withheld")}>
      <Text>{`${say(`portal.withheld.${withheld}`)} ${say("portal.withheld.ways")}`}</Text>
      {children}
    </Question>
  );
}

function AddThisDevice() {
  const { say } = useWords();
  const { data } = useApi("GET /api/v1/me/addresses");
  if (!data || findObstacle(data)) return null;
  return (
    <>
      <Text>{say("portal.own-device.hint")}</Text>
      <Button variant="default" component={Link} href="/my/device">
        {say("portal.own-device.add")}
      </Button>
    </>
  );
}

function Question({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <Card bg="var(--quoin-chosen)" withBorder role="group" aria-label={title}>
      <Stack gap="xs">
        <Text fw={600}>{title}</Text>
        {children}
      </Stack>
    </Card>
  );
}
