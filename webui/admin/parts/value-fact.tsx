// Shows one field of a record, with a form that saves only this field.
import { Input } from "@mantine/core";
import { type ReactNode, useRef, useState } from "react";
import { useSearchParams } from "wouter";
import type { Bound } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { ProblemOrConflict } from "./conflict.tsx";
import { EditableFact, FactForm } from "./facts.tsx";

interface Props<Value> {
  readonly label: string;
  readonly value: Value;
  readonly format: (value: Value) => string;
  /** Replaces the formatted value on the page, with a link for example. */
  readonly shown?: ReactNode;
  /** The version of the record that holds the value. */
  readonly version: number;
  /** Undefined if the reader may not change the value. */
  readonly save: ((value: Value, version: number) => Promise<unknown>) | undefined;
  /** Opens the form at once if the address has this value in `?edit=`. */
  readonly editKey?: string;
  readonly isValid?: (value: Value) => boolean;
  readonly children: (bound: Bound<Value>) => ReactNode;
}

export function ValueFact<Value>(props: Props<Value>) {
  const { label, value, format, shown, save, editKey } = props;
  const [search] = useSearchParams();
  return (
    <EditableFact
      name={label}
      startsOpen={search.get("edit") === editKey}
      value={shown ?? (format(value) || "–")}
      edit={save && ((close) => <ValueForm {...props} close={close} />)}
    />
  );
}

function ValueForm<Value>(props: Props<Value> & { readonly close: () => void }) {
  const { label, value, format, version, save, isValid, close, children } = props;
  const { say } = useWords();
  const [opened] = useState({ value, version });
  const overwrites = useRef(false);
  // Changing any other field also raises the record's version. That is a conflict only if this field changed
  // too.
  const isUnchanged = (other: unknown): boolean => JSON.stringify(other) === JSON.stringify(opened.value);
  const saveChange = async (typed: Value): Promise<unknown> =>
    isUnchanged(typed) || save?.(typed, overwrites.current || isUnchanged(value) ? version : opened.version);
  return (
    <FactForm<{ value: unknown }>
      initialValues={{ value }}
      validate={{ value: (typed) => (isValid?.(typed as Value) === false ? say("fact.incomplete") : null) }}
      save={(values) => saveChange(values.value as Value)}
      close={close}
      showError={(error, values, saveAgain) => (
        <ProblemOrConflict
          error={error}
          fields={[{ label, mine: format(values.value as Value), theirs: format(value) }]}
          keep={() => {
            overwrites.current = true;
            saveAgain();
          }}
          take={close}
        />
      )}
    >
      {(form) => (
        <>
          {children({ value: form.values.value as Value, change: form.set("value") })}
          {form.errors["value"] && <Input.Error role="alert">{form.errors["value"]}</Input.Error>}
        </>
      )}
    </FactForm>
  );
}
