// Creates the first administrator of a new box.

import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { openSession } from "../../sign-in/index.ts";
import { claimBox } from "../box-claim.ts";
import type { setupRoutes } from "../routes/setup.ts";
import type { FirstRunContext } from "../service.ts";
import { buildSetupNotice } from "../setup-notice.ts";

/** Handlers of the routes by which a box gets its first administrator. */
export const setupHandlers: Handlers<typeof setupRoutes, FirstRunContext> = {
  "GET /api/v1/setup": async (context) => ({
    open: context.setup.isOpen(),
    name: (await context.status()).name,
    currency: context.currency,
    zone: context.zone,
    language: context.config.language,
  }),

  "GET /api/v1/setup/notice": async (context, { language }) =>
    buildSetupNotice(context, await context.status(), language),

  "POST /api/v1/setup": async (context, { body, browser }) => {
    const user = await claimBox(context, body, browser.address);
    return isRefusal(user) ? user : openSession(context, user, browser);
  },
};
