// Setup wizard step for a library's patrons. The extra `library` supplies its form.
import { Button } from "@mantine/core";
import { useWords } from "#shared/languages/words.tsx";
import { Slot } from "../parts/frame/slots.tsx";
import { WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

export function PatronsStep({ isDone, next, back }: StepProps) {
  const { say } = useWords();
  return (
    <WizardStep
      title={say("first-run.patrons")}
      hint={say("first-run.patrons.hint")}
      back={back}
      skip={isDone ? undefined : next}
      actions={
        isDone && (
          <Button variant="default" onClick={next}>
            {say("first-run.next")}
          </Button>
        )
      }
    >
      <Slot name="library-setup" with={{ next }} />
    </WizardStep>
  );
}
