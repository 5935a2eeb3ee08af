// Shows the results of testing a payment contract: which checks failed, passed, or could not be verified.
import { List, Stack, Text } from "@mantine/core";
import type { ContractTrialView } from "#features/payments/routes/contracts.ts";
import { useWords } from "#shared/languages/words.tsx";
import { StatusBadge } from "#shared/layout/states.tsx";

const tones = { failed: "needs", proven: "ready", unproven: "unknown" } as const;

export function TrialChecks({ trial: { known, checks } }: { readonly trial: ContractTrialView }) {
  const { say } = useWords();
  return (
    <Stack role="status" gap="sm">
      <Text>{say("contracts.test.done", { known })}</Text>
      {[...new Set(checks.map(({ result }) => result))].map((result) => (
        <Stack key={result} gap={4} align="flex-start">
          <StatusBadge tone={tones[result]}>{say(`contracts.trial.result.${result}`)}</StatusBadge>
          <List size="sm" className="wraps">
            {checks
              .filter((check) => check.result === result)
              .map(({ name, text }) => (
                <List.Item key={name}>{text}</List.Item>
              ))}
          </List>
        </Stack>
      ))}
    </Stack>
  );
}
