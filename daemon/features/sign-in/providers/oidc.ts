// OpenID Connect: the browser brings a code, and the provider gives signed claims for it.
import type { Configuration } from "openid-client";
import type { IdentityProvider } from "../../../domain/identity-provider.ts";
import { asFetch, type HttpClient } from "../../../runtime/outgoing/http-client.ts";
import { AnswerRefused, isPlainHttp, type PersonFacts, type SignInProtocol } from "./protocol.ts";

/** Loaded with the first sign-in: most boxes need none. */
const library = () => import("openid-client");

/** Descriptions of providers that are kept; beyond it all are asked for again. */
const mostKnown = 20;

export function oidc(http: HttpClient): SignInProtocol {
  const known = new Map<string, Configuration>();
  const describe = async (provider: IdentityProvider, secret: string | undefined): Promise<Configuration> => {
    const key = JSON.stringify([provider.name, provider.address, provider.client, secret]);
    const before = known.get(key);
    if (before) return before;
    const config = await discover(http, provider, secret);
    if (known.size >= mostKnown) known.clear();
    known.set(key, config);
    return config;
  };
  return {
    begin: async ({ provider, secret, own, state, derive }) => {
      const { buildAuthorizationUrl, calculatePKCECodeChallenge } = await library();
      const url = buildAuthorizationUrl(await describe(provider, secret), {
        redirect_uri: own.answer,
        scope: "openid profile email",
        state,
        nonce: derive("nonce"),
        code_challenge: await calculatePKCECodeChallenge(derive("code")),
        code_challenge_method: "S256",
      });
      return url.href;
    },

    check: async ({ provider, secret, own, state, derive }, { query }) => {
      const { authorizationCodeGrant, fetchUserInfo } = await library();
      const config = await describe(provider, secret);
      const tokens = await authorizationCodeGrant(config, new URL(`${own.answer}?${query}`), {
        expectedState: state,
        expectedNonce: derive("nonce"),
        pkceCodeVerifier: derive("code"),
        idTokenExpected: true,
      });
      const claims = tokens.claims();
      if (!claims) throw new AnswerRefused("no claims came back");
      const more = config.serverMetadata().userinfo_endpoint
        ? await fetchUserInfo(config, tokens.access_token, claims.sub)
        : {};
      const facts = factsOf({ ...more, ...claims });
      const session = claims["sid"];
      return {
        usual: "preferred_username",
        facts,
        ticket: typeof session === "string" ? session : claims.sub,
      };
    },

    signOut: async ({ provider, secret }, back) => {
      const config = await describe(provider, secret);
      if (!config.serverMetadata().end_session_endpoint) return undefined;
      const { buildEndSessionUrl } = await library();
      return buildEndSessionUrl(config, { post_logout_redirect_uri: back }).href;
    },

    ended: async ({ provider, secret }, { query, form }) => {
      // The provider's page asks for this address, in the browser of the user who signs out there.
      const session = new URLSearchParams(query).get("sid");
      const token = form["logout_token"];
      if (token === undefined) return session === null ? undefined : { tickets: [session] };
      const { issuer, jwks_uri } = (await describe(provider, secret)).serverMetadata();
      const { sid, sub } = await readLogoutToken(http, token, {
        issuer,
        keys: jwks_uri ?? "",
        client: provider.client ?? "",
      });
      return { tickets: [sid, sub].filter((each) => typeof each === "string") };
    },
  };
}

const loggedOut = "http://schemas.openid.net/event/backchannel-logout";
const tokenAge = "10 min";
const clocksDiffer = "3 min";

interface LogoutIssuer {
  readonly issuer: string;
  /** Address of the provider's keys. */
  readonly keys: string;
  readonly client: string;
}

/** Claims of a token by which the provider ends sessions. Throws where it is none, or not the provider's. */
async function readLogoutToken(
  http: HttpClient,
  token: string,
  { issuer, keys, client }: LogoutIssuer,
): Promise<Readonly<Record<string, unknown>>> {
  const { createRemoteJWKSet, customFetch, jwtVerify } = await import("jose");
  const options = { issuer, audience: client, maxTokenAge: tokenAge, clockTolerance: clocksDiffer };
  const { payload } = await jwtVerify(
    token,
    createRemoteJWKSet(new URL(keys), { [customFetch]: asFetch(http) }),
    options,
  );
  const events = payload["events"];
  const isLogout = typeof events === "object" && events !== null && loggedOut in events;
  // An ID token has a nonce, and ends nothing.
  if (!isLogout || "nonce" in payload) throw new AnswerRefused("this token ends no session");
  return payload;
}

async function discover(
  http: HttpClient,
  { address, client = "" }: IdentityProvider,
  secret: string | undefined,
): Promise<Configuration> {
  const openid = await library();
  const {
    allowInsecureRequests,
    ClientSecretBasic,
    ClientSecretPost,
    Configuration,
    discovery,
    enableNonRepudiationChecks,
    None,
  } = openid;
  const insecure = isPlainHttp(address) ? [allowInsecureRequests] : [];
  const found = await discovery(new URL(address), client, undefined, None(), {
    execute: insecure,
    [openid.customFetch]: asFetch(http),
  });
  const server = found.serverMetadata();
  // Without a list the provider takes what the protocol calls basic.
  const isPost = server.token_endpoint_auth_methods_supported?.includes("client_secret_post") ?? false;
  const authentication =
    secret === undefined ? None() : isPost ? ClientSecretPost(secret) : ClientSecretBasic(secret);
  const config = new Configuration(server, client, undefined, authentication);
  config[openid.customFetch] = asFetch(http);
  for (const allow of insecure) allow(config);
  enableNonRepudiationChecks(config);
  return config;
}

/** Protocol's own claims, which say nothing about the person. */
const technical: ReadonlySet<string> = new Set([
  "iss",
  "aud",
  "exp",
  "iat",
  "nbf",
  "nonce",
  "at_hash",
  "c_hash",
  "azp",
  "jti",
  "auth_time",
  "acr",
  "amr",
  "sid",
]);

/** An address that its owner did not prove is none. */
function factsOf(claims: Readonly<Record<string, unknown>>): PersonFacts {
  const facts: Record<string, string[]> = {};
  for (const [name, value] of Object.entries(claims)) {
    if (technical.has(name) || (name === "email" && String(claims["email_verified"]) !== "true")) continue;
    const values = (Array.isArray(value) ? value : [value]).filter((each) =>
      ["string", "number", "boolean"].includes(typeof each),
    );
    if (values.length > 0) facts[name] = values.map(String);
  }
  return facts;
}
