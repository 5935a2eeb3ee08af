// Button that deletes an item, such as a queue, after a review of what that changes, and offers an undo.
import type { RehearsableRoute } from "#contract.ts";
import { useAction } from "#shared/actions.ts";
import { type ApiInput, type RequestParts, sendRequest } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { type ReviewWords, useReviewed } from "./review/review.tsx";
import { undoOf } from "./undo.ts";

interface Props<N extends RehearsableRoute> extends Pick<ReviewWords, "successorField"> {
  readonly route: N;
  readonly input: ApiInput<N>;
  /** The name of what is removed. */
  readonly subject: string;
  readonly sentence: string;
  /** For a removal that is always asked about: the button that gives it up. */
  readonly keep?: string;
  readonly done: () => void;
}

export function RemoveButton<N extends RehearsableRoute>({
  route,
  input,
  subject,
  sentence,
  keep,
  successorField,
  done,
}: Props<N>) {
  const { say } = useWords();
  const removal = useAction(
    (confirmed: ApiInput<N>) => sendRequest<RehearsableRoute>(route, confirmed as RequestParts),
    {
      onSuccess: () => done(),
      toast: (answer) => ({ sentence, undo: undoOf(answer) }),
    },
  );
  const remove = useReviewed(removal, route, input, {
    act: say("admin.remove"),
    subject,
    successorField,
    ...(keep && { keep }),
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
