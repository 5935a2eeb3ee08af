// Setup wizard that follows the creation of the first administrator. Each step has its own URL, and the box
// stores the progress. Once the first run is over, the checklist of the home page opens single steps.

import { Text, VisuallyHidden } from "@mantine/core";
import { IconCheck } from "@tabler/icons-react";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { type ComponentType, useState } from "react";
import { Link, Redirect, useLocation } from "wouter";
import type { FirstRunView } from "#features/first-run/routes/first-run.ts";
import { useApiAction } from "#shared/actions.ts";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, LoadError, PageSpinner, ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { setAnswer, useApi } from "#shared/queries.ts";
import { ProofDialog } from "#shared/sign-in/reauthentication-dialog.tsx";
import { firstSteps } from "#words/choices.ts";
import { firstStepsOf, type PlaceKind, placePresets } from "#words/place-kinds.ts";
import { placeCharges } from "#words/place-usage.ts";
import { firstStepsQuery } from "../diagnosis/queries.ts";
import { type StepName, stepUrl, wizardUrl } from "../parts/first-steps.ts";
import { Shell } from "../parts/frame/shell.tsx";
import { slowPollMs } from "../parts/queries.ts";
import { BackupStep } from "./backup.tsx";
import { EstablishmentStep } from "./establishment.tsx";
import { helpByStep } from "./help.ts";
import { MailStep } from "./mail.tsx";
import { PatronsStep } from "./patrons.tsx";
import { PaymentStep } from "./payment.tsx";
import { PeopleStep } from "./people.tsx";
import { PhotocopyStep } from "./photocopy.tsx";
import { PrinterStep } from "./printer.tsx";
import { ReadyStep } from "./ready.tsx";
import classes from "./step.module.css";
import type { PlaceChoice, StepProps } from "./step-props.ts";
import { TerminalStep } from "./terminal.tsx";
import { WhoPaysStep } from "./who-pays.tsx";

const pages: Readonly<Record<StepName, ComponentType<StepProps>>> = {
  place: EstablishmentStep,
  printer: PrinterStep,
  terminal: TerminalStep,
  prices: WhoPaysStep,
  person: PeopleStep,
  payment: PaymentStep,
  patrons: PatronsStep,
  photocopy: PhotocopyStep,
  mail: MailStep,
  backup: BackupStep,
  ready: ReadyStep,
};

/**
 * Finds a step by its name. Saved progress and bookmarks may name the network or the calibration, which are
 * parts of other steps.
 */
const findStep = (name: string | undefined): StepName | undefined =>
  name === "network"
    ? "place"
    : name === "calibration"
      ? "printer"
      : firstSteps.find((each) => each === name);

export function SetupWizard() {
  const [path] = useLocation();
  const { data: run, error } = useApi("GET /api/v1/first-run", { refetchInterval: slowPollMs });
  const { data: steps, error: stepsError } = useQuery(firstStepsQuery);
  const { data: place, error: placeError } = useQuery(establishmentQuery);
  if (!run || !steps || !place) {
    const problem = error ?? stepsError ?? placeError;

    return problem ? <LoadError error={problem} /> : <PageSpinner />;
  }
  const current = findStep(path.slice(wizardUrl.length + 1));
  if (!current) return <Redirect to={run.open ? stepUrl(findStep(run.step) ?? "place") : "/admin"} replace />;
  const done = steps.flatMap(({ step, state }) => (state === "done" ? [step] : []));
  return <CurrentStep kind={place.kind} run={run} current={current} done={done} />;
}

/** A first page needs none of these. The last step and the home page lead to them. */
const laterSteps: readonly StepName[] = ["photocopy", "mail", "backup"];

/** A library gets its till with the presets of the first step. */
const listSteps = (kind: PlaceKind): StepName[] =>
  firstStepsOf(kind, placeCharges()).filter(
    (name) => !laterSteps.includes(name) && (kind !== "library" || name !== "payment"),
  );

interface ProgressProps {
  readonly kind: PlaceKind;
  readonly current: StepName;
  readonly done: readonly StepName[];
}

function CurrentStep({ run, kind, current, done }: ProgressProps & { readonly run: FirstRunView }) {
  const { say } = useWords();
  const client = useQueryClient();
  const [, navigate] = useLocation();
  const [chosen, choose] = useState<PlaceChoice>();
  const [card, setCard] = useState<string>();
  // A kind that was not saved holds only in the step where it is chosen.
  const choice =
    chosen && (current === "place" || chosen.kind === kind)
      ? chosen
      : { kind, payers: placePresets[kind].payers };
  const steps = listSteps(choice.kind);
  // A step that is not listed still opens by its address.
  const index = steps.findIndex((name) => firstSteps.indexOf(name) >= firstSteps.indexOf(current));
  const following = steps[steps[index] === current ? index + 1 : index];
  const previous = laterSteps.includes(current) ? following : steps[index - 1];
  const advance = useApiAction(
    "PUT /api/v1/first-run",
    (step: StepName | "done") => ({ body: { step } }),
    (updated, step) => {
      setAnswer(client, "GET /api/v1/first-run", updated);
      navigate(step === "done" ? "/admin" : stepUrl(step));
      scrollTo(0, 0);
    },
  );
  const Page = pages[current];
  return (
    <Shell
      help={helpByStep[firstSteps.indexOf(current) + 1] ?? "first-run"}
      search={
        <Text size="sm" hiddenFrom="sm">
          {say("first-run.of", { step: index + 1, steps: steps.length })}
        </Text>
      }
      menu={(close) => <StepList kind={choice.kind} current={current} done={done} close={close} />}
    >
      <ProofDialog />
      <ProblemNotice error={advance.error} />
      <Page
        key={current}
        run={run}
        choice={choice}
        choose={choose}
        card={card}
        setCard={setCard}
        isDone={done.includes(current)}
        back={run.open && previous ? () => navigate(stepUrl(previous)) : undefined}
        next={() =>
          run.open
            ? advance.mutate(following ?? "done")
            : navigate(current === "person" ? stepUrl("prices") : "/admin")
        }
      />
    </Shell>
  );
}

function StepList({ kind, current, done, close }: ProgressProps & { readonly close: () => void }) {
  const { say } = useWords();
  return (
    <>
      <Hint px={10} py={8}>
        {say("first-run.heading")}
      </Hint>
      <ol className={classes.steps} aria-label={say("first-run.steps")}>
        {listSteps(kind).map((name, index) => (
          <li key={name}>
            <Link
              href={stepUrl(name)}
              className={classes.step}
              onClick={close}
              aria-current={name === current ? "step" : undefined}
            >
              <span className={classes.dot} data-done={done.includes(name) || undefined} aria-hidden>
                {done.includes(name) ? <IconCheck size={14} /> : index + 1}
              </span>
              <span>
                {say(
                  name === "prices" && placePresets[kind].audience === "walk-in"
                    ? "menu.prices"
                    : `first-run.step.${name}`,
                )}
              </span>
              {done.includes(name) && <VisuallyHidden>{say("first-run.done")}</VisuallyHidden>}
            </Link>
          </li>
        ))}
      </ol>
      <PageLink href="/admin" size="sm" display="block" px={10} mt="md">
        {say("first-run.leave")}
      </PageLink>
    </>
  );
}
