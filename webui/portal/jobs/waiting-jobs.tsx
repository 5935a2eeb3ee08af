// The portal's list of waiting jobs. Users upload documents here and print them, singly or together, on the
// printer selected at the top.
import { Card, Group, Skeleton, Stack, Text, Title } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { type DragEvent, useState } from "react";
import type { MeView } from "#features/people/routes/me.ts";
import { useWords } from "#shared/languages/words.tsx";
import { lazySection } from "#shared/layout/lazy-section.tsx";
import { Hint, ProblemNotice, UnreachableNotice } from "#shared/layout/states.tsx";
import { SteadyRows } from "#shared/layout/steady-rows.tsx";
import { refreshMs, useApi } from "#shared/queries.ts";
import { DeletableJob, useDeleteJobs } from "../removable.tsx";
import { type FilePicker, UploadButton, useFilePicker } from "../upload/upload-button.tsx";
import { queueUploads, useUploads } from "../upload/upload-queue.ts";
import { MoreJobs, useJobPages } from "./job-pages.tsx";
import { PrinterChoice } from "./printer-choice.tsx";
import classes from "./waiting.module.css";

const UploadCards = lazySection(
  () => import("../upload/upload-cards.tsx").then((file) => file.UploadCards),
  64,
);

import { UsableNotice } from "#shared/money/credit-parts.tsx";
import { DebtNotice, OfferedRemainder, PayerCaveat, ShareRemainder } from "../credit/what-pays.tsx";

const MyScansSection = lazySection(() => import("../scans.tsx").then((file) => file.MyScansSection), 0);
const DeviceOffer = lazySection(
  () => import("../devices/device-offer.tsx").then((file) => file.DeviceOffer),
  0,
);
const CloudFiles = lazySection(() => import("../upload/cloud-files.tsx").then((file) => file.CloudFiles), 0);

const ApprovalsLink = lazySection(() => import("./approvals.tsx").then((file) => file.ApprovalsLink), 0);
const JoblessOrders = lazySection(
  () => import("../orders/jobless-orders.tsx").then((file) => file.JoblessOrders),
  0,
);
const UnclaimedJobs = lazySection(() => import("./unclaimed-jobs.tsx").then((file) => file.UnclaimedJobs), 0);
const DeviceAdvice = lazySection(() => import("./unclaimed-jobs.tsx").then((file) => file.DeviceAdvice), 0);
const CheckboxField = lazySection(
  () => import("#shared/forms/choices.tsx").then((file) => file.CheckboxField),
  44,
);
const BulkPrintBar = lazySection(() => import("./bulk-print-bar.tsx").then((file) => file.BulkPrintBar), 0);
const JobSearch = lazySection(() => import("./job-search.tsx").then((file) => file.JobSearch), 0);
const SharedJobs = lazySection(() => import("./shared-jobs.tsx").then((file) => file.SharedJobs), 0);

/** A print's progress changes no record, so the box does not announce it. */
const progressPollMs = 3_000;

