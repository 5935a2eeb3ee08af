// Single sign-on with external identity providers: redirects users there, verifies the response and finds the
// matching user.

import { openSecret } from "#access/record-secrets.ts";
import type { Core } from "#core.ts";
import {
  type IdentityProvider,
  isMetadataExpired,
  type ProvenSignIn,
  type ProviderKind,
} from "#domain/access/identity-provider.ts";
import { findOutsiderSign } from "#domain/access/provider-fence.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import { classifyConnectionError } from "#domain/boxes/connection-failure.ts";
import { defined } from "#domain/defined.ts";
import type { ProviderName, UserId } from "#domain/ids.ts";
import { hasSuccessor, isUserActive, type User } from "#domain/people/user.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import type { Secrets } from "#runtime/crypto/secrets.ts";
import type { ProviderMemberships } from "#state/people/service-groups.ts";
import { adviseOnFailure, adviseOnPerson, describeFailure } from "./advice.ts";
import type { Advice } from "./advice-codes.ts";
import { readMemberships, readWindowsName, valuesOf } from "./attributes.ts";
import { createCasProtocol } from "./cas.ts";
import { type CloudAccountParts, preferCloudAccount } from "./cloud-accounts.ts";
import { MetadataRefresh } from "./metadata-refresh.ts";
import { createOidcProtocol } from "./oidc.ts";
import {
  type EndedSessions,
  type PersonFacts,
  type ProvenPerson,
  type ProviderRequest,
  type SignInCallback,
  type SignInProtocol,
  SignInRejected,
  type SignInRequest,
  type SignOutMessage,
  serviceProviderUrls,
} from "./protocol.ts";
import { ProviderHealth } from "./provider-health.ts";
import { saml } from "./saml.ts";
import { decodeSignInState, encodeSignInState, type SignInPurpose, type SignInState } from "./state.ts";
import { addUser, describeAccount, findUser, type MatchingParts } from "./user-matching.ts";

export interface ReceivedAnswer extends SignInCallback {
  readonly provider: ProviderName;
  /** Public address of the boxes, such as https://print.school.example. */
  readonly origin: string;
  /** The hash of a token held by the browser that delivered the identity provider's response to the box. */
  readonly proof: string;
}

/** The result of a test sign-in: the attributes received, and the user they would match. */
export interface SignInTrial extends ProviderMemberships {
  readonly named: string;
  readonly facts: PersonFacts;
  readonly user?: UserId;
  readonly advice: readonly Advice[];
  /** For SAML, the address that goes on to try the sign-out. */
  readonly signOut?: string;
}

interface BeginOptions {
  readonly purpose: SignInPurpose;
  readonly token: string;
  readonly origin: string;
  /** Set if somebody has signed out in this browser, whose session at the provider may still be open. */
  readonly asksAgain?: boolean;
}

interface ProviderSignInParts
  extends MatchingParts,
    Pick<CloudAccountParts, "deriveUserId">,
    Pick<Core, "box" | "http" | "clock" | "log" | "recordSecurityEvent"> {
  readonly secrets: Pick<Secrets, "mac" | "encrypt" | "decrypt" | "tokenHash">;
}

/** How long to wait for a record written by another box to replicate here. */
const replicationWaitMs = 2_000;
const pollIntervalMs = 50;
/** The most characters of attributes stored for a test sign-in's result page. */
const maxTrialLength = 16_000;
/** The most characters that a session keeps for the sign-out at its provider. */
const maxHintLength = 4_000;
const by = { kind: "box", name: "sign-in" } as const;

/** Sign-in at identity providers, each by the protocol of its kind. */
export class ProviderSignIn {
  readonly metadata: MetadataRefresh;
  readonly health: ProviderHealth;
  readonly #parts: ProviderSignInParts;
  readonly #protocols: Readonly<Record<ProviderKind, SignInProtocol>>;

  constructor(parts: ProviderSignInParts) {
    this.#parts = parts;
    this.metadata = new MetadataRefresh(parts);
    this.health = new ProviderHealth(parts);
    this.#protocols = { cas: createCasProtocol(parts.http), oidc: createOidcProtocol(parts.http), saml };
  }

