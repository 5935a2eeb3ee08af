// A fake OpenID Connect provider on loopback. It signs tokens with its own key, and checks codes, client
// secrets and PKCE as the protocol requires.
import { createHash, generateKeyPairSync, randomUUID, sign } from "node:crypto";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";

export interface OidcProvider {
  readonly issuer: string;
  readonly client: string;
  readonly secret: string;
  /** Changes the claims of the next ID token. */
  tamper: ((claims: Record<string, unknown>) => Record<string, unknown>) | undefined;
  /** If true, ID tokens are signed with a key that is not the provider's. */
  forge: boolean;
  /** Returns a back-channel logout token, which tells a client that the user's session has ended. */
  logoutToken(sub: string, changed?: Readonly<Record<string, unknown>>): string;
  close(): Promise<void>;
}

interface Grant {
  readonly sub: string;
  readonly redirect: string;
  readonly nonce: string;
  readonly challenge: string;
}

const encodeJson = (value: object): string => Buffer.from(JSON.stringify(value)).toString("base64url");

/** Starts the provider. `people` maps each name typed on its sign-in page to that user's claims. */
export async function startOidcProvider(
  people: Readonly<Record<string, Readonly<Record<string, unknown>>>>,
): Promise<OidcProvider> {
  const own = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const foreign = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const codes = new Map<string, Grant>();
  const tokens = new Map<string, string>();

  const claimsOf = (sub: string) => {
    const now = Math.floor(Date.now() / 1000);
    return {
      iss: provider.issuer,
      aud: provider.client,
      sub,
      iat: now,
      exp: now + 300,
      sid: `session-${sub}`,
    };
  };

  const idToken = ({ sub, nonce }: Grant): string => {
    const claims = { ...claimsOf(sub), nonce };
    return signed(provider.tamper?.(claims) ?? claims);
  };

  const signed = (claims: object): string => {
    const head = encodeJson({ alg: "RS256", typ: "JWT", kid: "own" });
    const body = encodeJson(claims);
    const key = provider.forge ? foreign.privateKey : own.privateKey;
    return `${head}.${body}.${sign("sha256", Buffer.from(`${head}.${body}`), key).toString("base64url")}`;
  };

  const authorize = async (
    request: IncomingMessage,
    response: ServerResponse,
    { searchParams }: URL,
  ): Promise<void> => {
    if (request.method !== "POST") {
      response.setHeader("content-type", "text/html; charset=utf-8");
      return void response.end(
        '<!doctype html><title>OIDC</title><form method="post"><label>User <input name="user"></label><button>Log in</button></form>',
      );
    }
    const given = (name: string): string => searchParams.get(name) ?? "";
    const code = randomUUID();
    const sub = new URLSearchParams(await text(request)).get("user") ?? "";
    codes.set(code, {
      sub,
      redirect: given("redirect_uri"),
      nonce: given("nonce"),
      challenge: given("code_challenge"),
    });
    const back = new URL(given("redirect_uri"));
    back.searchParams.set("code", code);
    back.searchParams.set("state", given("state"));
    response.writeHead(302, { location: back.href }).end();
  };

  const token = async (request: IncomingMessage): Promise<[number, object]> => {
    const form = new URLSearchParams(await text(request));
    const code = form.get("code") ?? "";
    const grant = codes.get(code);
    codes.delete(code);
    const challenge = createHash("sha256")
      .update(form.get("code_verifier") ?? "")
      .digest("base64url");
    // The client id and secret are both form-encoded (RFC 6749, 2.3.1).
    const shown = Buffer.from(
      (request.headers.authorization ?? "").replace("Basic ", ""),
      "base64",
    ).toString();
    const [client, secret] = shown.split(":").map((part) => decodeURIComponent(part.replaceAll("+", " ")));
    if (client !== provider.client || secret !== provider.secret) return [401, { error: "invalid_client" }];
    if (!grant || grant.challenge !== challenge || grant.redirect !== form.get("redirect_uri"))
      return [400, { error: "invalid_grant" }];
    const access = randomUUID();
    tokens.set(access, grant.sub);
    return [200, { access_token: access, token_type: "Bearer", expires_in: 300, id_token: idToken(grant) }];
  };

  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const url = new URL(request.url ?? "/", "http://localhost");
    const respond = (status: number, body: object): void =>
      void response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
    const { issuer } = provider;
    switch (url.pathname) {
      case "/.well-known/openid-configuration":
        return respond(200, {
          issuer,
          authorization_endpoint: `${issuer}/authorize`,
          token_endpoint: `${issuer}/token`,
          userinfo_endpoint: `${issuer}/userinfo`,
          jwks_uri: `${issuer}/keys`,
          end_session_endpoint: `${issuer}/logout`,
          response_types_supported: ["code"],
          subject_types_supported: ["public"],
          id_token_signing_alg_values_supported: ["RS256"],
        });
      case "/keys":
        return respond(200, {
          keys: [{ ...own.publicKey.export({ format: "jwk" }), kid: "own", alg: "RS256", use: "sig" }],
        });
      case "/authorize":
        return authorize(request, response, url);
      case "/token":
        return respond(...(await token(request)));
      case "/userinfo": {
        const sub = tokens.get((request.headers.authorization ?? "").replace("Bearer ", ""));
        return sub === undefined ? respond(401, {}) : respond(200, { sub, ...people[sub] });
      }
      default:
        return void response.writeHead(url.pathname === "/logout" ? 200 : 404).end("Logged out");
    }
  };

  const server = createServer((request, response) => void answer(request, response));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const provider: OidcProvider = {
    issuer: `http://localhost:${(server.address() as AddressInfo).port}`,
    client: "quoin",
    secret: "a secret of the box",
    tamper: undefined,
    forge: false,
    logoutToken: (sub, changed = {}) =>
      signed({
        ...claimsOf(sub),
        jti: randomUUID(),
        events: { "http://schemas.openid.net/event/backchannel-logout": {} },
        ...changed,
      }),
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
  return provider;
}
