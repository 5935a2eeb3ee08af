// Field for a price factor, typed as a decimal. It reports the factor in thousandths, or undefined if the
// text is invalid.
import type { TextInputProps } from "@mantine/core";
import { useState } from "react";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { formatFactor, parsePriceFactor } from "./price-factors.ts";

interface Props extends Omit<TextInputProps, "value" | "onChange"> {
  readonly first: number | undefined;
  /** Allow a factor of 0, which means free of charge. */
  readonly free?: boolean;
  readonly change: (permille: number | undefined) => void;
}

export function FactorInput({ first = 1000, free = false, change, ...rest }: Props) {
  const { say, language } = useWords();
  const [typed, setTyped] = useState(formatFactor(language, first));
  return (
    <TextField
      {...rest}
      value={typed}
      change={(text) => {
        setTyped(text);
        change(parsePriceFactor(text, free));
      }}
      error={
        parsePriceFactor(typed, free) === undefined
          ? say(free ? "admin.price.group.wrong" : "admin.price.times.wrong")
          : undefined
      }
      leftSection="×"
      inputMode="decimal"
    />
  );
}
