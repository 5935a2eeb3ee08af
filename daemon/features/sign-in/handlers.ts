// The API handlers of the sign-in feature.

import { hasSecret } from "#access/record-secrets.ts";
import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { defined } from "#domain/defined.ts";
import type { User } from "#domain/people/user.ts";
import { isRefusal, refuse } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import { completeView } from "#http/complete-view.ts";
import { withUser } from "#http/find-user.ts";
import type { Handlers } from "#http/handler.ts";
import type { Language } from "#words/index.ts";
import { reauthenticate, reauthenticateAtService } from "./identity-proof.ts";
import { signInPageOrigin } from "./known-browsers.ts";
import { unlockPlace, unlockUser } from "./lock-lifting.ts";
import { addPasskey, beginAdding, beginProof, listPasskeys, proveByPasskey } from "./passkeys/ceremonies.ts";
import { describeAdvice } from "./providers/advice.ts";
import { serviceProviderUrls } from "./providers/protocol.ts";
import { acceptStickCode, makeRecoveryCode } from "./recovery-codes.ts";
import type { SignInServiceView } from "./routes/sign-in-services.ts";
import type { routes } from "./routes.ts";
import {
  describeSecondFactor,
  removeLostSecondFactor,
  removeOwnSecondFactor,
  replaceSecondFactor,
} from "./second-factor-setup.ts";
import type { SignInContext } from "./service.ts";
import { enterFromService } from "./service-entry.ts";
import { buildSessionView, endSessions, openSession } from "./sessions.ts";
import { listOfferedProviders, refreshProvider, removeProvider, setProvider } from "./sign-in-services.ts";
import { type FindServiceProblem, fetchServiceProblems, listDirectories } from "./ways-in.ts";

/**
 * Says whether the user has no authenticator app yet. Such a user has no code with which to prove their identity,
 * so they must re-authenticate before setting one up.
 */
const hasNoApp = ({ secondFactors }: SignInContext, { me }: { readonly me: User }): boolean =>
  !secondFactors.hasApp(me.id);

