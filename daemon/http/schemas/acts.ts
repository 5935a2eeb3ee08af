// Shapes that the routes for bulk acts share.
import { z } from "zod";
import { moneyOut } from "./shapes.ts";

/** A page of a list; each is a commit of its own. */
export const maxActTargets = 500;

/** Result of the act. */
export const actResult = z
  .object({
    /** Ids of those it was done to. */
    done: z.array(z.string()),
    failed: z.array(z.object({ id: z.string(), name: z.string(), sentence: z.string() })),
    /** Set aside for what was released. */
    reserved: moneyOut.exactOptional(),
    /** Ids of deleted jobs that can still be kept. */
    pending: z.array(z.string()).exactOptional(),
  })
  .meta({ id: "Done" });
export type DoneView = z.output<typeof actResult>;
