// Accounts that people make themselves.
import { isRefusal } from "../../../domain/refusal.ts";
import type { registrationRoutes } from "../routes/registration.ts";
import type { Handlers } from "../../../http/handler.ts";
import { openSession } from "../../sign-in/index.ts";
import type { PeopleContext } from "../service.ts";

export const registrationHandlers: Handlers<typeof registrationRoutes, PeopleContext> = {
  "GET /api/v1/registration": ({ registration }) => ({
    open: registration.isOpen,
    domains: [...registration.domains],
  }),

  "POST /api/v1/registration": ({ registration }, { body, browser, language }) =>
    registration.begin(body, browser.address, language),

  "POST /api/v1/registration/confirmation": async (deps, { body, browser, language }) => {
    const { token, code, password } = body;
    const user = await deps.registration.finish({ token, code, password }, browser.address, language);
    return isRefusal(user) ? user : openSession(deps, user, browser, { password });
  },
};
