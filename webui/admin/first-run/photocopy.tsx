// Setup wizard step with all that a photocopy without an account needs: a copier that locks, coins and a screen.
import { Anchor, Button, Skeleton, Stack, Text, Title } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { Link } from "wouter";
import { Hint, ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import { CoinCopierForm } from "../copiers/copier-form.tsx";
import { CopierTrial } from "../copiers/copier-trial.tsx";
import { copiersQuery } from "../copiers/queries.ts";
import { printersQuery, terminalsQuery } from "../parts/queries.ts";
import { TerminalScreens } from "../terminals/screens.tsx";
import { TerminalDevices } from "../terminals/terminal-devices.tsx";
import { TerminalForm } from "../terminals/terminal-form.tsx";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

export function PhotocopyStep({ isDone, next, back }: StepProps) {
  const { say } = useWords();
  return (
    <WizardStep
      title={say("first-run.photocopy")}
      hint={say("first-run.photocopy.hint")}
      back={back}
      skip={isDone ? undefined : next}
      actions={isDone && <Button onClick={next}>{say("first-run.next")}</Button>}
    >
      <Equipment />
    </WizardStep>
  );
}

function Equipment() {
  const { say } = useWords();
  const { data, error } = useQuery(copiersQuery);
  const { data: terminals } = useQuery(terminalsQuery);
  const { data: printers } = useQuery(printersQuery);
  if (!data || !terminals || !printers) return error ? <ProblemNotice error={error} /> : <Skeleton h={320} />;
  const copier = data.copiers.find((each) => each.interface === "coin-box");
  const terminal = terminals.find(({ name }) => name === copier?.terminal) ?? terminals[0];
  const printer = printers.find(({ name }) => name === terminal?.printers[0]) ?? printers[0];
  if (!printer) return <Text>{say("first-run.photocopy.no-printer")}</Text>;
  if (!terminal) return <TerminalForm printer={printer.name} done={() => undefined} />;
  return (
    <Stack maw={640} gap={0}>
      <Stack component="section" gap="sm">
        <Title order={2} size="h4">
          {say("first-run.photocopy.copier")}
        </Title>
        <Hint>{say("first-run.photocopy.copier.hint")}</Hint>
        {copier ? (
          <CopierTrial copier={copier} />
        ) : (
          <CoinCopierForm profiles={data.profiles} printer={printer} terminal={terminal.name} />
        )}
        {data.copiers.length > 0 && (
          <Anchor component={Link} href="/admin/copiers" size="sm">
            {say("first-run.photocopy.copier.change")}
          </Anchor>
        )}
      </Stack>
      <TerminalDevices terminal={terminal} />
      <TerminalScreens terminal={terminal.name} />
    </Stack>
  );
}
