// The API handlers of the integrations feature.

import { defined } from "#domain/defined.ts";
import { isRefusal } from "#domain/refusal.ts";
import type { Webhook } from "#domain/reports/webhook.ts";
import { completeView } from "#http/complete-view.ts";
import type { Handlers } from "#http/handler.ts";
import { stripUrlCredentials } from "#runtime/logs/log.ts";
import type { Language } from "#words/index.ts";
import { explainConnectionInline } from "#words/problems/connection-failure.ts";
import { buildApiKeyView, createApiKey, listApiKeys } from "./api-keys.ts";
import { buildApprovalView, measureRuleChange, toRuleView } from "./approvals.ts";
import type { WebhookView } from "./routes/webhooks.ts";
import type { routes } from "./routes.ts";
import type { IntegrationsContext } from "./service.ts";
import { createWebhook, sendWebhookNow } from "./webhooks/setup.ts";
import type { WebhookAnswer } from "./webhooks/signed-request.ts";

export const handlers: Handlers<typeof routes, IntegrationsContext> = {
  // Create, list, take over and revoke API keys.

  "GET /api/v1/api-keys": (core) => ({ keys: listApiKeys(core).map((key) => buildApiKeyView(core, key)) }),

  "POST /api/v1/api-keys": async (core, { body, by }) => {
    const created = await createApiKey(core, body, by);
    return isRefusal(created) ? created : { ...buildApiKeyView(core, created.key), token: created.token };
  },

  "POST /api/v1/api-keys/{key}/takeover": async (core, { params, by }) => {
    const key = await core.accounting.execute({ name: "take-over-api-key", by, key: params.key });
    return isRefusal(key) ? key : buildApiKeyView(core, key);
  },

  "DELETE /api/v1/api-keys/{key}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "end-api-key", by, key: params.key }),

  // Large operations that need a second administrator's approval.

  "GET /api/v1/approvals": ({ accounting, clock }, { by }) => ({
    rule: toRuleView(accounting.query({ name: "approval-rule" })),
    acts: accounting
      .query({ name: "large-acts" })
      .map((act) => buildApprovalView(accounting, act, by, clock.now())),
  }),

  "PUT /api/v1/approvals": {
    measure: (core, { body, by }) => measureRuleChange(core, body, by),
    handle: async ({ accounting }, { body, by }) => {
      const rule = await accounting.execute({ name: "set-approval-rule", by, rule: body });
      return isRefusal(rule) ? rule : toRuleView(rule);
    },
  },

  "POST /api/v1/approvals/{act}": async ({ accounting, clock }, { params, body, by }) => {
    const judged = await accounting.execute({
      name: "judge-act",
      by,
      act: params.act,
      approved: body.approved,
    });
    return isRefusal(judged) ? judged : buildApprovalView(accounting, judged, by, clock.now());
  },

  // Create, list, test and remove webhooks.

  "GET /api/v1/webhooks": ({ accounting }, { language }) => ({
    webhooks: accounting.query({ name: "webhooks" }).map((hook) => toWebhookView(hook, language)),
  }),

  "POST /api/v1/webhooks": async (context, { body, by, language }) => {
    const created = await createWebhook(context, body, by);
    return isRefusal(created)
      ? created
      : { ...toWebhookView(created.hook, language), secret: created.secret };
  },

  "DELETE /api/v1/webhooks/{hook}": ({ accounting }, { params, by }) =>
    accounting.execute({ name: "remove-webhook", by, hook: params.hook }),

  "POST /api/v1/webhooks/{hook}/send": async (context, { params, body, language }) => {
    const sent = await sendWebhookNow(context, params.hook, body.delivery);
    return isRefusal(sent) ? sent : explainAnswer(sent, language);
  },
};

const toWebhookView = (
  { id, url, topics, createdAt, failure, last = [] }: Webhook,
  language: Language,
): WebhookView =>
  completeView({
    id,
    topics,
    createdAt,
    url: stripUrlCredentials(url),
    failure: failure && explainAnswer(failure, language),
    last,
  });

const explainAnswer = <T extends WebhookAnswer>({ told, ...answer }: T, language: Language) => ({
  ...answer,
  ...defined({ why: explainConnectionInline(language, told) }),
});
