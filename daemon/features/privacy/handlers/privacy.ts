// Personal data: retention, export, erasure.
import { checkErasure } from "../erasure-check.ts";
import { isRefusal } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/user.ts";
import type { Language } from "../../../words/index.ts";
import type { privacyRoutes, PrivacyView } from "../routes/privacy.ts";
import type { FileAnswer, Handlers } from "../../../http/handler.ts";
import type { PrivacyContext } from "../service.ts";
import { withFormer } from "../../../http/find-user.ts";

export const privacyHandlers: Handlers<typeof privacyRoutes, PrivacyContext> = {
  "GET /api/v1/privacy": (deps) => view(deps),

  "PATCH /api/v1/privacy": async (deps, { body, by }) => {
    const changed = await deps.accounting.execute({ name: "set-retention", by, retention: body });
    if (isRefusal(changed)) return changed;
    deps.privacy.applySoon();
    return view(deps);
  },

  "GET /api/v1/users/{login}/data": (deps, { params, language }) =>
    withFormer(deps, params.login, (user) => fileOf(deps, user, language)),

  "DELETE /api/v1/users/{login}/data": (deps, { params, by }) =>
    withFormer(
      deps,
      params.login,
      (user) => checkErasure(user, params.login, by) ?? deps.privacy.erase(user, by, deps.accounting),
    ),

  "GET /api/v1/me/data": (deps, { me, language }) => fileOf(deps, me, language),

  "GET /api/v1/me/privacy": ({ accounting }) => ({ titles: accounting.query({ name: "retention" }).titles }),
};

async function view({ accounting, privacy }: PrivacyContext): Promise<PrivacyView> {
  return { ...accounting.query({ name: "retention" }), clear: await privacy.clearRows() };
}

/** Its name holds no letters that a header cannot. */
async function fileOf({ privacy }: PrivacyContext, user: User, language: Language): Promise<FileAnswer> {
  const name = `${(user.login || user.id).replaceAll(/[^\w.-]/g, "_")}.html`;
  return { name, type: "text/html; charset=utf-8", body: Buffer.from(await privacy.fileOf(user, language)) };
}
