// Field for a price factor, typed as a decimal. It reports the factor in thousandths, or undefined if the
// text is invalid.
import { TextInput, type TextInputProps } from "@mantine/core";
import { useState } from "react";
import { useWords } from "../../shared/words.tsx";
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
    <TextInput
      {...rest}
      value={typed}
      onChange={(event) => {
        setTyped(event.currentTarget.value);
        change(parsePriceFactor(event.currentTarget.value, free));
      }}
      error={
        parsePriceFactor(typed, free) === undefined
          ? say(free ? "admin.price.group.wrong" : "admin.price.times.wrong")
          : undefined
      }
      leftSection="×"
      inputMode="decimal"
      autoComplete="off"
    />
  );
}