  /**
   * Starts a sign-in and returns the identity provider's URL. The box stores nothing: the browser keeps
   * `token` until it comes back from the provider.
   */
  async begin(name: ProviderName, options: BeginOptions): Promise<string | Refusal> {
    const { accounting, secrets, clock } = this.#parts;
    const provider = accounting.query({ name: "provider", provider: name });
    if (!provider || (!provider.offered && options.purpose !== "trial")) return refuse("provider-off");
    const { purpose, token, origin } = options;
    const begun = { id: secrets.tokenHash(token), purpose, at: clock.now() };
    const request = this.#request(provider, origin, encodeSignInState(secrets, name, begun), begun);
    // A trial also demands a new authentication, to find out whether the provider honours the demand.
    const asksAgain = options.asksAgain || purpose === "trial";
    try {
      return await this.#protocols[provider.kind].begin({ ...request, ...(asksAgain ? { asksAgain } : {}) });
    } catch (error) {
      this.health.noteFailure(provider, error, origin);
      await this.#recordFailedTrial(provider, begun, adviseOnFailure(error));
      return this.#toRefusal(provider, error);
    }
  }

  /** Parses the state parameter of a response. Returns undefined if it is forged or expired. */
  stateOf({ provider, query, form }: Omit<ReceivedAnswer, "proof" | "origin">): SignInState | undefined {
    const { secrets, clock } = this.#parts;
    return decodeSignInState(secrets, provider, stateIn({ query, form }), clock.now());
  }

  /** Verifies a provider's response and records the user it identifies. Only voting boxes may call this. */
  async check(received: ReceivedAnswer): Promise<{ readonly done: true } | Refusal> {
    const { accounting } = this.#parts;
    const provider = accounting.query({ name: "provider", provider: received.provider });
    const state = this.stateOf(received);
    if (!provider || !state || accounting.query({ name: "sign-in", id: state.id }))
      return refuse("sign-in-over");
    if (!provider.offered && state.purpose !== "trial") return refuse("provider-off");
    let person: ProvenPerson | Refusal;
    try {
      person = await this.#withCurrentKeys(provider, (current) => {
        if (isMetadataExpired(current, this.#parts.clock.now()))
          throw new SignInRejected("its metadata has expired", "metadata-expired");
        const request = this.#request(current, received.origin, stateIn(received), state);
        return this.#protocols[current.kind].check(request, received);
      });
    } catch (error) {
      this.health.noteFailure(provider, error, received.origin);
      await this.#recordFailedTrial(provider, state, adviseOnFailure(error, received));
      return this.#toRefusal(provider, error);
    }
    this.health.clear(provider.name);
    return isRefusal(person) ? person : this.#record(provider, { ...state, proof: received.proof }, person);
  }

  /**
   * Returns the user who completed a sign-in at an identity provider. The browser must present both `token`
   * and `proof`. `token` shows that this browser started the sign-in, and `proof` shows that it also delivered
   * back the provider's response.
   */
  async entryOf(
    token: string,
    proof: string,
  ): Promise<{ readonly user: User; readonly signIn: string } | Refusal> {
    const { accounting, secrets, clock } = this.#parts;
    const id = secrets.tokenHash(token);
    // Another box may have just recorded the sign-in, so wait for it to replicate.
    for (
      let waited = 0;
      waited < replicationWaitMs && !accounting.query({ name: "sign-in", id });
      waited += pollIntervalMs
    )
      await clock.sleep(pollIntervalMs);
    const answer = accounting.query({ name: "sign-in", id });
    if (!answer || answer.used || answer.trial !== undefined || answer.proof !== secrets.tokenHash(proof))
      return refuse("sign-in-over");
    const user = answer.user === undefined ? undefined : accounting.query({ name: "user", id: answer.user });
    return user ? { user, signIn: id } : refuse("provider-unknown-person", { login: answer.named });
  }

