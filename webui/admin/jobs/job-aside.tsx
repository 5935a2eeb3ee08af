// Record of one job beside its list: owner, origin, time, price, printers; and its acts while it waits.
import { Accordion, Anchor, Button, Divider, Group, Skeleton, Stack, Text } from "@mantine/core";
import { IconPlayerStop } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { Link } from "wouter";
import type { JobPlace, JobView } from "../../../daemon/features/jobs/routes/jobs.ts";
import type { JobMoney } from "../../../daemon/features/credit/routes/refunds.ts";
import { formatBytes } from "../../../daemon/words/format.ts";
import { useAct } from "../../shared/act.ts";
import { ask } from "../../shared/api.ts";
import { Lines } from "../../shared/lines.tsx";
import { State, ProblemNotice } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { useWords, type Words } from "../../shared/words.tsx";
import { Aside } from "../parts/aside.tsx";
import { accountAt } from "../parts/addresses.ts";
import { ApproveCharge } from "./job-approval.tsx";
import { AssignJob, MoveJob } from "./job-assign.tsx";
import { Facts } from "../parts/facts.tsx";
import { useJobAct } from "./job-acts.tsx";
import { DeleteForm, undoWithinS } from "./job-delete.tsx";
import { RefundJob, refundText } from "./job-refund.tsx";
import { ReleaseJob } from "./job-release.tsx";
import { useWordOfPrinter } from "../printers/printer-words.ts";
import { Allowed, usePermissions } from "../parts/permissions.tsx";
import { numberOf, stateLabelOf, whyOf } from "./job-words.ts";

type WholeJob = JobView & JobMoney & { readonly places?: readonly JobPlace[] };

/** Drawer that loads and shows the job with this number; closed without one. */
export function JobAside({
  number,
  close,
}: {
  readonly number: string | undefined;
  readonly close: () => void;
}) {
  const { say } = useWords();
  const { data: job, error } = useQuery({
    queryKey: ["job", number],
    queryFn: () => ask("GET /api/v1/jobs/{job}", { params: { job: number ?? "" } }),
    enabled: number !== undefined,
  });
  return (
    <Aside
      title={say("admin.job", { number: job ? numberOf(job) : (number ?? "") })}
      opened={number !== undefined}
      close={close}
    >
      {error && !job ? (
        <ProblemNotice error={error} />
      ) : !job ? (
        <Skeleton h={240} />
      ) : (
        <Job job={job} close={close} />
      )}
    </Aside>
  );
}

function Job({ job, close }: { readonly job: WholeJob; readonly close: () => void }) {
  const words = useWords();
  const { say, money, when, count, language, printerName } = words;
  const { tone, word } = stateLabelOf(words, job);
  const { createdAt, endedAt, price, charged, givenBack, bytes } = job;
  const why = job.sentence ?? whyOf(words, job);
  return (
    <Stack>
      <Group>
        <State tone={tone}>{word}</State>
      </Group>
      {why !== undefined && <Text>{why}</Text>}
      <Allowed to="jobs.change">
        <ApproveCharge key={`${job.id} approve`} job={job} />
      </Allowed>
      <Facts
        facts={[
          [
            say("admin.job.user"),
            job.login === undefined ? undefined : <Owner key="owner" login={job.login} />,
          ],
          [say("admin.job.sent-as"), job.login === job.named ? undefined : job.named],
          [say("acts.job.from"), job.address],
          [say("acts.job.requested"), createdAt === undefined ? undefined : when(createdAt)],
          [say("admin.job.ended"), endedAt === undefined ? undefined : when(endedAt)],
          [say("admin.job.price"), price === undefined ? undefined : money(price)],
          [
            say("admin.job.charged"),
            charged === undefined ? undefined : <Charged key="charged" amount={charged} job={job} />,
          ],
          [say("admin.job.by"), job.by],
          [
            say("admin.job.given-back"),
            givenBack === undefined ? undefined : refundText({ say, money }, givenBack, job.pagesGivenBack),
          ],
          [
            say("acts.job.places"),
            job.login === undefined ? undefined : job.places && <Places key="places" places={job.places} />,
          ],
          [say("admin.job.printer"), job.printer && printerName(job.printer)],
          [say("admin.job.activity"), job.activity],
          [say("admin.job.named-activity"), job.namedActivity],
          [say("acts.job.file"), job.title || undefined],
          [say("admin.job.queue"), job.queue],
          [say("admin.job.pages"), pagesOf(words, job)],
          [say("portal.copies"), job.copies === undefined ? undefined : count(job.copies)],
          [say("admin.job.size"), bytes === undefined ? undefined : formatBytes(language, bytes)],
          [say("admin.job.sure"), say(`least.${job.strength}`)],
        ]}
      />
      <Allowed to="money.refund">
        <RefundJob key={`${job.id} refund`} job={job} />
      </Allowed>
      <Allowed to="jobs.change">
        <Acts job={job} close={close} />
      </Allowed>
    </Stack>
  );
}

