// Decides commands for identity providers, their responses, and second factors.

import {
  type IdentityProvider,
  type ProvenSignIn,
  providerSignInTimeoutMs,
  type SecondFactor,
  signInReplayWindowMs,
} from "#domain/access/identity-provider.ts";
import type { PasskeyUse } from "#domain/access/passkey.ts";
import { maySignInAt } from "#domain/access/provider-trust.ts";
import { maySendSecret, refuseWithoutSecret, webDestination } from "#domain/access/secret-destination.ts";
import type { BrowserSession } from "#domain/access/session-lifetime.ts";
import { defined } from "#domain/defined.ts";
import type { ProviderName, UserId } from "#domain/ids.ts";
import { personFields } from "#domain/people/person-fields.ts";
import { checkFieldsNotSynced } from "#domain/people/synced-fields.ts";
import { type ServiceSubject, type User, withoutSubjects } from "#domain/people/user.ts";
import { parseAccount, splitWindowsNames, withWindowsName } from "#domain/people/windows-name.ts";
import { isRefusal, type Refusal, refuse } from "#domain/refusal.ts";
import { withholdFromProvider } from "#state/access/voter-secrets.ts";
import { findAuditChanges } from "#state/fields/audited-records.ts";
import { withoutEmpty } from "#state/fields/empty-fields.ts";
import { type ProviderMemberships, withMemberships } from "#state/people/service-groups.ts";
import { keys } from "#state/storage/keys.ts";
import type { SeenVersion } from "#state/storage/seen-version.ts";
import type { View } from "#state/storage/transaction-view.ts";
import { type CommandOf, type CommandTable, type Done, done, usualRules } from "../command-table.ts";
import { isStale, nextVersion } from "../optimistic-locking.ts";
import { appendAuditRow } from "../reports/audit.ts";
import { findOpenUser, userOfLogin } from "../users.ts";
import { spendPasskey } from "./passkeys.ts";

export interface SignInProviderCommands {
  "set-provider": {
    input: { provider: Pick<IdentityProvider, "name" | "kind" | "address"> & ProviderChange } & SeenVersion;
    answer: IdentityProvider;
  };
  "remove-provider": { input: { provider: ProviderName }; answer: Done };
  /**
   * Records an identity provider's response and refuses a replay. `over` lists expired earlier records to
   * delete.
   */
  "record-sign-in": {
    input: {
      signIn: Omit<ProvenSignIn, "at" | "used">;
      over: readonly string[];
      account?: ProvenAccount;
      brought?: ProviderMemberships;
      /** What Windows calls the person, if the service says so. */
      windowsName?: string;
    };
    answer: Done;
  };
  /** Lifts a user's bindings to accounts at identity providers. Their next sign-in at each binds them anew. */
  "unlink-user": { input: { user: UserId }; answer: Done };
  "set-second-factor": {
    input: { user: UserId; secret: string; recovery: readonly string[]; period: number };
    answer: Done;
  };
  "remove-second-factor": { input: { user: UserId }; answer: Done };
  /** Consumes an authenticator code (by its time step), a recovery code (by its hash) or a passkey's signature. */
  "spend-second-factor": {
    input: { user: UserId; period?: number; recovery?: string; passkey?: PasskeyUse };
    answer: Done;
  };
}

/** The account that signed in at a provider. */
interface ProvenAccount extends ServiceSubject {
  /** Set if the provider knows the account by nothing but the user's login, so that it follows a renaming. */
  readonly isLogin: boolean;
}

/** The provider fields that may be changed. An empty string or false removes a field. */
type ProviderChange = Partial<
  Omit<
    IdentityProvider,
    "name" | "kind" | "address" | "addsPeople" | "offered" | "signsRequests" | "version"
  > & {
    signsRequests: boolean;
    addsPeople: boolean;
    offered: boolean;
  }
>;

export const signInProviderCommands: CommandTable<SignInProviderCommands> = {
  "set-provider": { decide: setProvider, ...usualRules.operator("administrator") },
  "remove-provider": { decide: removeProvider, ...usualRules.operator("administrator") },
  // Only a voter verifies an identity provider's response.
  "record-sign-in": { decide: recordSignIn, ...usualRules.voter("administrator") },
  "unlink-user": { decide: unlinkUser, ...usualRules.operator("roles.give") },
  "set-second-factor": { decide: setSecondFactor, ...usualRules.person("administrator") },
  "remove-second-factor": { decide: removeSecondFactor, ...usualRules.person("people.change") },
  "spend-second-factor": {
    decide: spendSecondFactor,
    // Only a voter verifies the code of a sign-in. Within a session, a person uses up their own codes at any box.
    observer: ({ by }) => (by.kind === "user" ? "person" : "voter"),
    permission: "administrator",
    offline: "journal-sign-in",
    repeat: "by-id",
  },
};

