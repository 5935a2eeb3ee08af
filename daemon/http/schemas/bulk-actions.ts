// Schemas shared by the routes for bulk actions.
import { z } from "zod";
import { moneyOut } from "./shapes.ts";

/**
 * The most items that one bulk action may name, about one page of a listing. Each item is handled by a
 * separate command.
 */
export const maxActTargets = 500;

/** Result of a bulk action. */
export const actResult = z
  .object({
    /** Ids of the items for which the action succeeded. */
    done: z.array(z.string()),
    failed: z.array(z.object({ id: z.string(), name: z.string(), sentence: z.string() })),
    /** Total amount reserved for the released jobs. */
    reserved: moneyOut.exactOptional(),
    /** Ids of the jobs whose deletion can still be undone. */
    pending: z.array(z.string()).exactOptional(),
  })
  .meta({ id: "Done" });
export type BulkResultView = z.output<typeof actResult>;
