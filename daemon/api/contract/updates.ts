// Updates of an appliance's whole system.
import { z } from "zod";
import { routes } from "./route.ts";
import { time } from "./shapes.ts";

const operator = { who: "operator" as const };

const release = z.object({ version: z.string(), built: time });

const updateView = z
  .object({
    /** Release that runs; absent: this machine's own system updates the box. */
    running: release.exactOptional(),
    /** Progress or result of the last update. */
    last: z
      .object({
        state: z.enum(["writing", "trying", "installed", "went-back", "refused", "failed"]),
        at: time,
        release: release.exactOptional(),
        sentence: z.string(),
      })
      .exactOptional(),
  })
  .meta({ id: "Update" });
export type UpdateView = z.output<typeof updateView>;

export const updateRoutes = routes({
  "GET /api/v1/update": {
    ...operator,
    summary: "The release of an appliance, and what came of its last update",
    answer: updateView,
  },
  "POST /api/v1/update": {
    ...operator,
    summary:
      "Update an appliance: the body is the signed file. The box restarts within minutes, and goes back by itself where the new release does not work",
    answer: release,
    document: ["application/octet-stream"],
  },
});
