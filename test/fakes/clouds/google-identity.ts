// Simulates Google's OAuth token endpoint for service accounts with domain-wide delegation.
// Sources: Google's guides "Using OAuth 2.0 for Server to Server Applications" and "OAuth 2.0 Mechanism" for
// Gmail, and the package google-auth-library. Several causes share the code `invalid_grant`, so the
// descriptions begin with the words by which Google tells them apart.
import { generateKeyPairSync, type KeyObject, randomBytes, randomInt, verify } from "node:crypto";
import type { Clock } from "#runtime/clock.ts";
import {
  type Answer,
  type CloudRequest,
  type Jwt,
  type MailProtocol,
  Refused,
  readJwt,
  Troubles,
} from "./exchange.ts";
import type { WorkspaceDirectory, WorkspaceUser } from "./workspace-directory.ts";

const scopeBase = "https://www.googleapis.com/auth/";
export const googleScopes = {
  users: `${scopeBase}admin.directory.user.readonly`,
  groups: `${scopeBase}admin.directory.group.readonly`,
  members: `${scopeBase}admin.directory.group.member.readonly`,
  mail: "https://mail.google.com/",
  imapAdmin: `${scopeBase}gmail.imap_admin`,
} as const;

/** A test may change whatever is not read-only. */
export interface ServiceAccount {
  readonly email: string;
  /** The service account's id, typed into Google's Admin console to let it act for the domain's users. */
  readonly clientId: string;
  /** The text of the JSON file that Google's console saves. */
  readonly keyFile: string;
  /** The scopes of the delegation. None means that there is no delegation. */
  delegatedScopes: string[];
  keyDeleted: boolean;
  state: "enabled" | "disabled" | "deleted";
  /** Whether the Admin SDK API is enabled in the account's project. */
  apiEnabled: boolean;
}

export interface GoogleToken {
  readonly account: ServiceAccount;
  /** The user for whom the account acts, if any. */
  readonly user: WorkspaceUser | undefined;
  readonly scopes: readonly string[];
  expiresAt: number;
}

const publicTokenUrl = "https://oauth2.googleapis.com/token";
const allowedSkewSeconds = 300;

const refusal = (status: number, error: string, description: string): Refused =>
  new Refused({ status, body: { error, error_description: description } });

export class GoogleIdentity {
  /** Lifetime of the tokens that are issued from now on. */
  tokenSeconds = 3599;
  readonly troubles = new Troubles<"unavailable">(
    () => refusal(503, "internal_failure", "Try later.").answer,
  );
  readonly #accounts = new Map<
    string,
    { account: ServiceAccount; keys: Record<"publicKey" | "privateKey", KeyObject> }
  >();
  readonly #tokens = new Map<string, GoogleToken>();
  readonly #directory: WorkspaceDirectory;
  readonly #clock: Pick<Clock, "now">;

  constructor(directory: WorkspaceDirectory, clock: Pick<Clock, "now">) {
    this.#directory = directory;
    this.#clock = clock;
  }

  /**
   * Creates a service account with a key. By default it may read users and groups and use mail. `tokenUrl`
   * replaces Google's address in the key file.
   */
  register({
    tokenUrl = publicTokenUrl,
    delegatedScopes = [googleScopes.users, googleScopes.groups, googleScopes.members, googleScopes.mail],
  }: {
    readonly tokenUrl?: string;
    readonly delegatedScopes?: readonly string[];
  } = {}): ServiceAccount {
    const keys = generateKeyPairSync("rsa", { modulusLength: 2048 });
    const project = "printing-204817";
    const email = `quoin-${this.#accounts.size + 1}@${project}.iam.gserviceaccount.com`;
    const clientId = `1${randomInt(1e9, 1e10)}${randomInt(1e9, 1e10)}`;
    const file = {
      type: "service_account",
      project_id: project,
      private_key_id: randomBytes(20).toString("hex"),
      private_key: keys.privateKey.export({ type: "pkcs8", format: "pem" }),
      client_email: email,
      client_id: clientId,
      auth_uri: "https://accounts.google.com/o/oauth2/auth",
      token_uri: tokenUrl,
      auth_provider_x509_cert_url: "https://www.googleapis.com/oauth2/v1/certs",
      client_x509_cert_url: `https://www.googleapis.com/robot/v1/metadata/x509/${encodeURIComponent(email)}`,
      universe_domain: "googleapis.com",
    };
    const account: ServiceAccount = {
      email,
      clientId,
      keyFile: `${JSON.stringify(file, null, 2)}\n`,
      delegatedScopes: [...delegatedScopes],
      keyDeleted: false,
      state: "enabled",
      apiEnabled: true,
    };
    this.#accounts.set(email, { account, keys });
    return account;
  }

