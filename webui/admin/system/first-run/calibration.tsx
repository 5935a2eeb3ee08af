// Setup wizard step that calibrates the first printer with a few sheets, so that users pay for exactly what
// was printed.
import { Alert, List, Stack, Text } from "@mantine/core";
import { IconCircleCheck } from "@tabler/icons-react";
import { useEffect, useState } from "react";
import { useAction } from "../../../shared/actions.ts";
import { callApi } from "../../../shared/api.ts";
import { ProblemNotice } from "../../../shared/states.tsx";
import { useWords } from "../../../shared/words.tsx";
import { StepButtons, WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

export function CalibrationStep({ run, step, next, back }: StepProps) {
  const { say } = useWords();
  const printer = run.printer ?? "";
  const { mutate, data, error, isPending } = useAction(() =>
    callApi("POST /api/v1/printers/{printer}/calibration", { params: { printer } }),
  );
  const seconds = useElapsedSeconds(isPending);
  return (
    <WizardStep title={say("first-run.calibration", { printer })} step={step} {...(back ? { back } : {})}>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (data) next();
          else mutate();
        }}
      >
        <Stack>
          <Text>{say("first-run.calibration.what")}</Text>
          <List>
            <List.Item>{say("first-run.calibration.paper")}</List.Item>
            <List.Item>{say("first-run.calibration.later")}</List.Item>
          </List>
          {isPending && (
            <Text role="status">
              {say("admin.printer.calibrating")} {say("first-run.calibration.running", { n: seconds })}
            </Text>
          )}
          {data && (
            <Alert role="status" color="green" icon={<IconCircleCheck aria-hidden />}>
              {say(data.countsNothing ? "first-run.calibration.nothing" : "first-run.calibration.done", {
                printer,
              })}
            </Alert>
          )}
          <ProblemNotice error={error} />
          <StepButtons
            act={say(data ? "first-run.next" : "first-run.calibration.print")}
            loading={isPending}
            {...(data ? {} : { skip: { word: say("first-run.skip"), go: () => next() } })}
          />
        </Stack>
      </form>
    </WizardStep>
  );
}

/** Counts the seconds since `running` became true. */
function useElapsedSeconds(running: boolean): number {
  const [seconds, setSeconds] = useState(0);
  useEffect(() => {
    if (!running) return;
    setSeconds(0);
    const timer = setInterval(() => setSeconds((previous) => previous + 1), 1_000);
    return () => clearInterval(timer);
  }, [running]);
  return seconds;
}