export const handlers: Handlers<typeof routes, SignInContext> = {
  // Two-step sign-in. Users set up their own second factor, and an administrator can remove a lost one.

  "GET /api/v1/me/second-factor": (context, { me }) => describeSecondFactor(context, me),

  "POST /api/v1/me/second-factor": {
    needsReauthentication: hasNoApp,
    handle: async (context, { me }) => context.secondFactors.draw(me, context.config.box.name),
  },

  "PUT /api/v1/me/second-factor": {
    needsReauthentication: hasNoApp,
    handle: async (context, { me, session, body, by, browser: { address } }) => {
      const recovery = await replaceSecondFactor(context, me, body, { by, session: session.id, address });
      return isRefusal(recovery) ? recovery : { recovery: [...recovery] };
    },
  },

  "POST /api/v1/me/second-factor/remove": (context, { me, body, by, browser: { address } }) =>
    removeOwnSecondFactor(context, me, body.code, { by, address }),

  "DELETE /api/v1/users/{login}/second-factor": (context, { params, me, by }) =>
    removeLostSecondFactor(context, params.login, me, by),

  // A user's own passkeys.

  "GET /api/v1/me/passkeys": (context, call) => listPasskeys(context, call, call.query.origin),

  "POST /api/v1/me/passkeys/challenge": beginAdding,

  "POST /api/v1/me/passkeys": (context, call) => addPasskey(context, call, call.body),

  "POST /api/v1/me/passkeys/rename": ({ accounting }, { me, by, body }) =>
    accounting.execute({ name: "rename-passkey", by, user: me.id, passkey: body.id, title: body.name }),

  "POST /api/v1/me/passkeys/remove": ({ accounting }, { me, by, body }) =>
    accounting.execute({ name: "remove-passkey", by, user: me.id, passkey: body.id }),

  "POST /api/v1/session/proof/passkey/challenge": beginProof,

  "POST /api/v1/session/proof/passkey": async (context, call) =>
    (await proveByPasskey(context, call, call.body.passkey)) ?? { done: true },

  // The code by which an administrator gets back in.

  "GET /api/v1/recovery-code": ({ accounting }) => accounting.query({ name: "recovery-code" }) ?? {},

  "POST /api/v1/me/recovery-code": (context, { me, by }) => makeRecoveryCode(context, me, by),

  "POST /api/v1/recovery-code": (context, { body, by }) =>
    withUser(context, body.login, (user) => makeRecoveryCode(context, user, by)),

  "POST /api/v1/recovery-code/stick": (context, { body }) =>
    withUser(context, body.login, (user) => acceptStickCode(context, user, body.code)),

  "POST /api/v1/session/recovery": async (context, { body, browser }) => {
    const recovered = await context.recoverAccount({ ...body, address: browser.address });
    if (isRefusal(recovered)) return recovered;
    const user = context.accounting.query({ name: "user", id: recovered.user });
    return user ? openSession(context, user, browser, { password: body.password }) : refuse("account-closed");
  },

  // Lists and lifts the locks that failed attempts have caused.

  "GET /api/v1/locks": ({ accounting }) => ({
    locks: accounting
      .query({ name: "locks" })
      .map(({ user, ...lock }) => ({ ...lock, ...defined({ person: user?.name }) })),
  }),

  "DELETE /api/v1/users/{login}/locks": (context, { params, by, browser }) =>
    withUser(context, params.login, (user) => unlockUser(context, user, { by, address: browser.address })),

  "DELETE /api/v1/locks/{kind}/{name}": (context, { params, by, browser }) =>
    unlockPlace(context, params, { by, address: browser.address }),

  // Signs a user out, or unlinks them from sign-in services, at an administrator's request.

  "DELETE /api/v1/users/{login}/browsers": (context, { params, by }) =>
    withUser(context, params.login, ({ id: user }) => {
      const sessions = context.accounting.query({ name: "sessions", user }).map(({ id }) => id);
      return context.accounting.execute({ name: "sign-out-user", by, user, sessions });
    }),

  "DELETE /api/v1/users/{login}/sign-in-services": (context, { params, by }) =>
    withUser(context, params.login, ({ id: user }) =>
      context.accounting.execute({ name: "unlink-user", by, user }),
    ),

  // Signs browsers in and out.

  "POST /api/v1/session": async (context, { body, browser }) => {
    const { login, password, code, passkey, ownDevice } = body;
    const user = await context.signIn.byPassword(login, password, signInPageOrigin(browser));
    if (isRefusal(user)) return user;
    return openSession(context, user, browser, { password, ...defined({ code, passkey, ownDevice }) });
  },

  "POST /api/v1/session/entry": (context, { body, browser }) => enterFromService(context, browser, body),

  "POST /api/v1/session/link": async (context, { body, browser }) => {
    const user = await context.signIn.byLink(body.link, browser.address);
    return isRefusal(user) ? user : openSession(context, user, browser, body);
  },

  "POST /api/v1/session/proof": async (context, { me, session, body: { secret }, browser }) => {
    return (
      (await reauthenticate(context, { me, session, address: browser.address }, secret)) ?? { done: true }
    );
  },

  "POST /api/v1/session/proof/entry": async (context, { me, session, body, browser }) =>
    (await reauthenticateAtService(context, { me, session, browser }, body.proof)) ?? { done: true },

  "GET /api/v1/session/services": (context) => ({
    services: listOfferedProviders(context).map(({ name, title = name }) => ({ name, title })),
    ...(context.config.library.url === undefined ? {} : { libraryCards: true as const }),
    ...(listDirectories(context).length > 0 ? { directoryPasswords: true as const } : {}),
    ...(context.mailer.isSetUp && context.accounting.query({ name: "every-box-updated" })
      ? { resetsPasswords: true as const }
      : {}),
  }),

  "GET /api/v1/session": (context, { me, session }) => buildSessionView(context, me, session.id),

  "DELETE /api/v1/session": async (context, { me, by, session, browser, query }) => {
    browser.forget("session");
    context.recordSecurityEvent({ kind: "sign-out", way: "web", user: me, address: browser.address });
    // A visitor's mailed link may be in this browser's history, so it ends too.
    if (me.visit !== undefined && !query.keepLink) await endSessions(context, me, by, session.id);
    const ended = await context.accounting.execute({ name: "end-session", by, hash: session.id });
    const origin =
      session.provider === undefined || isRefusal(ended) ? undefined : boxOrigin(context, "outside");
    const next = origin && (await context.providers.signOutAddress(session, origin));
    return next ? { ...ended, next } : ended;
  },

  // External sign-in services: their settings, and the result of a test sign-in.

  "GET /api/v1/sign-in-services": async (context, { language }) => {
    const findProblem = await fetchServiceProblems(context);
    const providers = context.accounting.query({ name: "providers" });
    return { services: providers.map((provider) => toServiceView(context, provider, findProblem, language)) };
  },

  "PUT /api/v1/sign-in-services/{service}": async (context, { params, body, by, language }) => {
    const provider = await setProvider(context, params.service, body, by);
    return isRefusal(provider)
      ? provider
      : toServiceView(context, provider, await fetchServiceProblems(context), language);
  },

  "DELETE /api/v1/sign-in-services/{service}": (context, { params, by }) =>
    removeProvider(context, params.service, by),

  "POST /api/v1/sign-in-services/{service}/refresh": async (context, { params, language }) => {
    const provider = await refreshProvider(context, params.service);
    return isRefusal(provider)
      ? provider
      : toServiceView(context, provider, await fetchServiceProblems(context), language);
  },

  "GET /api/v1/sign-in-services/{service}/trial": async (context, { browser, language }) => {
    const trial = await context.providers.trialOf(
      browser.shown("sign-in") ?? "",
      boxOrigin(context, "outside") ?? "",
    );
    if (!trial) return refuse("sign-in-over");
    const user = trial.user && context.accounting.query({ name: "user", id: trial.user });
    const advice = trial.advice.map((each) => ({
      ...each,
      text: describeAdvice(language, each),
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

function toServiceView(
  context: SignInContext,
  stored: IdentityProvider,
  findProblem: FindServiceProblem,
  language: Language,
): SignInServiceView {
  const { operators, fence, version = 1, ...provider } = stored;
  const origin = boxOrigin(context, "outside");
  const problem = provider.offered && findProblem(stored);
  return completeView({
    ...provider,
    fenced: fence && fence === "on",
    ...(provider.kind === "saml" ? { signsRequests: provider.signsRequests ?? false } : {}),
    addsPeople: provider.addsPeople ?? false,
    offered: provider.offered ?? false,
    forOperators: operators !== "refused",
    ...(operators === undefined ? { onlyLinkedOperators: true as const } : {}),
    secret: hasSecret(context, "provider", stored),
    version,
    ...(origin === undefined ? {} : { register: serviceProviderUrls(origin, provider.name) }),
    ...(problem ? { problem: describeAdvice(language, problem) } : {}),
  });
}
