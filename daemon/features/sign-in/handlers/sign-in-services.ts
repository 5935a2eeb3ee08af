// Handlers for external sign-in services: their settings, and the result of a test sign-in.

import { defined } from "../../../domain/defined.ts";
import type { IdentityProvider } from "../../../domain/access/identity-provider.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import type { Handlers } from "../../../http/handler.ts";
import { fill } from "../../../words/index.ts";
import { publicOrigin } from "../../network/index.ts";
import { serviceProviderUrls } from "../providers/single-sign-on.ts";
import type { SignInServiceView, signInServiceRoutes } from "../routes/sign-in-services.ts";
import type { SignInContext } from "../service.ts";
import { refreshProvider, removeProvider, setProvider } from "../sign-in-services.ts";

export const signInServiceHandlers: Handlers<typeof signInServiceRoutes, SignInContext> = {
  "GET /api/v1/sign-in-services": async (context) => {
    const origin = publicOrigin(context);
    return {
      services: context.accounting
        .query({ name: "providers" })
        .map((provider) => toServiceView(provider, origin)),
    };
  },

  "PUT /api/v1/sign-in-services/{service}": async (context, { params, body, by }) => {
    const provider = await setProvider(context, params.service, body, by);
    return isRefusal(provider) ? provider : toServiceView(provider, publicOrigin(context));
  },

  "DELETE /api/v1/sign-in-services/{service}": (context, { params, by }) =>
    removeProvider(context, params.service, by),

  "POST /api/v1/sign-in-services/{service}/refresh": async (context, { params }) => {
    const provider = await refreshProvider(context, params.service);
    return isRefusal(provider) ? provider : toServiceView(provider, publicOrigin(context));
  },

  "GET /api/v1/sign-in-services/{service}/trial": async (context, { browser, language }) => {
    const trial = await context.providers.trialOf(
      browser.shown("sign-in") ?? "",
      publicOrigin(context) ?? "",
    );
    if (!trial) return refuse("sign-in-over");
    const user = trial.user && context.accounting.query({ name: "user", id: trial.user });
    const advice = trial.advice.map((each) => ({
      ...each,
      text: fill(language, `advice.${each.code}`, { value: each.value ?? "" }),
    }));
    return {
      named: trial.named,
      facts: Object.entries(trial.facts).map(([name, values]) => ({ name, values: [...values] })),
      ...(user ? { user: { login: user.login, name: user.name } } : {}),
      ...(advice.length > 0 ? { advice } : {}),
      ...defined({ signOut: trial.signOut, groups: trial.groups?.slice(), department: trial.department }),
    };
  },
};

const toServiceView = (
  {
    secret,
    operators,
    fence,
    otherDomains,
    signOutAnswer: _answer,
    version = 1,
    ...provider
  }: IdentityProvider,
  origin: string | undefined,
): SignInServiceView => ({
  ...provider,
  ...defined({ fenced: fence && fence === "on", otherDomains: otherDomains?.slice() }),
  ...(provider.kind === "saml" ? { signsRequests: provider.signsRequests ?? false } : {}),
  addsPeople: provider.addsPeople ?? false,
  offered: provider.offered ?? false,
  forOperators: operators !== "refused",
  secret: secret !== undefined,
  version,
  ...(origin === undefined ? {} : { register: serviceProviderUrls(origin, provider.name) }),
});
