// The places on the core's pages where an extra may show something of its own. An extra declares its fillers in
// its `pages.tsx`, and the console's `pages.tsx` lists them.

import { type ComponentType, createContext, type ReactNode, useContext } from "react";
import type { SourceView } from "#features/directories/routes/sources.ts";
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
  /** An item of a printer's menu. `showAside` opens a drawer that stays when the menu closes. */
  "printer-menu": {
    readonly printer: string;
    readonly showAside: (title: string, content: ReactNode) => void;
  };
  /** Below the form of a copier or a scanner. `device` is its path in the API. */
  "device-foot": { readonly device: `${"copiers" | "scanning/scanners"}/${string}` };
  /** Below the list of queues. */
  "queues-section": object;
  /** Below the retention periods. */
  "privacy-section": object;
  /** The fields of a source that pushes its people. `children` are further advanced fields. */
  "pushed-source": {
    readonly source: SourceView;
    readonly scim: NonNullable<SourceView["scim"]>;
    readonly change: (scim: NonNullable<SourceView["scim"]>) => void;
    readonly children: ReactNode;
  };
  /** The test that the library system's card opens. */
  "library-test": object;
  /** The setup wizard's form that connects a library system. `next` goes to the next step. */
  "library-setup": { readonly next: () => void };
}

export type SlotFillers = { readonly [Name in keyof Slots]?: ComponentType<Slots[Name]> };

export const SlotFillersContext = createContext<readonly SlotFillers[]>([]);

export const useIsFilled = (name: keyof Slots): boolean =>
  useContext(SlotFillersContext).some((each) => name in each);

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