  /** Verifies a message. If the provider's known keys do not do, reads its metadata again and tries once more. */
  async #withCurrentKeys<T>(
    provider: IdentityProvider,
    verify: (provider: IdentityProvider) => Promise<T>,
  ): Promise<T> {
    try {
      return await verify(provider);
    } catch (error) {
      const { code } = adviseOnFailure(error);
      const renewed =
        (code === "signature" || code === "metadata-expired") && (await this.metadata.findNewKeys(provider));
      if (!renewed) throw error;
      return verify(renewed);
    }
  }

  async trialOf(token: string, origin: string): Promise<SignInTrial | undefined> {
    const { accounting, secrets } = this.#parts;
    const answer = accounting.query({ name: "sign-in", id: secrets.tokenHash(token) });
    const facts = this.#decrypt(answer?.trial);
    if (!answer || facts === undefined) return undefined;
    const provider = accounting.query({ name: "provider", provider: answer.provider });
    const signOut =
      provider?.kind === "saml" && answer.signOutHint ? await this.signOutAddress(answer, origin) : undefined;
    return {
      named: answer.named,
      facts: JSON.parse(facts) as PersonFacts,
      ...(provider && readMemberships(provider, JSON.parse(facts) as PersonFacts).brought),
      advice: JSON.parse(this.#decrypt(answer.advice) ?? "[]") as Advice[],
      ...defined({ user: answer.user, signOut }),
    };
  }

  /**
   * Handles a provider's sign-out message by ending the matching sessions. Returns undefined if it is not
   * such a message. `browserSession` is the session token of the browser that delivered it.
   */
  async endByProvider(
    name: ProviderName,
    message: SignOutMessage,
    origin: string,
    browserSession?: string,
  ): Promise<EndedSessions | Refusal | undefined> {
    const provider = this.#parts.accounting.query({ name: "provider", provider: name });
    if (!provider) return undefined;
    try {
      const ended = await this.#withCurrentKeys(provider, (current) =>
        this.#protocols[current.kind].ended(this.#providerRequest(current, origin), message),
      );
      if (ended) await this.#endSessions(name, ended, browserSession);
      return ended;
    } catch (error) {
      return this.#toRefusal(provider, error);
    }
  }

  async #endSessions(
    provider: ProviderName,
    ended: EndedSessions,
    browserSession: string | undefined,
  ): Promise<void> {
    const { accounting, secrets } = this.#parts;
    const tickets = ended.tickets.map((ticket) => secrets.tokenHash(ticket));
    const account = ended.account && secrets.tokenHash(ended.account);
    const own = ended.endsOwnSession && browserSession && secrets.tokenHash(browserSession);
    if (tickets.length === 0 && !account && !own) return;
    const isEnded = (session: BrowserSession): boolean =>
      tickets.includes(session.ticket ?? "") ||
      session.id === own ||
      (!!account && session.account === account);
    for (const session of accounting.query({ name: "provider-sessions", provider }).filter(isEnded)) {
      await accounting.execute({ name: "end-session", by, hash: session.id });
      const user = accounting.query({ name: "user", id: session.user });
      this.#parts.recordSecurityEvent({ kind: "sign-out", way: "web", proof: "sign-in-service", user });
    }
  }

  /**
   * Returns the URL that also signs the user out at the provider, or undefined if there is none or the
   * provider is unreachable.
   */
  async signOutAddress(
    { provider: name, signOutHint, trial }: Partial<Pick<ProvenSignIn, "provider" | "signOutHint" | "trial">>,
    origin: string,
  ): Promise<string | undefined> {
    const provider = name && this.#parts.accounting.query({ name: "provider", provider: name });
    if (!provider) return undefined;
    const session = { hint: this.#decrypt(signOutHint), ...(trial ? ({ isTrial: true } as const) : {}) };
    return this.#protocols[provider.kind]
      .signOut(this.#providerRequest(provider, origin), session)
      .catch(() => undefined);
  }

  #decrypt(sealed: string | undefined): string | undefined {
    return sealed === undefined ? undefined : this.#parts.secrets.decrypt(sealed);
  }

  #providerRequest(provider: IdentityProvider, origin: string): ProviderRequest {
    const key =
      provider.kind === "saml" ? this.#parts.accounting.query({ name: "saml-key" })?.key : undefined;
    const secret = openSecret(this.#parts, { kind: "provider", name: provider.name }, provider.secret);
    return {
      provider,
      own: serviceProviderUrls(origin, provider.name),
      ...defined({ secret, key: this.#decrypt(key) }),
    };
  }

  #request(
    provider: IdentityProvider,
    origin: string,
    state: string,
    { purpose, at }: SignInState,
  ): SignInRequest {
    return {
      ...this.#providerRequest(provider, origin),
      state,
      at,
      derive: (use) => this.#parts.secrets.mac(`${use} ${state}`),
      ...(purpose === "proof" ? { asksAgain: true } : {}),
    };
  }

  async #record(
    provider: IdentityProvider,
    { id, purpose, proof, at }: SignInState & Pick<ReceivedAnswer, "proof">,
    person: ProvenPerson,
  ): Promise<{ readonly done: true } | Refusal> {
    const { accounting, secrets, clock, log } = this.#parts;
    const named = valuesOf(person.facts, provider.attribute ?? person.usual)[0] ?? "";
    const byName = named === "" ? undefined : findUser(this.#parts, provider, named);
    const found = preferCloudAccount(this.#parts, provider, person, byName);
    const isTrial = purpose === "trial";
    const isOutsider = findOutsiderSign(provider, { ...person, named }) !== undefined;
    if (isOutsider && !isTrial) return refuse("provider-outsider");
    const mayAdd = provider.addsPeople && !isTrial;
    const user = found ?? (mayAdd ? await addUser(this.#parts, provider, named, person.facts) : undefined);
    if (isRefusal(user)) return user;
    // The service may have checked the password of a stranger who was given this user's login or address.
    const isActive =
      user !== undefined &&
      !isOutsider &&
      isUserActive(user, clock.now()) &&
      !hasSuccessor(user, this.#parts.accounting.query({ name: "sources" }));
    const { brought, unusable } = readMemberships(provider, person.facts);
    if (unusable.length > 0)
      log.warn("a sign-in service sent groups whose names cannot be used", {
        service: provider.name,
        n: unusable.length,
      });
    const { ticket, account, signOutHint: hint, authenticationAgeMs: ageMs } = person;
    return accounting.execute({
      name: "record-sign-in",
      by,
      signIn: {
        id,
        proof,
        provider: provider.name,
        named: named.slice(0, 256),
        ...(isActive ? { user: user.id } : {}),
        ...defined({
          ticket: ticket && secrets.tokenHash(ticket),
          account: account && secrets.tokenHash(account),
          signOutHint: hint && hint.length <= maxHintLength ? secrets.encrypt(hint) : undefined,
          authenticatedAt: ageMs === undefined ? undefined : clock.now() - ageMs,
        }),
        ...(isTrial ? this.#describeTrial(provider, person, named, at) : {}),
      },
      over: accounting.query({ name: "sign-ins-over" }),
      ...(isActive ? { account: describeAccount(this.#parts, provider, user, named, person) } : {}),
      ...defined({ windowsName: readWindowsName(person.facts) }),
      ...(Object.keys(brought).length > 0 ? { brought } : {}),
    });
  }

  #describeTrial(
    provider: IdentityProvider,
    person: ProvenPerson,
    named: string,
    begunAt: number,
  ): Pick<ProvenSignIn, "trial" | "advice"> {
    const { accounting, secrets, clock } = this.#parts;
    const { brought } = readMemberships(provider, person.facts);
    const advice = adviseOnPerson({
      provider,
      person,
      named,
      elapsedMs: clock.now() - begunAt,
      withheld: accounting.query({ name: "withheld-by-service", provider: provider.name, brought }),
      isCloudAccount: preferCloudAccount(this.#parts, provider, person, undefined) !== undefined,
      findsUser: (settings, name) => findUser(this.#parts, settings, name) !== undefined,
    });
    return {
      trial: secrets.encrypt(JSON.stringify(truncateFacts(person.facts))),
      advice: secrets.encrypt(JSON.stringify([...advice])),
    };
  }

  /** Keeps the reason of a failure for the administrator who made the trial. Nobody else sees it. */
  async #recordFailedTrial(
    { name }: IdentityProvider,
    { id, purpose }: SignInState,
    advice: Advice,
  ): Promise<void> {
    if (purpose !== "trial") return;
    const { accounting, secrets } = this.#parts;
    const sealed = { trial: secrets.encrypt("{}"), advice: secrets.encrypt(JSON.stringify([advice])) };
    const signIn = { id, proof: "", provider: name, named: "", ...sealed };
    await accounting.execute({ name: "record-sign-in", by, signIn, over: [] });
  }

  /** Logs an error and turns it into the refusal that the person reads. */
  #toRefusal({ name, title = name }: IdentityProvider, error: unknown): Refusal {
    const isUnreachable = classifyConnectionError(error) !== undefined;
    this.#parts.log.warn(
      isUnreachable ? "a sign-in service does not answer" : "a sign-in service proved nobody",
      { service: name, problem: describeFailure(error) },
    );
    if (adviseOnFailure(error).code === "app-unapproved") return refuse("provider-unapproved");
    return refuse(isUnreachable ? "provider-silent" : "provider-refused", { name: title });
  }
}

const stateIn = ({ query, form }: SignInCallback): string =>
  form["RelayState"] ?? new URLSearchParams(query).get("state") ?? "";

/**
 * Truncates the attributes that an identity provider sent about a user to the leading ones that fit within
 * `maxTrialLength`.
 */
function truncateFacts(facts: PersonFacts): PersonFacts {
  let room = maxTrialLength;
  return Object.fromEntries(
    Object.entries(facts).filter((fact) => {
      room -= JSON.stringify(fact).length;
      return room > 0;
    }),
  );
}
