// A printer that the setup wizard added, with the button that calibrates it, so that users pay for exactly what
// was printed.
import { Button, Group, Stack, Text } from "@mantine/core";
import { useApiAction } from "../../../shared/actions.ts";
import { ProblemNotice } from "../../../shared/states.tsx";
import { useWords } from "../../../shared/words.tsx";

export function AddedPrinter({ name, title }: { readonly name: string; readonly title: string }) {
  const { say } = useWords();
  const { mutate, data, error, isPending } = useApiAction("POST /api/v1/printers/{printer}/calibration", {
    params: { printer: name },
  });
  return (
    <Stack gap={4} role="group" aria-label={title}>
      <Group justify="space-between" wrap="nowrap">
        <Text fw={500} truncate>
          {title}
        </Text>
        <Button variant="default" size="xs" flex="none" loading={isPending} onClick={() => mutate()}>
          {say("first-run.calibration.print")}
        </Button>
      </Group>
      <Text size="sm" role="status">
        {isPending && say("first-run.calibration.running")}
        {data && say(`first-run.calibration.${data.countsNothing ? "nothing" : "done"}`, { printer: title })}
      </Text>
      <ProblemNotice error={error} />
    </Stack>
  );
}
