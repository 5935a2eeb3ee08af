// All API routes of the printers feature.
import { discoveryRoutes } from "./routes/discovery.ts";
import { driverRoutes } from "./routes/drivers.ts";
import { myAddressRoutes } from "./routes/my-addresses.ts";
import { priceRoutes } from "./routes/prices.ts";
import { printerRoutes } from "./routes/printers.ts";
import { queueRoutes } from "./routes/queues.ts";

export { listedPrice, priceFields, priceRoutes } from "./routes/prices.ts";
export { type OptionChoiceView, optionChoice, optionValues } from "./routes/print-options.ts";
export { currentAlert } from "./routes/printers.ts";
export type { QueueView } from "./routes/queues.ts";

export const routes = {
  ...discoveryRoutes,
  ...driverRoutes,
  ...myAddressRoutes,
  ...priceRoutes,
  ...printerRoutes,
  ...queueRoutes,
};
