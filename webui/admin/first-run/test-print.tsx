// Prints a test page as the administrator, through the normal path: the box prices, releases, charges and
// refunds the job, even if this page is left.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { IconAlertTriangle, IconCircleCheck } from "@tabler/icons-react";
import { useState } from "react";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { costToPayer } from "#words/money/purses.ts";
import { useIsElsewhere } from "../parts/main-box.tsx";

const pollMs = 500;

export function TestPrint({
  person,
  printer,
  title,
}: {
  readonly person: string;
  readonly printer: string;
  readonly title: string;
}) {
  const { say, money } = useWords();
  const [job, setJob] = useState<string>();

  const print = useApiAction(
    "POST /api/v1/first-run/test-print",
    { body: { login: person, printer } },
    (submitted) => setJob(String(submitted.job)),
  );
  const { data: currentJob } = useApi("GET /api/v1/jobs/{job}", {
    params: { job: job ?? "" },
    query: { printer },
    enabled: job !== undefined,
    refetchInterval: ({ state: { data } }) =>
      data?.endedAt === undefined || data.refundable ? pollMs : false,
  });
  // A job that the printer did not take waits again, and says why.
  const problem = currentJob?.held === true ? currentJob.sentence : undefined;
  const isOver = currentJob?.endedAt !== undefined || problem !== undefined;
  // An ordinary box needs a main box for the refund.
  const isOrdinary = useIsElsewhere()("boxes");
  const isCutOff = useApi("GET /api/v1/outage").data?.since !== undefined;
  const staysCharged = print.data ? print.data.staysCharged === true : isOrdinary && isCutOff;
  const isUnderWay = print.isPending || (job !== undefined && !isOver);
  return (
    <Stack gap="xs">
      <Text>{say(staysCharged ? "first-run.test.charged" : "first-run.test.hint", { printer: title })}</Text>
      <Group>
        <Button
          variant="default"
          loading={isUnderWay}
          onClick={() => {
            setJob(undefined);
            print.mutate();
          }}
        >
          {say("first-run.test.print")}
        </Button>
      </Group>
      {isUnderWay && <Text role="status">{say("first-run.test.waits")}</Text>}
      {currentJob?.endedAt !== undefined && (
        <Alert
          role="status"
          color={(currentJob.impressions ?? 0) > 0 && currentJob.review === undefined ? "green" : "red"}
          icon={
            currentJob.review === undefined ? (
              <IconCircleCheck aria-hidden />
            ) : (
              <IconAlertTriangle aria-hidden />
            )
          }
        >
          {currentJob.sentence ?? say("first-run.test.printed", { amount: money(costToPayer(currentJob)) })}
          {currentJob.givenBack !== undefined && ` ${say("first-run.test.refunded")}`}
        </Alert>
      )}
      {problem !== undefined && (
        <ErrorAlert role="status">{say("first-run.test.not", { why: problem })}</ErrorAlert>
      )}
      <ProblemNotice error={print.error} />
    </Stack>
  );
}
