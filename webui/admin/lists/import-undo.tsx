// Undoes an import after a review of what that changes, and says for whom it could not be undone.
import { Stack, Text } from "@mantine/core";
import { useAction, useToast } from "#shared/actions.ts";
import { callApi, Problem } from "#shared/api.ts";
import { useWords, type Words } from "#shared/languages/words.tsx";
import { ProblemNotice } from "#shared/layout/states.tsx";
import { keptPeopleSentences } from "#words/kept-people.ts";
import { useReview } from "../parts/review/review.tsx";

const route = "DELETE /api/v1/imports/{import}";

/** Returns the sentences that report the undo. Throws if it undid nothing, since that is no success. */
async function undoImport(say: Words["say"], id: string) {
  const answer = await callApi(route, { params: { import: id } });
  const counts = answer.undone + answer.kept > 0 ? say("import.undone", answer) : say("import.undone.none");
  const sentences = [counts, ...keptPeopleSentences(say, answer.keptPeople)];
  if (answer.undone === 0)
    throw new Problem({ code: "not-undone", status: 409, detail: sentences.join(" ") });
  return { sentences, isWhole: answer.kept === 0 };
}

/** Returns the undo that a toast offers right after an import. It asks nothing, and says what had to stay. */
export function useToastUndo(): (id: string) => Promise<void> {
  const { say } = useWords();
  const showToast = useToast();
  return async (id) => {
    const { sentences, isWhole } = await undoImport(say, id);
    if (!isWhole) showToast({ sentence: sentences.join(" ") });
  };
}

/** `ask` puts the question about an import. `notice` shows the result. */
export function useImportUndo() {
  const { say } = useWords();
  const review = useReview();
  const { mutate, data, error, isPending } = useAction(
    async ({ id, ofPeople = true }: { id: string; ofPeople?: boolean }) => {
      const words = {
        act: say("import.undo.go"),
        keep: say("import.undo.keep"),
        stays: say(ofPeople ? "import.undo.ask" : "import.accounts.undo.ask"),
      };
      return (await review(route, { params: { import: id } }, words)) && undoImport(say, id);
    },
  );
  const result = data && (
    <Stack gap={4} role="status">
      {data.sentences.map((sentence) => (
        <Text key={sentence}>{sentence}</Text>
      ))}
    </Stack>
  );
  return {
    ask: mutate,
    isPending,
    isDone: data !== undefined,
    notice: result ?? <ProblemNotice error={error} />,
  };
}
