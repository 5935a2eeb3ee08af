// Webhooks: receivers of signed events about jobs and money.
import { z } from "zod";
import { webhookTopics } from "../../domain/webhook.ts";
import { routes } from "./route.ts";
import { done, time } from "./shapes.ts";

const operator = { who: "operator" as const };
const params = z.object({ hook: z.uuid() });
const status = z.int().exactOptional().describe("HTTP status of the receiver; absent: no answer");
const topics = z.array(z.enum(webhookTopics)).min(1).max(webhookTopics.length);

const webhook = z
  .object({
    id: z.string(),
    url: z.string(),
    topics,
    createdAt: time,
    failure: z
      .object({ since: time, tries: z.int(), next: time, status, problem: z.string().exactOptional() })
      .exactOptional()
      .describe("The receiver takes nothing now; all later events wait"),
    /** Newest first. */
    last: z.array(z.object({ id: z.string(), type: z.string(), at: time, status, tries: z.int() })),
  })
  .meta({ id: "Webhook" });
export type WebhookView = z.output<typeof webhook>;

export const webhookRoutes = routes({
  "GET /api/v1/webhooks": {
    ...operator,
    summary: "Webhooks, with their last deliveries",
    answer: z.object({ webhooks: z.array(webhook) }),
  },
  "POST /api/v1/webhooks": {
    ...operator,
    summary:
      "Send each event from now on to this address, in order and signed. The secret is in this answer only",
    body: z.strictObject({ url: z.url({ protocol: /^https?$/ }).max(500), topics }),
    answer: webhook.extend({ secret: z.string() }),
  },
  "DELETE /api/v1/webhooks/{hook}": {
    ...operator,
    summary: "Send no more events there",
    params,
    answer: done,
  },
  "POST /api/v1/webhooks/{hook}/send": {
    ...operator,
    summary: "Send one of the last events again, or without one a test",
    params,
    body: z.strictObject({ delivery: z.string().max(100).exactOptional() }),
    answer: z.object({ taken: z.boolean(), status, problem: z.string().exactOptional() }),
  },
});
