// Button that deletes the item being shown, such as a queue, and offers an undo.
import { useAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { undoOf } from "./undo.ts";

interface Props {
  readonly act: () => Promise<object>;
  readonly sentence: string;
  readonly done: () => void;
}

export function RemoveButton({ act, sentence, done }: Props) {
  const { say } = useWords();
  const remove = useAction(act, {
    onSuccess: () => done(),
    toast: (answer) => ({ sentence, undo: undoOf(answer) }),
  });
  return (
    <>
      <ActionButton action={remove} c="var(--quoin-danger)">
        {say("admin.remove")}
      </ActionButton>
      <ProblemNotice error={remove.error} />
    </>
  );
}
