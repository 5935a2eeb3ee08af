// Signs people in at services outside the box: leads there, checks what comes back, and finds whom it names.
import type { Accounting } from "../../../accounting.ts";
import { defined } from "../../../domain/defined.ts";
import type { ProviderName, UserId } from "../../../domain/ids.ts";
import type { IdentityProvider, ProviderKind } from "../../../domain/identity-provider.ts";
import { isLogin, loginOf } from "../../../domain/login.ts";
import { isRefusal, type Refusal, refuse } from "../../../domain/refusal.ts";
import { isPresent, type User } from "../../../domain/user.ts";
import type { HttpClient } from "../../../runtime/outgoing/http-client.ts";
import type { Clock } from "../../../runtime/clock.ts";
import type { Log } from "../../../runtime/log.ts";
import type { Secrets } from "../../../runtime/secrets.ts";
import { cas } from "./cas.ts";
import { oidc } from "./oidc.ts";
import type {
  EndedSessions,
  OwnAddresses,
  PersonFacts,
  ProviderAnswer,
  ProviderRequest,
  ProvenPerson,
  SignInProtocol,
  SignInRequest,
  SignOutMessage,
} from "./protocol.ts";
import { saml } from "./saml.ts";
import { readState, type SignInPurpose, type SignInState, writeState } from "./state.ts";

export interface ReceivedAnswer extends ProviderAnswer {
  readonly provider: ProviderName;
  /** Public address of the boxes, such as https://print.school.example. */
  readonly origin: string;
  /** Hash of the proof for the browser that brings the answer. */
  readonly proof: string;
}

/** Result of a trial: what came back, and whom it would sign in. */
export interface SignInTrial {
  readonly named: string;
  readonly facts: PersonFacts;
  readonly user?: UserId;
}

interface Parts {
  readonly accounting: Pick<Accounting, "query" | "execute">;
  readonly secrets: Pick<Secrets, "mac" | "seal" | "unseal" | "tokenHash">;
  readonly http: HttpClient;
  readonly clock: Clock;
  readonly log: Log;
  readonly newId: () => string;
}

/** Time by which a record of one box is known to all. */
const lagMs = 2_000;
const lookEveryMs = 50;
/** Attributes of a trial that are kept for its page. */
const longestTrial = 16_000;

/** Addresses of this box that a provider needs: for its answers, for the metadata, and for signing out. */
export const ownAddresses = (origin: string, provider: ProviderName): OwnAddresses => ({
  answer: `${origin}/sign-in/${provider}/answer`,
  entity: `${origin}/sign-in/${provider}/metadata`,
  signOut: `${origin}/sign-in/${provider}/sign-out`,
});

