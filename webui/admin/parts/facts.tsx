// Shows the fields of a record ("facts") as plain text. The user opens one at a time to edit it.
import { UnstyledButton, VisuallyHidden } from "@mantine/core";
import type { UseFormInput } from "@mantine/form";
import { IconPencil } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from "react";
import { useAction } from "#shared/actions.ts";
import { type Fields, useFields } from "#shared/forms/fields.ts";
import { Form, FormFoot } from "#shared/forms/form.tsx";
import { useWords } from "#shared/languages/words.tsx";
import { refetchAll } from "#shared/queries.ts";
import classes from "./facts.module.css";

interface FactsProps {
  /** Read-only facts. Those without a value are left out. */
  readonly facts?: readonly (readonly [name: string, value: ReactNode])[];
  /** Puts the values at the right edge, for sums. */
  readonly isSpread?: boolean;
  /** Further facts, as {@link EditableFact}. */
  readonly children?: ReactNode;
}

export function Facts({ facts = [], isSpread, children }: FactsProps) {
  return (
    <dl className={classes.facts} data-spread={isSpread || undefined}>
      {facts
        .filter(([, value]) => value !== undefined && value !== "")
        .map(([name, value]) => (
          <EditableFact key={name} name={name} value={value} />
        ))}
      {children}
    </dl>
  );
}

interface EditableFactProps {
  readonly name: string;
  readonly value: ReactNode;
  /** Returns the fact's form, usually a {@link FactForm}. Without it the fact is read-only. */
  readonly edit?: ((close: () => void) => ReactNode) | false | undefined;
  /** Opens the form at once, for a link that leads to this fact. */
  readonly startsOpen?: boolean;
}

export function EditableFact({ name, value, edit, startsOpen = false }: EditableFactProps) {
  const { say } = useWords();
  const [stage, setStage] = useState<"read" | "open" | "closed">(startsOpen ? "open" : "read");
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (startsOpen) setStage("open");
  }, [startsOpen]);
  useEffect(() => {
    if (stage === "closed") button.current?.focus();
  }, [stage]);
  const isOpen = stage === "open" && !!edit;
  // Detect a form whose field has the fact's name as its label, so that the name is not shown twice.
  const form = useRef<HTMLElement>(null);
  const [isNamedInForm, setNamedInForm] = useState(false);
  useLayoutEffect(() => {
    if (isOpen) setNamedInForm(form.current?.querySelector("label")?.textContent === name);
  }, [isOpen, name]);
  return (
    <div
      className={classes.fact}
      data-editable={(edit && !isOpen) || undefined}
      data-open={isOpen || undefined}
    >
      <dt>{isOpen && isNamedInForm ? <VisuallyHidden>{name}</VisuallyHidden> : name}</dt>
      {isOpen ? (
        <dd ref={form}>{edit(() => setStage("closed"))}</dd>
      ) : (
        <dd>
          <div className={classes.value} dir="auto">
            {value}
          </div>
          {edit && (
            <UnstyledButton
              ref={button}
              className={classes.edit}
              aria-label={say("page.edit.named", { name })}
              onClick={() => setStage("open")}
            >
              <IconPencil size={16} stroke={1.6} aria-hidden />
              <span>{say("page.edit")}</span>
            </UnstyledButton>
          )}
        </dd>
      )}
    </div>
  );
}

interface FactFormProps<Values extends Record<string, unknown>> {
  readonly initialValues: Values;
  readonly validate?: UseFormInput<Values>["validate"];
  readonly save: (values: Values) => Promise<unknown>;
  readonly close: () => void;
  /** Replaces the default error notice, for example to offer a choice after an edit conflict. */
  readonly showError?: (error: unknown, values: Values, saveAgain: () => void) => ReactNode;
  /** Returns the fields. Each needs a label or an `aria-label`. */
  readonly children: (form: Fields<Values>) => ReactNode;
}

/**
 * The form of one fact. Enter saves and Escape cancels. If the box refuses the change, the typed values stay.
 */
export function FactForm<Values extends Record<string, unknown>>(props: FactFormProps<Values>) {
  const { initialValues, validate = {}, save, close, showError, children } = props;
  const { say } = useWords();
  const form = useFields<Values>(initialValues, { validate });
  const client = useQueryClient();
  // The form closes only when the record is read anew. Otherwise the next edit would carry the old version, and
  // conflict with this one.
  const action = useAction(async (values: Values) => {
    await save(values);
    await refetchAll(client);
  }, close);
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    element.current?.querySelector<HTMLElement>("input:not([type=hidden]), select, textarea")?.focus();
  }, []);
  return (
    <Form
      action={action}
      problem={showError?.(action.error, form.values, () => action.mutate(form.values))}
      ref={element}
      gap={8}
      flex={1}
      miw={0}
      maw={480}
      onSubmit={form.onSubmit((values) => action.mutate(values))}
      onKeyDown={({ key, target }) => {
        // In an open list of choices, Escape closes only the list.
        if (key === "Escape" && !(target as HTMLElement).hasAttribute("data-expanded")) close();
      }}
    >
      {children(form)}
      <FormFoot label={say("page.save")} size="xs" row={{ gap: "xs" }} cancel={close} />
    </Form>
  );
}
