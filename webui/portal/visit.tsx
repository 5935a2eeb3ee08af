// Page for a visitor without an account. It shows the visitor's documents with their prices, the payment
// options, and the code with which the visitor prints the documents.
import { ActionIcon, Box, Card, Group, NumberInput, Skeleton, Stack, Text, Title } from "@mantine/core";
import { IconTrash } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { MyJobView } from "../../daemon/features/jobs/routes/my-jobs.ts";
import { formatTime } from "../../daemon/words/format.ts";
import { useApiAction } from "../shared/actions.ts";
import { EstablishmentMark } from "../shared/establishment-mark.tsx";
import { LanguageChoice } from "../shared/language-choice.tsx";
import { useApi } from "../shared/queries.ts";
import { useSession } from "../shared/session.tsx";
import { Hint, PageSpinner, ProblemNotice, UnreachableNotice } from "../shared/states.tsx";
import { useWords, useZone } from "../shared/words.tsx";
import { PrinterChoice, useChosenPrinter } from "./printer-choice.tsx";
import { JobThumbnail } from "./thumbnail.tsx";
import { UploadButton, useFilePicker } from "./upload-button.tsx";
import { UploadCards } from "./upload-cards.tsx";
import { VisitPayment } from "./visit-payment.tsx";
import { LeftoverCredit } from "./visit-rest.tsx";
import { meQuery } from "./me-query.ts";

export function VisitPage() {
  const { visit } = useSession();
  if (visit) return <VisitDocuments />;
  // This page is for guests only, so send users who have an account to the portal's home page.
  location.replace("/");
  return <PageSpinner />;
}

const maxCopies = 99;

function VisitDocuments() {
  const { say } = useWords();
  const { data: me } = useQuery(meQuery);
  const { data, error } = useApi("GET /api/v1/me/jobs");
  const picker = useFilePicker(me);
  if (error && !data) return <UnreachableNotice />;
  const waiting = data?.jobs.filter(({ held }) => held) ?? [];
  return (
    <Box component="main" maw={480} mx="auto" p="md">
      <Stack gap="md">
        <EstablishmentMark size={32} />
        <Title order={1} size="h4">
          {say("visit.documents")}
        </Title>
        <UploadCards />
        {!data && <Skeleton h={96} />}
        {waiting.map((job) => (
          <DocumentCard key={job.id} job={job} />
        ))}
        <Group>
          <UploadButton choice={picker} />
          {picker.field}
        </Group>
        {waiting.length > 0 && <PrinterChoice jobs={waiting} />}
        {waiting.length > 0 && <AmountDue jobs={waiting} />}
        {data && waiting.length === 0 && <LeftoverCredit spendable={me?.spendable ?? 0} />}
        <Group justify="flex-end">
          <LanguageChoice />
        </Group>
      </Stack>
    </Box>
  );
}