  /** Ends all tokens that were issued so far. */
  expireTokens(): void {
    for (const token of this.#tokens.values()) token.expiresAt = 0;
  }

  findValidToken(token: string): GoogleToken | undefined {
    const found = this.#tokens.get(token);
    return found && found.expiresAt > this.#clock.now() ? found : undefined;
  }

  opensMailbox(token: string, mailbox: string, protocol: MailProtocol): boolean {
    const { user, scopes = [] } = this.findValidToken(token) ?? {};
    const hasScope =
      scopes.includes(googleScopes.mail) || (protocol === "imap" && scopes.includes(googleScopes.imapAdmin));
    return hasScope && user !== undefined && !user.suspended && this.#directory.findUser(mailbox) === user;
  }

  answer(request: CloudRequest): Answer {
    return this.troubles.apply(request, () => {
      if (request.method !== "POST") return { status: 404, body: "" };
      if (request.form.get("grant_type") !== "urn:ietf:params:oauth:grant-type:jwt-bearer")
        throw refusal(400, "unsupported_grant_type", "Invalid grant_type");
      const jwt = readJwt(request.form.get("assertion") ?? "");
      if (!jwt) throw refusal(400, "invalid_request", "Bad Request");
      const account = this.#authenticate(jwt, [publicTokenUrl, `${request.url.origin}/token`]);
      const scopes = String(jwt.claims["scope"] ?? "").split(" ");
      const isScope = (scope: string): boolean =>
        scope === googleScopes.mail || /^https:\/\/www\.googleapis\.com\/auth\/[\w.-]+$/.test(scope);
      if (!scopes.every(isScope)) throw refusal(400, "invalid_scope", "Invalid OAuth scope");
      const subject = String(jwt.claims["sub"] ?? account.email);
      const user = subject === account.email ? undefined : this.#delegate(account, subject, scopes);
      const token = `ya29.${randomBytes(192).toString("base64url")}`;
      this.#tokens.set(token, {
        account,
        user,
        scopes,
        expiresAt: this.#clock.now() + this.tokenSeconds * 1000,
      });
      return {
        status: 200,
        body: { access_token: token, expires_in: this.tokenSeconds, token_type: "Bearer" },
      };
    });
  }

  #authenticate({ header, claims, signed, signature }: Jwt, audiences: readonly string[]): ServiceAccount {
    const { account, keys } = this.#accounts.get(String(claims["iss"])) ?? {};
    if (!account || !keys || account.state === "deleted")
      throw refusal(400, "invalid_grant", "Invalid grant: account not found");
    if (
      header["alg"] !== "RS256" ||
      account.keyDeleted ||
      !verify("sha256", signed, keys.publicKey, signature)
    )
      throw refusal(400, "invalid_grant", "Invalid JWT Signature.");
    if (account.state === "disabled") throw refusal(401, "disabled_client", "This client is switched off.");
    if (!audiences.includes(String(claims["aud"])))
      throw refusal(400, "invalid_grant", "Invalid JWT: Failed audience check.");
    const [now, from, until] = [this.#clock.now() / 1000, Number(claims["iat"]), Number(claims["exp"])];
    const isTimely = from <= now + allowedSkewSeconds && until >= now - allowedSkewSeconds;
    if (!isTimely || until < from || until - from > 3600 + allowedSkewSeconds)
      throw refusal(400, "invalid_grant", "Invalid JWT: Token must be a short-lived token; see iat and exp.");
    return account;
  }

  /** Scopes are compared as texts: a delegation that may write does not include the scope that only reads. */
  #delegate(account: ServiceAccount, subject: string, scopes: readonly string[]): WorkspaceUser {
    const user = this.#directory.findUser(subject);
    if (!user) throw refusal(400, "invalid_grant", "Invalid email or User ID");
    if (!scopes.every((scope) => account.delegatedScopes.includes(scope)))
      throw refusal(401, "unauthorized_client", "Client is unauthorized for this method or these scopes.");
    return user;
  }
}
