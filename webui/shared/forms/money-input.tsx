// Field for an amount typed as "5" or "5,00". It reports ten-thousandths of the currency unit, or undefined
// if the text is not an amount.
import { TextInput, type TextInputProps } from "@mantine/core";
import { useState } from "react";
import { disambiguateAmount, formatAmount, readAmount } from "#words/format.ts";
import { useWords } from "../languages/words.tsx";

type Props = Omit<TextInputProps, "value" | "onChange" | "defaultValue"> & {
  /** Initial value. */
  readonly first?: number | undefined;
  /**
   * An amount that the form has calculated. It replaces the field's text, and the form passes it until the
   * user types an amount.
   */
  readonly suggested?: number;
  readonly onAmount: (amount: number | undefined) => void;
};

export function MoneyInput({ first, suggested, onAmount, ...rest }: Props) {
  const { say, language, currency } = useWords();
  const [typed, setTyped] = useState(first === undefined ? "" : formatAmount(language, first));
  const [wasBlurred, setBlurred] = useState(false);
  const isInvalid = wasBlurred && typed !== "" && readAmount(typed) === undefined;
  const readings = disambiguateAmount(language, typed);
  return (
    <TextInput
      rightSection={currency}
      {...rest}
      value={suggested === undefined ? typed : formatAmount(language, suggested)}
      onChange={(event) => {
        const { value } = event.currentTarget;
        const amount = readAmount(value);
        // Keep the form from being sent, since it would take a mistyped amount for a field left empty.
        event.currentTarget.setCustomValidity(
          amount === undefined && value.trim() !== "" ? say("page.amount.wrong") : "",
        );
        setTyped(value);
        onAmount(amount);
      }}
      onBlur={() => setBlurred(true)}
      error={
        isInvalid
          ? readings
            ? say("page.amount.unclear", { typed, ...readings })
            : say("page.amount.wrong")
          : rest.error
      }
      rightSectionWidth={52}
      inputMode="decimal"
      autoComplete="off"
      classNames={{ input: "figures" }}
    />
  );
}
