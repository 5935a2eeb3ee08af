// Leads an operator through a printer's calibration: the test print, the questions, and the way round a failure.
import { Button, Group, Paper, Stack, Text } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { printerUrl } from "#admin/parts/urls.ts";
import type { CalibrationAnswers, PrinterView, WayRound } from "#features/printers/routes/printers.ts";
import { type Action, useApiAction } from "#shared/actions.ts";
import { Problem } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint, ProblemNotice, SuccessAlert } from "#shared/layout/states.tsx";
import { LinkButton } from "#shared/links.tsx";
import { CalibrationQuestions } from "./calibration-questions.tsx";

export interface Calibrating {
  readonly print: Action<void, PrinterView>;
  readonly answer: Action<CalibrationAnswers, PrinterView>;
}

export function useCalibrating(printer: string): Calibrating {
  const route = "POST /api/v1/printers/{printer}/calibration";
  const params = { printer };
  const answer = useApiAction(route, (answers: CalibrationAnswers) => ({ params, body: { answers } }), {
    refetch: "awaited",
  });
  const print = useApiAction(
    route,
    { params, body: { attended: true } },
    { refetch: "awaited", onSettled: answer.reset },
  );
  return { print, answer };
}

/** A folder and a print log have no paper to check, and a label printer takes no test page. */
const needsCalibration = ({ evidence, countsNothing, uri }: PrinterView): boolean =>
  !evidence && !countsNothing && !/^(?:folder|counted):|takes=RAW/.test(uri);

const settingsToChange: Readonly<Record<WayRound, readonly ("login" | "accounting" | "format" | "uri")[]>> = {
  password: ["login"],
  account: ["accounting"],
  uncounted: ["format"],
  format: ["format", "uri"],
  address: ["uri"],
  off: ["uri"],
  panel: [],
  busy: [],
  look: [],
};

interface Props {
  readonly printer: PrinterView;
  readonly calibrating: Calibrating;
}

/** Shows nothing for a printer that was calibrated earlier, with every question answered. */
export function PrinterCalibration({ printer, calibrating: { print, answer } }: Props) {
  const { say } = useWords();
  const { name, title = name, calibration } = printer;
  if (print.isPending) return <Text role="status">{say("calibration.running")}</Text>;
  if (calibration?.failure) {
    // The record says the same as the refusal, and outlasts this page.
    const isOnRecord =
      print.error instanceof Problem && print.error.with.reason === calibration.failure.reason;
    return (
      <>
        {!isOnRecord && <ProblemNotice error={print.error} />}
        <Failure printer={name} {...calibration.failure} again={() => print.mutate()} />
      </>
    );
  }
  const step = calibration?.questions.length ? (
    <OpenQuestions key={calibration.at} calibration={calibration} print={print} answer={answer} />
  ) : needsCalibration(printer) ? (
    <Step title={say("calibration.invite")} hint={say("calibration.invite.hint")}>
      <Button variant="default" onClick={() => print.mutate()}>
        {say("admin.printer.calibrate")}
      </Button>
    </Step>
  ) : (
    (print.isSuccess || answer.isSuccess) && (
      <SuccessAlert>
        {say(printer.countsNothing ? "calibration.done.uncounted" : "calibration.done", { printer: title })}
      </SuccessAlert>
    )
  );
  return (
    <>
      <ProblemNotice error={print.error} />
      {step}
    </>
  );
}

function Failure(props: {
  readonly printer: string;
  readonly way: WayRound;
  readonly sentence: string;
  readonly again: () => void;
}) {
  const { say } = useWords();
  return (
    <ErrorAlert role="alert">
      <Stack gap="xs">
        {props.sentence}
        <Group gap="xs">
          {settingsToChange[props.way].map((setting) => (
            <LinkButton key={setting} href={`${printerUrl(props.printer)}?tab=settings&edit=${setting}`}>
              {say(`calibration.fix.${setting}`)}
            </LinkButton>
          ))}
          <Button variant="default" onClick={props.again}>
            {say("calibration.again")}
          </Button>
        </Group>
      </Stack>
    </ErrorAlert>
  );
}

/** The sheets of an earlier visit may be gone, so its questions stay folded beside the offer of a new test. */
function OpenQuestions({
  calibration,
  print,
  answer,
}: Calibrating & { readonly calibration: NonNullable<PrinterView["calibration"]> }) {
  const { say, moment } = useWords();
  const [isOpen, setOpen] = useState(!print.isIdle);
  return (
    <Step
      title={say("calibration.open")}
      hint={say("calibration.open.hint", { at: moment(calibration.at) })}
      form={isOpen && <CalibrationQuestions calibration={calibration} answer={answer} />}
    >
      {!isOpen && (
        <>
          <Button variant="default" onClick={() => setOpen(true)}>
            {say("calibration.answer")}
          </Button>
          <Button variant="default" onClick={() => print.mutate()}>
            {say("calibration.again")}
          </Button>
        </>
      )}
    </Step>
  );
}

interface StepProps {
  readonly title: string;
  readonly hint: string;
  readonly form?: ReactNode;
  /** The buttons beside the title. */
  readonly children: ReactNode;
}

function Step({ title, hint, form, children }: StepProps) {
  return (
    <Paper withBorder p="md" mb="xs" role="group" aria-label={title}>
      <Stack gap="sm">
        <Group justify="space-between" gap="sm">
          <div>
            <Text fw={600}>{title}</Text>
            <Hint>{hint}</Hint>
          </div>
          {children && <Group gap="xs">{children}</Group>}
        </Group>
        {form}
      </Stack>
    </Paper>
  );
}
