// Gives a toast the box's undo of a change.
import { actsByAnswer, callApi } from "#shared/api.ts";

/** `answer` is the very object that the change's request returned. Undefined if the box offers no undo. */
export function undoOf(answer: object): (() => Promise<unknown>) | undefined {
  const act = actsByAnswer.get(answer);
  return act ? () => callApi("POST /api/v1/undo", { body: { act } }) : undefined;
}
