// Sign-in on a copier's own panel: turns it on, shows what to type into the copier, and tests it.
import { Alert, Anchor, Button, Group, Stack, Text } from "@mantine/core";
import { useState } from "react";
import type { CopierView, PanelView } from "#features/copiers/routes.ts";
import { useApiAction } from "#shared/actions.ts";
import { NativeSelectField } from "#shared/forms/choices.tsx";
import { CopyField } from "#shared/forms/copy-field.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ErrorAlert, Hint, ProblemNotice, StatusBadge } from "#shared/layout/states.tsx";
import { useApi } from "#shared/queries.ts";
import { RelativeTime } from "#shared/relative-time.tsx";
import { cardNotations } from "#words/choices.ts";
import { Facts } from "../parts/facts.tsx";
import { usePermissions } from "../parts/permissions.tsx";
import { SettingLink } from "../parts/settings/setting-link.tsx";

const makeTitles: Readonly<Record<Exclude<PanelView["make"], "other">, string>> = {
  canon: "Canon",
  hp: "HP",
  "konica-minolta": "Konica Minolta",
  lexmark: "Lexmark",
  ricoh: "Ricoh",
  sharp: "Sharp",
  xerox: "Xerox",
};

/** Somebody who sets a copier up watches for its requests. */
const pollMs = 3_000;

type Change = Partial<Pick<PanelView, "make" | "cards">> & { readonly newSecret?: true };

export function CopierPanel({ copier }: { readonly copier: CopierView }) {
  const { say } = useWords();
  const mayChange = usePermissions()("settings.change");
  const params = { copier: copier.name };
  const [secret, setSecret] = useState<string>();
  const change = useApiAction(
    "PUT /api/v1/copiers/{copier}/panel",
    (body: Change) => ({ params, body }),
    (answer) => answer.secret && setSecret(answer.secret),
  );
  const turnOff = useApiAction("DELETE /api/v1/copiers/{copier}/panel", { params });
  const isOn = copier.panelSignIn === true;
  const { data: panel, error } = useApi("GET /api/v1/copiers/{copier}/panel", {
    params,
    enabled: isOn && !turnOff.isPending,
    refetchInterval: pollMs,
  });
  if (!isOn && !mayChange) return null;
  return (
    <Stack gap="sm" mb="lg">
      <Text fw={550}>{say("panel.title")}</Text>
      {!isOn && (
        <Stack gap="sm" align="flex-start">
          <Text size="sm">{say("panel.hint")}</Text>
          <Button variant="default" loading={change.isPending} onClick={() => change.mutate({})}>
            {say("panel.on")}
          </Button>
        </Stack>
      )}
      {isOn && panel && (
        <>
          {mayChange && <PanelChoices panel={panel} change={change.mutate} />}
          <CopierSettings panel={panel} secret={secret} />
          <LastRequest panel={panel} />
          {mayChange && <PanelTrial name={copier.name} panel={panel} />}
          {mayChange && (
            <DisruptiveActs newSecret={() => change.mutate({ newSecret: true })} turnOff={turnOff.mutate} />
          )}
        </>
      )}
      <ProblemNotice error={change.error ?? turnOff.error ?? (isOn && !panel ? error : null)} />
    </Stack>
  );
}

interface PanelProps {
  readonly panel: PanelView;
}

function PanelChoices({ panel, change }: PanelProps & { readonly change: (change: Change) => void }) {
  const { say, optionsOf } = useWords();
  return (
    <>
      <NativeSelectField
        label={say("panel.make")}
        data={Object.entries({ ...makeTitles, other: say("panel.make.other") }).map(([value, label]) => ({
          value,
          label,
        }))}
        value={panel.make}
        change={(make) => change({ make })}
      />
      <NativeSelectField
        label={say("panel.cards")}
        data={optionsOf("panel.cards", cardNotations)}
        value={panel.cards}
        change={(cards) => change({ cards })}
      />
    </>
  );
}

