// The button that sends a stopped printer's documents to a working one, with its preview and its result.
import { Button, Group, Skeleton, Stack, Text } from "@mantine/core";
import { IconArrowsExchange } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { ReroutedJobView, ReroutingPlanView } from "#features/jobs/routes/rerouting.ts";
import { useAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { CheckboxField } from "#shared/forms/choices.tsx";
import { LongSelect } from "#shared/forms/long-select.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { apiQuery } from "#shared/queries.ts";
import { defined } from "#words/defined.ts";
import { withPrice } from "#words/money/offered-pages.ts";
import { Aside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";

const planQuery = (printer: string, to?: string) =>
  apiQuery("GET /api/v1/printers/{printer}/rerouting", { params: { printer }, query: defined({ to }) });

/** The drawer stays open when no job is left, since it shows the result. */
export function Rerouting({
  printer,
  hasStuckJobs,
}: {
  readonly printer: string;
  readonly hasStuckJobs: boolean;
}) {
  const { say, printerName } = useWords();
  const { data: plan } = useQuery({ ...planQuery(printer), enabled: hasStuckJobs });
  const [opened, setOpened] = useState<ReroutingPlanView>();
  const n = plan?.jobs.filter(({ kept }) => !kept).length ?? 0;
  return (
    <>
      {hasStuckJobs && plan?.to !== undefined && (
        <Button
          variant={n > 0 ? "filled" : "default"}
          maw="calc(100vw - 32px)"
          leftSection={<IconArrowsExchange aria-hidden />}
          onClick={() => setOpened(plan)}
        >
          {n > 0 ? say("reroute.send", { n, printer: printerName(plan.to) }) : say("reroute.title")}
        </Button>
      )}
      <Aside title={say("reroute.title")} opened={opened !== undefined} close={() => setOpened(undefined)}>
        {opened?.to && <ReroutingForm printer={printer} proposed={opened.to} targets={opened.targets} />}
      </Aside>
    </>
  );
}

interface FormProps {
  readonly printer: string;
  readonly proposed: string;
  readonly targets: readonly string[];
}

function ReroutingForm({ printer, proposed, targets }: FormProps) {
  const words = useWords();
  const { say, money, when, printerName } = words;
  const [to, setTo] = useState(proposed);
  const [unticked, setUnticked] = useState<readonly string[]>([]);
  const pick = ({ jobs }: ReroutingPlanView) =>
    jobs.filter(({ id, kept }) => !kept && !unticked.includes(id));
  const send = useAction(
    async (shown: ReroutingPlanView, key) => {
      const { jobs, gone } = await callApi("POST /api/v1/printers/{printer}/rerouting", {
        params: { printer },
        body: { to, jobs: pick(shown).map(({ id }) => id) },
        key,
      });
      const kept = { code: "gone", sentence: say("reroute.kept.gone") };
      const others = shown.jobs.filter((job) => job.kept || gone.includes(job.id));
      return [...jobs, ...others.map((job) => ({ kept, ...job }))];
    },
    { retries: true },
  );
  const { data: plan, error } = useQuery({ ...planQuery(printer, to), enabled: send.isIdle || send.isError });
  if (send.data) return <ReroutingResult jobs={send.data} to={to} />;
  const picked = plan ? pick(plan) : [];
  const total = picked.reduce((sum, { price = 0 }) => sum + price, 0);
  return (
    <Stack inert={send.isPending} className="wraps">
      <LongSelect
        label={say("reroute.to")}
        data={targets.map((value) => ({ value, label: printerName(value) }))}
        value={to}
        change={setTo}
      />
      {!plan && !error && <Skeleton h={120} />}
      {plan?.total === 0 && <Text>{say("reroute.nothing")}</Text>}
      {plan?.jobs
        .filter(({ kept }) => !kept)
        .map((job) => (
          <CheckboxField
            key={job.id}
            label={nameJob(words, job)}
            description={withPrice(when(job.createdAt), formatPrice(words, job))}
            value={!unticked.includes(job.id)}
            change={(checked) =>
              setUnticked(checked ? unticked.filter((id) => id !== job.id) : [...unticked, job.id])
            }
          />
        ))}
      <ProblemNotice error={send.error ?? error} />
      {plan && picked.length > 0 && (
        <>
          <Text fz={13} c="dimmed">
            {say("reroute.hint", { total: money(total) })}
          </Text>
          <Group>
            <Button loading={send.isPending} onClick={() => send.mutate(plan)}>
              {say("reroute.send", { n: picked.length, printer: printerName(to) })}
            </Button>
          </Group>
        </>
      )}
      {plan && <KeptJobs jobs={plan.jobs} />}
      {plan && plan.total > plan.jobs.length && (
        <Text>{say("reroute.more", { n: plan.total - plan.jobs.length })}</Text>
      )}
    </Stack>
  );
}

const nameJob = ({ say }: Words, { title, userName }: ReroutedJobView): string =>
  `${title || say("portal.untitled")} · ${userName}`;

const formatPrice = (
  { say, priceText, charges }: Words,
  { price = 0, colorEstimated }: ReroutedJobView,
): string =>
  colorEstimated && charges ? `${priceText(price)} · ${say("job.color-estimated.short")}` : priceText(price);

function ReroutingResult({ jobs, to }: { readonly jobs: readonly ReroutedJobView[]; readonly to: string }) {
  const { say, printerName } = useWords();
  const sent = jobs.filter(({ kept }) => !kept);
  return (
    <Stack role="status" className="wraps">
      <JobLines title={say("reroute.sent", { n: sent.length, printer: printerName(to) })} jobs={sent} />
      <KeptJobs jobs={jobs} />
    </Stack>
  );
}

function KeptJobs({ jobs }: { readonly jobs: readonly ReroutedJobView[] }) {
  const { say } = useWords();
  const kept = jobs.filter((job) => job.kept);
  return <JobLines title={say("reroute.not-sent", { n: kept.length })} jobs={kept} />;
}

function JobLines({ title, jobs }: { readonly title: string; readonly jobs: readonly ReroutedJobView[] }) {
  const words = useWords();
  if (jobs.length === 0) return null;
  return (
    <Section title={title}>
      {jobs.map((job) => (
        <div key={job.id}>
          <Text>{nameJob(words, job)}</Text>
          <Text fz={13} c="dimmed">
            {job.kept?.sentence ?? formatPrice(words, job)}
          </Text>
        </div>
      ))}
    </Section>
  );
}
