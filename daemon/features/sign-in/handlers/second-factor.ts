// Second factor: each user sets their own, and an administrator takes away a lost one.
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/user.ts";
import type { secondFactorRoutes } from "../routes/second-factor.ts";
import type { Handlers } from "../../../http/handler.ts";
import { endSessions } from "../sessions.ts";
import type { SignInContext } from "../service.ts";

/** The first factor has no code before it that could prove who sits there. */
const isFirstFactor = ({ secondFactors }: SignInContext, { me }: { readonly me: User }): boolean =>
  !secondFactors.isOn(me.id);

export const secondFactorHandlers: Handlers<typeof secondFactorRoutes, SignInContext> = {
  "GET /api/v1/me/second-factor": ({ accounting, asksSecondFactor }, { me }) => {
    const factor = accounting.query({ name: "second-factor", user: me.id });
    const roles = accounting.query({ name: "user", id: me.id })?.roles ?? [];
    return {
      on: factor !== undefined,
      recovery: factor?.recovery.length ?? 0,
      needed: asksSecondFactor && roles.length > 0,
    };
  },

  "POST /api/v1/me/second-factor": {
    needsFreshProof: isFirstFactor,
    handle: async (deps, { me }) => deps.secondFactors.draw(me, deps.config.box.name),
  },

  "PUT /api/v1/me/second-factor": {
    needsFreshProof: isFirstFactor,
    handle: async (deps, { me, session, body, by }) => {
      // A stranger at a forgotten browser must not replace the app of its owner.
      const refused = await deps.secondFactors.check(me, body.before);
      if (refused) return refused;
      const recovery = await deps.secondFactors.set(me, by, body);
      if (isRefusal(recovery)) return recovery;
      await endSessions(deps, me, by, session.id);
      return { recovery: [...recovery] };
    },
  },

  "POST /api/v1/me/second-factor/remove": async (deps, { me, body, by }) =>
    (await deps.secondFactors.check(me, body.code)) ??
    deps.accounting.execute({ name: "remove-second-factor", by, user: me.id }),

  "DELETE /api/v1/users/{login}/second-factor": {
    needsFreshProof: ({ accounting }, { params, me }) => {
      const user = accounting.query({ name: "user-by-name", typed: params.login });
      return user !== undefined && user.id !== me?.id;
    },
    handle: (deps, { params, me, by }) => {
      const user = deps.accounting.query({ name: "user-by-name", typed: params.login });
      if (!user) return refuse("no-such-thing", { kind: "user", name: params.login });
      // One's own goes with one of its codes.
      if (user.id === me?.id) return refuse("second-factor-needed");
      return deps.accounting.execute({ name: "remove-second-factor", by, user: user.id });
    },
  },
};
