// What the papers add to the console's pages.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { SlotFillers } from "../parts/frame/slots.tsx";

export const paperSlots: SlotFillers = {
  "privacy-section": lazySection(() => import("./papers.tsx").then((file) => file.ComplianceDocuments), 160),
};
