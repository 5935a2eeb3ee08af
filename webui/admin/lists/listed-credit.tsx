// Asks what the credit in an imported list is, and turns the answer into the import's query.
import { CheckboxField } from "#shared/forms/choices.tsx";
import { TextField } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import {
  type CreditOrigin,
  CreditOriginInput,
  LastDayInput,
  listedCreditOrigins,
} from "../parts/credit-origin.tsx";

export interface CreditChoice {
  readonly creditAs?: CreditOrigin;
  readonly creditUntil?: string;
  readonly name?: string;
  /** Set if the list is to be booked although it equals an earlier one. */
  readonly isAgain?: boolean;
}

const isNewMoney = ({ creditAs }: CreditChoice): boolean => creditAs === "taken" || creditAs === "offered";

/** Payments and gifts also need the name of their list. */
export const isComplete = (choice: CreditChoice): boolean =>
  isNewMoney(choice) ? Boolean(choice.name?.trim()) : choice.creditAs !== undefined;

export const toCreditQuery = ({
  creditAs,
  creditUntil = "",
  name = "",
  isAgain,
}: CreditChoice): Record<string, string> => ({
  ...(creditAs ? { creditAs } : {}),
  ...(creditAs !== "carried-over" && name.trim() !== "" ? { name, ...(isAgain ? { again: name } : {}) } : {}),
  ...(creditAs === "offered" && creditUntil !== "" ? { creditUntil } : {}),
});

interface Props {
  readonly choice: CreditChoice;
  /** Whether an earlier list had the same amounts. */
  readonly isRepeat: boolean;
  readonly change: (choice: CreditChoice) => void;
}

export function ListedCreditInput({ choice, isRepeat, change }: Props) {
  const { say, labelled } = useWords();
  return (
    <>
      <CreditOriginInput
        origins={listedCreditOrigins}
        value={choice.creditAs}
        change={(creditAs) => change({ ...choice, creditAs })}
      />
      {isNewMoney(choice) && (
        <TextField
          {...labelled("import.credit.name")}
          required
          maxLength={64}
          value={choice.name ?? ""}
          change={(name) => change({ ...choice, name })}
        />
      )}
      {isNewMoney(choice) && (isRepeat || choice.isAgain) && (
        <CheckboxField
          label={say("import.credit.again")}
          value={choice.isAgain ?? false}
          change={(isAgain) => change({ ...choice, isAgain })}
        />
      )}
      {choice.creditAs === "offered" && (
        <LastDayInput
          value={choice.creditUntil ?? ""}
          change={(creditUntil) => change({ ...choice, creditUntil })}
        />
      )}
    </>
  );
}