type Command<N extends keyof SignInProviderCommands> = CommandOf<SignInProviderCommands, N>;

function setProvider(command: Command<"set-provider">, view: View): IdentityProvider | Refusal {
  const { name } = command.provider;
  const before = view.get(keys.provider(name));
  if (isStale(command, before)) return refuse("changed-meanwhile", { kind: "provider", name });
  const secret = chooseClientSecret(before, command.provider);
  if (isRefusal(secret)) return secret;
  const { operators = before?.operators, ...change } = command.provider;
  const changed = withoutEmpty<IdentityProvider>({
    finds: "login",
    ...chooseDefaults(before, command.provider),
    ...before,
    ...change,
    ...((change.metadataAddress ?? before?.metadataAddress) ? {} : { metadataRead: undefined }),
    ...defined({ operators }),
    secret,
    version: nextVersion(before),
  });
  const provider = withholdFromProvider(view, changed);
  view.put(keys.provider(name), provider);
  const fields = Object.keys(command.provider).filter(
    (field) => field !== "name" && field !== "metadataRead",
  );
  appendAuditRow(
    view,
    command,
    before ? "sign-in service changed" : "sign-in service added",
    name,
    fields.join(", "),
  );
  return provider;
}

/** A new SAML service signs its requests, and a new domain is a fence. What was set up earlier stays as it is. */
const chooseDefaults = (
  before: IdentityProvider | undefined,
  { kind, domain }: Command<"set-provider">["provider"],
): Pick<IdentityProvider, "signsRequests" | "fence"> => ({
  ...(kind === "saml" && before?.kind !== "saml" ? { signsRequests: true } : {}),
  ...(domain && domain !== before?.domain ? { fence: "on" } : {}),
});

/**
 * Returns the encrypted client secret that a provider has after a change, or "" for none. The saved one is
 * kept only for the OpenID Connect issuer that it was typed for.
 */
function chooseClientSecret(
  before: IdentityProvider | undefined,
  change: Partial<Pick<IdentityProvider, "secret" | "kind" | "address">>,
): string | Refusal {
  if (change.secret !== undefined || before?.secret === undefined) return change.secret ?? "";
  const { kind = before.kind, address = before.address } = change;
  if (kind !== "oidc" || before.kind !== "oidc") return "";
  return maySendSecret(webDestination(before.address), webDestination(address))
    ? before.secret
    : refuseWithoutSecret("secret");
}

function removeProvider(command: Command<"remove-provider">, view: View): Done {
  if (!view.get(keys.provider(command.provider))) return done;
  view.delete(keys.provider(command.provider));
  view.deleteExisting(keys.voterSecrets({ kind: "provider", name: command.provider }));
  appendAuditRow(view, command, "sign-in service removed", command.provider);
  return done;
}

function recordSignIn(command: Command<"record-sign-in">, view: View): Done | Refusal {
  const { signIn, over, account, brought, windowsName } = command;
  if (view.get(keys.signIn(signIn.id))) return refuse("sign-in-over");
  const user = signIn.user && signIn.trial === undefined ? view.get(keys.user(signIn.user)) : undefined;
  if (user && !maySignInAt(view.get(keys.provider(signIn.provider)), user))
    return refuse("provider-untrusted");
  const refused = user && account && bindAccount(view, user, signIn.provider, account);
  if (refused) return refused;
  if (user && brought) applyMemberships(view, command, user.id, brought);
  if (user && windowsName) applyWindowsName(view, command, user.id, windowsName);
  for (const id of over) {
    const old = view.get(keys.signIn(id));
    if (old && Math.abs(view.at - old.at) >= signInReplayWindowMs) view.delete(keys.signIn(id));
  }
  view.put(keys.signIn(signIn.id), { ...signIn, at: view.at });
  return done;
}

function applyMemberships(
  view: View,
  command: Command<"record-sign-in">,
  id: UserId,
  memberships: ProviderMemberships,
): void {
  const before = view.get(keys.user(id));
  const provider = view.get(keys.provider(command.signIn.provider));
  if (!before || !provider?.offered) return;
  const user = withMemberships(view, provider, before, memberships);
  const membershipsOf = ({ groups, department, serviceGroups }: User): string =>
    JSON.stringify([groups, department, serviceGroups]);
  if (membershipsOf(user) === membershipsOf(before)) return;
  view.put(keys.user(id), { ...user, version: nextVersion(before) });
  if (findAuditChanges(view, "user changed", user.login).length > 0)
    appendAuditRow(view, command, "user changed", user.login);
}

