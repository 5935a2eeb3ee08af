// A user's account in the portal, and the list of printers.
import type { Core } from "../../../core.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { User } from "../../../domain/user.ts";
import type { Source } from "../../../domain/user-source.ts";
import type { Handlers } from "../../../http/handler.ts";
import { listQueueAddresses } from "../../printers/index.ts";
import { endSessions } from "../../sign-in/index.ts";
import { buildMeView, ownPrices, toMyPrinterView } from "../me-view.ts";
import type { myRoutes } from "../routes/me.ts";
import type { PeopleContext } from "../service.ts";
import { assignUserCode } from "../sign-in-code-generator.ts";

export const myHandlers: Handlers<typeof myRoutes, PeopleContext> = {
  "GET /api/v1/me": (context, { me }) => buildMeView(context, me),

  "PATCH /api/v1/me": async (context, { me, body, by }) => {
    const user = await context.accounting.execute({ name: "change-user", by, user: me.id, change: body });
    return isRefusal(user) ? user : buildMeView(context, user);
  },

  "PUT /api/v1/me/password": async (context, { me, session, body, by, browser }) => {
    const directory = directoryOf(context, me);
    if (directory)
      return refuse("field-synced", { field: "password", name: directory.title ?? directory.name });
    // Check the old password like a sign-in, with its rate limit, so that nobody can keep guessing from a
    // browser left open.
    const signIn = await context.signIn.byPassword(me.login, body.before, browser.address);
    if (isRefusal(signIn)) return signIn;
    const password = await context.secrets.hashSecret(body.password);
    const user = await context.accounting.execute({
      name: "change-user",
      by,
      user: me.id,
      change: { password },
    });
    if (isRefusal(user)) return user;
    await endSessions(context, me, by, session.id);
    return { done: true };
  },

  "POST /api/v1/me/code": async (context, { me, by }) => {
    const code = await assignUserCode(context, me.id, by);
    return isRefusal(code) ? code : { code };
  },

  "PUT /api/v1/me/pin": async (context, { me, body, by }) => {
    const pin = await context.secrets.hashSecret(body.pin);
    const user = await context.accounting.execute({ name: "change-user", by, user: me.id, change: { pin } });
    return isRefusal(user) ? user : buildMeView(context, user);
  },

  "GET /api/v1/me/browsers": (context, { me, session }) => ({
    browsers: context.accounting
      .query({ name: "sessions", user: me.id })
      .map(({ user: _user, ...browser }) => ({ ...browser, current: browser.id === session.id })),
  }),

  "DELETE /api/v1/me/browsers/{browser}": (context, { me, params, by }) => {
    const session = context.accounting.query({ name: "session", id: params.browser });
    if (session?.user !== me.id) return refuse("no-such-thing", { kind: "session", name: params.browser });
    return context.accounting.execute({ name: "end-session", by, hash: session.id });
  },

  "GET /api/v1/me/printers": async (context, { me }) => {
    const printers = context.printers.conditions();
    const queues = context.accounting.query({ name: "queues" });
    // Omit printers whose pages are only counted from logs, since the box cannot print to them.
    const used = context.accounting
      .query({ name: "printers" })
      .filter(
        ({ name, uri }) =>
          !uri.startsWith("counted:") && queues.some((queue) => queue.printers.includes(name)),
      );
    return {
      printers: used.map((printer) => ({
        ...toMyPrinterView(printer, queues, printers),
        ...ownPrices(context, me, printer),
      })),
      queues: await listQueueAddresses(context),
    };
  },
};

/** Returns the directory that checks the user's password, if the user has no password on the box. */
const directoryOf = ({ accounting }: Core, { password, sources = [] }: User): Source | undefined =>
  password !== undefined
    ? undefined
    : sources
        .map(({ name }) => accounting.query({ name: "source", source: name }))
        .find((source) => source?.kind === "directory");
