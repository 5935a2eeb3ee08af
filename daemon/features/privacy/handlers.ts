// The API handlers of the privacy feature.
import type { User } from "#domain/people/user.ts";
import { isRefusal } from "#domain/refusal.ts";
import { withCurrentOrFormerUser } from "#http/find-user.ts";
import type { FileAnswer, Handlers } from "#http/handler.ts";
import { checkErasure } from "./erasure-check.ts";
import type { PrivacyView, routes } from "./routes.ts";
import type { PrivacyContext } from "./service.ts";

export const handlers: Handlers<typeof routes, PrivacyContext> = {
  "GET /api/v1/privacy": (context) => buildPrivacyView(context),

  "PATCH /api/v1/privacy": async (context, { body, by }) => {
    const outcome = await context.accounting.execute({ name: "set-retention", by, retention: body });
    if (isRefusal(outcome)) return outcome;
    context.privacy.applySoon();
    return buildPrivacyView(context);
  },

  "GET /api/v1/users/{login}/data": (context, { params, language, by }) =>
    withCurrentOrFormerUser(context, params.login, async (user) => {
      const page = await context.privacy.exportFor(by, user, language);
      return isRefusal(page) ? page : toDataFile(user, page);
    }),

  "DELETE /api/v1/users/{login}/data": (context, { params, by }) =>
    withCurrentOrFormerUser(
      context,
      params.login,
      (user) => checkErasure(user, params.login, by) ?? context.privacy.erase(user, by, context.accounting),
    ),

  "GET /api/v1/me/data": async ({ privacy }, { me, language }) =>
    toDataFile(me, await privacy.fileOf(me, language)),

  "GET /api/v1/me/privacy": ({ accounting }) => ({ titles: accounting.query({ name: "retention" }).titles }),
};

async function buildPrivacyView({ accounting, privacy }: PrivacyContext): Promise<PrivacyView> {
  return { ...accounting.query({ name: "retention" }), clear: await privacy.clearRows() };
}

/** The file is named after the login, with its letters in any script but without its signs. */
function toDataFile(user: User, page: Buffer): FileAnswer {
  const name = `${(user.login || user.id).replaceAll(/[^\p{L}\p{M}\p{N}_.-]/gu, "_")}.html`;
  return { name, type: "text/html; charset=utf-8", body: page };
}
