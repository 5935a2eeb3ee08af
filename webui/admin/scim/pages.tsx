// What SCIM adds to the console's pages.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { SlotFillers } from "../parts/frame/slots.tsx";

export const scimSlots: SlotFillers = {
  "pushed-source": lazySection(() => import("./scim-fields.tsx").then((file) => file.ScimFields), 420),
};
