// What toner forecasts add to the console's pages.
import { lazySection } from "#shared/layout/lazy-section.tsx";
import type { SlotFillers } from "../parts/frame/slots.tsx";

export const meterSlots: SlotFillers = {
  "printer-supplies": lazySection(
    () => import("./forecast-supplies.tsx").then((file) => file.ForecastSupplies),
    120,
  ),
};
