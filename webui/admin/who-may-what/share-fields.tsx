// Fields for the most that one member may spend of a budget, with a sentence on what that means.
import { SimpleGrid, Stack } from "@mantine/core";
import type { BudgetView } from "#features/who-may-what/routes/budgets.ts";
import { CheckboxField, NativeSelectField } from "#shared/forms/choices.tsx";
import { bindParts } from "#shared/forms/fields.ts";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { Hint } from "#shared/layout/states.tsx";
import { describeShare } from "#shared/money/budget-balance.tsx";
import { spans } from "#words/choices.ts";

export type ShareValue = NonNullable<BudgetView["share"]> | null;

/** 2.00 a month: 40 black pages at a school's usual price. */
export const proposedShare: ShareValue = { amount: 20_000, span: "month" };

export const isValidShare = (share: ShareValue): boolean => share === null || share.amount > 0;

interface Props {
  readonly value: ShareValue;
  readonly change: (share: ShareValue) => void;
  /** The price of a black page, by which the share is also shown in pages. */
  readonly pagePrice?: number | undefined;
}

export function ShareFields({ value: share, change, pagePrice }: Props) {
  const words = useWords();
  const { say, optionsOf } = words;
  const isValid = isValidShare(share);
  return (
    <Stack gap="xs">
      <CheckboxField
        label={say("budget.share.limits")}
        value={share !== null}
        change={(isOn) => change(isOn ? proposedShare : null)}
      />
      {share && (
        <SimpleGrid cols={2} spacing="xs" maw={420}>
          <MoneyInput
            label={say("budget.share")}
            first={share.amount}
            onAmount={(amount = 0) => change({ ...share, amount })}
            error={!isValid && say("budget.share.wrong")}
            description={
              isValid && pagePrice
                ? say("budget.share.pages", { n: Math.floor(share.amount / pagePrice) })
                : undefined
            }
            inputWrapperOrder={["label", "input", "description", "error"]}
          />
          <NativeSelectField
            label={say("budget.share.span")}
            data={optionsOf("budget.each", spans)}
            {...bindParts(share, change)("span")}
          />
        </SimpleGrid>
      )}
      {isValid && <Hint>{describeShare(words, share)}</Hint>}
    </Stack>
  );
}
