// Field for an amount typed as "5" or "5,00". It reports ten-thousandths of the currency unit, or undefined
// if the text is not an amount that the field takes.
import { TextInput, type TextInputProps } from "@mantine/core";
import { useState } from "react";
import { disambiguateAmount, formatAmount, readAmount, roundToCoin } from "#words/format.ts";
import { useWords } from "../languages/words.tsx";
import { mistakeOf } from "./mistakes.ts";

type Props = Omit<TextInputProps, "value" | "onChange" | "defaultValue"> & {
  /** Initial value. */
  readonly first?: number | undefined;
  /**
   * An amount that the form has calculated. It replaces the field's text, and the form passes it until the
   * user types an amount.
   */
  readonly suggested?: number;
  /** A price may have parts of a cent. Money that changes hands may not. */
  readonly isPrice?: boolean;
  /** The lowest amount that the form can send. With 1, it is the smallest coin. */
  readonly least?: number;
  readonly most?: number | undefined;
  readonly onAmount: (amount: number | undefined) => void;
};

export function MoneyInput({ first, suggested, isPrice, least, most, onAmount, ...rest }: Props) {
  const { say, language, currency, money } = useWords();
  const [opened] = useState(first);
  const [typed, setTyped] = useState(first === undefined ? "" : formatAmount(language, first));
  const [wasBlurred, setBlurred] = useState(false);
  const text = suggested === undefined ? typed : formatAmount(language, suggested);
  const roundUp = (amount: number): number => roundToCoin(amount, currency, Math.ceil);
  // What the form itself proposes can have parts of a cent, such as the refund of a whole job.
  const isPayable = (amount: number): boolean =>
    isPrice || amount === roundUp(amount) || [opened, suggested, most].includes(amount);
  const amount = readAmount(text);
  const describeMistake = (): string | false => {
    const readings = disambiguateAmount(language, text);
    if (readings) return say("page.amount.unclear", { typed, ...readings });
    if (amount === undefined) return text.trim() !== "" && say("page.amount.wrong");
    if (!isPayable(amount))
      return say("mistake.amount.coin", {
        coin: money(roundUp(1)),
        example: formatAmount(language, roundUp(amount)),
      });
    if (least !== undefined && amount < least)
      return say("mistake.amount.least", { amount: money(isPrice ? least : roundUp(least)) });
    return most !== undefined && amount > most && say("mistake.amount.most", { amount: money(most) });
  };
  const mistake = describeMistake();
  return (
    <TextInput
      rightSection={currency}
      data-amount={amount ?? ""}
      {...rest}
      {...(mistake && mistakeOf(mistake))}
      value={text}
      onChange={({ currentTarget: { value } }) => {
        const read = readAmount(value);
        setTyped(value);
        setBlurred(false);
        onAmount(read !== undefined && isPayable(read) ? read : undefined);
      }}
      onBlur={() => setBlurred(true)}
      error={(wasBlurred && mistake) || rest.error}
      rightSectionWidth={52}
      inputMode="decimal"
      autoComplete="off"
      classNames={{ input: "figures" }}
    />
  );
}
