// Handler for the trial of a release.

import { withUser } from "../../../http/find-user.ts";
import type { Handlers } from "../../../http/handler.ts";
import { tryRelease } from "../release-trial.ts";
import type { trialRoutes } from "../routes/trial.ts";

export const trialHandlers: Handlers<typeof trialRoutes> = {
  "POST /api/v1/limits/trial": (core, { body, language }) =>
    withUser(core, body.login, (user) => tryRelease(core, user, body, language)),
};
