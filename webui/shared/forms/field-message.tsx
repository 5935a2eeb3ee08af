// Shows a message under a field that another component draws, and ties the two together for screen readers.
import { Input } from "@mantine/core";
import { type ReactNode, useId, useLayoutEffect } from "react";
import { createPortal } from "react-dom";
import { frameOf, showsError } from "./field-elements.ts";

export function FieldMessage({ field, children }: { readonly field: Element; readonly children: ReactNode }) {
  const id = useId();
  // After every render, since the field's component may have rewritten its attributes.
  useLayoutEffect(() => {
    const otherIds = (): string => (field.getAttribute("aria-describedby") ?? "").replace(id, "").trim();
    field.setAttribute("aria-invalid", "true");
    field.setAttribute("aria-describedby", `${id} ${otherIds()}`.trim());
    return () => {
      if (!showsError(field)) field.removeAttribute("aria-invalid");
      field.setAttribute("aria-describedby", otherIds());
    };
  });
  return createPortal(
    <Input.Error id={id} role="alert" size="md" mt={5} data-added>
      {children}
    </Input.Error>,
    frameOf(field),
  );
}
