// The API handlers of the settings feature.
import { identityOf, signatureOf } from "#domain/access/actor.ts";
import { isSafeguardRefusal } from "#domain/access/safeguards.ts";
import { findNamedBox } from "#domain/boxes/box-names.ts";
import type { BoxId } from "#domain/ids.ts";
import { badInput, isRefusal, isRefusedAs, type Refusal, refuse } from "#domain/refusal.ts";
import { changeSettings, isSensitiveSetting } from "#http/change-settings.ts";
import type { Handlers } from "#http/handler.ts";
import { checkNewNetworks, checkNewProxies } from "./console-access.ts";
import { buildEstablishmentView, changeEstablishment } from "./establishment.ts";
import type { routes } from "./routes.ts";
import type { SettingsContext } from "./service.ts";
import { buildSettingsView } from "./settings-view.ts";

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

  "POST /api/v1/undo": async ({ accounting, lastActs }, { body, by }) => {
    const act = body.act ?? lastActs.get(identityOf(by));
    if (act === undefined) return refuse("cannot-undo");
    const undoPortion = () => accounting.execute({ name: "undo-act", by, act });
    let undone = await undoPortion();
    // A request that waits for an approval must name its act, because the last one may be another by then.
    if (body.act === undefined && isRefusedAs(undone, "approval-separate")) return badInput("act", "missing");
    if (isRefusal(undone)) {
      const isBegun = accounting.query({ name: "kept-act", act })?.undoneSteps !== undefined;
      // With a password or an approval, the same request still finishes it.
      return isBegun && !isSafeguardRefusal(undone) ? refuse("cannot-undo", { partly: 1 }) : undone;
    }
    while (undone.stepsLeft > 0) {
      undone = await undoPortion();
      if (isRefusal(undone)) return refuse("cannot-undo", { partly: 1 });
    }
    return { done: true };
  },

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
