// Field for a card's number: typed, or read by a terminal's reader while the field is empty.
import { Text } from "@mantine/core";
import { useState } from "react";
import { type Bound, TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { maxLengthOf } from "#shared/limits.ts";
import { useCardReader } from "../parts/inputs/card-reader.ts";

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
