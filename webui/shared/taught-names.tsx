// The user names that a person's claims have taught, each with a button that forgets it.
import { Button, Group, Stack, Text } from "@mantine/core";
import type { TaughtNamesView } from "#features/jobs/routes/senders.ts";
import { useAction } from "./actions.ts";
import { useWords } from "./languages/words.tsx";
import { Hint, ProblemNotice } from "./layout/states.tsx";
import { SteadyRows } from "./layout/steady-rows.tsx";

interface Props extends TaughtNamesView {
  /** Absent for somebody who may only look. */
  readonly forget: ((id: string) => Promise<unknown>) | undefined;
}

export function TaughtNames({ names, forget }: Props) {
  const { say, when } = useWords();
  const removal = useAction(async (id: string) => forget?.(id));
  return (
    <Stack gap="sm">
      <SteadyRows>
        {names.map(({ id, named, at, state }) => (
          <Group key={id} role="group" aria-label={named} justify="space-between" wrap="nowrap">
            <div className="wraps">
              <Text dir="auto">{named || "–"}</Text>
              <Hint>{[when(at), say(`sender.names.state.${state}`)].join(" · ")}</Hint>
            </div>
            {forget && (
              <Button
                variant="default"
                flex="none"
                loading={removal.isPending}
                onClick={() => removal.mutate(id)}
              >
                {say("sender.names.forget")}
              </Button>
            )}
          </Group>
        ))}
      </SteadyRows>
      <ProblemNotice error={removal.error} />
    </Stack>
  );
}