/** Acts on a job that waits or prints. */
function Acts({ job, close }: { readonly job: WholeJob; readonly close: () => void }) {
  const { say } = useWords();
  if (job.endedAt !== undefined) return null;
  if (!job.held) return <StopJob key={`${job.id} stop`} job={job} />;
  return (
    <>
      <Divider />
      {job.login === undefined ? (
        <AssignJob key={`${job.id} assign`} job={job} />
      ) : (
        <>
          <ReleaseJob key={`${job.id} release`} job={job} />
          <Accordion variant="separated" chevronPosition="left">
            <Accordion.Item value="user">
              <Accordion.Control>{say("acts.job.other-user")}</Accordion.Control>
              <Accordion.Panel>
                <AssignJob key={`${job.id} assign`} job={job} />
              </Accordion.Panel>
            </Accordion.Item>
            <Accordion.Item value="queue">
              <Accordion.Control>{say("acts.job.other-printer")}</Accordion.Control>
              <Accordion.Panel>
                <MoveJob key={`${job.id} ${job.queue}`} job={job} />
              </Accordion.Panel>
            </Accordion.Item>
          </Accordion>
          <Divider />
          <DeleteJob key={`${job.id} delete`} job={job} close={close} />
        </>
      )}
    </>
  );
}

function pagesOf(
  { say, count }: Words,
  { impressions, expected, impressionsColor = 0 }: JobView,
): string | undefined {
  if (impressions === undefined) return undefined;
  const inColor = impressionsColor > 0 ? ` · ${say("admin.job.in-color", { n: impressionsColor })}` : "";
  return `${count(impressions)}${expected === undefined ? "" : ` / ${count(expected)}`}${inColor}`;
}

/** Charge as the owner reads it in the portal, to answer questions about it. */
function Charged({ amount, job }: { readonly amount: number; readonly job: WholeJob }) {
  const { say, money } = useWords();
  return (
    <>
      {money(amount)}
      {job.unproven && ` · ${say("admin.job.unproven")}`}
      <Lines lines={job.lines ?? []} refunded={undefined} />
    </>
  );
}

/** Shows a job's owner with their credit, to compare with the price beside it. */
function Owner({ login }: { readonly login: string }) {
  const { say, money } = useWords();
  const maySee = usePermissions()("people.see");
  const { data: user } = useQuery({
    queryKey: ["user", login],
    queryFn: () => ask("GET /api/v1/users/{login}", { params: { login } }),
    enabled: maySee,
  });
  if (!maySee) return login;
  return (
    <Stack gap={0} component="span">
      <span>
        <Anchor component={Link} href={accountAt(login)}>
          {user?.name ?? login}
        </Anchor>
      </span>
      {user && (
        <Text size="sm" c="dimmed" component="span">
          {`${login} · ${user.limited ? money(user.spendable) : say("portal.unlimited")}`}
        </Text>
      )}
    </Stack>
  );
}

function Places({ places }: { readonly places: readonly JobPlace[] }) {
  const { money, printerName } = useWords();
  const wordOf = useWordOfPrinter();
  return (
    <Stack gap={4} component="span">
      {places.map(({ printer, state, price, sentence }) => (
        <Text key={printer} component="span" {...(price === undefined ? { c: "dimmed", size: "sm" } : {})}>
          {price === undefined
            ? `${printerName(printer)} · ${sentence}`
            : `${printerName(printer)} · ${money(price)} · ${wordOf(state)}`}
        </Text>
      ))}
    </Stack>
  );
}

/** Button that stops a job at its printer, whichever box drives that printer. */
function StopJob({ job }: { readonly job: JobView }) {
  const { say } = useWords();
  const tell = useUndo();
  const { mutate, error, isPending } = useAct(
    () => ask("POST /api/v1/jobs/{job}/stop", { params: { job: job.id } }),
    ({ sentence = "" }) => tell({ sentence }),
  );
  return (
    <Stack gap="xs" align="flex-start">
      <Text size="sm" c="dimmed">
        {say("job.stop.hint")}
      </Text>
      <ProblemNotice error={error} />
      <Button
        variant="default"
        leftSection={<IconPlayerStop size={18} aria-hidden />}
        loading={isPending}
        onClick={() => mutate()}
      >
        {say("job.stop")}
      </Button>
    </Stack>
  );
}

interface DeleteProps {
  readonly job: JobView;
  readonly close: () => void;
  readonly focus?: boolean;
}

/** Form that deletes one job, with a reason and an undo. */
export function DeleteJob({ job, close, focus = false }: DeleteProps) {
  const act = useJobAct([job], close);
  return (
    <DeleteForm
      jobs={[job]}
      focus={focus}
      remove={(reason) => act.mutate({ act: "delete", reason, undo: undoWithinS })}
      {...act}
    />
  );
}
