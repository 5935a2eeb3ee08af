// Second factor: each user sets their own, and an administrator takes away a lost one.
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import type { BrowserSession, User } from "../../../domain/user.ts";
import type { secondFactorRoutes } from "../routes/second-factor.ts";
import type { Deps } from "../../../deps.ts";
import type { Handlers } from "../../../http/handler.ts";
import { asksRecentProof, endSessions } from "./session.ts";

export const secondFactorHandlers: Handlers<typeof secondFactorRoutes> = {
  "GET /api/v1/me/second-factor": ({ accounting, asksSecondFactor }, { me }) => {
    const factor = accounting.ask({ name: "second-factor", user: me.id });
    const roles = accounting.ask({ name: "user", id: me.id })?.roles ?? [];
    return {
      on: factor !== undefined,
      recovery: factor?.recovery.length ?? 0,
      needed: asksSecondFactor && roles.length > 0,
    };
  },

  "POST /api/v1/me/second-factor": async (deps, { me, session }) =>
    asksFirstProof(deps, me, session) ?? deps.secondFactors.draw(me, (await deps.status()).name),

  "PUT /api/v1/me/second-factor": async (deps, { me, session, body, by }) => {
    // A stranger at a forgotten browser must not replace the app of its owner.
    const refused = asksFirstProof(deps, me, session) ?? (await deps.secondFactors.check(me, body.before));
    if (refused) return refused;
    const recovery = await deps.secondFactors.set(me, by, body);
    if (isRefusal(recovery)) return recovery;
    await endSessions(deps, me, by, session.id);
    return { recovery: [...recovery] };
  },

  "POST /api/v1/me/second-factor/remove": async (deps, { me, body, by }) =>
    (await deps.secondFactors.check(me, body.code)) ??
    deps.accounting.propose({ name: "remove-second-factor", by, user: me.id }),

  "DELETE /api/v1/users/{login}/second-factor": (deps, { params, me, session, by }) => {
    const user = deps.accounting.ask({ name: "user-by-name", typed: params.login });
    if (!user) return refuse("no-such-thing", { kind: "user", name: params.login });
    // One's own goes with one of its codes.
    if (user.id === me?.id) return refuse("second-factor-needed");
    return (
      asksRecentProof(deps, session) ??
      deps.accounting.propose({ name: "remove-second-factor", by, user: user.id })
    );
  },
};

/** The first factor has no code before it that could prove who sits there. */
const asksFirstProof = (deps: Deps, { id }: User, session: BrowserSession): Refusal | undefined =>
  deps.secondFactors.isOn(id) ? undefined : asksRecentProof(deps, session);
