// Mutation hooks for changing data on the box. Both refetch all queries afterwards; `useIdempotentAction`
// also retries until it gets a response.
import { type QueryClient, type UseMutationResult, useMutation, useQueryClient } from "@tanstack/react-query";
import { useRef } from "react";
import { newIdempotencyKey, Problem, UnreachableError } from "./api.ts";

/** Returns a mutation that refetches all queries when it ends, whether it succeeded or not. */
export function useAction<Input = void, Result = unknown>(
  run: (input: Input) => Promise<Result>,
  onSuccess?: (result: Result, input: Input) => void,
): UseMutationResult<Result, Error, Input> {
  const client = useQueryClient();
  return useMutation({
    mutationFn: run,
    onSuccess: (result, input) => onSuccess?.(result, input),
    onSettled: () => void client.invalidateQueries(),
  });
}

/** Refetches everything that the page shows, and resolves when the fresh data is there. */
export async function refetchAll(client: QueryClient): Promise<void> {
  await client.invalidateQueries();
  // A change notification from the box might have cancelled the refetch and started another one.
  await client.refetchQueries({ fetchStatus: "fetching" }, { cancelRefetch: false });
}

/** Retry for about a minute, which is enough for a box to restart. */
const maxRetries = 20;
const retryDelayMs = 3_000;

/**
 * Returns a mutation for actions that move money. It retries with one idempotency key while the box is
 * unreachable, so the action happens only once.
 */
export function useIdempotentAction<Input, Result>(
  run: (input: Input, key: string) => Promise<Result>,
  onSuccess?: (result: Result, input: Input) => void,
): UseMutationResult<Result, Error, Input> {
  const client = useQueryClient();
  const key = useRef(newIdempotencyKey());
  return useMutation({
    mutationFn: (input: Input) => run(input, key.current),
    retry: (failures, error) => error instanceof UnreachableError && failures < maxRetries,
    retryDelay: retryDelayMs,
    networkMode: "always",
    onSuccess: (result, input) => {
      key.current = newIdempotencyKey();
      onSuccess?.(result, input);
    },
    onError: (error) => {
      if (error instanceof Problem) key.current = newIdempotencyKey();
    },
    onSettled: () => void client.invalidateQueries(),
  });
}
