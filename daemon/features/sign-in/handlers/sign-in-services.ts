// Services outside the box where people sign in: their settings, and the result of a trial.
import { removeProvider, setProvider } from "../sign-in-services.ts";
import type { IdentityProvider } from "../../../domain/identity-provider.ts";
import { isRefusal, refuse } from "../../../domain/refusal.ts";
import { ownAddresses } from "../providers/provider-sign-in.ts";
import type { SignInServiceView, signInServiceRoutes } from "../routes/sign-in-services.ts";
import type { Handlers } from "../../../http/handler.ts";
import { publicOrigin } from "../../network/index.ts";
import type { SignInContext } from "../service.ts";

export const signInServiceHandlers: Handlers<typeof signInServiceRoutes, SignInContext> = {
  "GET /api/v1/sign-in-services": async (deps) => {
    const origin = publicOrigin(deps);
    return {
      services: deps.accounting.query({ name: "providers" }).map((provider) => serviceView(provider, origin)),
    };
  },

  "PUT /api/v1/sign-in-services/{service}": async (deps, { params, body, by }) => {
    const provider = await setProvider(deps, params.service, body, by);
    return isRefusal(provider) ? provider : serviceView(provider, publicOrigin(deps));
  },

  "DELETE /api/v1/sign-in-services/{service}": (deps, { params, by }) =>
    removeProvider(deps, params.service, by),

  "GET /api/v1/sign-in-services/{service}/trial": ({ providers, accounting }, { browser }) => {
    const trial = providers.trialOf(browser.shown("sign-in") ?? "");
    if (!trial) return refuse("sign-in-over");
    const user = trial.user && accounting.query({ name: "user", id: trial.user });
    return {
      named: trial.named,
      facts: Object.entries(trial.facts).map(([name, values]) => ({ name, values: [...values] })),
      ...(user ? { user: { login: user.login, name: user.name } } : {}),
    };
  },
};

const serviceView = (
  { secret, version = 1, ...provider }: IdentityProvider,
  origin: string | undefined,
): SignInServiceView => ({
  ...provider,
  addsPeople: provider.addsPeople ?? false,
  offered: provider.offered ?? false,
  secret: secret !== undefined,
  version,
  ...(origin === undefined ? {} : { register: ownAddresses(origin, provider.name) }),
});
