// Confirmation step for a command from the search field: its full description and two buttons.
import { Button, Group, Stack, Text } from "@mantine/core";
import { useAction } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import { Hint, ProblemNotice } from "#shared/layout/states.tsx";
import type { PaletteCommand } from "./commands.ts";

export interface CommandControls {
  readonly act: (command: PaletteCommand) => void;
  readonly forget: () => void;
  readonly error: unknown;
  readonly isPending: boolean;
  /** The connection failed at least once and the request is being retried. */
  readonly isLost: boolean;
}

/** Runs a command, ignores repeated requests while it is running, and offers its undo if it has one. */
export function useCommandRunner(done: () => void): CommandControls {
  const { mutate, reset, error, isPending, failureCount } = useAction(
    (command: PaletteCommand, key) => command.act(key),
    { onSuccess: done, toast: (result) => result, retries: true },
  );
  return {
    act: (command) => {
      if (!isPending) mutate(command);
    },
    forget: () => {
      if (error) reset();
    },
    error,
    isPending,
    isLost: isPending && failureCount > 0,
  };
}

/** Shows what a command will do, with buttons to run it or go back. */
export function CommandConfirmation({
  command,
  doing,
  back,
}: {
  readonly command: PaletteCommand;
  readonly doing: CommandControls;
  readonly back: () => void;
}) {
  const { say } = useWords();
  return (
    // Keep the focus in the search field, which handles Enter and Escape.
    <Stack gap="sm" p="xs" onMouseDown={(event) => event.preventDefault()}>
      <Text fw={550} className="figures wraps">
        {command.sentence}
      </Text>
      {doing.isLost && <Text size="sm">{`${say("page.lost")}. ${say("page.lost.hint")}`}</Text>}
      <ProblemNotice error={doing.error} />
      <Group justify="space-between" gap="xs">
        <Hint>{say("admin.find.enter")}</Hint>
        <Group gap="xs">
          <Button variant="default" disabled={doing.isPending} onClick={back}>
            {say("admin.find.back")}
          </Button>
          <Button loading={doing.isPending} onClick={() => doing.act(command)}>
            {say("admin.find.do")}
          </Button>
        </Group>
      </Group>
    </Stack>
  );
}
