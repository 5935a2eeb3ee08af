// Outcome of a contract's trial: what is wrong, what was checked, and what stays unproven.
import { List, Stack, Text } from "@mantine/core";
import type { ContractTrialView } from "../../../daemon/features/payments/routes/contracts.ts";
import { State } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

const tones = { failed: "needs", proven: "ready", unproven: "unknown" } as const;

export function TrialChecks({ trial: { known, checks } }: { readonly trial: ContractTrialView }) {
  const { say } = useWords();
  return (
    <Stack role="status" gap="sm">
      <Text>{say("contracts.test.done", { known })}</Text>
      {[...new Set(checks.map(({ result }) => result))].map((result) => (
        <Stack key={result} gap={4} align="flex-start">
          <State tone={tones[result]}>{say(`contracts.trial.result.${result}`)}</State>
          <List size="sm" style={{ overflowWrap: "anywhere" }}>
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
