// Handlers for self-registration.
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { openSession } from "../../sign-in/index.ts";
import type { registrationRoutes } from "../routes/registration.ts";
import type { PeopleContext } from "../service.ts";

export const registrationHandlers: Handlers<typeof registrationRoutes, PeopleContext> = {
  "GET /api/v1/registration": ({ registration }) => ({
    open: registration.isOpen,
    domains: [...registration.domains],
  }),

  "POST /api/v1/registration": ({ registration }, { body, browser, language }) =>
    registration.begin(body, browser.address, language),

  "POST /api/v1/registration/confirmation": async (context, { body, browser, language }) => {
    const { token, code, password } = body;
    const user = await context.registration.finish({ token, code, password }, browser.address, language);
    return isRefusal(user) ? user : openSession(context, user, browser, { password });
  },
};
