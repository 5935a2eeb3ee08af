// API routes for API keys. Each key gives one program access within its scopes.
import { z } from "zod";
import { keyScopes } from "#domain/access/api-key.ts";
import { namePattern } from "#domain/ids.ts";
import { defineRoutes, usualSafeguards } from "#http/route.ts";
import { done, time } from "#http/schemas/shapes.ts";

const name = z.string().regex(namePattern);
const scopes = z.array(z.enum(keyScopes)).min(1).max(keyScopes.length);

const apiKey = z
  .object({
    name: z.string(),
    scopes,
    createdAt: time,
    by: z.string(),
    endsAt: time.exactOptional(),
    maker: z
      .string()
      .exactOptional()
      .describe(
        "Login of the administrator with whose rights the key ends. Absent for a key of the token or socket.",
      ),
    makerName: z.string().exactOptional(),
    makerEndsAt: time.exactOptional().describe("When the maker's rights end or ended."),
    state: z.enum(["works", "expired", "ended"]).describe("`ended`: it ended with its maker's rights."),
    seenAt: time.exactOptional().describe("When the key was last used, to the hour."),
  })
  .meta({ id: "ApiKey" });
export type ApiKeyView = z.output<typeof apiKey>;

export const apiKeyRoutes = defineRoutes("settings", {
  "GET /api/v1/api-keys": {
    summary: { en: "API keys, with their last use", fr: "Les clés d'API, avec leur dernière utilisation" },
    permission: "settings.change",
    answer: z.object({ keys: z.array(apiKey) }),
  },
  "POST /api/v1/api-keys": {
    summary: {
      en: "Create an API key. Its token is returned only here",
      fr: "Créer une clé d'API. Son jeton n'est renvoyé qu'ici",
    },
    permission: "settings.change",
    reauthentication: "always",
    approval: "then-repeat",
    repeat: "runs-again",
    body: z.strictObject({ name, scopes, endsAt: time.min(0).exactOptional() }),
    answer: apiKey.extend({ token: z.string() }),
  },
  "POST /api/v1/api-keys/{key}/takeover": {
    summary: {
      en: "Take ownership of an API key, so that it depends on my rights instead of its creator's",
      fr: "Reprendre une clé d'API, pour qu'elle dépende de mes droits et non de ceux de son auteur",
    },
    permission: "settings.change",
    reauthentication: "always",
    approval: "never",
    repeat: "runs-again",
    params: z.object({ key: name }),
    answer: apiKey,
  },
  "DELETE /api/v1/api-keys/{key}": {
    summary: { en: "Revoke an API key immediately", fr: "Révoquer immédiatement une clé d'API" },
    permission: "settings.change",
    ...usualSafeguards,
    params: z.object({ key: name }),
    answer: done,
  },
});
