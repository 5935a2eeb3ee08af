// Tests a rule against recent jobs before it is enabled.
import { Group, List, Stack, Text } from "@mantine/core";
import { useApiAction } from "../../shared/actions.ts";
import { ActionButton } from "../../shared/buttons.tsx";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";
import type { Rule } from "./rule-words.ts";

const maxShown = 5;

export function RuleTrial({ rule }: { readonly rule: Rule }) {
  const { say, when, money } = useWords();
  const trial = useApiAction("POST /api/v1/rules/trial", { body: { rule } }, { refetch: false });
  const { data } = trial;
  return (
    <Stack gap={4}>
      <Group>
        <ActionButton action={trial} size="xs">
          {say("rule.try")}
        </ActionButton>
      </Group>
      {data && (
        <Text size="sm" role="status">
          {say("rule.tried", { n: data.touched, all: data.looked })}
          {data.saved.amount + data.saved.sheets > 0 &&
            ` ${say("rule.tried.saved", { amount: money(data.saved.amount), n: data.saved.sheets })}`}
          {data.unknown.map((fact) => ` ${say(`rule.tried.unknown.${fact}`)}`)}
        </Text>
      )}
      {data && data.jobs.length > 0 && (
        <List size="sm">
          {data.jobs.slice(0, maxShown).map((job) => (
            <List.Item key={job.number} className="wraps">
              {job.title} ({[job.userName ?? job.login, when(job.at)].filter(Boolean).join(", ")})
            </List.Item>
          ))}
        </List>
      )}
      <ProblemNotice error={trial.error} />
    </Stack>
  );
}