export function WaitingJobs({ me }: { readonly me: MeView | undefined }) {
  const { say } = useWords();
  const pages = useJobPages();
  const { data, error, isPlaceholderData } = useApi("GET /api/v1/me/jobs", {
    query: pages.query,
    isAbortable: true,
    keepsPrevious: true,
    refetchInterval: ({ state: { data: list } }) =>
      list?.jobs.some(({ held }) => !held)
        ? progressPollMs
        : list?.jobs.some(({ purses }) => purses) && refreshMs,
  });
  const dropProps = useFileDrop();
  const picker = useFilePicker(me);
  const uploads = useUploads();
  const [selectedIds, setSelectedIds] = useState<ReadonlySet<string>>(new Set());
  const deletion = useDeleteJobs();
  if (error && !data) return <UnreachableNotice />;
  const isEmpty = data?.jobs.length === 0 && pages.query.search === undefined && !isPlaceholderData;
  const choosable =
    data?.jobs.filter(
      ({ held, impressions, deleting, lock }) => held && impressions !== undefined && !deleting && !lock,
    ) ?? [];
  const selectedJobs = choosable.filter(({ id }) => selectedIds.has(id));
  // "Select all" skips these, so that nobody pays twice, or for a stranger's job, by accident.
  const unmarked = choosable.filter(({ sentTwice, unverified }) => !sentTwice && !unverified);
  const choose = (id: string, isChosen: boolean): void => {
    const next = new Set(selectedIds);
    if (isChosen) next.add(id);
    else next.delete(id);
    setSelectedIds(next);
  };
  return (
    <Stack component="section" gap="sm" className={classes.target} {...dropProps}>
      <Group justify="space-between" gap="xs" mih={42}>
        <Title order={1} size="h3">
          {say("portal.to-print")}
        </Title>
        {!isEmpty && <UploadButton choice={picker} />}
      </Group>
      {me && <DebtNotice me={me} />}
      <UsableNotice usable={(me?.payer ?? me)?.usable} offered={me?.offered} />
      {me && <OfferedRemainder me={me} />}
      {me && <ShareRemainder me={me} />}
      {me && <PayerCaveat me={me} />}
      {picker.field}
      <ApprovalsLink />
      {(uploads.refused > 0 || uploads.all.some(({ state }) => state.is !== "done")) && <UploadCards />}
      <UnclaimedJobs />
      {!data && <Skeleton h={118} />}
      {data && <JoblessOrders jobs={data.jobs} />}
      {data && <PrinterChoice jobs={data.jobs} />}
      <JobSearch list={data} pages={pages} />
      {isEmpty && <EmptyJobList me={me} choice={picker} />}
      {choosable.length > 1 && unmarked.length > 0 && (
        <CheckboxField
          label={say("portal.together.all", { n: unmarked.length })}
          value={unmarked.every(({ id }) => selectedIds.has(id))}
          indeterminate={selectedJobs.length > 0 && !unmarked.every(({ id }) => selectedIds.has(id))}
          change={(isOn) => setSelectedIds(new Set(isOn ? unmarked.map(({ id }) => id) : []))}
          styles={{ body: { minHeight: 44, alignItems: "center" } }}
        />
      )}
      <ProblemNotice error={deletion.error} />
      <SteadyRows>
        {data?.jobs.map((job) => (
          <Stack key={job.id} gap="sm">
            <DeletableJob
              job={job}
              {...(choosable.length > 1 && choosable.includes(job)
                ? { chosen: { is: selectedIds.has(job.id), set: (is: boolean) => choose(job.id, is) } }
                : {})}
            />
          </Stack>
        ))}
      </SteadyRows>
      <MoreJobs list={data} pages={pages} />
      {data && <DeviceAdvice jobs={data.jobs} />}
      <SharedJobs alone={data?.jobs.length === 0} />
      <MyScansSection />
      <CloudFiles />
      {isEmpty && <DeviceOffer />}
      {selectedJobs.length > 0 && (
        <BulkPrintBar
          jobs={selectedJobs}
          remove={() => {
            setSelectedIds(new Set());
            deletion.mutate(selectedJobs.map(({ id }) => id));
          }}
          done={() => setSelectedIds(new Set())}
        />
      )}
    </Stack>
  );
}

/** Empty state, with the upload button and the accepted formats. */
function EmptyJobList({ me, choice }: { readonly me: MeView | undefined; readonly choice: FilePicker }) {
  const { say } = useWords();
  const formats = me?.documentFormats ?? [];
  const formatGroup = formats.includes("application/msword")
    ? "office"
    : formats.includes("text/plain")
      ? "text"
      : "pdf";
  return (
    <Card p="xl" withBorder>
      <Stack gap="sm" align="center" ta="center">
        <Text fw={600}>{say("portal.to-print.none")}</Text>
        <UploadButton choice={choice} size="lg" />
        <Hint>{say(`portal.to-print.taken.${formatGroup}`)}</Hint>
      </Stack>
    </Card>
  );
}

/** Returns props that upload files dropped anywhere on the page. */
function useFileDrop() {
  const client = useQueryClient();
  const [isDraggingOver, setDraggingOver] = useState(false);
  return {
    "data-over": isDraggingOver,
    onDragOver: (event: DragEvent) => {
      event.preventDefault();
      setDraggingOver(true);
    },
    onDragLeave: () => setDraggingOver(false),
    onDrop: (event: DragEvent) => {
      event.preventDefault();
      setDraggingOver(false);
      void queueUploads([...event.dataTransfer.files], client);
    },
  };
}
