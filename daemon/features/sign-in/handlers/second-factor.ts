// Handlers for two-step sign-in. Users set up their own second factor, and an administrator can remove a lost
// one.
import { isRefusal } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/people/user.ts";
import type { Handlers } from "../../../http/handler.ts";
import type { secondFactorRoutes } from "../routes/second-factor.ts";
import {
  describeSecondFactor,
  removeLostSecondFactor,
  removeOwnSecondFactor,
  replaceSecondFactor,
} from "../second-factor-setup.ts";
import type { SignInContext } from "../service.ts";

/**
 * Says whether the user has no authenticator app yet. Such a user has no code with which to prove their identity,
 * so they must re-authenticate before setting one up.
 */
const hasNoApp = ({ secondFactors }: SignInContext, { me }: { readonly me: User }): boolean =>
  !secondFactors.hasApp(me.id);

export const secondFactorHandlers: Handlers<typeof secondFactorRoutes, SignInContext> = {
  "GET /api/v1/me/second-factor": (context, { me }) => describeSecondFactor(context, me),

  "POST /api/v1/me/second-factor": {
    needsFreshProof: hasNoApp,
    handle: async (context, { me }) => context.secondFactors.draw(me, context.config.box.name),
  },

  "PUT /api/v1/me/second-factor": {
    needsFreshProof: hasNoApp,
    handle: async (context, { me, session, body, by, browser: { address } }) => {
      const recovery = await replaceSecondFactor(context, me, body, { by, session: session.id, address });
      return isRefusal(recovery) ? recovery : { recovery: [...recovery] };
    },
  },

  "POST /api/v1/me/second-factor/remove": (context, { me, body, by, browser: { address } }) =>
    removeOwnSecondFactor(context, me, body.code, { by, address }),

  "DELETE /api/v1/users/{login}/second-factor": (context, { params, me, by }) =>
    removeLostSecondFactor(context, params.login, me, by),
};
