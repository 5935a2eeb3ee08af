// Moves the box's refusal of one field from its notice to that field.
import { type ReactNode, type Ref, useLayoutEffect, useRef, useState } from "react";
import type { Problem } from "../api.ts";
import { listFields, showsError } from "./field-elements.ts";
import { FieldMessage } from "./field-message.tsx";
import { findRefusedField } from "./refused-field.ts";

/** Looks in the form around a notice, or else beside the notice. */
function findFieldNear(notice: Element, problem: Problem): Element | undefined {
  const fields = listFields(notice.closest("form") ?? notice.parentElement ?? notice).map((element) => {
    const { path, part, amount } = element.dataset;
    return {
      element,
      path: path ?? part ?? (amount === undefined ? "" : "amount"),
      value: amount ?? element.value ?? "",
    };
  });
  return findRefusedField(fields, problem)?.element;
}

interface Props {
  readonly problem: Problem;
  readonly link: ReactNode;
  /** Draws the notice, which stays if the refusal is about no single field. */
  readonly notice: (ref: Ref<HTMLDivElement>) => ReactNode;
}

/** A refusal that is about one field stands under that field, until the field is changed. */
export function FieldRefusal({ problem, link, notice }: Props) {
  const alert = useRef<HTMLDivElement>(null);
  const [placed, setPlaced] = useState<{ readonly problem: Problem; readonly field?: Element }>();
  useLayoutEffect(() => {
    const field = alert.current && findFieldNear(alert.current, problem);
    if (!field || showsError(field)) return;
    setPlaced({ problem, field });
    if (!field.closest("form")) field.scrollIntoView({ block: "center" });
    const withdraw = ({ target }: Event): void => void (target === field && setPlaced({ problem }));
    // On the document, so that React has read the new value before the page is drawn again.
    const change = field.localName === "select" ? "change" : "input";
    document.addEventListener(change, withdraw);
    return () => document.removeEventListener(change, withdraw);
  }, [problem]);
  if (placed?.problem !== problem) return notice(alert);
  return (
    placed.field && (
      <FieldMessage field={placed.field}>
        {problem.advice ?? problem.message}
        {link}
      </FieldMessage>
    )
  );
}
