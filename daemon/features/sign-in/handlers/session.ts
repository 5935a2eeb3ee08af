// Signs browsers in and out.
import { defined } from "../../../domain/defined.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { sessionRoutes } from "../routes/session.ts";
import type { Handlers } from "../../../http/handler.ts";
import { publicOrigin } from "../../network/index.ts";
import type { SignInContext } from "../service.ts";
import { openSession, sessionView } from "../sessions.ts";

export const sessionHandlers: Handlers<typeof sessionRoutes, SignInContext> = {
  "POST /api/v1/session": async (deps, { body, browser }) => {
    const { login, password, code } = body;
    const user = await deps.signIn.byPassword(login, password, browser.address);
    if (isRefusal(user)) return user;
    return openSession(deps, user, browser, { password, ...defined({ code }) });
  },

  "POST /api/v1/session/entry": async (deps, { body, browser }) => {
    const { proof } = body;
    const token = browser.shown("sign-in");
    const entry = token === undefined ? refuse("sign-in-over") : await deps.providers.entryOf(token, proof);
    if (isRefusal(entry) || token === undefined) return isRefusal(entry) ? entry : refuse("sign-in-over");
    const session = await openSession(deps, entry.user, browser, { token, signIn: entry.signIn, ...body });
    if (!isRefusal(session)) browser.forget("sign-in");
    return session;
  },

  "POST /api/v1/session/proof": async (deps, { me, session, body: { secret }, browser }) => {
    const isCode = deps.secondFactors.isOn(me.id) && /^[\d ]{6,7}$/.test(secret.trim());
    const proved = isCode
      ? await deps.secondFactors.check(me, secret)
      : await deps.signIn.byPassword(me.login, secret, browser.address);
    if (isRefusal(proved)) return proved;
    deps.proofs.prove(session);
    return { done: true };
  },

  "GET /api/v1/session/services": ({ accounting, certificates }) => ({
    services:
      certificates.publicName === undefined
        ? []
        : accounting
            .query({ name: "providers" })
            .filter(({ offered }) => offered)
            .map(({ name, title = name }) => ({ name, title })),
  }),

  "GET /api/v1/session": (deps, { me, session }) => sessionView(deps, me, session.id),

  "DELETE /api/v1/session": async (deps, { me, by, session, browser }) => {
    browser.forget("session");
    deps.present.left(browser.address, me.id);
    const ended = await deps.accounting.execute({ name: "end-session", by, hash: session.id });
    const origin = session.provider === undefined || isRefusal(ended) ? undefined : publicOrigin(deps);
    const next =
      session.provider && origin && (await deps.providers.signOutAddress(session.provider, origin));
    return next ? { ...ended, next } : ended;
  },
};
