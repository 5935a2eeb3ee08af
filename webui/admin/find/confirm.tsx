// Confirmation before an act of the search: the whole sentence, and two buttons.
import { Button, Group, Stack, Text } from "@mantine/core";
import { useMoneyAct } from "../../shared/act.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useUndo } from "../../shared/undo.tsx";
import { useWords } from "../../shared/words.tsx";
import type { PaletteCommand } from "./commands.ts";

export interface CommandControls {
  readonly act: (deed: PaletteCommand) => void;
  readonly forget: () => void;
  readonly error: unknown;
  readonly isPending: boolean;
  /** The line broke at least once; it is tried on. */
  readonly isLost: boolean;
}

/** Runs a command once, however often it is asked for while it runs, and offers the undo where there is one. */
export function useDeed(done: () => void): CommandControls {
  const undo = useUndo();
  const { mutate, reset, error, isPending, failureCount } = useMoneyAct(
    (deed: PaletteCommand, key) => deed.act(key),
    (came) => {
      undo(came);
      done();
    },
  );
  return {
    act: (deed) => {
      if (!isPending) mutate(deed);
    },
    forget: () => {
      if (error) reset();
    },
    error,
    isPending,
    isLost: isPending && failureCount > 0,
  };
}

/** Shows the sentence of a command, with buttons to run it or go back. */
export function Confirm({
  deed,
  doing,
  back,
}: {
  readonly deed: PaletteCommand;
  readonly doing: CommandControls;
  readonly back: () => void;
}) {
  const { say } = useWords();
  return (
    // The hands stay in the field, which has the keys.
    <Stack gap="sm" p="xs" onMouseDown={(event) => event.preventDefault()}>
      <Text fw={550} className="figures" style={{ overflowWrap: "anywhere" }}>
        {deed.sentence}
      </Text>
      {doing.isLost && <Text size="sm">{`${say("page.lost")}. ${say("page.lost.hint")}`}</Text>}
      <ProblemNotice error={doing.error} />
      <Group justify="space-between" gap="xs">
        <Text size="sm" c="dimmed">
          {say("admin.find.enter")}
        </Text>
        <Group gap="xs">
          <Button variant="default" disabled={doing.isPending} onClick={back}>
            {say("admin.find.back")}
          </Button>
          <Button loading={doing.isPending} onClick={() => doing.act(deed)}>
            {say("admin.find.do")}
          </Button>
        </Group>
      </Group>
    </Stack>
  );
}
