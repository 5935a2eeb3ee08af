// A user's account in the portal, and the list of printers.
import { isRefusal } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { listQueueAddresses } from "../../printers/index.ts";
import { changeOwnPassword, setPin } from "../credentials.ts";
import { buildMeView, listUsablePrinters, ownPrices, toMyPrinterView } from "../me-view.ts";
import { endOwnSession } from "../own-sessions.ts";
import type { myRoutes } from "../routes/me.ts";
import type { PeopleContext } from "../service.ts";
import { assignUserCode } from "../sign-in-code-generator.ts";
import { confirmCredentials } from "../credential-confirmation.ts";
import { mapInTurns } from "../../../runtime/event-loop.ts";

export const myHandlers: Handlers<typeof myRoutes, PeopleContext> = {
  "GET /api/v1/me": (context, { me }) => buildMeView(context, me),

  "PATCH /api/v1/me": async (context, { me, body, by }) => {
    const user = await context.accounting.execute({ name: "change-user", by, user: me.id, change: body });
    return isRefusal(user) ? user : buildMeView(context, user);
  },

  "PUT /api/v1/me/password": async (context, { me, session, body, by, browser }) => {
    const user = await changeOwnPassword(context, me, body, { by, browser, session });
    return isRefusal(user) ? user : { done: true };
  },

  "POST /api/v1/me/code": async (context, { me, by }) => {
    const code = await assignUserCode(context, me.id, by);
    return isRefusal(code) ? code : { code };
  },

  "POST /api/v1/me/confirmation": async (context, { me, by }) => {
    const user = await confirmCredentials(context, me, by);
    return isRefusal(user) ? user : buildMeView(context, user);
  },

  "PUT /api/v1/me/pin": async (context, { me, body, by }) => {
    const user = await setPin(context, me, body.pin, by);
    return isRefusal(user) ? user : buildMeView(context, user);
  },

  "GET /api/v1/me/browsers": (context, { me, session }) => ({
    browsers: context.accounting
      .query({ name: "sessions", user: me.id })
      .map(({ user: _user, ...browser }) => ({ ...browser, current: browser.id === session.id })),
  }),

  "DELETE /api/v1/me/browsers/{browser}": (context, { me, params, by }) =>
    endOwnSession(context, me, params.browser, by),

  "GET /api/v1/me/printers": async (context, { me }) => {
    const printers = context.printers.conditions();
    const queues = context.accounting.query({ name: "queues" });

    return {
      printers: await mapInTurns(listUsablePrinters(context, queues), (printer) => ({
        ...toMyPrinterView(printer, queues, printers),
        ...ownPrices(context, me, printer),
      })),
      queues: await listQueueAddresses(context),
    };
  },
};
