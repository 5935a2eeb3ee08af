// Signs out, and says so if the box did not take the request: the next person would find the session open.
import type { ReactNode } from "react";
import { useAction } from "../actions.ts";
import { useWords } from "../languages/words.tsx";
import { ErrorAlert } from "../layout/states.tsx";

/** `signOut` is passed in, because the session's own module shows a page with this button. */
export function useSignOut(signOut: () => Promise<void>): { leave: () => void; failure: ReactNode } {
  const { say } = useWords();
  const { mutate, isError } = useAction(signOut, { refetch: false, retries: false });
  return {
    leave: () => mutate(),
    failure: isError && <ErrorAlert role="alert">{say("portal.leave.failed")}</ErrorAlert>,
  };
}
