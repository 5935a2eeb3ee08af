// What print servers add to the console's pages.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { SlotFillers } from "../parts/frame/slots.tsx";

export const printServerSlots: SlotFillers = {
  "queues-section": lazySection(() => import("./print-servers.tsx").then((file) => file.PrintServers), 140),
};
