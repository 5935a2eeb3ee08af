// Sends what a user asks for to the box, reports it, and refetches what it may have changed.
import { type QueryClient, type UseMutationResult, useQueryClient } from "@tanstack/react-query";
import { createContext, type Dispatch, type SetStateAction, useContext, useEffect, useRef } from "react";
import type { RouteName } from "#contract.ts";
import {
  type Answer,
  type ApiInput,
  type Exact,
  newIdempotencyKey,
  Problem,
  type RequestParts,
  sendRequest,
  UnreachableError,
} from "./api.ts";
import { refetchAfterChange } from "./queries.ts";
import { routeTable } from "./route-table.ts";
import { useSingleMutation } from "./single-mutation.ts";

export interface Toast {
  readonly sentence: string;
  /** Undoes the action. Omit it if the action cannot be undone. */
  readonly undo?: (() => Promise<unknown>) | undefined;
  /** What the sentence is about, for {@link useToastWithdrawal}. */
  readonly subject?: string;
}

export const ToastContext = createContext<Dispatch<SetStateAction<Toast | undefined>>>(() => undefined);

/** Closes the toast about `subject` once there is `news` that overtakes it. */
export function useToastWithdrawal(subject: string, news: string | undefined): void {
  const setToast = useContext(ToastContext);
  useEffect(() => {
    if (news !== undefined) setToast((toast) => (toast?.subject === subject ? undefined : toast));
  }, [setToast, subject, news]);
}

/** Returns a function that shows a toast, with an optional undo. */
export const useToast = (): ((toast: Toast) => void) => useContext(ToastContext);

export type Action<Input = void, Result = unknown> = UseMutationResult<Result, Error, Input> & {
  readonly route?: RouteName;
};

interface Options<Input, Result> {
  readonly onSuccess?: ((result: Result, input: Input) => void) | undefined;
  readonly onError?: (error: Error) => void;
  readonly onSettled?: () => void;
  /** The sentence that reports a success, and how to undo it. */
  readonly toast?: (result: Result, input: Input, key: string) => string | Toast;
  /**
   * `false` for a trial or a preview, which changes nothing. With `"awaited"`, the action stays pending until
   * the page shows its effect. `"after-success"` waits too, but leaves the page as it is after a failure.
   */
  readonly refetch?: false | "awaited" | "after-success";
  /** Retries with one idempotency key while the box is unreachable. A route that moves money does so unasked. */
  readonly retries?: boolean;
}

/** The options, or `onSuccess` alone. */
type Afterwards<Input, Result> = Options<Input, Result> | Options<Input, Result>["onSuccess"];

type Request<N extends RouteName, Input, Sent> =
  (ApiInput<N> & { readonly call?: never }) | ((input: Input) => Sent & NoInfer<Exact<Sent, ApiInput<N>>>);

/** An action that calls one route. `request` is its input, or builds that from the argument of `mutate`. */
export function useApiAction<N extends RouteName, Sent extends ApiInput<N>, Input = void>(
  route: N,
  request: Request<N, Input, Sent>,
  afterwards?: Afterwards<NoInfer<Input>, Answer<N>>,
): Action<Input, Answer<N>> {
  const send = (input: Input, key: string): Promise<Answer<N>> => {
    const parts = (typeof request === "function" ? request(input) : request) as RequestParts;
    // Only a POST would act again if the user sent it anew after a lost answer.
    return sendRequest(route, route.startsWith("POST ") ? { ...parts, key } : parts);
  };
  return { ...useAction(send, afterwards, route), route };
}

const takesKey = (route: RouteName | undefined): boolean => routeTable[route ?? ""]?.repeat === "by-key";

/** Retry for about a minute, which is enough for a box to restart. */
const maxRetries = 20;
const retryOptions = {
  retry: (failures: number, error: Error) => error instanceof UnreachableError && failures < maxRetries,
  retryDelay: 3_000,
  networkMode: "always",
} as const;

/** A person's edits to their jobs are sent one at a time, so that the later of two quick taps wins. */
const editOptions = { mutationKey: ["edit"], scope: { id: "edit" } };

/** These print or pay for jobs with their saved options, so they must not overtake an edit. */
const routesAfterEdits: ReadonlySet<RouteName> = new Set<RouteName>([
  "POST /api/v1/me/jobs/{job}/release",
  "POST /api/v1/me/jobs/{job}/approval",
  "POST /api/v1/me/orders",
  "POST /api/v1/me/payments",
]);

/** Waits for the edits that are on their way to the box. Rejects if one of them fails. */
function waitForEdits(client: QueryClient): Promise<unknown> {
  const edits = client
    .getMutationCache()
    .findAll({ mutationKey: editOptions.mutationKey, status: "pending" });
  return Promise.all(edits.map((edit) => edit.continue()));
}

/**
 * An action of any kind, such as several requests or an upload. `run` gets an idempotency key, which changes
 * only once the box has answered. The page is refetched after a failure too.
 */
export function useAction<Input = void, Result = unknown>(
  run: (input: Input, key: string) => Promise<Result>,
  afterwards: Afterwards<Input, Result> = {},
  route?: RouteName,
): Action<Input, Result> {
  const options: Options<Input, Result> =
    typeof afterwards === "function" ? { onSuccess: afterwards } : afterwards;
  const { refetch, retries = takesKey(route) } = options;
  const client = useQueryClient();
  const showToast = useToast();
  const key = useRef<string>(undefined);
  return useSingleMutation({
    mutationFn: async (input: Input) => {
      if (route && routesAfterEdits.has(route)) await waitForEdits(client);
      return run(input, (key.current ??= newIdempotencyKey()));
    },
    ...(retries && retryOptions),
    ...(route?.startsWith("PATCH /api/v1/me/") && editOptions),
    onSuccess: (result, input) => {
      const sentKey = key.current ?? "";
      key.current = undefined;
      options.onSuccess?.(result, input);
      const toast = options.toast?.(result, input, sentKey);
      if (toast !== undefined) showToast(typeof toast === "string" ? { sentence: toast } : toast);
    },
    onError: (error) => {
      if (error instanceof Problem) key.current = undefined;
      options.onError?.(error);
    },
    onSettled: async (_, error) => {
      options.onSettled?.();
      if (refetch === false || (refetch === "after-success" && error)) return;
      const refetched = refetchAfterChange(client, route && routeTable[route]?.subject);
      if (refetch !== undefined) await refetched;
    },
  });
}