/** Sign-in at identity providers, each by the protocol of its kind. */
export class ProviderSignIn {
  readonly #parts: Parts;
  readonly #protocols: Readonly<Record<ProviderKind, SignInProtocol>>;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#protocols = { cas: cas(parts.http), oidc: oidc(parts.http), saml };
  }

  /** Address of the provider's page. `token`: kept by the browser alone until it is back. */
  async begin(
    name: ProviderName,
    asked: { readonly purpose: SignInPurpose; readonly token: string; readonly origin: string },
  ): Promise<string | Refusal> {
    const { accounting, secrets, clock } = this.#parts;
    const provider = accounting.query({ name: "provider", provider: name });
    if (!provider || (!provider.offered && asked.purpose !== "trial")) return refuse("provider-off");
    const at = clock.now();
    const state = writeState(secrets, name, {
      id: secrets.tokenHash(asked.token),
      purpose: asked.purpose,
      at,
    });
    try {
      return await this.#protocols[provider.kind].begin(this.#request(provider, asked.origin, { state, at }));
    } catch (error) {
      return this.#failed(provider, error);
    }
  }

  /** State that comes back with an answer; undefined: forged, or too old. */
  stateOf({ provider, query, form }: Omit<ReceivedAnswer, "proof">): SignInState | undefined {
    const { secrets, clock } = this.#parts;
    return readState(secrets, provider, stateIn({ query, form }), clock.now());
  }

  /** Checks an answer and records whom it proves. Only a voter may. */
  async check(received: ReceivedAnswer): Promise<{ readonly done: true } | Refusal> {
    const { accounting } = this.#parts;
    const provider = accounting.query({ name: "provider", provider: received.provider });
    const state = this.stateOf(received);
    if (!provider || !state || accounting.query({ name: "sign-in", id: state.id }))
      return refuse("sign-in-over");
    if (!provider.offered && state.purpose !== "trial") return refuse("provider-off");
    let person: ProvenPerson | Refusal;
    try {
      person = await this.#protocols[provider.kind].check(
        this.#request(provider, received.origin, { state: stateIn(received), at: state.at }),
        received,
      );
    } catch (error) {
      return this.#failed(provider, error);
    }
    return isRefusal(person) ? person : this.#record(provider, { ...state, proof: received.proof }, person);
  }

  /** User whom an answer proves, for the browser that had asked and that also brought it: `token` shows the one, `proof` the other. */
  async entryOf(
    token: string,
    proof: string,
  ): Promise<{ readonly user: User; readonly signIn: string } | Refusal> {
    const { accounting, secrets, clock } = this.#parts;
    const id = secrets.tokenHash(token);
    // Another box recorded it a moment ago: this one's copy follows.
    for (let waited = 0; waited < lagMs && !accounting.query({ name: "sign-in", id }); waited += lookEveryMs)
      await clock.sleep(lookEveryMs);
    const answer = accounting.query({ name: "sign-in", id });
    if (!answer || answer.used || answer.trial !== undefined || answer.proof !== secrets.tokenHash(proof))
      return refuse("sign-in-over");
    const user = answer.user === undefined ? undefined : accounting.query({ name: "user", id: answer.user });
    return user ? { user, signIn: id } : refuse("provider-unknown-person", { login: answer.named });
  }

  trialOf(token: string): SignInTrial | undefined {
    const { accounting, secrets } = this.#parts;
    const answer = accounting.query({ name: "sign-in", id: secrets.tokenHash(token) });
    const facts = answer?.trial === undefined ? undefined : secrets.unseal(answer.trial);
    return answer && facts !== undefined
      ? { named: answer.named, facts: JSON.parse(facts) as PersonFacts, ...defined({ user: answer.user }) }
      : undefined;
  }

  /** Ends sessions that the provider has ended. undefined: it was no such message. */
  async endByProvider(
    name: ProviderName,
    message: SignOutMessage,
    origin: string,
  ): Promise<EndedSessions | Refusal | undefined> {
    const provider = this.#parts.accounting.query({ name: "provider", provider: name });
    if (!provider) return undefined;
    try {
      const ended = await this.#protocols[provider.kind].ended(this.#lasting(provider, origin), message);
      for (const ticket of ended?.tickets ?? []) await this.#endTicket(name, ticket);
      return ended;
    } catch (error) {
      return this.#failed(provider, error);
    }
  }

  async #endTicket(provider: ProviderName, ticket: string): Promise<void> {
    const { accounting, secrets } = this.#parts;
    const by = { kind: "box", name: "sign-in" } as const;
    for (const { id } of accounting.query({
      name: "sessions-of-ticket",
      provider,
      ticket: secrets.tokenHash(ticket),
    }))
      await accounting.execute({ name: "end-session", by, hash: id });
  }

  /** Page that ends the session at the provider, too; undefined: it has none, or does not answer. */
  async signOutAddress(name: ProviderName, origin: string): Promise<string | undefined> {
    const provider = this.#parts.accounting.query({ name: "provider", provider: name });
    if (!provider) return undefined;
    return this.#protocols[provider.kind]
      .signOut(this.#lasting(provider, origin), `${origin}/`)
      .catch(() => undefined);
  }

  #lasting(provider: IdentityProvider, origin: string): ProviderRequest {
    const {
      state: _state,
      at: _at,
      derive: _derive,
      ...request
    } = this.#request(provider, origin, { state: "", at: 0 });
    return request;
  }

  #request(
    provider: IdentityProvider,
    origin: string,
    { state, at }: Pick<SignInRequest, "state" | "at">,
  ): SignInRequest {
    const { secrets } = this.#parts;
    const secret = provider.secret === undefined ? undefined : secrets.unseal(provider.secret);
    return {
      provider,
      own: ownAddresses(origin, provider.name),
      state,
      at,
      derive: (purpose) => secrets.mac(`${purpose} ${state}`),
      ...defined({ secret }),
    };
  }

  async #record(
    provider: IdentityProvider,
    { id, purpose, proof }: SignInState & Pick<ReceivedAnswer, "proof">,
    person: ProvenPerson,
  ): Promise<{ readonly done: true } | Refusal> {
    const { accounting, secrets, clock } = this.#parts;
    const named = person.facts[provider.attribute ?? person.usual]?.[0] ?? "";
    const found = named === "" ? undefined : this.#find(provider, named);
    const isTrial = purpose === "trial";
    const user =
      found ?? (provider.addsPeople && !isTrial ? await this.#add(provider, named, person.facts) : undefined);
    if (isRefusal(user)) return user;
    const isHere = user !== undefined && isPresent(user, clock.now());
    const trial = isTrial ? secrets.seal(JSON.stringify(fitting(person.facts))) : undefined;
    return accounting.execute({
      name: "record-sign-in",
      by: { kind: "box", name: "sign-in" },
      signIn: {
        id,
        proof,
        provider: provider.name,
        named: named.slice(0, 256),
        ...(isHere ? { user: user.id } : {}),
        ...(person.ticket === undefined ? {} : { ticket: secrets.tokenHash(person.ticket) }),
        ...defined({ trial }),
      },
      over: accounting.query({ name: "sign-ins-over" }),
    });
  }

  #find({ finds, domain }: IdentityProvider, named: string): User | undefined {
    const { accounting } = this.#parts;
    if (finds === "email") return accounting.query({ name: "user-by-email", email: named });
    const login = withoutDomain(named, domain);
    const isShared = accounting.query({ name: "namesakes", login }).length > 0;
    // The domain of a directory tells several people with one login apart.
    const user = isShared
      ? domain && accounting.query({ name: "user-by-name", typed: `${domain}\\${login}` })
      : accounting.query({ name: "user-by-login", login });
    return user && isCalled(user, login) ? user : undefined;
  }

  /** Adds the user whom a provider names. undefined: its name for them cannot be a login, or belongs to others or to a closed user. */
  async #add(
    { finds, domain }: IdentityProvider,
    named: string,
    facts: PersonFacts,
  ): Promise<User | Refusal | undefined> {
    const { accounting, newId } = this.#parts;
    const login = loginOf(withoutDomain(named, domain));
    if (!isLogin(login) || accounting.query({ name: "namesakes", login }).length > 0) return undefined;
    if (
      accounting.query({ name: "user-by-login", login }) ||
      accounting.query({ name: "closed-users", login }).length > 0
    )
      return undefined;
    const first = (...names: readonly string[]): string | undefined =>
      names.flatMap((name) => facts[name] ?? [])[0];
    const email = finds === "email" ? named : first("email", "mail");
    return accounting.execute({
      name: "add-user",
      by: { kind: "box", name: "sign-in" },
      user: newId() as UserId,
      login,
      displayName: (first("name", "displayName", "cn") ?? login).slice(0, 200),
      limited: true,
      ...(email === undefined || email.length > 254 ? {} : { email }),
    });
  }

  /** Turns an error into a refusal. Network errors say that the provider is away; all others that the answer proves no identity. */
  #failed({ name, title = name }: IdentityProvider, error: unknown): Refusal {
    const isAway = isNetworkError(error);
    const problem = error instanceof Error ? [error.message, ...causesOf(error)].join(": ") : String(error);
    this.#parts.log.warn(isAway ? "a sign-in service does not answer" : "a sign-in service proved nobody", {
      service: name,
      problem,
    });
    return refuse(isAway ? "provider-silent" : "provider-refused", { name: title });
  }
}

