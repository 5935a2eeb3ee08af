// Setup wizard that follows the creation of the first administrator. Each step has its own URL, and the box
// stores the progress.
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { type ComponentType, useEffect, useState } from "react";
import { useLocation } from "wouter";
import type { FirstRunView } from "../../../../daemon/features/system/routes/first-run.ts";
import { callApi } from "../../../shared/api.ts";
import { PageSpinner, UnreachableNotice } from "../../../shared/states.tsx";
import { firstRunQuery } from "../queries.ts";
import { CalibrationStep } from "./calibration.tsx";
import { LocaleStep } from "./locale.tsx";
import { NetworkStep } from "./network.tsx";
import { PersonStep } from "./person.tsx";
import { PricesStep } from "./prices.tsx";
import { PrinterStep } from "./printer.tsx";
import { ReadyStep } from "./ready.tsx";
import type { StepProps } from "./step-props.ts";

type StepName = NonNullable<FirstRunView["step"]>;

const steps: readonly { readonly name: StepName; readonly Page: ComponentType<StepProps> }[] = [
  { name: "place", Page: LocaleStep },
  { name: "network", Page: NetworkStep },
  { name: "printer", Page: PrinterStep },
  { name: "calibration", Page: CalibrationStep },
  { name: "prices", Page: PricesStep },
  { name: "person", Page: PersonStep },
  { name: "ready", Page: ReadyStep },
];

const root = "/admin/first-run";
const stepUrl = (name: StepName): string => `${root}/${name}`;

export function SetupWizard() {
  const { data: run, isPending, refetch } = useQuery(firstRunQuery);
  if (isPending) return <PageSpinner />;
  if (!run) return <UnreachableNotice again={() => void refetch()} />;
  return <WizardSteps run={run} />;
}

function WizardSteps({ run }: { readonly run: FirstRunView }) {
  const client = useQueryClient();
  const [path, navigate] = useLocation();
  const index = steps.findIndex(({ name }) => stepUrl(name) === path);
  // Index of the step that this page last navigated to. The cached progress may lag a moment behind the URL.
  const [visitedIndex, setVisitedIndex] = useState(0);
  const furthest = Math.max(
    visitedIndex,
    steps.findIndex(({ name }) => name === run.step),
  );
  const { mutate } = useMutation({
    mutationFn: (body: { step: StepName | "done"; printer?: string; person?: string }) =>
      callApi("PUT /api/v1/first-run", { body }),
    onSuccess: async (updated) => {
      // Cancel any fetch in flight, because it would return the previous step.
      await client.cancelQueries({ queryKey: firstRunQuery.queryKey });
      client.setQueryData(firstRunQuery.queryKey, updated);
    },
  });
  // An unknown step, or one not reached yet, redirects to the current step.
  const isInvalidStep = run.open && (index < 0 || index > furthest);
  useEffect(() => {
    if (!run.open) navigate("/admin", { replace: true });
    else if (isInvalidStep) navigate(stepUrl(run.step ?? "place"), { replace: true });
  }, [run, isInvalidStep, navigate]);
  const current = steps[index];
  if (!run.open || isInvalidStep || current === undefined) return <PageSpinner />;
  const isSkipped = ({ name }: { readonly name: StepName }, printer = run.printer): boolean =>
    name === "calibration" && printer === undefined;
  const previousStep = steps.slice(0, index).findLast((step) => !isSkipped(step));
  return (
    <current.Page
      key={current.name}
      run={run}
      step={index + 2}
      {...(previousStep ? { back: () => navigate(stepUrl(previousStep.name)) } : {})}
      next={(created = {}) => {
        const nextStep = steps
          .slice(index + 1)
          .find((step) => !isSkipped(step, created.printer ?? run.printer));
        mutate(
          { step: nextStep?.name ?? "done", ...created },
          {
            onSuccess: () => {
              setVisitedIndex(nextStep ? steps.indexOf(nextStep) : 0);
              navigate(nextStep ? stepUrl(nextStep.name) : "/admin");
            },
          },
        );
      }}
    />
  );
}
