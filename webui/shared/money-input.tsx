// Field for an amount as people type it, "5" or "5,00"; the value is whole ten-thousandths, or undefined where it is no amount.
import { TextInput, type TextInputProps } from "@mantine/core";
import { useState } from "react";
import { clearAmounts, formatAmount, readAmount } from "../../daemon/words/format.ts";
import { useWords } from "./words.tsx";

type Props = Omit<TextInputProps, "value" | "onChange" | "defaultValue"> & {
  /** First value. */
  readonly first?: number;
  /** Shown in place of what the field holds, for a form that calculates the amount until somebody types one. */
  readonly suggested?: number;
  readonly onAmount: (amount: number | undefined) => void;
};

export function MoneyInput({ first, suggested, onAmount, ...rest }: Props) {
  const { say, language, currency } = useWords();
  const [typed, setTyped] = useState(first === undefined ? "" : formatAmount(language, first));
  const [left, setLeft] = useState(false);
  const wrong = left && typed !== "" && readAmount(typed) === undefined;
  const clear = clearAmounts(language, typed);
  return (
    <TextInput
      {...rest}
      value={suggested === undefined ? typed : formatAmount(language, suggested)}
      onChange={(event) => {
        setTyped(event.currentTarget.value);
        onAmount(readAmount(event.currentTarget.value));
      }}
      onBlur={() => setLeft(true)}
      error={
        wrong
          ? clear
            ? say("page.amount.unclear", { typed, ...clear })
            : say("page.amount.wrong")
          : undefined
      }
      rightSection={currency}
      rightSectionWidth={52}
      inputMode="decimal"
      autoComplete="off"
      classNames={{ input: "figures" }}
    />
  );
}
