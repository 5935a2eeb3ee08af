// Field for a price factor, typed as a decimal. It reports the factor in thousandths, or undefined if the
// text is invalid.
import type { TextInputProps } from "@mantine/core";
import { useState } from "react";
import { TextField } from "#shared/forms/form.tsx";
import { mistakeOf } from "#shared/forms/mistakes.ts";
import { useWords } from "#shared/languages/words.tsx";
import { formatFactor, parsePriceFactor } from "./price-factors.ts";

interface Props extends Omit<TextInputProps, "value" | "onChange"> {
  readonly first: number | undefined;
  /** Allow a factor of 0, which means free of charge. */
  readonly free?: boolean;
  /** Refuse a factor above 1. */
  readonly isDiscount?: boolean;
  readonly change: (permille: number | undefined) => void;
}

export function FactorInput({ first = 1000, free = false, isDiscount, change, ...rest }: Props) {
  const { say, language } = useWords();
  const [typed, setTyped] = useState(formatFactor(language, first));
  const factor = parsePriceFactor(typed, free);
  return (
    <TextField
      {...rest}
      {...mistakeOf(isDiscount && (factor ?? 0) > 1000 && say("mistake.too-big", { n: 1 }))}
      value={typed}
      change={(text) => {
        setTyped(text);
        change(parsePriceFactor(text, free));
      }}
      error={
        factor === undefined ? say(free ? "admin.price.group.wrong" : "admin.price.times.wrong") : undefined
      }
      leftSection="×"
      inputMode="decimal"
    />
  );
}
