// Shows a form's mistakes at their fields, and keeps its draft. It loads after the first screen, which it would delay.
import { useLayoutEffect, useReducer, useState } from "react";
import { useWords } from "../languages/words.tsx";
import { type Sending, useDraft } from "./draft.ts";
import { type FieldElement, showsError } from "./field-elements.ts";
import { FieldMessage } from "./field-message.tsx";
import { listMistakes, type Mistake } from "./mistakes.ts";
import { revealRefusal } from "./reveal-refusal.ts";

export interface Guard extends ReturnType<typeof useDraft> {
  /** Shows the mistakes until they are mended, and returns true if there are none. */
  readonly check: () => boolean;
  readonly recheck: () => void;
}

interface Props {
  readonly form: HTMLElement;
  readonly record: unknown;
  readonly action: Sending | undefined;
  readonly onMistakes: (hasMistakes: boolean) => void;
  /** Where the form looks its guard up. */
  readonly guards: WeakMap<Element, Guard>;
}

export function FormGuard({ form, record, action, onMistakes, guards }: Props) {
  const draft = useDraft(form, record, action);
  // Until now the browser has checked the form, in its own words.
  useLayoutEffect(() => form.setAttribute("novalidate", ""), [form]);
  // The marks of the previous refusal have gone only now, so the next one needs a new watch.
  const isPending = action?.isPending;
  useLayoutEffect(() => {
    if (isPending) revealRefusal(form);
  }, [form, isPending]);
  const words = useWords();
  const [, recheck] = useReducer((count: number) => count + 1, 0);
  const [checked, setChecked] = useState<readonly FieldElement[]>([]);
  const [shown, setShown] = useState<readonly Mistake[]>([]);
  const list = (): Mistake[] => listMistakes(form, words);
  useLayoutEffect(() => {
    const mistakes = list();
    onMistakes(mistakes.length > 0 || Boolean(form.querySelector("[aria-invalid=true]")));
    const left = mistakes.filter(({ field }) => checked.includes(field));
    if (left.length < checked.length) setChecked(left.map(({ field }) => field));
    const next = left.filter(({ field }) => !showsError(field));
    const isSame = ({ field, sentence }: Mistake, i: number): boolean =>
      field === shown[i]?.field && sentence === shown[i].sentence;
    if (next.length !== shown.length || !next.every(isSame)) setShown(next);
  });
  const check = (): boolean => {
    const fields = list().map(({ field }) => field);
    setChecked(fields);
    revealRefusal(form);
    return fields.length === 0;
  };
  const noteEdit = (target: EventTarget): void => {
    draft.noteEdit(target);
    recheck();
  };
  useLayoutEffect(() => void guards.set(form, { ...draft, noteEdit, check, recheck }));
  return shown.map(({ field, sentence }) => (
    <FieldMessage key={field.id || sentence} field={field}>
      {sentence}
    </FieldMessage>
  ));
}
