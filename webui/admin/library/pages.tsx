// What the library system adds to the console's pages.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { SlotFillers } from "../parts/frame/slots.tsx";

export const librarySlots: SlotFillers = {
  "library-test": lazySection(() => import("./library-trial.tsx").then((file) => file.LibraryTrial), 200),
  "library-setup": lazySection(() => import("./library-setup.tsx").then((file) => file.LibrarySetup), 320),
};
