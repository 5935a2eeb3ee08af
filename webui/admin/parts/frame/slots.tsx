// The places on the core's pages where an extra may show something of its own. An extra declares its fillers in
// its `pages.tsx`, and the console's `pages.tsx` lists them.
import { type ComponentType, createContext, type ReactNode, useContext } from "react";
import type { PrinterView } from "#features/printers/routes/printers.ts";
import type { Answer } from "#shared/api.ts";

/** Each slot, with the properties that its fillers get. */
export interface Slots {
  /** A line of the home page's inbox, for a task that the core does not know. A filler skips the tasks of others. */
  task: { readonly task: Answer<"GET /api/v1/inbox">["tasks"][number] };
  /** On a printer's page, in place of the plain levels of its supplies. */
  "printer-supplies": { readonly printer: PrinterView };
  /** On a printer's page, below its counters. */
  "printer-section": { readonly printer: string };
}

export type SlotFillers = { readonly [Name in keyof Slots]?: ComponentType<Slots[Name]> };

export const SlotFillersContext = createContext<readonly SlotFillers[]>([]);

interface Props<Name extends keyof Slots> {
  readonly name: Name;
  readonly with: Slots[Name];
  /** What is shown if no extra fills the slot. */
  readonly children?: ReactNode;
}

export function Slot<Name extends keyof Slots>({ name, with: props, children }: Props<Name>) {
  const fillers = useContext(SlotFillersContext).flatMap<ComponentType<Slots[Name]>>(
    (each) => each[name] ?? [],
  );
  // biome-ignore lint/suspicious/noArrayIndexKey: The list of fillers never changes.
  return fillers.length === 0 ? children : fillers.map((Filler, place) => <Filler key={place} {...props} />);
}
