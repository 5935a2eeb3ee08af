// Holds the values of a form, and binds its fields to them.
import { type UseFormInput, type UseFormReturnType, useForm } from "@mantine/form";
import type { Bound } from "./form.tsx";

type Bind<Values> = <Name extends keyof Values & string>(name: Name) => Bound<Values[Name]>;

export type Fields<Values> = UseFormReturnType<Values> & {
  /** Returns the properties with which a field edits one value and shows its error. */
  readonly bind: Bind<Values>;
  /** Returns a function that changes one value. */
  readonly set: <Name extends keyof Values & string>(name: Name) => (value: Values[Name]) => void;
};

export function useFields<Values extends object>(
  initialValues: Values,
  options: NoInfer<Pick<UseFormInput<Values>, "validate" | "onValuesChange">> = {},
): Fields<Values> {
  const form = useForm<Values>({ initialValues, ...options });
  const set: Fields<Values>["set"] = (name) => (value) => {
    // `setFieldValue` would copy all values, which destroys a `File`. But `setValues` clears every error.
    form.setValues({ ...form.getValues(), [name]: value });
    form.setErrors({ ...form.errors, [name]: null });
  };
  const bind: Bind<Values> = (name) => ({
    value: form.values[name],
    change: set(name),
    "data-path": name,
    ...(form.errors[name] ? { error: form.errors[name] } : {}),
  });
  return { ...form, set, bind };
}

/**
 * Binds fields to the parts of a value that is held elsewhere. `change` gets the whole new value. `prefix` is the
 * value's path in the form's request, such as "directory."; with it, texts take their limits from the route.
 */
export const bindParts =
  <Values extends object>(
    values: Values,
    change: (values: NoInfer<Values>) => void,
    prefix?: string,
  ): Bind<Values> =>
  (name) => ({
    value: values[name],
    change: (value) => change({ ...values, [name]: value }),
    ...(prefix === undefined ? { "data-part": name } : { "data-path": prefix + name }),
  });
