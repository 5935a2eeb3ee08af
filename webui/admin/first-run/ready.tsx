// Last step of the setup wizard: says who can print, offers a test print and a poster, and lists the steps that
// remain.
import { Anchor, Button, Group, Stack, Text } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { StatusView } from "#features/diagnosis/routes/status.ts";
import type { FirstStepView } from "#features/first-run/routes/first-run.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { useWords } from "#shared/languages/words.tsx";
import { useLinkOrigin } from "#shared/layout/establishment-mark.tsx";
import { Pending, ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import Code from "#shared/qr-code.tsx";
import { useApi } from "#shared/queries.ts";
import { useSession } from "#shared/sign-in/session.tsx";
import { isWalkIn } from "#words/place-kinds.ts";
import { firstStepsQuery } from "../diagnosis/queries.ts";
import { NetworkPanel } from "../network/network-panel.tsx";
import { isLeftToDo, stepUrl } from "../parts/first-steps.ts";
import { AdvancedSection } from "../parts/frame/advanced.tsx";
import { Aside } from "../parts/frame/drawer.tsx";
import { Section } from "../parts/frame/section.tsx";
import { printersQuery, statusQuery } from "../parts/queries.ts";
import { queuesQuery } from "../printers/queries.ts";
import { useFirstTerminal } from "./first-terminal.ts";
import { countPeople, Readiness } from "./readiness.tsx";
import { schoolQuery } from "./school.ts";
import { SenderNetworks } from "./sender-networks.tsx";
import classes from "./step.module.css";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";
import { useTerminalWay } from "./terminal-way.ts";
import { TestPrint } from "./test-print.tsx";

const useReadiness = () =>
  useApi("GET /api/v1/first-run/school", {
    query: { readiness: true },
    meta: { isCostly: () => true },
    gcTime: 0,
  });

export function ReadyStep({ card, setCard, isDone, next, back }: StepProps) {
  const { terminal } = useFirstTerminal();
  const way = useTerminalWay(terminal, { card, setCard });
  const { say, charges } = useWords();
  const { login } = useSession();
  const { data: status, error: statusError } = useQuery(statusQuery);
  const { data: queues, error: queuesError } = useQuery(queuesQuery);
  const { data: printers, error: printersError } = useQuery(printersQuery);
  const { data: steps = [] } = useQuery(firstStepsQuery);
  const { data: school, error: schoolError } = useQuery(schoolQuery);
  const { data: counted, error: countError } = useReadiness();
  const openPortal = useApiAction(
    "PUT /api/v1/first-run",
    { body: { step: "done" } },
    { onSuccess: () => location.assign("/"), refetch: false },
  );
  const readiness = counted?.readiness;
  const error = countError ?? statusError ?? queuesError ?? printersError ?? schoolError;
  if (!status || !queues || !printers || !school || !readiness) return <Pending error={error} height={320} />;
  const able = countPeople(readiness.lines.filter(({ obstacle }) => !obstacle));
  const ableKey = readiness.canCallerPrint ? "first-run.ready.you-too" : "first-run.ready.able";
  const queue = queues.find((each) => each.default);
  const printer = printers.find(
    ({ name }) => name === ((way && terminal?.printers[0]) ?? queue?.printers[0]),
  );
  const canTest = printer !== undefined && (school.price !== undefined || !charges);
  const awaitsTest = canTest && !isDone;
  const waiting = steps.filter(({ step, state }) => step !== "ready" && state === "waiting");
  return (
    <WizardStep
      title={able > 0 ? say(ableKey, { n: able }) : say("first-run.ready")}
      back={back}
      note={waiting.some(isLeftToDo) && say("first-run.ready.waiting.hint")}
      actions={
        <>
          {!awaitsTest && <ActionButton action={openPortal}>{say("first-run.portal")}</ActionButton>}
          <Button variant={awaitsTest ? "default" : "filled"} onClick={next}>
            {say("first-run.finish")}
          </Button>
        </>
      }
    >
      <ProblemNotice error={openPortal.error} />
      <div className={classes.columns}>
        <Stack gap="xl">
          <Readiness readiness={readiness} school={school} />
          <Section isBare title={say("first-run.test")}>
            {canTest ? (
              <TestPrint
                person={login}
                printer={printer.name}
                title={printer.title ?? printer.name}
                // Typing a code would make the first page wait.
                way={awaitsTest && way?.by === "code" ? undefined : way}
                isFirst={awaitsTest}
              />
            ) : (
              <Text>{say("first-run.test.needs")}</Text>
            )}
            <Text>{way ? way.outcome : say("first-run.ready.page")}</Text>
          </Section>
          {!status.clock.trusted && <ClockQuestion now={status.now} />}
          <LaterSteps steps={waiting} />
        </Stack>
        <Stack gap="xl">
          {queue && <Poster status={status} />}
          <ForTechnicians queueUri={queue?.secureUri ?? queue?.uri} />
        </Stack>
      </div>
    </WizardStep>
  );
}

function LaterSteps({ steps }: { readonly steps: readonly FirstStepView[] }) {
  const { say } = useWords();
  if (steps.length === 0) return null;
  return (
    <Section isBare title={say("first-run.ready.waiting")}>
      {steps.map(({ step }) => (
        <PageLink key={step} href={stepUrl(step)} size="sm">
          {say(`first-run.do.${step}`)}
        </PageLink>
      ))}
    </Section>
  );
}

function ForTechnicians({ queueUri }: { readonly queueUri: string | undefined }) {
  const { say } = useWords();
  return (
    <AdvancedSection>
      {queueUri && (
        <Text size="sm" className="wraps">
          {say("first-run.how.queue")} <b>{queueUri}</b>
        </Text>
      )}
      <SenderNetworks />
    </AdvancedSection>
  );
}

/** Has the box compare its clock with the browser's, and asks only if they differ. */
function ClockQuestion({ now }: { readonly now: number }) {
  const { say, date } = useWords();
  const [isSetting, setSetting] = useState(false);
  const confirmTime = useApiAction("POST /api/v1/clock/confirmation", () => ({ body: { now: Date.now() } }));
  useEffect(() => confirmTime.mutate(), [confirmTime.mutate]);
  if (!confirmTime.isError) return null;
  return (
    <Section isBare title={say("time.now")}>
      <Text>{say("first-run.ready.no-time", { time: date(now) })}</Text>
      <Group gap="xs">
        <ActionButton action={confirmTime}>{say("time.confirm")}</ActionButton>
        <Button variant="subtle" onClick={() => setSetting(true)}>
          {say("first-run.ready.wrong-time")}
        </Button>
      </Group>
      <ProblemNotice error={confirmTime.error} />
      <Aside title={say("first-run.network")} opened={isSetting} close={() => setSetting(false)} size={680}>
        <NetworkPanel brief />
      </Aside>
    </Section>
  );
}

function Poster({ status }: { readonly status: StatusView }) {
  const { say } = useWords();
  const { data: place } = useQuery(establishmentQuery);
  const origin = useLinkOrigin(status.https ?? status.http);
  const page = place && isWalkIn(place.kind) ? origin : `${origin}/me`;
  return (
    <div className={classes.panel}>
      <Text fw={600}>{say("first-run.poster")}</Text>
      <div className={classes.poster}>
        <b>{say("first-run.poster.title")}</b>
        <Code className={classes.code} text={page} label={say("first-run.code", { uri: page })} />
        <span>{say("first-run.how.portal")}</span>
        <b>{page}</b>
      </div>
      <Button variant="default" onClick={() => print()}>
        {say("first-run.poster.print")}
      </Button>
      {place && isWalkIn(place.kind) && !place.publicAddress && (
        <Anchor href="/admin/establishment" target="_blank" size="sm">
          {say("first-run.how.outside")}
        </Anchor>
      )}
    </div>
  );
}
