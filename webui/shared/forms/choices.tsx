// Fields that choose: on or off, or one of several values.
import {
  Checkbox,
  type CheckboxProps,
  NativeSelect,
  type NativeSelectProps,
  Switch,
  type SwitchProps,
} from "@mantine/core";
import type { Bound } from "./form.tsx";

export function SwitchField({ value, change, ...props }: Omit<SwitchProps, "value"> & Bound<boolean>) {
  return <Switch {...props} checked={value} onChange={(event) => change(event.currentTarget.checked)} />;
}

export function CheckboxField({ value, change, ...props }: Omit<CheckboxProps, "value"> & Bound<boolean>) {
  return <Checkbox {...props} checked={value} onChange={(event) => change(event.currentTarget.checked)} />;
}

/** The browser's own drop-down. */
export function NativeSelectField<Value extends string>({
  change,
  ...props
}: Omit<NativeSelectProps, "value"> & Bound<Value>) {
  return <NativeSelect {...props} onChange={(event) => change(event.currentTarget.value as Value)} />;
}
