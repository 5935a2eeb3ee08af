// Button that deletes the item being shown, such as a queue, and offers an undo.
import { useAction } from "#shared/actions.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";

interface Props {
  readonly act: () => Promise<unknown>;
  readonly back: () => Promise<unknown>;
  readonly sentence: string;
  readonly done: () => void;
}

export function RemoveButton({ act, back, sentence, done }: Props) {
  const { say } = useWords();
  const remove = useAction(act, {
    onSuccess: () => done(),
    toast: () => ({ sentence, undo: back }),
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
