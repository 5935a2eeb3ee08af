// Marks an order as printed, ready or collected. A charge or a mail cannot be taken back, so the page waits before it
// sends the mark, and offers to undo it meanwhile.
import { Button } from "@mantine/core";
import { useEffect, useRef, useState } from "react";
import type { OrderView } from "#features/print-room/routes.ts";
import { useApiAction, useToast } from "#shared/actions.ts";
import { useWords } from "#shared/languages/words.tsx";
import type { OrderMark } from "#words/choices.ts";

const undoSeconds = 10;

export function useMarking({ id, title }: OrderView, state: OrderMark) {
  const { say } = useWords();
  const showToast = useToast();
  const [isWaiting, setWaiting] = useState(false);
  const isWanted = useRef(false);
  const { mutate, error, isPending } = useApiAction(
    "PUT /api/v1/orders/{order}/state",
    { params: { order: id }, body: { state } },
    // The operator may be on another page by then.
    { onError: () => showToast({ sentence: say("orders.mark.failed", { title }) }) },
  );
  useEffect(() => {
    if (!isWaiting) return undefined;
    const timer = setTimeout(() => setWaiting(false), undoSeconds * 1_000);
    const askBeforeClosing = (event: Event): void => event.preventDefault();
    window.addEventListener("beforeunload", askBeforeClosing);
    // The wait ends with the timer, with an undo, or when the operator leaves the order.
    return () => {
      clearTimeout(timer);
      window.removeEventListener("beforeunload", askBeforeClosing);
      if (isWanted.current) mutate();
    };
  }, [isWaiting, mutate]);
  const setWanted = (is: boolean): void => {
    isWanted.current = is;
    setWaiting(is);
  };
  const notice = isWaiting && (
    <>
      <p role="status">{say("orders.mark.soon", { n: undoSeconds })}</p>
      <Button variant="default" size="xs" autoFocus onClick={() => setWanted(false)}>
        {say("page.undo")}
      </Button>
    </>
  );
  return { mutate: () => setWanted(true), isPending: isWaiting || isPending, error, notice };
}
