// The route for how long the devices' toner lasts.

import { z } from "zod";
import { meteredDevice } from "#features/reports/routes.ts";
import { defineRoutes } from "#http/route.ts";

const toner = z
  .object({
    printer: z.string(),
    name: z.string(),
    colors: z.array(z.string()).readonly(),
    level: z.int().describe("The level in percent on `day`, and the days that it lasts from then."),
    day: z.iso.date(),
    days: z.int().exactOptional(),
    since: z.iso.date().describe("The day on which the cartridge was first seen, and the pages since."),
    pages: z.int(),
    toOrder: z.boolean(),
    mailedOn: z.iso.date().exactOptional(),
  })
  .meta({ id: "TonerForecast" });
export type TonerView = z.output<typeof toner>;

export const routes = defineRoutes("books", {
  "GET /api/v1/toner": {
    summary: { en: "How many days each toner lasts", fr: "Le nombre de jours restant à chaque toner" },
    who: "operator",
    permission: "reports.devices",
    query: z.strictObject({ printer: meteredDevice }),
    answer: z.object({ supplies: z.array(toner) }),
  },
});
