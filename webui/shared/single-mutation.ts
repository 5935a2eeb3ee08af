// A mutation that is not started again while it is under way. `isPending` cannot ensure that, because it changes only
// at the next render, and not every button shows it.
import {
  replaceEqualDeep,
  type UseMutationOptions,
  type UseMutationResult,
  useMutation,
} from "@tanstack/react-query";
import { useCallback, useRef } from "react";
import { noteAction } from "./double-clicks.ts";

/** `mutate` does nothing if the latest call had the same input and is not answered yet. */
export function useSingleMutation<Result, Input = void>(
  options: UseMutationOptions<Result, Error, Input>,
): UseMutationResult<Result, Error, Input> {
  const unanswered = useRef<{ readonly input: Input }>(undefined);
  const noteAnswer = (input: Input): void => {
    if (unanswered.current?.input === input) unanswered.current = undefined;
  };
  const mutation = useMutation<Result, Error, Input>({
    ...options,
    onSuccess: (result, input, ...rest) => {
      noteAnswer(input);
      return options.onSuccess?.(result, input, ...rest);
    },
    onError: (error, input, ...rest) => {
      noteAnswer(input);
      return options.onError?.(error, input, ...rest);
    },
  });
  const { mutate: start, reset: forget } = mutation;
  const mutate = useCallback(
    (...call: Parameters<typeof start>): void => {
      const [input, latest] = [call[0] as Input, unanswered.current];
      if (latest && replaceEqualDeep(latest.input, input) === latest.input) return;
      unanswered.current = { input };
      noteAction();
      start(...call);
    },
    [start],
  );
  const reset = useCallback((): void => {
    unanswered.current = undefined;
    forget();
  }, [forget]);
  return { ...mutation, mutate, reset };
}
