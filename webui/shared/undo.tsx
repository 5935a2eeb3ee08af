// Notice about an act, with its undo where there is one: instead of asking before.
import { Button, CloseButton, Group, Paper, Text } from "@mantine/core";
import { IconArrowBackUp } from "@tabler/icons-react";
import { createContext, type ReactNode, useContext, useEffect, useEffectEvent, useState } from "react";
import { useAct } from "./act.ts";
import { ProblemNotice } from "./states.tsx";
import classes from "./undo.module.css";
import { useWords } from "./words.tsx";

interface UndoableAct {
  readonly sentence: string;
  /** Absent where it cannot be undone. */
  readonly undo?: (() => Promise<unknown>) | undefined;
  /** Time in which it can be undone; absent: no limit. */
  readonly withinMs?: number;
}

/** Time for which a notice without an undo stays: twice what a long sentence takes. */
const readMs = 15_000;

const Context = createContext<(undoable: UndoableAct) => void>(() => undefined);
/** Returns the function that shows the notice of an act, with its undo. */
export const useUndo = (): ((undoable: UndoableAct) => void) => useContext(Context);

/** Provider for {@link useUndo}: shows the notice of the latest act. */
export function Undoing({ children }: { readonly children: ReactNode }) {
  const [undoable, setUndoable] = useState<UndoableAct>();
  return (
    <Context value={setUndoable}>
      {children}
      <div role="status">
        {undoable && <Bar key={undoable.sentence} undoable={undoable} close={() => setUndoable(undefined)} />}
      </div>
    </Context>
  );
}

function Bar({ undoable, close }: { readonly undoable: UndoableAct; readonly close: () => void }) {
  const { say } = useWords();
  const leave = useEffectEvent(close);
  useEffect(() => {
    if (undoable.undo && undoable.withinMs === undefined) return;
    const timer = setTimeout(() => leave(), undoable.withinMs ?? readMs);
    return () => clearTimeout(timer);
  }, [undoable]);
  const { mutate, error, isPending } = useAct(async () => undoable.undo?.(), close);
  return (
    <Paper className={classes.bar} shadow="sm" p="sm" withBorder>
      <Group wrap="nowrap">
        <Text flex={1}>{undoable.sentence}</Text>
        {undoable.undo && (
          <Button
            variant="light"
            leftSection={<IconArrowBackUp size={18} aria-hidden />}
            loading={isPending}
            onClick={() => mutate()}
          >
            {say("page.undo")}
          </Button>
        )}
        <CloseButton size={44} iconSize={20} aria-label={say("page.close")} onClick={close} />
      </Group>
      <ProblemNotice error={error} />
    </Paper>
  );
}
