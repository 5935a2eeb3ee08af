// Drawer with one job's details (owner, origin, time, price, printers) and the actions available while it
// waits.

import { Divider, Group, Stack, Text } from "@mantine/core";
import { IconPlayerStop } from "@tabler/icons-react";
import type { JobPlace, JobView } from "#features/jobs/routes/jobs.ts";
import { useApiAction } from "#shared/actions.ts";
import { type Answer, callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { Hint, Pending, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { undoWithinS } from "#shared/layout/toast.tsx";
import { PageLink } from "#shared/links.tsx";
import { PriceLines } from "#shared/money/price-lines.tsx";
import { RestNotice } from "#shared/money/rest-notice.tsx";
import { useApi } from "#shared/queries.ts";
import { nameActor } from "#words/actors.ts";
import { withPrice } from "#words/money/offered-pages.ts";
import { purseLabel } from "#words/money/purses.ts";
import { colorSidesSentence } from "#words/printing/color-sides.ts";
import { phaseOfView } from "#words/printing/job-phase.ts";
import { formatPapers } from "#words/printing/papers.ts";
import { lacksCount } from "#words/printing/rest.ts";
import { Facts } from "../parts/facts.tsx";
import { AdvancedSection } from "../parts/frame/advanced.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { useActivityLabel, useHasActivities } from "../parts/inputs/activity-picker.tsx";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { accountUrl, boxUrl } from "../parts/urls.ts";
import { usePrinterStateLabel } from "../printers/printer/printer-words.ts";
import { ActivityMove } from "./activity-move.tsx";
import { ChargeMove } from "./charge-move.tsx";
import { useJobAction } from "./job-actions.tsx";
import { WaitingJobActivity } from "./job-activity.tsx";
import { ApproveChargeButton } from "./job-approval.tsx";
import { AssignJobForm, MoveJobForm } from "./job-assign.tsx";
import { DeleteJobsForm } from "./job-delete.tsx";
import { formatRefund, JobRefund } from "./job-refund.tsx";
import { ReleaseJobForm } from "./job-release.tsx";
import { explainJobState, formatJobNumber, jobStateLabelOf } from "./job-words.ts";

type JobDetailsView = Answer<"GET /api/v1/jobs/{job}">;

/** Drawer that loads and shows the job with this number. It is closed when `number` is undefined. */
export function JobAside({
  number,
  close,
}: {
  readonly number: string | undefined;
  readonly close: () => void;
}) {
  const { say } = useWords();
  const { data: job, error } = useApi("GET /api/v1/jobs/{job}", {
    params: { job: number ?? "" },
    enabled: number !== undefined,
  });
  return (
    <Aside
      title={say("admin.job", { number: job ? formatJobNumber(job) : (number ?? "") })}
      opened={number !== undefined}
      close={close}
    >
      {job ? <JobDetails job={job} close={close} /> : <Pending error={error} height={240} />}
    </Aside>
  );
}

interface JobPanelProps {
  readonly id: string;
  readonly close: () => void;
  /** Set if a list above already names the job. Its facts then follow the release or refund. */
  readonly isListed: boolean;
  /** Puts the cursor in the refund form's reason. */
  readonly focus: boolean;
}

/** Loads a job, and shows its details with the forms to release or refund it. */
export function JobPanel({ id, ...props }: JobPanelProps) {
  const { data: job, error } = useApi("GET /api/v1/jobs/{job}", { params: { job: id } });
  return job ? <JobDetails job={job} {...props} /> : <Pending error={error} height={240} />;
}

/** Leads to the page where an administrator can free what a silent box has reserved. */
function SilentBoxLink({ box }: { readonly box: string }) {
  const { say } = useWords();
  return (
    <Allowed to="cluster.change">
      <PageLink href={boxUrl(box)}>{say("boxes.without.of", { name: box })}</PageLink>
    </Allowed>
  );
}

interface DetailsProps {
  readonly job: JobDetailsView;
  readonly close: () => void;
  readonly focus?: boolean;
  readonly isListed?: boolean;
}

function JobDetails({ job, close, focus = false, isListed = false }: DetailsProps) {
  const words = useWords();
  const { say } = words;
  const { tone, word } = jobStateLabelOf(words, job);
  // Otherwise one button that moves the job would slide under the pointer in place of the other.
  const isSettled = useHasActivities() !== undefined;
  const reason = job.sentence ?? explainJobState(words, job);
  return (
    <Stack>
      <Group>
        <StatusBadge tone={tone}>{word}</StatusBadge>
      </Group>
      {reason !== undefined && <Text>{reason}</Text>}
      {job.away && !job.held && <SilentBoxLink box={job.away.box} />}
      {job.colorEstimated && <Text size="sm">{say("job.color-estimated")}</Text>}
      <Allowed to="jobs.change">
        <ApproveChargeButton key={`${job.id} approve`} job={job} />
      </Allowed>
      {!isListed && <MainFacts job={job} />}
      <Allowed to="money.refund">
        <JobRefund key={`${job.id} refund`} job={job} focus={focus} />
      </Allowed>
      <Allowed to="jobs.change">
        <NextStep job={job} />
      </Allowed>
      {isListed && <MainFacts job={job} />}
      <OtherFacts job={job} />
      <Allowed to="money.refund">
        <ActivityMove key={`${job.id} activity`} job={job} />
        {isSettled && <ChargeMove key={`${job.id} ${job.movable?.charge}`} job={job} />}
      </Allowed>
      <Allowed to="jobs.change">
        <OtherActions job={job} close={close} />
      </Allowed>
    </Stack>
  );
}

/** What an operator checks before releasing or refunding. */
function MainFacts({ job }: { readonly job: JobDetailsView }) {
  const words = useWords();
  const { say, money, printerName } = words;
  const { charged } = job;
  const givenBack = (words.charges && job.takenOff) || job.givenBack;
  return (
    <Facts
      facts={[
        [
          say("admin.job.user"),
          job.login === undefined ? undefined : <Owner key="owner" login={job.login} id={job.userId} />,
        ],
        [say("acts.job.file"), job.title || undefined],
        [say("admin.job.printer"), job.printer && printerName(job.printer)],
        [
          say("admin.job.pages"),
          job.impressions === undefined ? undefined : <PageCount key="pages" job={job} />,
        ],
        [
          say("admin.job.charged"),
          charged === undefined ||
          (charged === 0 && (!words.charges || job.purse === "establishment")) ? undefined : (
            <ChargeBreakdown key="charged" amount={charged} job={job} />
          ),
        ],
        [
          say("admin.job.given-back"),
          givenBack === undefined ? undefined : formatRefund({ say, money }, givenBack, job.pagesGivenBack),
        ],
      ]}
    />
  );
}

function OtherFacts({ job }: { readonly job: JobDetailsView }) {
  const words = useWords();
  const { say, priceText, when, count, language, fileSize } = words;
  const { createdAt, endedAt, price, bytes } = job;
  const activity = useActivityLabel(job.held ? undefined : job.activity);
  const actor = job.by && nameActor(language, job);
  return (
    <Facts
      facts={[
        [say("admin.job.sent-as"), job.login === job.named ? undefined : job.named],
        [say("acts.job.from"), job.address],
        [say("acts.job.requested"), createdAt === undefined ? undefined : when(createdAt)],
        [say("admin.job.ended"), endedAt === undefined ? undefined : when(endedAt)],
        // A waiting job has a price at each printer, which are listed below.
        [say("admin.job.price"), price === undefined || job.places ? undefined : priceText(price)],
        [say("offer.column"), describeOffer(words, job)],
        [say("move.paid-by"), words.charges ? describePayer(words, job) : undefined],
        [say("admin.job.by"), nameActor(language, job) === job.releasedBy ? undefined : actor],
        [
          say("acts.job.places"),
          job.login === undefined || job.away || job.problem === "document-lost"
            ? undefined
            : job.places && <PrinterPrices key="places" places={job.places} />,
        ],
        [say("admin.job.watermark"), job.watermark],
        [
          say("admin.job.activity"),
          job.held
            ? (job.chosenActivity?.label ?? job.activityCode ?? job.activity)
            : job.activity && activity,
        ],
        [say("admin.job.named-activity"), job.namedActivity],
        [say("admin.job.queue"), job.queueTitle ?? job.queue],
        [say("admin.job.paper"), formatPapers(language, job.printedPapers) || undefined],
        [say("portal.copies"), job.copies === undefined ? undefined : count(job.copies)],
        [say("admin.job.size"), bytes === undefined ? undefined : fileSize(bytes)],
        [say("admin.job.sure"), job.service ? undefined : say(`least.${job.strength}`)],
        [
          say("sender.steps"),
          job.senderSteps?.map((step) => <div key={step}>{say(`sender.step.${step}`)}</div>),
        ],
      ]}
    />
  );
}

const describeOffer = (
  { say, money }: Words,
  { offered, impressions = 0 }: JobDetailsView,
): string | undefined =>
  offered && say("offer.ended", { n: offered.pages || impressions, amount: money(offered.amount) });

/** Names the payer of an ended job, unless it is its owner and always was. */
function describePayer(
  { say, language }: Words,
  { purse, purseTitle, moved, endedAt }: JobDetailsView,
): string | undefined {
  if (endedAt === undefined || !(purse ?? moved)) return undefined;
  const payer = purseLabel(language, purse ?? "credit", purseTitle);
  return moved
    ? say(moved.reason ? "move.moved" : "move.moved.bare", { payer, reason: moved.reason })
    : payer;
}

/** The usual action on a job that has not ended: stop it, give it an owner, or release it. */
function NextStep({ job }: { readonly job: JobDetailsView }) {
  if (job.endedAt !== undefined) return null;
  if (!job.held) return <StopJobButton key={`${job.id} stop`} job={job} />;
  if (phaseOfView(job) === "unowned") return <AssignJobForm key={`${job.id} assign`} job={job} />;
  return (
    <>
      {job.rest && (
        <RestNotice
          rest={job.rest}
          isEditing
          choose={(body) => callApi("POST /api/v1/jobs/{job}/rest", { params: { job: job.id }, body })}
        />
      )}
      {job.hasActivityChoice && <WaitingJobActivity key={`${job.id} activity`} job={job} />}
      {!job.confidential && <ReleaseJobForm key={`${job.id} release`} job={job} />}
    </>
  );
}

/** The rarer actions on a waiting job that has an owner. */
function OtherActions({ job, close }: DetailsProps) {
  const { say } = useWords();
  if (job.endedAt !== undefined || !job.held || phaseOfView(job) === "unowned") return null;
  return (
    <>
      <Divider />
      {!job.confidential && (
        <AdvancedSection title={say("acts.job.other-user")}>
          <AssignJobForm key={`${job.id} assign`} job={job} />
        </AdvancedSection>
      )}
      <AdvancedSection title={say("acts.job.other-printer")}>
        <MoveJobForm key={`${job.id} ${job.queue}`} job={job} />
      </AdvancedSection>
      <Divider />
      <DeleteJobForm key={`${job.id} delete`} job={job} close={close} />
    </>
  );
}

function PageCount({ job }: { readonly job: JobView }) {
  const { say, count, language } = useWords();
  const { impressions = 0, expected, impressionsColor = 0, colorSides, unproven } = job;
  const known = lacksCount(job) ? "?" : count(impressions);
  const doubt = unproven && expected !== undefined ? ` · ${say("admin.job.unproven")}` : "";
  const inColor = impressionsColor > 0 ? ` · ${say("admin.job.in-color", { n: impressionsColor })}` : "";
  return (
    <>
      {`${known}${expected === undefined ? "" : ` / ${count(expected)}`}${inColor}${doubt}`}
      {colorSides && <div>{colorSidesSentence(language, colorSides)}</div>}
    </>
  );
}

/**
 * Shows the charge broken down as its owner sees it in the portal, so that staff can answer questions about
 * it.
 */
function ChargeBreakdown({ amount, job }: { readonly amount: number; readonly job: JobDetailsView }) {
  const { say, money } = useWords();
  return (
    <>
      {money(amount)}
      {job.unproven && ` · ${say("admin.job.unproven")}`}
      <PriceLines lines={job.lines ?? []} refunded={undefined} />
    </>
  );
}

/** Shows a job's owner with their credit, to compare with the price beside it. */
function Owner({ login, id = login }: { readonly login: string; readonly id: string | undefined }) {
  const { say, priceText, charges } = useWords();
  const maySee = usePermissions()("people.see");
  const { data: user } = useApi("GET /api/v1/users/{login}", { params: { login: id }, enabled: maySee });
  if (!maySee) return login;
  return (
    <Stack gap={0} component="span">
      <span>
        <PageLink href={accountUrl(id)}>{user?.name ?? login}</PageLink>
      </span>
      {user && (
        <Hint span>
          {withPrice(login, user.limited || !charges ? priceText(user.credit) : say("portal.unlimited"))}
        </Hint>
      )}
    </Stack>
  );
}

function PrinterPrices({ places }: { readonly places: readonly JobPlace[] }) {
  const { priceText, printerName } = useWords();
  const describePrinterState = usePrinterStateLabel();
  return (
    <Stack gap={4} component="span">
      {places.map(({ printer, state, price, sentence }) => (
        <Text key={printer} component="span" {...(price === undefined ? { c: "dimmed", size: "sm" } : {})}>
          {price === undefined
            ? `${printerName(printer)} · ${sentence}`
            : `${withPrice(printerName(printer), priceText(price))} · ${describePrinterState(state)}`}
        </Text>
      ))}
    </Stack>
  );
}

/** Button that stops a job at its printer, whichever box drives that printer. */
export function StopJobButton({ job }: { readonly job: JobView }) {
  const { say } = useWords();
  const stop = useApiAction(
    "POST /api/v1/jobs/{job}/stop",
    { params: { job: job.id } },
    { toast: ({ sentence = "" }) => sentence },
  );
  return (
    <Stack gap="xs" align="flex-start">
      <Hint>{say("job.stop.hint")}</Hint>
      <ProblemNotice error={stop.error} />
      <ActionButton action={stop} leftSection={<IconPlayerStop aria-hidden />}>
        {say("job.stop")}
      </ActionButton>
    </Stack>
  );
}

interface DeleteProps {
  readonly job: JobView;
  readonly close: () => void;
  readonly focus?: boolean;
}

/** Form that deletes one job, with a reason and an undo. */
export function DeleteJobForm({ job, close, focus = false }: DeleteProps) {
  const act = useJobAction([job], close);
  return (
    <DeleteJobsForm
      jobs={[job]}
      focus={focus}
      remove={(reason) => act.mutate({ act: "delete", reason, undo: undoWithinS })}
      {...act}
    />
  );
}
