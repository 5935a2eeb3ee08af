// API keys: each opens the API to one program, within its scopes.
import { z } from "zod";
import { keyScopes } from "../../domain/api-key.ts";
import { namePattern } from "../../domain/ids.ts";
import { routes } from "./route.ts";
import { done, time } from "./shapes.ts";

const operator = { who: "operator" as const };
const name = z.string().regex(namePattern);
const scopes = z.array(z.enum(keyScopes)).min(1).max(keyScopes.length);

const apiKey = z
  .object({
    name: z.string(),
    scopes,
    createdAt: time,
    by: z.string(),
    endsAt: time.exactOptional(),
    /** To the hour. */
    seenAt: time.exactOptional(),
  })
  .meta({ id: "ApiKey" });
export type ApiKeyView = z.output<typeof apiKey>;

export const apiKeyRoutes = routes({
  "GET /api/v1/api-keys": {
    ...operator,
    summary: "API keys, with their last use",
    answer: z.object({ keys: z.array(apiKey) }),
  },
  "POST /api/v1/api-keys": {
    ...operator,
    summary: "Make an API key. Its token is in this answer only",
    body: z.strictObject({ name, scopes, endsAt: time.min(0).exactOptional() }),
    answer: apiKey.extend({ token: z.string() }),
  },
  "DELETE /api/v1/api-keys/{key}": {
    ...operator,
    summary: "Take an API key back, at once",
    params: z.object({ key: name }),
    answer: done,
  },
});
