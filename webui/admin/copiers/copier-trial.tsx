// Guided test of a copier. The operator makes black copies, a colour copy, a scan and an A3 copy, and sees
// what was counted. The last step tests that the copier can be locked.
import { Alert, Button, Group, Stack, Text } from "@mantine/core";
import { useEffect } from "react";
import type { CopierView } from "#features/copiers/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import {
  type ComparedPart,
  comparedParts,
  describeTrial,
  hasColorLock,
  listFurtherParts,
} from "#words/printing/copier-trial.ts";

type Part = ComparedPart | "stopped" | "stopped-color";

const pagesByPart: Readonly<Record<Part, number>> = {
  counted: 3,
  stopped: 10,
  "stopped-color": 10,
  color: 1,
  scan: 1,
  a3: 1,
};
const lockRequests = {
  stopped: "admin.copier.lock.now",
  "stopped-color": "admin.copier.lock.color.now",
} as const;

interface Props {
  readonly copier: CopierView;
  /** Starts the count at once, and the test of the lock when the count is right. */
  readonly startsAtOnce?: boolean;
}

/** Runs the steps of a copier's test, and shows their results and any alarm. */
export function CopierTrial({ copier, startsAtOnce }: Props) {
  const { say } = useWords();
  const params = { copier: copier.name };
  const run = useApiAction("POST /api/v1/copiers/{copier}/trial", (part: Part) => ({
    params,
    body: { part: part === "stopped-color" ? "stopped" : part, made: pagesByPart[part] },
  }));
  const running = run.isPending ? run.variables : undefined;
  const { trial, alarm, control } = copier;
  const isCounted = trial !== undefined && describeTrial(say, "counted", trial).isRight;
  useEffect(() => {
    if (startsAtOnce) run.mutate(isCounted ? "stopped" : "counted");
  }, [startsAtOnce, isCounted, run.mutate]);
  const isWired = copier.interface === "coin-box";
  const extraParts = isCounted ? listFurtherParts(copier) : [];
  const testsColorLock = trial?.locked && hasColorLock(copier);
  const untried = [
    ...extraParts
      .filter((part) => !trial?.[part])
      .map((part) => say(`copier.price.${priceKindByPart[part]}`)),
    ...(testsColorLock && trial.colorLocked === undefined ? [say("admin.copier.untried.lock")] : []),
  ];
  const renderButton = (part: Part, label: string, isDone: boolean) => (
    <Button key={part} variant={isDone ? "default" : "filled"} onClick={() => run.mutate(part)}>
      {label}
    </Button>
  );
  return (
    <Stack gap="sm" mb="lg">
      {alarm && <Alert color="red">{say(`admin.copier.alarm.${alarm.why}`)}</Alert>}
      <Text fw={550}>{say("admin.copier.trial")}</Text>
      {!isCounted && !running && <Text size="sm">{say("admin.copier.trial.hint")}</Text>}
      {control === "none" && !running && <Text size="sm">{say("admin.copier.uncharged")}</Text>}
      {comparedParts.map((part) => running !== part && <PartResult key={part} part={part} trial={trial} />)}
      {trial?.locked && running !== "stopped" && (
        <StatusBadge tone="ready">{say("admin.copier.lock.right", { n: trial.runsOn ?? 0 })}</StatusBadge>
      )}
      {run.isSuccess && run.variables === "stopped" && !run.data.trial?.locked && (
        <ErrorAlert>{say("admin.copier.lock.wrong")}</ErrorAlert>
      )}
      {trial?.colorLocked && <StatusBadge tone="ready">{say("admin.copier.lock.color.right")}</StatusBadge>}
      {trial?.colorLocked === false && <ErrorAlert>{say("admin.copier.lock.color.wrong")}</ErrorAlert>}
      {untried.length > 0 && !running && (
        <StatusBadge tone="waiting">{say("admin.copier.untried", { parts: untried.join(", ") })}</StatusBadge>
      )}
      {running ? (
        <Alert role="status">
          {say(
            running === "stopped" || running === "stopped-color"
              ? lockRequests[running]
              : `copier.trial.now.${running}`,
          )}
        </Alert>
      ) : (
        <Group gap="xs">
          {renderButton("counted", say("admin.copier.trial.start"), isCounted)}
          {extraParts.map((part) =>
            renderButton(
              part,
              say(`copier.trial.start.${part}`),
              startsAtOnce || trial?.[part] !== undefined,
            ),
          )}
          {isCounted && isWired && renderButton("stopped", say("admin.copier.lock"), trial.locked === true)}
          {testsColorLock &&
            renderButton("stopped-color", say("admin.copier.lock.color"), trial.colorLocked === true)}
        </Group>
      )}
      <ProblemNotice error={run.error} />
    </Stack>
  );
}

function PartResult({ part, trial }: { readonly part: ComparedPart; readonly trial: CopierView["trial"] }) {
  const { say } = useWords();
  const result = part === "counted" ? trial : trial?.[part];
  if (!result) return null;
  const { isRight, text } = describeTrial(say, part, result);
  if (isRight) return <StatusBadge tone="ready">{text}</StatusBadge>;
  return (
    <ErrorAlert>
      <b>{say(`copier.price.${priceKindByPart[part]}`)}</b> — {text}
    </ErrorAlert>
  );
}

const priceKindByPart = { counted: "copy", color: "copy-color", scan: "scan", a3: "a3" } as const;