function DocumentCard({ job }: { readonly job: MyJobView }) {
  const { say, money } = useWords();
  const printer = useChosenPrinter();
  const place = job.places.find((each) => each.printer === printer) ?? job.places[0];
  const change = useApiAction("PATCH /api/v1/me/jobs/{job}", (copies: number) => ({
    params: { job: job.id },
    body: { copies },
  }));
  const remove = useApiAction("DELETE /api/v1/me/jobs/{job}", { params: { job: job.id } });
  const isInspected = job.impressions !== undefined || job.sentence !== undefined;
  return (
    <Card bg="var(--quoin-card)" p="sm" withBorder component="article">
      <Group wrap="nowrap" align="flex-start">
        <JobThumbnail job={job} />
        <Stack gap={4} flex={1} miw={0}>
          <Text fw={600} lineClamp={2} style={{ overflowWrap: "anywhere" }}>
            {job.title}
          </Text>
          {isInspected ? (
            <Text size="sm" className="figures">
              {[
                job.impressions === undefined ? "" : say("portal.pages", { n: job.impressions }),
                place?.price === undefined ? "" : money(place.price),
              ]
                .filter((text) => text !== "")
                .join(" · ")}
            </Text>
          ) : (
            <Hint role="status">{say("visit.reading")}</Hint>
          )}
          {job.colorEstimated && <Text size="sm">{say("job.color-estimated")}</Text>}
          {(job.sentence ?? place?.sentence) && <Text size="sm">{job.sentence ?? place?.sentence}</Text>}
          {place?.otherwise && <Text size="sm">{place.otherwise.join(" ")}</Text>}
          {job.impressions !== undefined && (
            <NumberInput
              aria-label={say("visit.copies")}
              prefix="× "
              size="sm"
              w={96}
              min={1}
              max={maxCopies}
              clampBehavior="strict"
              allowDecimal={false}
              value={job.copies ?? 1}
              onChange={(copies) =>
                typeof copies === "number" && copies >= 1 && copies !== job.copies && change.mutate(copies)
              }
            />
          )}
          <ProblemNotice error={change.error ?? remove.error} />
        </Stack>
        <ActionIcon
          variant="subtle"
          color="gray"
          size={44}
          aria-label={say("portal.delete")}
          loading={remove.isPending}
          onClick={() => remove.mutate()}
        >
          <IconTrash size={20} aria-hidden />
        </ActionIcon>
      </Group>
    </Card>
  );
}

/**
 * Shows a guest the total at the selected printer, the amount still to pay, and the code that releases their
 * documents.
 */
function AmountDue({ jobs }: { readonly jobs: readonly MyJobView[] }) {
  const { say, money, printerName, language } = useWords();
  const zone = useZone();
  const selectedPrinter = useChosenPrinter();
  const ids = jobs.flatMap(({ id, impressions }) => (impressions === undefined ? [] : [id])).join(",");
  const prices = jobs.map(({ places }) => places.map(({ price }) => price).join("/")).join(",");
  const { data } = useApi("GET /api/v1/me/quote", {
    query: { jobs: ids },
    dependsOn: prices,
    keepsPrevious: true,
    enabled: ids !== "",
  });
  const { data: visit } = useApi("GET /api/v1/me/visit");
  const place = data?.places.find(({ printer }) => printer === selectedPrinter) ?? data?.places[0];
  if (!place || !visit) return null;
  // A guest is not asked to pay for documents that would be refused anyway.
  const { total, missing = 0 } = place.printable;
  return (
    <>
      <Card bg="var(--quoin-card)" shadow="sm" p="md" component="section" aria-label={say("visit.total")}>
        <Stack gap="sm">
          <Group justify="space-between">
            <Text fw={600}>{missing > 0 ? say("visit.to-pay") : say("visit.paid")}</Text>
            <Text fw={650} size="xl" className="figures">
              {money(missing > 0 ? missing : total)}
            </Text>
          </Group>
          {place.refused?.map(({ id, sentence: why }) => (
            <Text key={id} size="sm">
              {say("portal.together.refused", { title: jobs.find((job) => job.id === id)?.title ?? "", why })}
            </Text>
          ))}
          {missing > 0 && <VisitPayment missing={missing} />}
        </Stack>
      </Card>
      <Card
        bg="var(--quoin-card)"
        shadow="sm"
        p="md"
        ta="center"
        component="section"
        aria-label={say("visit.code")}
      >
        <Text>{say("visit.code")}</Text>
        <Text
          fz={44}
          fw={700}
          lh={1.3}
          className="figures"
          style={{ letterSpacing: "0.12em" }}
          {...(missing > 0 ? { c: "dimmed" } : {})}
        >
          {visit.code}
        </Text>
        <Text>
          {missing > 0
            ? say("visit.code.later")
            : say("visit.code.at", { printer: printerName(place.printer) })}
        </Text>
        <Hint>{say("visit.until", { at: formatTime(language, visit.endsAt, zone) })}</Hint>
      </Card>
    </>
  );
}
