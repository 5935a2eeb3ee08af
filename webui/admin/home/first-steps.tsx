// Checklist of the setup steps that remain. A step disappears once it is done or declined.
import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { LinkButton } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { firstStepsQuery } from "../diagnosis/queries.ts";
import { isLeftToDo, type StepName, stepUrl } from "../parts/first-steps.ts";
import { Section } from "../parts/frame/section.tsx";
import { Count } from "../parts/marks.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { undoOf } from "../parts/undo.ts";
import classes from "./home.module.css";

export function UnfinishedSetupNotice() {
  const { say } = useWords();
  const { data: steps = [] } = useQuery({
    ...firstStepsQuery,
    enabled: usePermissions()("settings.change"),
  });
  // What a cut-off box has done is not in the ledger yet, and the steps could not be taken.
  const isCutOff = useApi("GET /api/v1/outage").data?.since !== undefined;
  const decline = useApiAction(
    "PUT /api/v1/first-run/steps/{step}",
    (step: StepName) => ({ params: { step }, body: { declined: true } }),
    {
      toast: (answer, step) => ({
        sentence: say("first-run.declined", { step: say(`first-run.step.${step}`) }),
        undo: undoOf(answer),
      }),
    },
  );
  const waiting = steps.filter(isLeftToDo);
  if (waiting.length === 0 || isCutOff) return null;
  return (
    <section aria-label={say("first-run.title")}>
      <Section title={say("first-run.title")} beside={<Count value={waiting.length} />} isBare>
        <ul className={classes.steps}>
          {waiting.map(({ step, copier = "" }) => (
            <li key={step}>
              <p>
                {step === "terminal"
                  ? say("first-run.todo.copier", { copier })
                  : say(`first-run.todo.${step}`)}
              </p>
              <LinkButton href={stepUrl(step)} size="xs">
                {say(`first-run.do.${step}`)}
              </LinkButton>
              <Button
                variant="subtle"
                color="gray"
                size="xs"
                aria-label={say("first-run.decline.of", { step: say(`first-run.step.${step}`) })}
                loading={decline.isPending && decline.variables === step}
                onClick={() => decline.mutate(step)}
              >
                {say("first-run.decline")}
              </Button>
            </li>
          ))}
        </ul>
        <ProblemNotice error={decline.error} />
      </Section>
    </section>
  );
}
