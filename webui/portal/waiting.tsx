// Documents to print: sent with the "+", printed one by one or several at once, all at the printer that is chosen on top.
import { Card, Checkbox, Group, Skeleton, Stack, Text, Title } from "@mantine/core";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { type DragEvent, useState } from "react";
import type { MeView } from "../../daemon/features/people/routes/me.ts";
import { ask } from "../shared/api.ts";
import { lazySection } from "../shared/lazy-section.tsx";
import { Lost, ProblemNotice } from "../shared/states.tsx";
import { useWords } from "../shared/words.tsx";
import { FromHere } from "./from-here.tsx";
import { PrinterChoice } from "./printer-choice.tsx";
import { Removable, useRemove } from "./removable.tsx";
import { type FileChoice, SendButton, useFileChoice } from "./send-button.tsx";
import { add, useSendings } from "./sending.ts";
import { Together } from "./together.tsx";
import classes from "./waiting.module.css";

const Sendings = lazySection(() => import("./sendings.tsx").then((file) => file.Sendings), 64);

const Scans = lazySection(() => import("./scans.tsx").then((file) => file.Scans), 0);
const CloudFiles = lazySection(() => import("./cloud-files.tsx").then((file) => file.CloudFiles), 0);

const SharedJobs = lazySection(() => import("./shared-jobs.tsx").then((file) => file.SharedJobs), 0);

export function Waiting({ me }: { readonly me: MeView | undefined }) {
  const { say } = useWords();
  const { data, error, refetch } = useQuery({
    queryKey: ["me", "jobs"],
    queryFn: () => ask("GET /api/v1/me/jobs"),
  });
  const dropped = useDrop(me);
  const choice = useFileChoice(me);
  const sendings = useSendings();
  const [chosen, setChosen] = useState<ReadonlySet<string>>(new Set());
  const removing = useRemove();
  if (error && !data) return <Lost again={() => void refetch()} />;
  const choosable =
    data?.jobs.filter(
      ({ held, impressions, deleting, lock }) => held && impressions !== undefined && !deleting && !lock,
    ) ?? [];
  const together = choosable.filter(({ id }) => chosen.has(id));
  // Jobs sent twice are chosen singly only, so that no user pays twice by accident.
  const all = choosable.filter(({ sentTwice }) => !sentTwice);
  const choose = (id: string, isChosen: boolean): void => {
    const next = new Set(chosen);
    if (isChosen) next.add(id);
    else next.delete(id);
    setChosen(next);
  };
  return (
    <Stack component="section" gap="sm" className={classes.target} {...dropped}>
      <Group justify="space-between" wrap="nowrap" gap="xs" mih={42}>
        <Title order={1} size="h3">
          {say("portal.to-print")}
        </Title>
        {data?.jobs.length !== 0 && <SendButton choice={choice} />}
      </Group>
      {choice.field}
      {(sendings.refused > 0 || sendings.all.some(({ state }) => state.is !== "done")) && <Sendings />}
      {!data && <Skeleton h={118} />}
      {data && <PrinterChoice jobs={data.jobs} />}
      {data?.jobs.length === 0 && <Nothing me={me} choice={choice} />}
      {choosable.length > 1 && all.length > 0 && (
        <Checkbox
          label={say("portal.together.all", { n: all.length })}
          checked={all.every(({ id }) => chosen.has(id))}
          indeterminate={together.length > 0 && !all.every(({ id }) => chosen.has(id))}
          onChange={(event) => setChosen(new Set(event.currentTarget.checked ? all.map(({ id }) => id) : []))}
          styles={{ body: { minHeight: 44, alignItems: "center" } }}
        />
      )}
      <ProblemNotice error={removing.error} />
      {data?.jobs.map((job) => (
        <Removable
          key={job.id}
          job={job}
          {...(choosable.length > 1 && choosable.includes(job)
            ? { chosen: { is: chosen.has(job.id), set: (is: boolean) => choose(job.id, is) } }
            : {})}
        />
      ))}
      <SharedJobs alone={data?.jobs.length === 0} />
      <Scans />
      <CloudFiles />
      {/* Usually another user's, where several share a computer. */}
      <FromHere />
      {together.length > 0 && (
        <Together
          jobs={together}
          remove={() => {
            setChosen(new Set());
            removing.mutate(together.map(({ id }) => id));
          }}
          done={() => setChosen(new Set())}
        />
      )}
    </Stack>
  );
}

/** One sentence and one button, with what the box takes. */
function Nothing({ me, choice }: { readonly me: MeView | undefined; readonly choice: FileChoice }) {
  const { say } = useWords();
  const formats = me?.documentFormats ?? [];
  const taken = formats.includes("application/msword")
    ? "office"
    : formats.includes("text/plain")
      ? "text"
      : "pdf";
  return (
    <Card bg="var(--quoin-card)" p="xl" withBorder>
      <Stack gap="sm" align="center" ta="center">
        <Text fw={600}>{say("portal.to-print.none")}</Text>
        <SendButton choice={choice} size="lg" />
        <Text size="sm" c="dimmed">
          {say(`portal.to-print.taken.${taken}`)}
        </Text>
      </Stack>
    </Card>
  );
}

/** Files dropped anywhere on the page are sent like chosen ones. */
function useDrop(me: MeView | undefined) {
  const client = useQueryClient();
  const [isOver, setOver] = useState(false);
  return {
    "data-over": isOver,
    onDragOver: (event: DragEvent) => {
      event.preventDefault();
      setOver(true);
    },
    onDragLeave: () => setOver(false),
    onDrop: (event: DragEvent) => {
      event.preventDefault();
      setOver(false);
      add([...event.dataTransfer.files], me?.documentBytes, client);
    },
  };
}
