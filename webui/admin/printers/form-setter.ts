// Connects a form to the field components that take a value and a function that changes it.
import type { UseFormReturnType } from "@mantine/form";

export const setterOf =
  <Values extends object>(form: UseFormReturnType<Values>) =>
  <Field extends keyof Values>(field: Field) =>
  (value: Values[Field]): void =>
    form.setValues((values) => ({ ...values, [field]: value }));
