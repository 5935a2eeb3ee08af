// Scrolls to its content when that appears. A long form's refusal would otherwise lie below the visible fields.
import type { ReactNode } from "react";

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

export const ScrolledIntoView = ({ children }: { readonly children: ReactNode }) => (
  <div ref={reveal}>{children}</div>
);
