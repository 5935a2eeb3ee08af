// Price profile fields for finishing (stapling, punching…) and special paper. An option appears once a
// printer offers it or it has a price.
import { Fieldset, Select, SimpleGrid, Text } from "@mantine/core";
import { useState } from "react";
import { usePrinters } from "#admin/parts/queries.ts";
import { MoneyInput } from "#shared/forms/money-input.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { isFinishKind } from "#words/printing/option-choices.ts";
import { optionLabel, optionValueLabel } from "#words/printing/option-labels.ts";
import { collectOptions } from "../print-options.ts";

type Amounts = Readonly<Record<string, number>>;

interface Props {
  readonly prices: Amounts;
  readonly onChange: (prices: Amounts) => void;
}

/** One price field for each kind of finishing. */
export function FinishPrices({ prices, onChange }: Props) {
  const { say, language } = useWords();
  const printers = usePrinters();
  const [initiallyPriced] = useState(Object.keys(prices));
  const kinds = [
    ...new Set([...[...collectOptions(printers).keys()].filter(isFinishKind), ...initiallyPriced]),
  ];
  if (kinds.length === 0) return null;
  return (
    <Fieldset legend={say("admin.price.finishes")}>
      {printers.some(({ finishes }) => finishes) && (
        <Text size="sm" mb="xs">
          {say("admin.price.finishes.hint")}
        </Text>
      )}
      <AmountFields
        names={kinds}
        labelOf={(kind) => optionLabel(language, kind)}
        prices={prices}
        onChange={onChange}
      />
    </Fieldset>
  );
}

/**
 * Printers list dozens of paper types, so the administrator adds a field only for those that need a price.
 */
export function PaperTypePrices({ prices, onChange }: Props) {
  const { say, language } = useWords();
  const printers = usePrinters();
  const [visibleTypes, setVisibleTypes] = useState(Object.keys(prices));
  const remainingTypes = (collectOptions(printers).get("paperType") ?? []).filter(
    (type) => !visibleTypes.includes(type),
  );
  const labelOf = (type: string): string => optionValueLabel(language, "paperType", type);
  if (visibleTypes.length === 0 && remainingTypes.length === 0) return null;
  return (
    <Fieldset legend={say("admin.price.paper-types")}>
      <AmountFields names={visibleTypes} labelOf={labelOf} prices={prices} onChange={onChange} />
      {remainingTypes.length > 0 && (
        <Select
          mt="xs"
          aria-label={say("admin.price.paper-types.add")}
          placeholder={say("admin.price.paper-types.add")}
          value={null}
          data={remainingTypes.map((value) => ({ value, label: labelOf(value) }))}
          onChange={(type) => type !== null && setVisibleTypes([...visibleTypes, type])}
        />
      )}
    </Fieldset>
  );
}

interface AmountFieldsProps extends Props {
  readonly names: readonly string[];
  readonly labelOf: (name: string) => string;
}

/**
 * One price field for each of `names`, such as kinds of finishing or paper types. Clearing a field removes
 * that price.
 */
function AmountFields({ names, labelOf, prices, onChange }: AmountFieldsProps) {
  const [initialPrices] = useState(new Map(Object.entries(prices)));
  const setAmount = (name: string, amount: number | undefined): void => {
    const { [name]: _, ...others } = prices;
    onChange(amount === undefined ? others : { ...prices, [name]: amount });
  };
  return (
    <SimpleGrid cols={2}>
      {names.map((name) => (
        <MoneyInput
          key={name}
          label={labelOf(name)}
          first={initialPrices.get(name)}
          isPrice
          onAmount={(amount) => setAmount(name, amount)}
        />
      ))}
    </SimpleGrid>
  );
}
