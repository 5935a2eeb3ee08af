// A user's account in the portal, and the list of printers.
import type { Core } from "../../../core.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Source } from "../../../domain/source.ts";
import type { User } from "../../../domain/user.ts";
import { giveCode } from "../codes.ts";
import type { myRoutes } from "../routes/me.ts";
import type { Handlers } from "../../../http/handler.ts";
import { queueAddresses } from "../../printers/index.ts";
import { endSessions } from "../../sign-in/index.ts";
import type { PeopleContext } from "../service.ts";
import { meView, myPrinterView, ownPrices } from "../me-view.ts";

export const myHandlers: Handlers<typeof myRoutes, PeopleContext> = {
  "GET /api/v1/me": (deps, { me }) => meView(deps, me),

  "PATCH /api/v1/me": async (deps, { me, body, by }) => {
    const user = await deps.accounting.execute({ name: "change-user", by, user: me.id, change: body });
    return isRefusal(user) ? user : meView(deps, user);
  },

  "PUT /api/v1/me/password": async (deps, { me, session, body, by, browser }) => {
    const directory = directoryOf(deps, me);
    if (directory)
      return refuse("field-synced", { field: "password", name: directory.title ?? directory.name });
    // Counted like a sign-in: a browser left open must not be a place to guess at leisure.
    const proved = await deps.signIn.byPassword(me.login, body.before, browser.address);
    if (isRefusal(proved)) return proved;
    const password = await deps.secrets.hashSecret(body.password);
    const user = await deps.accounting.execute({
      name: "change-user",
      by,
      user: me.id,
      change: { password },
    });
    if (isRefusal(user)) return user;
    await endSessions(deps, me, by, session.id);
    return { done: true };
  },

  "POST /api/v1/me/code": async (deps, { me, by }) => {
    const code = await giveCode(deps, me.id, by);
    return isRefusal(code) ? code : { code };
  },

  "PUT /api/v1/me/pin": async (deps, { me, body, by }) => {
    const pin = await deps.secrets.hashSecret(body.pin);
    const user = await deps.accounting.execute({ name: "change-user", by, user: me.id, change: { pin } });
    return isRefusal(user) ? user : meView(deps, user);
  },

  "GET /api/v1/me/browsers": (deps, { me, session }) => ({
    browsers: deps.accounting
      .query({ name: "sessions", user: me.id })
      .map(({ user: _user, ...browser }) => ({ ...browser, current: browser.id === session.id })),
  }),

  "DELETE /api/v1/me/browsers/{browser}": (deps, { me, params, by }) => {
    const session = deps.accounting.query({ name: "session", id: params.browser });
    if (session?.user !== me.id) return refuse("no-such-thing", { kind: "session", name: params.browser });
    return deps.accounting.execute({ name: "end-session", by, hash: session.id });
  },

  "GET /api/v1/me/printers": async (deps, { me }) => {
    const printers = deps.printers.conditions();
    const queues = deps.accounting.query({ name: "queues" });
    // Printers that are only counted take no documents.
    const used = deps.accounting
      .query({ name: "printers" })
      .filter(
        ({ name, uri }) =>
          !uri.startsWith("counted:") && queues.some((queue) => queue.printers.includes(name)),
      );
    return {
      printers: used.map((printer) => ({
        ...myPrinterView(printer, queues, printers),
        ...ownPrices(deps, me, printer),
      })),
      queues: await queueAddresses(deps),
    };
  },
};

/** Directory that knows the password of a user who has none here. */
const directoryOf = ({ accounting }: Core, { password, sources = [] }: User): Source | undefined =>
  password !== undefined
    ? undefined
    : sources
        .map(({ name }) => accounting.query({ name: "source", source: name }))
        .find((source) => source?.kind === "directory");
