// Prints a test page as the administrator, through the normal path: the box prices, releases, charges and
// refunds the job, even if this page is left.
import { Alert, Anchor, Button, Group, Stack, Text } from "@mantine/core";
import { IconAlertTriangle, IconCircleCheck } from "@tabler/icons-react";
import { useAction } from "#shared/actions.ts";
import { type Answer, callApi } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { costToPayer } from "#words/money/purses.ts";
import { useIsElsewhere } from "../parts/main-box.tsx";

const pollMs = 500;

/** How the administrator can release the test at a terminal. */
export interface TerminalWay {
  readonly by: "card" | "code";
  /** Gives them the card or the code, if they have none. Undefined while no card has been shown. */
  readonly prepare: (() => Promise<unknown>) | undefined;
  readonly changeCard?: () => void;
  readonly hint: string | undefined;
  /** Says how people get their documents at this terminal. */
  readonly outcome: string;
}

interface Props {
  readonly person: string;
  readonly printer: string;
  readonly title: string;
  readonly way: TerminalWay | undefined;
  /** True until the place has printed a page. The test is then the page's main act. */
  readonly isFirst: boolean;
}

export function TestPrint({ person, printer, title, way, isFirst }: Props) {
  const { say } = useWords();
  const print = useAction(async (isAtTerminal: boolean) => {
    if (isAtTerminal) await way?.prepare?.();
    const body = { login: person, ...(!isAtTerminal && { printer }) };
    return callApi("POST /api/v1/first-run/test-print", { body });
  });
  const job = print.data && String(print.data.job);
  const { data: currentJob, error: jobError } = useApi("GET /api/v1/jobs/{job}", {
    params: { job: job ?? "" },
    query: { printer },
    enabled: job !== undefined,
    refetchInterval: ({ state: { data } }) =>
      data?.endedAt === undefined || data.refundable ? pollMs : false,
  });
  // A job that the printer did not take waits again, and says why.
  const reason = currentJob?.held === true ? currentJob.sentence : undefined;
  // At a terminal that may be a question, such as the project, which its screen will ask.
  const awaited = print.variables && currentJob?.held === true ? way?.by : undefined;
  const problem = awaited ? undefined : reason;
  const isOver = currentJob?.endedAt !== undefined || problem !== undefined;
  // An ordinary box needs a main box for the refund.
  const isOrdinary = useIsElsewhere()("boxes");
  const isCutOff = useApi("GET /api/v1/outage").data?.since !== undefined;
  const staysCharged = print.data ? print.data.staysCharged === true : isOrdinary && isCutOff;
  // A card that is shown sooner leaves the test waiting.
  const isCounted = currentJob?.impressions !== undefined;
  const isUnderWay = print.isPending || (job !== undefined && !isOver);
  const isCardReady = way?.by === "card" && way.prepare !== undefined;
  return (
    <Stack gap="xs">
      <Text>{say(staysCharged ? "first-run.test.charged" : "first-run.test.hint", { printer: title })}</Text>
      {way?.hint && <WayHint way={way} />}
      <Group gap="xs">
        {way && (
          <Button
            variant={isFirst && isCardReady ? "filled" : "default"}
            disabled={!way.prepare || isUnderWay}
            onClick={() => print.mutate(true)}
          >
            {say(`first-run.test.with.${way.by}`)}
          </Button>
        )}
        <Button
          variant={isFirst && !isCardReady ? "filled" : "default"}
          loading={isUnderWay && !(awaited && isCounted)}
          onClick={() => print.mutate(false)}
        >
          {say("first-run.test.print")}
        </Button>
      </Group>
      {isUnderWay && (!print.variables || isCounted) && (
        <Text role="status" fw={600}>
          {awaited
            ? say(awaited === "card" ? "first-run.test.show" : "first-run.test.type", { printer: title })
            : say("first-run.test.waits")}
        </Text>
      )}
      {awaited && reason && <Text>{reason}</Text>}
      {currentJob?.endedAt !== undefined && <Outcome job={currentJob} />}
      {problem !== undefined && (
        <ErrorAlert role="status">{say("first-run.test.not", { why: problem })}</ErrorAlert>
      )}
      <ProblemNotice error={print.error ?? jobError} />
    </Stack>
  );
}

function Outcome({ job }: { readonly job: Answer<"GET /api/v1/jobs/{job}"> }) {
  const { say, money } = useWords();
  return (
    <Alert
      role="status"
      color={(job.impressions ?? 0) > 0 && job.review === undefined ? "green" : "red"}
      icon={job.review === undefined ? <IconCircleCheck aria-hidden /> : <IconAlertTriangle aria-hidden />}
    >
      {job.sentence ?? say("first-run.test.printed", { amount: money(costToPayer(job)) })}
      {job.givenBack !== undefined && ` ${say("first-run.test.refunded")}`}
    </Alert>
  );
}

function WayHint({ way: { by, hint, changeCard } }: { readonly way: TerminalWay }) {
  const { say } = useWords();
  return (
    <>
      <Text fw={by === "code" ? 600 : 400}>{hint}</Text>
      {changeCard && (
        <Anchor component="button" type="button" ta="left" onClick={changeCard}>
          {say("first-run.test.card.other")}
        </Anchor>
      )}
    </>
  );
}
