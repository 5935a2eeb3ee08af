// Simulates the v2.0 token endpoint of the Microsoft identity platform for client credentials.
// Sources: MicrosoftDocs/entra-docs (client credentials flow, certificate credentials, error codes), Microsoft's
// page on OAuth for IMAP, POP and SMTP, and the package @azure/msal-node. Codes and shapes are Microsoft's; the
// sentences after the codes are not, so a client must not depend on them.
import { constants, createHash, randomBytes, randomUUID, verify, X509Certificate } from "node:crypto";
import type { Clock } from "#runtime/clock.ts";
import {
  type Answer,
  type CloudRequest,
  isSameText,
  type Json,
  type MailProtocol,
  Refused,
  readJwt,
  Troubles,
} from "./exchange.ts";
import { createSelfSigned, type KeyAndCertificate } from "./self-signed.ts";

export interface Tenant {
  readonly id: string;
  readonly name: string;
  /** The default domain first. */
  readonly domains: readonly string[];
}

/** A registered application. A test may change whatever is not read-only. */
export interface Application {
  readonly clientId: string;
  /** The portal shows this beside the secret's value, and people copy it by mistake. */
  readonly secretId: string;
  secret: string;
  secretExpired: boolean;
  disabled: boolean;
  /** Uploaded certificates, as PEM. */
  certificates: string[];
  /** Application permissions with an administrator's consent. A token keeps those of its time of issue. */
  graphRoles: string[];
  outlookRoles: string[];
  /** Mailboxes that Exchange has opened to the application with `Add-MailboxPermission`. */
  mailboxes: string[];
}

export interface MicrosoftToken {
  readonly application: Application;
  readonly resource: "graph" | "outlook";
  readonly roles: readonly string[];
  expiresAt: number;
}

const resources: Readonly<Record<string, MicrosoftToken["resource"]>> = {
  "https://graph.microsoft.com": "graph",
  "https://outlook.office365.com": "outlook",
  "https://outlook.office.com": "outlook",
};
const mailRoles = { imap: "IMAP.AccessAsApp", smtp: "SMTP.SendAsApp" };
const assertionType = "urn:ietf:params:oauth:client-assertion-type:jwt-bearer";
const allowedSkewSeconds = 300;

export class MicrosoftIdentity {
  /** Lifetime of the tokens that are issued from now on. */
  tokenSeconds = 3599;
  readonly troubles = new Troubles<"throttled" | "unavailable">((kind) =>
    kind === "throttled"
      ? {
          ...this.#refusal(429, "temporarily_unavailable", 90055, "Slow down.").answer,
          headers: { "retry-after": "1" },
        }
      : this.#refusal(503, "temporarily_unavailable", 90033, "The directory is down for now.").answer,
  );
  readonly #applications: Application[] = [];
  readonly #tokens = new Map<string, MicrosoftToken>();
  readonly #tenant: Tenant;
  readonly #clock: Pick<Clock, "now">;

  constructor(tenant: Tenant, clock: Pick<Clock, "now">) {
    this.#tenant = tenant;
    this.#clock = clock;
  }

  /** Registers an application. By default it may read users and groups, and has the roles for mail but no mailbox. */
  register(changed: Partial<Application> = {}): Application {
    const application = {
      clientId: randomUUID(),
      secretId: randomUUID(),
      // The signs at the end show whether a client encodes its form.
      secret: `k3x8Q~${randomBytes(22).toString("base64url")}.+/=`,
      secretExpired: false,
      disabled: false,
      certificates: [],
      graphRoles: ["User.Read.All", "GroupMember.Read.All"],
      outlookRoles: Object.values(mailRoles),
      mailboxes: [],
      ...changed,
    };
    this.#applications.push(application);
    return application;
  }

  /** Makes an RSA key with a certificate, and uploads the certificate to the application. */
  addCertificate(application: Application): KeyAndCertificate {
    const made = createSelfSigned("rsa", ["application.example"]);
    application.certificates.push(made.cert);
    return made;
  }

