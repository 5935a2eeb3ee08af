// Creates the first administrator of a new box.

import { defined } from "../../../domain/defined.ts";
import type { UserId } from "../../../domain/ids.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { uuidv7 } from "../../../runtime/random.ts";
import { openSession } from "../../sign-in/index.ts";
import type { setupRoutes } from "../routes/setup.ts";
import type { SystemContext } from "../service.ts";
import { buildSetupNotice } from "../setup-notice.ts";

/** Handlers of the routes by which a box gets its first administrator. */
export const setupHandlers: Handlers<typeof setupRoutes, SystemContext> = {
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
    if (!context.setup.isOpen()) return refuse("already-claimed");
    const refusal = await context.setup.check(body.code, browser.address);
    if (refusal) return refusal;
    const { login, name, language } = body;
    const user = await context.accounting.execute({
      name: "claim-box",
      by: { kind: "operator", name: login },
      user: uuidv7(context.clock.now(), context.random) as UserId,
      login,
      displayName: name,
      password: await context.secrets.hashSecret(body.password),
      ...defined({ language }),
    });
    if (isRefusal(user)) return user;
    await context.setup.done();
    await context.firstRun.begin();
    return openSession(context, user, browser);
  },
};
