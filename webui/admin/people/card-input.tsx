// Field for a card's number: typed, or read by a terminal's reader while the field is empty.
import { Text } from "@mantine/core";
import { useEffect, useRef, useState } from "react";
import { callApi } from "#shared/api.ts";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";

export function CardInput({ reader, ...field }: Bound<string> & { readonly reader: string | undefined }) {
  const { say } = useWords();
  const [scanned, setScanned] = useState<string>();
  useCardReader(field.value === "" ? reader : undefined, (number) => {
    field.change(number);
    setScanned(number);
  });
  return (
    <div>
      <TextField
        label={say("admin.secrets.card")}
        description={reader && say("first-run.person.card.hint")}
        maxLength={maxLengthOf("POST /api/v1/users/{login}/cards", "number")}
        isVerbatim
        {...field}
      />
      {scanned === field.value && <Text role="status">{say("first-run.person.card.read")}</Text>}
    </div>
  );
}

/**
 * Waits for one card at the terminal's reader. That card signs nobody in, so a page that somebody has left open must
 * not go on taking them.
 */
export function useCardReader(terminal: string | undefined, onCard: (number: string) => void): void {
  const onCardRef = useRef(onCard);
  onCardRef.current = onCard;
  useEffect(() => {
    if (terminal === undefined) return;
    const controller = new AbortController();
    const listen = async (): Promise<void> => {
      while (!controller.signal.aborted) {
        const { number } = await callApi("POST /api/v1/terminals/{terminal}/card-readings", {
          params: { terminal },
          signal: controller.signal,
        });
        if (number !== undefined && !controller.signal.aborted) return onCardRef.current(number);
      }
    };
    // Ignore reader errors, because the number can still be typed.
    void listen().catch(() => undefined);
    return () => controller.abort();
  }, [terminal]);
}
