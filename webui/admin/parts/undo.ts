// Gives a toast the box's undo of a change.
import { actsByAnswer, callApi } from "#shared/api.ts";

/** Takes the very objects that the change's requests returned. Undefined unless the box can undo them all. */
export function undoOf(...answers: readonly object[]): (() => Promise<void>) | undefined {
  const acts = answers.flatMap((answer) => actsByAnswer.get(answer) ?? []);
  if (acts.length < answers.length) return undefined;
  return async () => {
    for (const act of acts.toReversed()) await callApi("POST /api/v1/undo", { body: { act } });
  };
}
