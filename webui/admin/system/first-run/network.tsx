// Step of the first run: network and clock, which can be changed.
import { useWords } from "../../../shared/words.tsx";
import { NetworkPanel } from "../../network/network-panel.tsx";
import { Acts, Step } from "./step.tsx";
import type { StepProps } from "./step-props.ts";

export function Network({ step, next, back }: StepProps) {
  const { say } = useWords();
  return (
    <Step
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
        <Acts act={say("first-run.next")} />
      </form>
    </Step>
  );
}
