// The form of all pages. From its action it has the pending state, the error and the limits of its texts.
// It shows each mistake at its field instead of sending it, and keeps a draft of what is typed.

import {
  Button,
  type ButtonProps,
  Group,
  type GroupProps,
  PasswordInput,
  type PasswordInputProps,
  Stack,
  type StackProps,
  TextInput,
  type TextInputProps,
} from "@mantine/core";
import { useMergedRef } from "@mantine/hooks";
import {
  createContext,
  type MouseEvent,
  type ReactNode,
  type RefAttributes,
  useContext,
  useState,
} from "react";
import type { Action } from "../actions.ts";
import { useWords } from "../languages/words.tsx";
import { lazyComponent } from "../layout/lazy-component.tsx";
import { ProblemNotice } from "../layout/states.tsx";
import { routeTable } from "../route-table.ts";
import type { Guard } from "./form-guard.tsx";

export type FormAction = Pick<Action, "isPending" | "error" | "route">;

interface FormState {
  readonly action?: FormAction | undefined;
  /**
   * False while the form cannot be sent. That disables the button only if no field has a mistake to show when it is
   * pressed, so mark what is missing as required.
   */
  readonly isReady?: boolean;
  /** Replaces the notice of the action's error. */
  readonly problem?: ReactNode;
  /** What the form is about, such as a job's id, unless the page's address says so. Each record has its own draft. */
  readonly record?: unknown;
}

/** Submitting runs the action. One that takes an input needs `onSubmit`. */
type Submission =
  | { readonly onSubmit: () => void }
  | { readonly onSubmit?: never; readonly action: FormAction & { readonly mutate: () => void } };

const FormContext = createContext<FormState & { readonly guard?: () => Guard | undefined }>({});

const FormGuard = lazyComponent(() => import("./form-guard.tsx").then((file) => file.FormGuard), {
  early: true,
});

/** The guard of each form, once it has loaded. */
const guards = new WeakMap<Element, Guard>();

/** Stacks its fields. It usually ends with a {@link FormFoot}. */
export function Form(
  props: Omit<StackProps, "onSubmit"> & RefAttributes<HTMLDivElement> & FormState & Submission,
) {
  const { action, isReady = true, problem, record, onSubmit: _, ref, children, ...layout } = props;
  const [form, setForm] = useState<HTMLElement | null>(null);
  const [hasMistakes, setHasMistakes] = useState(false);
  const guard = (): Guard | undefined => guards.get(form as Element);
  return (
    <FormContext value={{ action, isReady: isReady || hasMistakes, problem, guard }}>
      <Stack
        component="form"
        {...layout}
        ref={useMergedRef<HTMLDivElement>(setForm, ref)}
        onChange={({ target }) => guard()?.noteEdit(target)}
        onClickCapture={() => guard()?.noteUse()}
        onKeyDownCapture={() => guard()?.noteUse()}
        onBlur={() => guard()?.recheck()}
        onSubmit={(event) => {
          event.preventDefault();
          if (event.target !== form || action?.isPending) return;
          if (!(guard()?.check() ?? !form.querySelector("[data-mistake]")) || !isReady) return;
          guard()?.end();
          if (props.onSubmit) props.onSubmit();
          else props.action.mutate();
        }}
      >
        {children}
        {form && <FormGuard {...{ form, record, action, guards }} onMistakes={setHasMistakes} />}
      </Stack>
    </FormContext>
  );
}

/** The form's button alone, for example in one row with a field. */
export function SubmitButton(props: ButtonProps) {
  const { action, isReady } = useContext(FormContext);
  return <Button type="submit" loading={action?.isPending ?? false} disabled={!isReady} {...props} />;
}

interface FootProps extends ButtonProps {
  readonly label: ReactNode;
  /** Another error to show in the same place, such as that of a second button. */
  readonly otherError?: unknown;
  /** Adds the button that leaves the form without saving. */
  readonly cancel?: () => void;
  /** The layout of the row of buttons, which a drawer keeps in sight. With `false` there is no row. */
  readonly row?: GroupProps | false;
}

/** The action's error, then the form's button. Its children are further buttons. */
export function FormFoot({ label, otherError, cancel, row, children, ...button }: FootProps) {
  const { say } = useWords();
  const { action, problem, guard } = useContext(FormContext);
  const buttons = (
    <>
      <SubmitButton {...button}>{label}</SubmitButton>
      {children}
      {cancel && (
        <Button
          variant="subtle"
          color="gray"
          size={button.size ?? "sm"}
          onClick={() => {
            guard?.()?.end();
            cancel();
          }}
        >
          {say("page.cancel")}
        </Button>
      )}
    </>
  );
  return (
    <>
      {problem ?? <ProblemNotice error={action?.error ?? otherError} />}
      {row === false ? buttons : <Group {...row}>{buttons}</Group>}
    </>
  );
}

/** Returns the click handler of a form's second button, which shows the mistakes as the first does. */
export const ifNoMistakes =
  (act: () => void) =>
  ({ currentTarget: { form } }: MouseEvent<HTMLButtonElement>): void => {
    if (form && guards.get(form)?.check()) act();
  };

/** What every field takes. `form.bind(name)` provides it. */
export interface Bound<Value> {
  readonly value: Value;
  readonly change: (value: Value) => void;
}

interface TextFieldProps extends Omit<TextInputProps, "value">, Bound<string> {
  readonly "data-path"?: string;
  /** For logins, codes and addresses, which the browser must not complete, capitalise or correct. */
  readonly isVerbatim?: boolean;
}

export const verbatim = { autoComplete: "off", autoCapitalize: "none", spellCheck: false } as const;

/** Without these, a browser takes years of six digits, which no page can read. */
const latestByType: Readonly<Record<string, string>> = {
  date: "9999-12-31",
  "datetime-local": "9999-12-31T23:59",
};

/**
 * A line of text, a date or a time. If it is bound to a name that the form's route has too, it takes that field's
 * limit. A browser reports a half-typed date as empty, and without any event, so the field checks when it is left.
 */
export function TextField({ change, isVerbatim, ...props }: TextFieldProps) {
  const { route = "" } = useContext(FormContext).action ?? {};
  const { say } = useWords();
  const [isHalfTyped, setHalfTyped] = useState(false);
  return (
    <TextInput
      autoComplete="off"
      max={latestByType[props.type ?? ""]}
      maxLength={routeTable[route]?.fields[props["data-path"] ?? ""]?.maxLength}
      {...(isVerbatim && verbatim)}
      {...props}
      {...(isHalfTyped && props.value === "" && { error: say("page.date.incomplete") })}
      onChange={(event) => change(event.currentTarget.value)}
      onBlur={(event) => {
        setHalfTyped(event.currentTarget.validity.badInput);
        props.onBlur?.(event);
      }}
    />
  );
}

/** A search field without a visible label. Its placeholder names it for screen readers too. */
export function SearchField(props: TextFieldProps) {
  const { say } = useWords();
  const { placeholder = say("table.filter") } = props;
  return <TextField type="search" aria-label={placeholder} {...props} placeholder={placeholder} />;
}

export function PasswordField({ change, ...props }: Omit<PasswordInputProps, "value"> & Bound<string>) {
  const { say } = useWords();
  return (
    <PasswordInput
      autoComplete="new-password"
      {...props}
      visibilityToggleButtonProps={{ "aria-label": say("page.reveal"), ...props.visibilityToggleButtonProps }}
      onChange={(event) => change(event.currentTarget.value)}
    />
  );
}
