// Toast that reports an action and offers its undo, used instead of asking for confirmation beforehand.
import { CloseButton } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import { type Toast, ToastContext } from "../actions.ts";
import { useWords } from "../languages/words.tsx";
import { useSingleMutation } from "../single-mutation.ts";
import { ProblemNotice } from "./states.tsx";
import classes from "./toast.module.css";

/** How long a toast stays, and so how long an action can be undone. */
export const undoWithinS = 10;
const undoKey = "undo";

/** Provider for {@link useToast}. It shows only the latest toast. */
export function ToastProvider({ children }: { readonly children: ReactNode }) {
  const [toast, setToast] = useState<Toast>();
  return (
    <ToastContext value={setToast}>
      {children}
      <div role="status" className={classes.room}>
        {toast && <ToastBar key={toast.sentence} toast={toast} close={() => setToast(undefined)} />}
      </div>
    </ToastContext>
  );
}

/** Tells the style sheets how high the toast is, so that they can keep that much room for it. */
function publishHeight(bar: HTMLDivElement): () => void {
  const { style } = document.documentElement;
  const observer = new ResizeObserver(() =>
    style.setProperty("--quoin-toast-height", `${bar.offsetHeight}px`),
  );
  observer.observe(bar);
  return () => {
    observer.disconnect();
    style.removeProperty("--quoin-toast-height");
  };
}

function ToastBar({ toast, close }: { readonly toast: Toast; readonly close: () => void }) {
  const { say } = useWords();
  const client = useQueryClient();
  const { mutate, error, isIdle, isPending } = useSingleMutation({
    mutationKey: [undoKey],
    mutationFn: async () => toast.undo?.(),
    onSuccess: close,
    onSettled: () => void client.invalidateQueries(),
  });
  const dismiss = useEffectEvent(close);
  // Once the user has pressed "Undo" the toast stays, so that they can read the error if the undo fails.
  useEffect(() => {
    if (!toast || !isIdle) return;
    const timer = setTimeout(() => dismiss(), undoWithinS * 1_000);
    return () => clearTimeout(timer);
  }, [toast, isIdle]);
  // The user's next action withdraws "Undo", because the button would seem to undo that action.
  useEffect(
    () =>
      client.getMutationCache().subscribe(({ type, mutation }) => {
        if (type === "added" && mutation.options.mutationKey?.[0] !== undoKey) dismiss();
      }),
    [client],
  );
  return (
    <div className={classes.bar} ref={publishHeight} data-toast>
      <p className={classes.sentence}>{toast.sentence}</p>
      {toast.undo && (
        <button type="button" className={classes.undo} disabled={isPending} onClick={() => mutate()}>
          {say("page.undo")}
        </button>
      )}
      <CloseButton variant="transparent" c="inherit" aria-label={say("page.close")} onClick={close} />
      <ProblemNotice error={error} />
    </div>
  );
}
