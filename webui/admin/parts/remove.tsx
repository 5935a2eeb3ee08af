// Button that deletes the item being shown, such as a queue, and offers an undo.
import { Button } from "@mantine/core";
import { useAction } from "../../shared/actions.ts";
import { ProblemNotice } from "../../shared/states.tsx";
import { useWords } from "../../shared/words.tsx";

interface Props {
  readonly act: () => Promise<unknown>;
  readonly back: () => Promise<unknown>;
  readonly sentence: string;
  readonly done: () => void;
}

export function RemoveButton({ act, back, sentence, done }: Props) {
  const { say } = useWords();
  const { mutate, error, isPending } = useAction(act, {
    onSuccess: done,
    toast: () => ({ sentence, undo: back }),
  });
  return (
    <>
      <Button variant="default" c="var(--quoin-danger)" loading={isPending} onClick={() => mutate()}>
        {say("admin.remove")}
      </Button>
      <ProblemNotice error={error} />
    </>
  );
}
