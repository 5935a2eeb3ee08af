// Asks the person who has a printer's test pages in hand what came out.
import { Button, Group, NumberInput, Radio } from "@mantine/core";
import { useState } from "react";
import type { CalibrationAnswers, PrinterView } from "#features/printers/routes/printers.ts";
import type { Action } from "#shared/actions.ts";
import { type Bound, Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";

interface Props {
  readonly calibration: NonNullable<PrinterView["calibration"]>;
  readonly answer: Action<CalibrationAnswers, PrinterView>;
}

export function CalibrationQuestions({ calibration: { questions, sheets = 0 }, answer }: Props) {
  const { say } = useWords();
  const [answers, setAnswers] = useState<CalibrationAnswers>({});
  const asksIfCameOut = questions.includes("cameOut");
  const shown = asksIfCameOut && !answers.cameOut ? (["cameOut"] as const) : questions;
  const setSheets = (typed: number | string): void =>
    setAnswers(({ sheets: _, ...others }) =>
      typeof typed === "number" ? { ...others, sheets: typed } : others,
    );
  return (
    <Form
      data-no-draft
      action={answer}
      isReady={shown.every((question) => answers[question] !== undefined)}
      onSubmit={() => answer.mutate(answers)}
      gap="sm"
    >
      {shown.map((question) =>
        question === "sheets" ? (
          <NumberInput
            key={question}
            label={say("calibration.ask.sheets")}
            description={say("calibration.ask.sheets.hint", { n: sheets })}
            aria-required
            value={answers.sheets ?? ""}
            onChange={setSheets}
            min={0}
            max={99}
            allowDecimal={false}
            allowNegative={false}
            styles={{ wrapper: { maxWidth: 120 } }}
          />
        ) : (
          <YesOrNo
            key={question}
            label={say(`calibration.ask.${question}`)}
            value={answers[question]}
            change={(value) => setAnswers({ ...answers, [question]: value })}
          />
        ),
      )}
      <FormFoot label={say("calibration.save")}>
        {!asksIfCameOut && (
          <Button
            variant="default"
            disabled={answer.isPending}
            onClick={() => answer.mutate({ cameOut: false })}
          >
            {say("calibration.nothing")}
          </Button>
        )}
      </FormFoot>
    </Form>
  );
}

function YesOrNo({ label, value, change }: Bound<boolean | undefined> & { readonly label: string }) {
  const { say } = useWords();
  return (
    <Radio.Group
      label={label}
      value={value === undefined ? null : String(value)}
      onChange={(chosen) => change(chosen === "true")}
    >
      <Group mt={6} gap="xl">
        <Radio required value="true" label={say("calibration.yes")} />
        <Radio required value="false" label={say("calibration.no")} />
      </Group>
    </Radio.Group>
  );
}
