// Schemas shared by the routes for bulk actions.
import { z } from "zod";
import { moneyOut } from "./shapes.ts";

/**
 * The most items that one bulk action may name, about one page of a listing. Each item is handled by a
 * separate command.
 */
export const maxActTargets = 500;

/** An action on people may take a whole site. */
export const maxActUsers = 100_000;
export const actUsers = z
  .array(z.string().min(1).max(64))
  .min(1)
  .max(maxActUsers)
  .describe("Ids of people. `GET /api/v1/users?all=true` lists those of everybody whom a filter matches.");
/** The size of a request that names that many people. */
export const maxActBodyBytes = 40 * maxActUsers;

export const actResult = z
  .object({
    done: z.array(z.string()).describe("Ids of the items for which the action succeeded."),
    failed: z.array(z.object({ id: z.string(), name: z.string(), sentence: z.string() })),
    reserved: moneyOut.exactOptional().describe("Total amount reserved for the released jobs."),
    pending: z
      .array(z.string())
      .exactOptional()
      .describe("Ids of the jobs whose deletion can still be undone."),
  })
  .describe("Result of a bulk action.")
  .meta({ id: "Done" });
export type BulkResultView = z.output<typeof actResult>;
