// A choice among a few values, which are all in sight.
import { Radio, Stack } from "@mantine/core";
import type { Bound } from "#shared/forms/form.tsx";

interface Props<Value> extends Bound<Value> {
  readonly label: string;
  readonly values: readonly Value[];
  readonly labelOf: (value: Value) => string;
  readonly hintOf?: (value: Value) => string;
}

export const RadioField = <Value extends string>({
  label,
  values,
  labelOf,
  hintOf,
  value,
  change,
}: Props<Value>) => (
  <Radio.Group label={label} value={value} onChange={(chosen) => change(chosen as Value)}>
    <Stack gap="xs" mt={4}>
      {values.map((each) => (
        <Radio key={each} value={each} label={labelOf(each)} description={hintOf?.(each)} />
      ))}
    </Stack>
  </Radio.Group>
);
