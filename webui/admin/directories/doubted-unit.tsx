// Asks whether a department or group that has vanished from a source is the one that has appeared there.
import { Alert, Group, Stack, Text } from "@mantine/core";
import { IconHelpCircle } from "@tabler/icons-react";
import type { SourceView } from "#features/directories/routes/sources.ts";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

interface Props {
  readonly source: string;
  readonly doubt: NonNullable<NonNullable<SourceView["run"]>["doubts"]>[number];
}

const useAnswer = ({ source, doubt: { kind, name } }: Props, isSame: boolean) =>
  useApiAction("POST /api/v1/sources/{source}/runs", {
    params: { source },
    body: { unit: { kind, name, isSame } },
  });

export function DoubtedUnit(props: Props) {
  const { say } = useWords();
  const { kind, title, now, people: n } = props.doubt;
  const yes = useAnswer(props, true);
  const no = useAnswer(props, false);
  return (
    <Alert color="yellow" icon={<IconHelpCircle aria-hidden />} title={say("source.doubt")}>
      <Stack gap="xs" align="flex-start">
        <Text size="sm">{say(`source.doubt.${kind}`, { n })}</Text>
        <Text fw={600}>{`${title} → ${now}`}</Text>
        <Text size="sm">{say("source.doubt.meanwhile")}</Text>
        <Group gap="xs">
          <ActionButton action={yes} variant="filled">
            {say("source.doubt.yes")}
          </ActionButton>
          <ActionButton action={no}>{say("source.doubt.no")}</ActionButton>
        </Group>
        <ProblemNotice error={yes.error ?? no.error} />
      </Stack>
    </Alert>
  );
}
