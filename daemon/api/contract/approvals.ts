// Large acts that wait for a second administrator, and the limits above which they do.
import { z } from "zod";
import { largeActs } from "../../domain/approval.ts";
import { routes } from "./route.ts";
import { amount, moneyOut, time } from "./shapes.ts";

const operator = { who: "operator" as const };

const rule = z.object({ amount: moneyOut, people: z.int() });

const largeAct = z
  .object({
    id: z.string(),
    kind: z.enum(largeActs),
    by: z.string(),
    at: time,
    /** End of the time in which it can be approved. */
    until: time,
    people: z.int(),
    amount: moneyOut.exactOptional(),
    /** Name of the person it concerns, where it is a single one. */
    name: z.string().exactOptional(),
    /** Limits that it sets. */
    rule: rule.exactOptional(),
    state: z.enum(["waiting", "approved", "refused", "done", "failed", "expired"]),
    judge: z.string().exactOptional().describe("Who approved or refused it"),
  })
  .meta({ id: "LargeAct" });
export type LargeActView = z.output<typeof largeAct>;

export const approvalRoutes = routes({
  "GET /api/v1/approvals": {
    ...operator,
    summary:
      "Acts that need a second administrator, newest first, and the limits above which they do; 0: none",
    answer: z.object({ rule, acts: z.array(largeAct) }),
  },
  "PUT /api/v1/approvals": {
    ...operator,
    summary:
      "Set the limits: money given in one act, and people in one act. Higher ones wait for approval themselves",
    body: z.strictObject({ amount, people: z.int().min(0).max(1_000_000) }),
    answer: rule,
  },
  "POST /api/v1/approvals/{act}": {
    ...operator,
    summary:
      "Approve the act of another administrator, which is then carried out; or refuse it, as its author may, too",
    params: z.object({ act: z.string().max(64) }),
    body: z.strictObject({ approved: z.boolean() }),
    answer: largeAct,
  },
});
