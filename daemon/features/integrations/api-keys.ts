// Lists and creates API keys.
import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import { type ApiKey, keyPrefix, keyStateOf, makerOf } from "#domain/access/api-key.ts";
import { defined } from "#domain/defined.ts";
import { isRefusal, type Refusal } from "#domain/refusal.ts";
import type { Call } from "#http/handler.ts";
import { userNameOf } from "#http/person-names.ts";
import type { ApiKeyView, apiKeyRoutes } from "./routes/api-keys.ts";

export const listApiKeys = ({ accounting }: Core): ApiKey[] =>
  accounting.query({ name: "api-keys" }).toSorted((a, b) => a.name.localeCompare(b.name));

type KeyRequest = Call<(typeof apiKeyRoutes)["POST /api/v1/api-keys"]>["body"];

/** Creates a key and returns its token. Only the token's hash is stored. */
export async function createApiKey(
  { accounting, secrets }: Core,
  request: KeyRequest,
  by: Actor,
): Promise<{ readonly key: ApiKey; readonly token: string } | Refusal> {
  const token = `${keyPrefix}${secrets.newToken()}`;
  const key = { ...request, scopes: [...new Set(request.scopes)], hash: secrets.tokenHash(token) };
  const created = await accounting.execute({ name: "add-api-key", by, key });
  return isRefusal(created) ? created : { key: created, token };
}

export function buildApiKeyView({ accounting, clock }: Core, key: ApiKey): ApiKeyView {
  const { name, scopes, createdAt, by, endsAt, seenAt, makerEndsAt } = key;
  const id = makerOf(key);
  const maker = (id && accounting.query({ name: "user", id })?.login) || undefined;
  const makerName = userNameOf({ accounting }, { user: id, login: maker }).userName;
  const state = keyStateOf(key, clock.now());
  return {
    name,
    scopes: [...scopes],
    createdAt,
    by,
    state,
    ...defined({ endsAt, seenAt, maker, makerName, makerEndsAt }),
  };
}
