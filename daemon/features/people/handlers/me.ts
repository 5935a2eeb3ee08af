// A user's account in the portal, and the list of printers.
import { defined } from "../../../domain/defined.ts";
import { pricesFor, sidePrices } from "../../../domain/price.ts";
import type { Printer, Queue } from "../../../domain/printing.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Source } from "../../../domain/source.ts";
import type { User } from "../../../domain/user.ts";
import { ownFields, pickFields } from "../../../domain/person-fields.ts";
import { giveCode } from "../codes.ts";
import type { MeView, MyPrinterView, myRoutes } from "../routes/me.ts";
import { creditParts } from "../../credit/credit-parts.ts";
import type { PrinterCondition } from "../../../printing/printers/printer-monitor.ts";
import type { Handlers } from "../../../http/handler.ts";
import { queueAddresses } from "../../printers/addresses.ts";
import { endSessions } from "../../sign-in/sessions.ts";
import type { PeopleContext } from "../service.ts";

export const myHandlers: Handlers<typeof myRoutes, PeopleContext> = {
  "GET /api/v1/me": (deps, { me }) => meView(deps, me),

  "PATCH /api/v1/me": async (deps, { me, body, by }) => {
    const user = await deps.accounting.propose({ name: "change-user", by, user: me.id, change: body });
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
    const user = await deps.accounting.propose({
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
    const user = await deps.accounting.propose({ name: "change-user", by, user: me.id, change: { pin } });
    return isRefusal(user) ? user : meView(deps, user);
  },

  "GET /api/v1/me/browsers": (deps, { me, session }) => ({
    browsers: deps.accounting
      .ask({ name: "sessions", user: me.id })
      .map(({ user: _user, ...browser }) => ({ ...browser, current: browser.id === session.id })),
  }),

  "DELETE /api/v1/me/browsers/{browser}": (deps, { me, params, by }) => {
    const session = deps.accounting.ask({ name: "session", id: params.browser });
    if (session?.user !== me.id) return refuse("no-such-thing", { kind: "session", name: params.browser });
    return deps.accounting.propose({ name: "end-session", by, hash: session.id });
  },

  "GET /api/v1/me/printers": async (deps, { me }) => {
    const printers = deps.printers.conditions();
    const queues = deps.accounting.ask({ name: "queues" });
    // Printers that are only counted take no documents.
    const used = deps.accounting
      .ask({ name: "printers" })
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
const directoryOf = ({ accounting }: PeopleContext, { password, sources = [] }: User): Source | undefined =>
  password !== undefined
    ? undefined
    : sources
        .map(({ name }) => accounting.ask({ name: "source", source: name }))
        .find((source) => source?.kind === "directory");

function meView(deps: PeopleContext, user: User): MeView {
  const userCredit = deps.accounting.ask({ name: "user-credit", user: user.id });
  const { login, name, limited, release, department, language } = user;
  return {
    login,
    name,
    limited,
    release,
    titlesHidden: user.titlesHidden ?? false,
    moreTime: user.moreTime ?? false,
    ...defined({ department }),
    ...pickFields(user, ownFields),
    ...defined({ language }),
    cards: user.cards.length,
    code: user.code !== undefined,
    pin: user.pin !== undefined,
    documentBytes: deps.config.spool.maxDocumentBytes,
    documentFormats: [...deps.documentFormats],
    balance: userCredit?.balance ?? 0,
    reserved: userCredit?.reserved ?? 0,
    spendable: userCredit?.spendable ?? 0,
    ...creditParts(userCredit),
  };
}

function ownPrices(
  { accounting, clock }: PeopleContext,
  me: User,
  printer: Printer,
): Pick<MyPrinterView, "mono" | "colorPrice" | "sheet"> {
  const profile = accounting.ask({ name: "price", price: printer.price });
  if (!profile) return {};
  const { mono, color, sheet } = sidePrices(pricesFor(profile, clock.now(), me.groups));
  return { mono, colorPrice: color, ...(sheet > 0 ? { sheet } : {}) };
}

function myPrinterView(
  printer: Printer,
  queues: readonly Queue[],
  conditions: readonly PrinterCondition[],
): MyPrinterView {
  const { name, title, capabilities } = printer;
  const condition = conditions.find((one) => one.name === name);
  return {
    name,
    ...defined({ title }),
    ...(capabilities
      ? { makeModel: capabilities.makeModel, color: capabilities.color, duplex: capabilities.duplex }
      : {}),
    state: condition?.state ?? "unknown",
    reasons: [...(condition?.reasons ?? [])],
    queues: queues.filter(({ printers }) => printers.includes(name)).map((queue) => queue.name),
  };
}
