// Granted money: credit with an end, given to one person once, or to the people of a group each period.
import { z } from "zod";
import { spans } from "../../domain/calendar.ts";
import { routes } from "./route.ts";
import { amount, done, groupName, moneyOut, text, typedLogin } from "./shapes.ts";

const operator = { who: "operator" as const };

/** Parts of a person's credit. */
export const creditParts = {
  /** Paid in by the person, and paid out when they leave. */
  own: moneyOut,
  /** Owed by the person, whatever was granted. Absent: nothing. */
  debt: moneyOut.exactOptional(),
  /** Rest of each grant, with the last day on which it can be spent. */
  grants: z.array(z.object({ amount: moneyOut, until: z.iso.date() })),
  /** Next regular grant. */
  nextGrant: z.object({ amount: moneyOut, day: z.iso.date() }).exactOptional(),
};

const plan = z
  .object({
    group: z.string(),
    amount: moneyOut,
    span: z.enum(spans),
    /** Unspent money stays until the school year ends. */
    adds: z.boolean(),
    /** Day of the next grant. */
    next: z.iso.date(),
  })
  .meta({ id: "GrantPlan" });
export type GrantPlanView = z.output<typeof plan>;

const plans = z.object({ plans: z.array(plan) });
const group = z.object({ group: groupName });

export const grantRoutes = routes({
  "POST /api/v1/users/{login}/grants": {
    ...operator,
    summary: "Give credit that ends: it is spent first, and never paid out",
    params: z.object({ login: typedLogin }),
    once: true,
    body: z.strictObject({
      amount,
      until: z.iso.date().describe("last day on which it can be spent"),
      reason: text,
    }),
    answer: z.object({ balance: moneyOut }),
  },
  "GET /api/v1/grants": { ...operator, summary: "Credit that groups are given regularly", answer: plans },
  "PUT /api/v1/grants/{group}": {
    ...operator,
    summary: "Give each person of a group credit regularly",
    params: group,
    body: z.strictObject({ amount, span: z.enum(spans).default("month"), adds: z.boolean().default(false) }),
    answer: plans,
  },
  "DELETE /api/v1/grants/{group}": {
    ...operator,
    summary: "Stop giving a group credit",
    params: group,
    answer: done,
  },
});