function CopierSettings({ panel, secret }: PanelProps & { readonly secret: string | undefined }) {
  const { say } = useWords();
  const { problem, menus, fields } = panel;
  return (
    <>
      {problem && (
        <Alert color="yellow">
          {say(`panel.problem.${problem}`)}
          {problem === "no-port" && <SettingLink after="panel.problem.no-port" />}
          {problem === "port-closed" && <SettingLink after="panel.problem.port-closed" />}
        </Alert>
      )}
      <Text fw={550}>{say("panel.form")}</Text>
      {menus.map((menu) => (
        <Text key={menu} size="sm" lang="en">
          {menu}
        </Text>
      ))}
      <Facts facts={fields.map(({ label, value }) => [label, value])} />
      {secret && (
        <>
          <CopyField
            key={secret}
            label={fields.find(({ field }) => field === "secret")?.label ?? ""}
            value={secret}
          />
          <Alert color="yellow">{say("panel.secret.once")}</Alert>
        </>
      )}
      <Text size="sm">{say("panel.logout")}</Text>
      {!problem && (
        <Anchor href="/trust/quoin.pem" download size="sm">
          {say("panel.certificate")}
        </Anchor>
      )}
      {menus.length > 0 && <Hint>{say("panel.form.hint")}</Hint>}
    </>
  );
}

function LastRequest({ panel: { lastRequest, problem } }: PanelProps) {
  const { say } = useWords();
  if (!lastRequest) return !problem && <Text size="sm">{say("panel.last.none")}</Text>;
  const { at, outcome, betterCards } = lastRequest;
  return (
    <Alert color="gray" role="status" title={<RelativeTime at={at} />}>
      {say("panel.last", { outcome: say(`panel.outcome.${outcome}`) })}{" "}
      {betterCards && say("panel.cards.better", { notation: say(`panel.cards.${betterCards}`) })}
    </Alert>
  );
}

function PanelTrial({ name, panel: { trial } }: PanelProps & { readonly name: string }) {
  const { say } = useWords();
  const run = useApiAction("POST /api/v1/copiers/{copier}/panel/trial", (part: "admitted" | "refused") => ({
    params: { copier: name },
    body: { part },
  }));
  const running = run.isPending ? run.variables : undefined;
  const isDone = { admitted: trial !== undefined, refused: trial?.locked === true };
  return (
    <>
      {running ? (
        <Text role="status">{say(`panel.trial.now.${running}`)}</Text>
      ) : (
        <TrialResult trial={trial} />
      )}
      <Group gap="xs">
        {(trial ? (["admitted", "refused"] as const) : (["admitted"] as const)).map((part) => (
          <Button
            key={part}
            variant={isDone[part] ? "default" : "filled"}
            loading={running === part}
            disabled={running !== undefined && running !== part}
            onClick={() => run.mutate(part)}
          >
            {say(`panel.trial.start.${part}`)}
          </Button>
        ))}
      </Group>
      <ProblemNotice error={run.error} />
    </>
  );
}

function TrialResult({ trial }: { readonly trial: PanelView["trial"] }) {
  const { say } = useWords();
  if (trial?.locked) return <StatusBadge tone="ready">{say("panel.trial.locked")}</StatusBadge>;
  if (trial?.locked === false) return <ErrorAlert>{say("panel.trial.open")}</ErrorAlert>;
  return <Text size="sm">{say(trial ? "panel.trial.admitted" : "panel.trial.none")}</Text>;
}

const actLabels = { newSecret: "panel.secret.new", turnOff: "panel.off" } as const;

/** Either act stops the copier's panel at once, so each is confirmed. */
function DisruptiveActs(acts: Readonly<Record<keyof typeof actLabels, () => void>>) {
  const { say } = useWords();
  const [chosen, setChosen] = useState<keyof typeof actLabels>();
  const press = (act: keyof typeof actLabels): void => {
    if (chosen) acts[act]();
    setChosen(chosen ? undefined : act);
  };
  return (
    <>
      {chosen && <Alert color="yellow">{say("panel.confirm")}</Alert>}
      <Group gap="xs">
        {(chosen ? [chosen] : (["newSecret", "turnOff"] as const)).map((act) => (
          <Button key={act} variant={chosen ? "filled" : "default"} onClick={() => press(act)}>
            {say(actLabels[act])}
          </Button>
        ))}
        {chosen && (
          <Button variant="default" onClick={() => setChosen(undefined)}>
            {say("page.cancel")}
          </Button>
        )}
      </Group>
    </>
  );
}
