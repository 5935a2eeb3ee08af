// Saves a change of a record after its review, and offers its undo.
import type { RehearsableRoute } from "#contract.ts";
import { useToast } from "#shared/actions.ts";
import { type ApiInput, type RequestParts, sendRequest } from "#shared/api.ts";
import { useWords } from "#shared/languages/words.tsx";
import { undoOf } from "../undo.ts";
import { type ReviewWords, useReview } from "./review.tsx";

/** Resolves to false if the reader gives the change up. */
type ReviewedSave = <N extends RehearsableRoute>(
  route: N,
  input: ApiInput<N>,
  words: ReviewWords,
) => Promise<boolean>;

export function useReviewedSave(): ReviewedSave {
  const { say } = useWords();
  const review = useReview();
  const showToast = useToast();
  return async (route, input, words) => {
    const confirmed = await review(route, input, words);
    if (!confirmed) return false;
    const answer = await sendRequest<RehearsableRoute>(route, confirmed as RequestParts);
    showToast({ sentence: say("page.saved"), undo: undoOf(answer) });
    return true;
  };
}
