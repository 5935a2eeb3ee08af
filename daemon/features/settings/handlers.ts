// The API handlers of the settings feature.
import { signatureOf } from "#domain/access/actor.ts";
import { findNamedBox } from "#domain/boxes/box-names.ts";
import { defined } from "#domain/defined.ts";
import type { BoxId } from "#domain/ids.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { changeSettings, isSensitiveSetting } from "#http/change-settings.ts";
import type { Handlers } from "#http/handler.ts";
import { findProgress } from "#http/long-requests/progress.ts";
import { checkNewNetworks, checkNewProxies } from "./console-access.ts";
import { buildEstablishmentView, changeEstablishment } from "./establishment.ts";
import type { routes } from "./routes.ts";
import type { SettingsContext } from "./service.ts";
import { buildSettingsView } from "./settings-view.ts";
import { undoAct } from "./undoing.ts";

export const handlers: Handlers<typeof routes, SettingsContext> = {
  // The establishment's name and logo.

  "GET /api/v1/establishment": (context) => buildEstablishmentView(context),

  "GET /api/v1/establishment/logo": ({ accounting }, { query }) => {
    const logo = accounting.query({ name: "letterhead" })?.logo;
    if (!logo) return refuse("no-such-thing");
    const body = Buffer.from(logo.png, "base64");
    return {
      name: "logo.png",
      type: "image/png",
      body,
      isShown: true,
      isImmutable: query.hash === logo.hash,
    };
  },

  "PUT /api/v1/establishment": async (context, { body, by, language, browser }) =>
    checkNewNetworks(body.networks, browser) ??
    (await changeEstablishment(context, body, by, language)) ??
    buildEstablishmentView(context),

  // Language, currency and time zone of the site.

  "GET /api/v1/place": (context) => ({
    language: context.config.language,
    currency: context.currency,
    zone: context.zone,
    currencyFixed: context.locale.moneyMoved(),
    whenClosed: context.accounting.query({ name: "calendar" }).whenClosed ?? "everybody",
  }),

  "PUT /api/v1/place": async (context, { body, by }) => {
    const changed = await context.locale.change(body, signatureOf(by));
    return isRefusal(changed) ? changed : { restarts: changed.restarts };
  },

  // List the settings in the reader's language, change them, and restart the box to apply them.

  "GET /api/v1/settings": (context, { query, language }) => {
    const meant = findMeantBox(context, query.box);
    return isRefusal(meant) ? meant : buildSettingsView(context, language, meant.box);
  },

  "PATCH /api/v1/settings": {
    needsReauthentication: (_, { body }) => Object.keys(body.values).some(isSensitiveSetting),
    handle: async (context, { body: { box, ...change }, by, language, browser }) => {
      const meant = findMeantBox(context, box);
      if (isRefusal(meant)) return meant;
      const refused =
        checkNewProxies(context, change.values, browser) ??
        (await changeSettings(context, { ...change, ...meant, ...signatureOf(by) }, language));
      return refused ?? buildSettingsView(context, language, meant.box);
    },
  },

  "POST /api/v1/settings/choice": {
    needsReauthentication: (_, { body }) => isSensitiveSetting(body.setting),
    handle: async (context, { body: { setting, box }, by, language }) => {
      const { sharedSettings } = context;
      const meant = findMeantBox(context, box);
      if (isRefusal(meant)) return meant;
      const refused = await sharedSettings.choose(setting, { ...meant, ...signatureOf(by) });
      return refused ?? buildSettingsView(context, language);
    },
  },

  "POST /api/v1/undo": undoAct,

  "GET /api/v1/progress": (core, { by }) => defined({ running: findProgress(core, by) }),

  "POST /api/v1/box/restart": async (context, { by }) => {
    const { startedAt } = context;
    context.log.info("a restart was asked for", { by: by.name });
    context.restart();
    return { startedAt };
  },
};

/** Finds the box that a request names. A name that fits two boxes means neither. */
function findMeantBox(
  { accounting }: SettingsContext,
  named: string | undefined,
): { readonly box?: BoxId } | Refusal {
  if (named === undefined) return {};
  const members = accounting.query({ name: "boxes" }).filter(({ removed }) => !removed);
  const found = findNamedBox(members, named);
  if (isRefusal(found)) return found;
  return { box: found.id };
}
