// Handlers that create, list and revoke API keys.
import { type ApiKey, keyPrefix } from "../../../domain/api-key.ts";
import { defined } from "../../../domain/defined.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { ApiKeyView, apiKeyRoutes } from "../routes/api-keys.ts";

export const apiKeyHandlers: Handlers<typeof apiKeyRoutes> = {
  "GET /api/v1/api-keys": ({ accounting }) => ({
    keys: accounting
      .query({ name: "api-keys" })
      .toSorted((a, b) => a.name.localeCompare(b.name))
      .map(toApiKeyView),
  }),

  "POST /api/v1/api-keys": async ({ accounting, secrets }, { body, by }) => {
    const token = `${keyPrefix}${secrets.newToken()}`;
    const key = { ...body, scopes: [...new Set(body.scopes)], hash: secrets.tokenHash(token) };
    const created = await accounting.execute({ name: "add-api-key", by, key });
    return isRefusal(created) ? created : { ...toApiKeyView(created), token };
  },

  "DELETE /api/v1/api-keys/{key}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "end-api-key", by, key: params.key }),
};

const toApiKeyView = ({ name, scopes, createdAt, by, endsAt, seenAt }: ApiKey): ApiKeyView => ({
  name,
  scopes: [...scopes],
  createdAt,
  by,
  ...defined({ endsAt, seenAt }),
});
