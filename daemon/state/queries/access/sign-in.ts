// Queries about browser sessions, lockouts after failed sign-ins, and identity providers.

import {
  type IdentityProvider,
  type ProvenSignIn,
  type SamlKey,
  type SecondFactor,
  signInReplayWindowMs,
} from "#domain/access/identity-provider.ts";
import type { Recovery } from "#domain/access/recovery-code.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import {
  isUserLock,
  type Lock,
  type LockKind,
  lockedUntil,
  parseLockSubject,
} from "#domain/access/sign-in-lockout.ts";
import type { ProviderName, UserId } from "#domain/ids.ts";
import { isActiveAdministrator, type User } from "#domain/people/user.ts";
import { listWithheld, type ProviderMemberships } from "#state/people/service-groups.ts";
import { keys } from "#state/storage/keys.ts";
import type { StateReader } from "#state/storage/reader.ts";
import type { QueryTable } from "../query-table.ts";
import { ifUserInScope, recordInScope, recordsInScope } from "../scope-rules.ts";

export interface CurrentLock {
  readonly kind: LockKind;
  /** The user's login, or the name of the terminal, box, scanner or address. */
  readonly name: string;
  readonly user?: User;
  readonly until: number;
}

export interface SignInQueries {
  /** Time at which the first administrator was made, ms since 1970. */
  claimed: { input: object; answer: number | undefined };
  recovery: { input: object; answer: Recovery };
  /** Whose account the written recovery code opens, if it still opens one. */
  "recovery-code": { input: object; answer: { login: string; madeAt: number } | undefined };
  session: { input: { id: string }; answer: BrowserSession | undefined };
  /** Sessions of one user, oldest first. */
  sessions: { input: { user: UserId }; answer: readonly BrowserSession[] };
  /** The browser sessions that were opened by signing in at an identity provider. */
  "provider-sessions": { input: { provider: ProviderName }; answer: readonly BrowserSession[] };
  lock: { input: { subject: string }; answer: Lock | undefined };
  /** The current lockouts from failed attempts, the one that ends last first. */
  locks: { input: object; answer: readonly CurrentLock[] };
  "second-factor": { input: { user: UserId }; answer: SecondFactor | undefined };
  /** Identity providers, sorted by name. */
  providers: { input: object; answer: readonly IdentityProvider[] };
  provider: { input: { provider: ProviderName }; answer: IdentityProvider | undefined };
  "saml-key": { input: object; answer: SamlKey | undefined };
  /** Those of a service's groups and department that it may not give. */
  "withheld-by-service": {
    input: { provider: ProviderName; brought: ProviderMemberships };
    answer: readonly string[];
  };
  /** A stored sign-in response of an identity provider. */
  "sign-in": { input: { id: string }; answer: ProvenSignIn | undefined };
  /** Ids of a user's stored sign-in responses that no browser has used. */
  "sign-ins-of": { input: { user: UserId }; answer: readonly string[] };
  /** Ids of a batch of stored sign-in responses that are too old to be replayed. */
  "sign-ins-over": { input: object; answer: readonly string[] };
}

export const signInQueries: QueryTable<SignInQueries> = {
  claimed: { answer: (state) => state.get(keys.claim)?.at, scope: "unscoped" },
  recovery: { answer: (state) => state.get(keys.recovery) ?? {}, scope: { filter: () => ({}) } },
  "recovery-code": { answer: describeRecoveryCode, scope: { filter: () => undefined } },
  session: { answer: (state, query) => state.get(keys.session(query.id)), scope: recordInScope },
  sessions: {
    answer: (state, query) =>
      [...state.scan("/q/session/")]
        .filter(({ user }) => user === query.user)
        .sort((a, b) => a.createdAt - b.createdAt),
    scope: ifUserInScope([]),
  },
  "provider-sessions": {
    answer: (state, query) =>
      [...state.scan("/q/session/")].filter(({ provider }) => provider === query.provider),
    scope: recordsInScope,
  },
  lock: { answer: (state, query) => state.get(keys.lock(query.subject)), scope: "unscoped" },
  locks: {
    answer: (state) =>
      [...state.scan("/q/lock/")]
        .flatMap((lock) => toCurrentLock(state, lock) ?? [])
        .sort((a, b) => b.until - a.until),
    scope: { filter: (locks, scope) => locks.filter(({ user }) => scope.includesUser(user?.id)) },
  },
  "second-factor": {
    answer: (state, query) => state.get(keys.secondFactor(query.user)),
    scope: ifUserInScope(undefined),
  },
  providers: { answer: (state) => [...state.scan("/q/provider/")], scope: "unscoped" },
  provider: { answer: (state, query) => state.get(keys.provider(query.provider)), scope: "unscoped" },
  "saml-key": { answer: (state) => state.get(keys.samlKey), scope: "unscoped" },
  "withheld-by-service": {
    answer: (state, { provider, brought }) =>
      listWithheld(state, state.get(keys.provider(provider)), brought),
    scope: "unscoped",
  },
  "sign-in": { answer: (state, query) => state.get(keys.signIn(query.id)), scope: recordInScope },
  "sign-ins-of": {
    answer: (state, query) =>
      [...state.scan("/q/sign-in/")].filter(({ user }) => user === query.user).map(({ id }) => id),
    scope: ifUserInScope([]),
  },
  "sign-ins-over": {
    answer: (state) =>
      [...state.scan("/q/sign-in/", { limit: 10 * maxExpiredSignIns })]
        .filter(({ at }) => Math.abs(state.at - at) >= signInReplayWindowMs)
        .slice(0, maxExpiredSignIns)
        .map(({ id }) => id),
    scope: "unscoped",
  },
};

const maxExpiredSignIns = 20;

function describeRecoveryCode(state: StateReader): SignInQueries["recovery-code"]["answer"] {
  const code = state.get(keys.recovery)?.written;
  const user = code && state.get(keys.user(code.user));
  return user && isActiveAdministrator(user, state.at)
    ? { login: user.login, madeAt: code.madeAt }
    : undefined;
}

function toCurrentLock(state: StateReader, lock: Lock): CurrentLock | undefined {
  const subject = parseLockSubject(lock.subject ?? "");
  const until = subject && lockedUntil(lock, subject.limit, state.at);
  if (!subject || until === undefined) return undefined;
  const { kind, name } = subject;
  if (!isUserLock(kind)) return { kind, name, until };
  const user = state.get(keys.user(name as UserId));
  return user && !user.closed ? { kind, name: user.login, user, until } : undefined;
}
