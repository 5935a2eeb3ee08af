// Reads a card at a terminal's reader, for a field of the console.
import { useEffect, useRef } from "react";
import { callApi } from "#shared/api.ts";

/**
 * Waits for one card at the terminal's reader. That card signs nobody in, so a page that somebody has left open must
 * not go on taking them.
 */
export function useCardReader(
  terminal: string | undefined,
  onCard: (number: string) => void,
  onError?: (error: unknown) => void,
): void {
  const listeners = useRef({ onCard, onError });
  listeners.current = { onCard, onError };
  useEffect(() => {
    if (terminal === undefined) return;
    const controller = new AbortController();
    const listen = async (): Promise<void> => {
      while (!controller.signal.aborted) {
        const { number } = await callApi("POST /api/v1/terminals/{terminal}/card-readings", {
          params: { terminal },
          signal: controller.signal,
        });
        if (number !== undefined && !controller.signal.aborted) return listeners.current.onCard(number);
      }
    };
    // A field may ignore reader errors, because the number can still be typed.
    void listen().catch((error: unknown) => controller.signal.aborted || listeners.current.onError?.(error));
    return () => controller.abort();
  }, [terminal]);
}