  /** Ends all tokens that were issued so far. */
  expireTokens(): void {
    for (const token of this.#tokens.values()) token.expiresAt = 0;
  }

  findToken(token: string): MicrosoftToken | undefined {
    return this.#tokens.get(token);
  }

  opensMailbox(token: string, mailbox: string, protocol: MailProtocol): boolean {
    const found = this.#tokens.get(token);
    return (
      found?.resource === "outlook" &&
      found.expiresAt > this.#clock.now() &&
      found.roles.includes(mailRoles[protocol]) &&
      found.application.mailboxes.some((one) => isSameText(one, mailbox))
    );
  }

  answer(request: CloudRequest): Answer {
    return this.troubles.apply(request, () => {
      const [, tenant = "", ...rest] = request.url.pathname.split("/");
      this.#checkTenant(tenant);
      if (rest.join("/") === "oauth2/v2.0/token") return this.#issueToken(request);
      if (rest.join("/") !== "v2.0/.well-known/openid-configuration") return { status: 404, body: "" };
      const base = `${request.url.origin}/${this.#tenant.id}`;
      const body = {
        issuer: `${base}/v2.0`,
        token_endpoint: `${base}/oauth2/v2.0/token`,
        authorization_endpoint: `${base}/oauth2/v2.0/authorize`,
        jwks_uri: `${base}/discovery/v2.0/keys`,
        token_endpoint_auth_methods_supported: [
          "client_secret_post",
          "private_key_jwt",
          "client_secret_basic",
        ],
      };
      return { status: 200, body };
    });
  }

  #checkTenant(name: string): void {
    if ([this.#tenant.id, ...this.#tenant.domains].some((one) => isSameText(one, name))) return;
    if (/^(common|organizations|consumers)$/.test(name))
      throw this.#refusal(400, "invalid_request", 50059, "The request does not say which tenant is meant.");
    if (!/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$|^[\w-]+(\.[\w-]+)+$/i.test(name))
      throw this.#refusal(400, "invalid_request", 900023, `'${name}' is no tenant id and no domain.`);
    throw this.#refusal(400, "invalid_request", 90002, `There is no tenant '${name}'.`);
  }

  #issueToken(request: CloudRequest): Answer {
    if (request.method !== "POST") throw this.#refusal(400, "invalid_request", 900561, "Use POST.");
    if (this.#required(request, "grant_type") !== "client_credentials")
      throw this.#refusal(400, "unsupported_grant_type", 70003, "This grant type is not served.");
    const scopes = this.#required(request, "scope").trim().split(/ +/);
    const application = this.#authenticate(request);
    const audience = this.#audienceOf(scopes);
    const resource = resources[audience]!;
    const roles = [...(resource === "graph" ? application.graphRoles : application.outlookRoles)];
    const now = Math.floor(this.#clock.now() / 1000);
    const claims = {
      aud: audience,
      iss: `https://sts.windows.net/${this.#tenant.id}/`,
      iat: now,
      nbf: now,
      exp: now + this.tokenSeconds,
      appid: application.clientId,
      idtyp: "app",
      // An application without consent still gets a token, which lacks this claim.
      ...(roles.length > 0 && { roles }),
      tid: this.#tenant.id,
      ver: "1.0",
    };
    const encode = (part: Json): string => Buffer.from(JSON.stringify(part)).toString("base64url");
    // Clients never verify an access token, so random bytes stand in for the signature. There are enough of
    // them to make the token as long as Microsoft's.
    const token = `${encode({ typ: "JWT", alg: "RS256" })}.${encode(claims)}.${randomBytes(768).toString("base64url")}`;
    this.#tokens.set(token, { application, resource, roles, expiresAt: claims.exp * 1000 });
    const seconds = this.tokenSeconds;
    return {
      status: 200,
      body: { token_type: "Bearer", expires_in: seconds, ext_expires_in: seconds, access_token: token },
    };
  }

  #audienceOf(scopes: readonly string[]): string {
    const [scope = "", other] = scopes;
    if (!scope.endsWith("/.default"))
      throw this.#refusal(400, "invalid_scope", 1002012, `The scope ${scope} has to end in /.default.`);
    if (other !== undefined) throw this.#refusal(400, "invalid_scope", 70011, "Name one resource only.");
    const audience = scope.replace(/\/+\.default$/, "");
    if (!Object.hasOwn(resources, audience))
      throw this.#refusal(400, "invalid_resource", 500011, `The tenant has no resource ${audience}.`);
    return audience;
  }

  #authenticate(request: CloudRequest): Application {
    const basic = /^Basic (.+)$/.exec(request.headers.authorization ?? "")?.[1];
    const [basicId, basicSecret] = (basic ? Buffer.from(basic, "base64").toString().split(":") : []).map(
      (part) => new URLSearchParams(`part=${part}`).get("part"),
    );
    const id = basicId ?? this.#required(request, "client_id");
    const application = this.#applications.find(({ clientId }) => isSameText(clientId, id));
    if (!application)
      throw this.#refusal(400, "unauthorized_client", 700016, `The tenant has no application '${id}'.`);
    if (application.disabled)
      throw this.#refusal(400, "unauthorized_client", 7000112, `The application '${id}' is switched off.`);
    const secret = basicSecret ?? request.form.get("client_secret");
    if (request.form.has("client_assertion")) this.#checkAssertion(request, application);
    else if (!secret) throw this.#refusal(401, "invalid_client", 7000216, "Send a secret or an assertion.");
    else if (secret !== application.secret)
      throw this.#refusal(401, "invalid_client", 7000215, `This is not the value of a secret of '${id}'.`);
    else if (application.secretExpired)
      throw this.#refusal(401, "invalid_client", 7000222, `The secret of '${id}' has run out.`);
    return application;
  }

  #checkAssertion(request: CloudRequest, application: Application): void {
    const jwt = readJwt(this.#required(request, "client_assertion"));
    if (this.#required(request, "client_assertion_type") !== assertionType || !jwt?.claims["jti"])
      throw this.#refusal(400, "invalid_request", 50027, "The assertion is malformed.");
    const { header, claims } = jwt;
    const certificate = application.certificates
      .map((pem) => new X509Certificate(pem))
      .find(({ raw }) => {
        const thumbprint = (hash: string): string => createHash(hash).update(raw).digest("base64url");
        return header["x5t#S256"] === thumbprint("sha256") || header["x5t"] === thumbprint("sha1");
      });
    const paddings: Record<string, number> = {
      RS256: constants.RSA_PKCS1_PADDING,
      PS256: constants.RSA_PKCS1_PSS_PADDING,
    };
    const padding = paddings[String(header["alg"])];
    if (
      certificate?.publicKey.asymmetricKeyType !== "rsa" ||
      padding === undefined ||
      Date.parse(certificate.validTo) < this.#clock.now() ||
      !verify("sha256", jwt.signed, { key: certificate.publicKey, padding, saltLength: 32 }, jwt.signature)
    )
      throw this.#refusal(
        401,
        "invalid_client",
        700027,
        "No valid certificate of the application signed this.",
      );
    if (![claims["iss"], claims["sub"]].every((one) => isSameText(one, application.clientId)))
      throw this.#refusal(401, "invalid_client", 700021, "The assertion names another application.");
    const audiences = [this.#tenant.id, ...this.#tenant.domains].map(
      (tenant) => `${request.url.origin}/${tenant}/oauth2/v2.0/token`,
    );
    if (!audiences.some((one) => isSameText(one, claims["aud"])))
      throw this.#refusal(401, "invalid_client", 700023, "The assertion is meant for another endpoint.");
    const now = this.#clock.now() / 1000;
    if (
      !(Number(claims["exp"]) > now - allowedSkewSeconds) ||
      Number(claims["nbf"]) > now + allowedSkewSeconds
    )
      throw this.#refusal(401, "invalid_client", 700024, "The assertion is not valid at this time.");
  }

  #required({ form }: CloudRequest, name: string): string {
    const value = form.get(name);
    if (!value) throw this.#refusal(400, "invalid_request", 900144, `The form lacks '${name}'.`);
    return value;
  }

  #refusal(status: number, error: string, code: number, sentence: string): Refused {
    const timestamp = `${new Date(this.#clock.now()).toISOString().slice(0, 19).replace("T", " ")}Z`;
    const [trace, correlation] = [randomUUID(), randomUUID()];
    const body = {
      error,
      error_description: `AADSTS${code}: ${sentence}\r\nTrace ID: ${trace}\r\nCorrelation ID: ${correlation}\r\nTimestamp: ${timestamp}`,
      error_codes: [code],
      timestamp,
      trace_id: trace,
      correlation_id: correlation,
    };
    return new Refused({ status, body });
  }
}
