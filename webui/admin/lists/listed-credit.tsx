// Asks what the credit in an imported list is, and turns the answer into the import's query.
import {
  type CreditOrigin,
  CreditOriginInput,
  LastDayInput,
  listedCreditOrigins,
} from "../parts/credit-origin.tsx";

export interface CreditChoice {
  readonly creditAs?: CreditOrigin;
  readonly creditUntil?: string;
}

export const toCreditQuery = ({ creditAs, creditUntil = "" }: CreditChoice): Record<string, string> => ({
  ...(creditAs ? { creditAs } : {}),
  ...(creditAs === "offered" && creditUntil !== "" ? { creditUntil } : {}),
});

interface Props {
  readonly choice: CreditChoice;
  readonly change: (choice: CreditChoice) => void;
}

export function ListedCreditInput({ choice, change }: Props) {
  return (
    <>
      <CreditOriginInput
        origins={listedCreditOrigins}
        value={choice.creditAs}
        change={(creditAs) => change({ ...choice, creditAs })}
      />
      {choice.creditAs === "offered" && (
        <LastDayInput
          value={choice.creditUntil ?? ""}
          change={(creditUntil) => change({ ...choice, creditUntil })}
        />
      )}
    </>
  );
}
