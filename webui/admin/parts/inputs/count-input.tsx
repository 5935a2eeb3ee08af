// Field for a whole number, which is undefined while the field is empty.
import { NumberInput, type NumberInputProps } from "@mantine/core";
import type { Bound } from "#shared/forms/form.tsx";

export const CountInput = ({
  value,
  change,
  ...props
}: Omit<NumberInputProps, "value"> & Bound<number | undefined>) => (
  <NumberInput
    min={0}
    max={1_000_000}
    allowDecimal={false}
    {...props}
    value={value ?? ""}
    onChange={(typed) => change(typeof typed === "number" ? typed : undefined)}
  />
);