/** Leaves the names to a source that gives them, and takes no login of somebody whom the service may not sign in. */
function applyWindowsName(view: View, command: Command<"record-sign-in">, id: UserId, name: string): void {
  const before = view.get(keys.user(id));
  if (!before || splitWindowsNames(before.windowsNames).includes(name.trim())) return;
  const windowsNames = withWindowsName(before.windowsNames, name.trim());
  const holder = userOfLogin(view, parseAccount(name).account);
  if (
    windowsNames.length > personFields.windowsNames.maxLength ||
    checkFieldsNotSynced(before, { windowsNames }, (source) => view.get(keys.source(source)) !== undefined) ||
    (holder && !maySignInAt(view.get(keys.provider(command.signIn.provider)), holder))
  )
    return;
  view.put(keys.user(id), { ...before, windowsNames, version: nextVersion(before) });
  appendAuditRow(view, command, "user changed", before.login);
}

/** Binds a user to the account with which they first sign in at a provider, and refuses any other later. */
function bindAccount(
  view: View,
  user: User,
  provider: ProviderName,
  { issuer, subject, isLogin }: ProvenAccount,
): Refusal | undefined {
  const bound = user.subjects?.[provider];
  if (bound?.issuer === issuer && bound.subject === subject) return undefined;
  if (bound?.issuer === issuer && !isLogin) return refuse("provider-other-account");
  view.put(keys.user(user.id), { ...user, subjects: { ...user.subjects, [provider]: { issuer, subject } } });
  return undefined;
}

function unlinkUser(command: Command<"unlink-user">, view: View): Done | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  if (!user.subjects) return done;
  view.put(keys.user(user.id), withoutSubjects(user));
  appendAuditRow(view, command, "user unlinked", user.login);
  return done;
}

/** Consumes a provider's response to open a session. It must be unused, unexpired, and for this user. */
export function consumeSignIn(
  view: View,
  id: string,
  { user, at }: { readonly user: User["id"]; readonly at: number },
): Pick<BrowserSession, "provider" | "ticket" | "account" | "signOutHint"> | Refusal {
  const answer = view.get(keys.signIn(id));
  if (
    !answer ||
    answer.used ||
    answer.trial !== undefined ||
    answer.user !== user ||
    Math.abs(at - answer.at) >= providerSignInTimeoutMs
  )
    return refuse("sign-in-over");
  if (!view.get(keys.provider(answer.provider))?.offered) return refuse("provider-off");
  const { provider, ticket, account, signOutHint, user: _user, ...rest } = answer;
  // Keep the record to block replays, but without anything that identifies the user.
  view.put(keys.signIn(id), { ...rest, provider, named: "", used: true });
  return { provider, ...defined({ ticket, account, signOutHint }) };
}

/** Sets or replaces a user's authenticator app, with the recovery codes. Passkeys stay. */
function setSecondFactor(command: Command<"set-second-factor">, view: View): Done | Refusal {
  const user = findOpenUser(view, command.user);
  if ("refused" in user) return user;
  const { secret, recovery, period } = command;
  const factor: SecondFactor = {
    ...view.get(keys.secondFactor(user.id)),
    user: user.id,
    secret,
    recovery,
    period,
    since: view.at,
  };
  view.put(keys.secondFactor(user.id), factor);
  appendAuditRow(view, command, "second factor set", user.login);
  return done;
}

/** Removes a user's second factor: the app, the passkeys and the recovery codes. */
function removeSecondFactor(command: Command<"remove-second-factor">, view: View): Done {
  if (!view.get(keys.secondFactor(command.user))) return done;
  view.delete(keys.secondFactor(command.user));
  appendAuditRow(
    view,
    command,
    "second factor removed",
    view.get(keys.user(command.user))?.login ?? command.user,
  );
  return done;
}

/** After an app's code is used, codes from the same or an earlier time step are refused. */
export function spendSecondFactor(command: Command<"spend-second-factor">, view: View): Done | Refusal {
  const { user, period, recovery } = command;
  const factor = view.get(keys.secondFactor(user));
  if (!factor) return refuse("code-wrong");
  if (command.passkey) return spendPasskey(view, factor, command.passkey);
  if (recovery !== undefined) {
    if (!factor.recovery.includes(recovery)) return refuse("code-wrong");
    view.put(keys.secondFactor(user), {
      ...factor,
      recovery: factor.recovery.filter((each) => each !== recovery),
    });
    return done;
  }
  if (period === undefined || period <= (factor.period ?? 0)) return refuse("code-wrong");
  view.put(keys.secondFactor(user), { ...factor, period });
  return done;
}
