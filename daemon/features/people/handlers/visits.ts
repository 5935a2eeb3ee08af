// Visits of people without an account.
import { giveRestAsVoucher } from "../visit-voucher.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { visitRoutes } from "../routes/visits.ts";
import type { Handlers } from "../../../http/handler.ts";
import { sessionView } from "../../sign-in/index.ts";
import type { PeopleContext } from "../service.ts";

export const visitHandlers: Handlers<typeof visitRoutes, PeopleContext> = {
  "GET /api/v1/visits": ({ visits, documentFormats }) => ({
    open: visits.isOpen,
    documentFormats: [...documentFormats],
  }),

  "POST /api/v1/visits": async (deps, { browser, language }) => {
    const token = deps.secrets.newToken();
    const hash = deps.secrets.tokenHash(token);
    const user = await deps.visits.begin({ hash, address: browser.address, agent: browser.agent, language });
    if (isRefusal(user)) return user;
    browser.remember("session", token);
    return sessionView(deps, user, hash);
  },

  "GET /api/v1/me/visit": ({ visits }, { me }) => {
    const code = me.visit === undefined ? undefined : visits.codeOf(me);
    if (code === undefined || me.endsAt === undefined)
      return refuse("no-such-thing", { kind: "visit", name: me.login });
    return { endsAt: me.endsAt, code };
  },

  "POST /api/v1/me/visit/voucher": (deps, { me, by, id }) => giveRestAsVoucher(deps, me.id, by, id),
};
