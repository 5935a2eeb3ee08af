// Setup wizard step that shows the network and clock settings and lets the administrator change them.
import { useWords } from "../../../shared/words.tsx";
import { NetworkPanel } from "../../network/network-panel.tsx";
import { StepButtons, WizardStep } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

export function NetworkStep({ step, next, back }: StepProps) {
  const { say } = useWords();
  return (
    <WizardStep
      title={say("first-run.network")}
      hint={say("first-run.network.hint")}
      step={step}
      {...(back ? { back } : {})}
    >
      <NetworkPanel brief />
      <form
        onSubmit={(event) => {
          event.preventDefault();
          next();
        }}
      >
        <StepButtons act={say("first-run.next")} />
      </form>
    </WizardStep>
  );
}
