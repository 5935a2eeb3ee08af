// A printer that the setup wizard added, with the button that calibrates it, so that users pay for exactly what
// was printed.
import { Group, Stack, Text } from "@mantine/core";
import { useApiAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

export function AddedPrinter({ name, title }: { readonly name: string; readonly title: string }) {
  const { say } = useWords();
  const calibrate = useApiAction("POST /api/v1/printers/{printer}/calibration", {
    params: { printer: name },
  });
  return (
    <Stack gap={4} role="group" aria-label={title}>
      <Group justify="space-between" wrap="nowrap">
        <Text fw={500} truncate>
          {title}
        </Text>
        <ActionButton action={calibrate} size="xs" flex="none">
          {say("first-run.calibration.print")}
        </ActionButton>
      </Group>
      <Text size="sm" role="status">
        {calibrate.isPending && say("first-run.calibration.running")}
        {calibrate.data &&
          say(`first-run.calibration.${calibrate.data.countsNothing ? "nothing" : "done"}`, {
            printer: title,
          })}
      </Text>
      <ProblemNotice error={calibrate.error} />
    </Stack>
  );
}