const stateIn = ({ query, form }: ProviderAnswer): string =>
  form["RelayState"] ?? new URLSearchParams(query).get("state") ?? "";

/**
 * Says whether a login is a person's present one. A former one may be another user's by now, whom their directory has not yet named here.
 */
function isCalled({ login, sources }: User, named: string): boolean {
  const present = loginOf(named);
  return (
    sources === undefined ||
    [present, ...sources.map(({ name }) => `${present}@${name}`)].includes(loginOf(login))
  );
}

function withoutDomain(named: string, domain: string | undefined): string {
  const end = `@${domain ?? ""}`.toLowerCase();
  return domain !== undefined && named.toLowerCase().endsWith(end) ? named.slice(0, -end.length) : named;
}

function* causesOf({ cause }: Error): Generator<string> {
  if (!(cause instanceof Error)) return;
  yield cause.message;
  yield* causesOf(cause);
}

const isNetworkError = (error: unknown): boolean => {
  if (!(error instanceof Error)) return false;
  const code = "code" in error ? String(error.code) : "";
  const isOne =
    error.name === "TimeoutError" ||
    /^(E[A-Z]+|UND_ERR_\w+|OAUTH_TIMEOUT)$/.test(code) ||
    error.message === "fetch failed";
  return isOne || isNetworkError(error.cause);
};

/** First attributes, up to the room there is. */
function fitting(facts: PersonFacts): PersonFacts {
  let room = longestTrial;
  return Object.fromEntries(
    Object.entries(facts).filter((fact) => {
      room -= JSON.stringify(fact).length;
      return room > 0;
    }),
  );
}
