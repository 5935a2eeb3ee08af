// Works out what a trial tells the administrator to change, at the provider or here.
import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { findOutsiderSign, isGoogleSignIn } from "#domain/access/provider-fence.ts";
import { classifyConnectionError, formatConnectionFailure } from "#domain/boxes/connection-failure.ts";
import type { Language } from "#words/index.ts";
import { describeFeatureProblem } from "#words/problems/connection-failure.ts";
import type { Advice } from "./advice-codes.ts";
import { hasTooManyGroups, readMemberships, valuesOf } from "./attributes.ts";
import { type ProvenPerson, type SignInCallback, SignInRejected } from "./protocol.ts";

const maxValueLength = 300;
/** Providers give times in whole seconds. */
export const authenticationSlackMs = 2_000;

/** Patterns for the libraries' error messages and codes, since their errors give no other details. */
const failurePatterns: readonly (readonly [RegExp, Advice["code"]])[] = [
  [/^the message is addressed to/, "recipient"],
  [/invalid_client|unauthorized_client|WWW-Authenticate/i, "client-secret"],
  [/access_not_configured|admin_policy_enforced/, "app-unapproved"],
  [/SAML provider returned|authorization response from the server is an error/, "service-error"],
  [/Invalid (query |document )?signature/, "signature"],
  [/audience/i, "audience"],
  [/SAML issuer|"iss"/, "issuer"],
  [/not yet valid|expired|No valid subject confirmation|"(exp|nbf|iat)"/, "clock"],
  [/"alg"/, "token-signature"],
];

/** Joins an error's message with its causes, and with an OpenID provider's own words. */
export function describeFailure(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { error: code, error_description: description } = error as Error & Record<string, unknown>;
  const cause = error.cause instanceof Error ? describeFailure(error.cause) : undefined;
  return [error.message, code, description, cause].filter((part) => typeof part === "string").join(": ");
}

export const describeAdvice = (language: Language, { code, value }: Advice): string =>
  describeFeatureProblem(language, `advice.${code}`, value);

/** Says why a sign-in failed. */
export function adviseOnFailure(error: unknown, answer?: SignInCallback): Advice {
  const failure = classifyConnectionError(error);
  if (failure) return { code: "unreachable", value: formatConnectionFailure(failure) };
  const description = describeFailure(error);
  const code =
    (error instanceof SignInRejected ? error.advice : undefined) ??
    failurePatterns.find(([pattern]) => pattern.test(description))?.[1] ??
    "other";
  const xml = code === "signature" ? answer?.form["SAMLResponse"] : undefined;
  const isUnsigned =
    xml !== undefined && !/SignatureValue|EncryptedAssertion/.test(Buffer.from(xml, "base64").toString());
  return { code: isUnsigned ? "unsigned" : code, value: description.slice(0, maxValueLength) };
}

interface TrialFacts {
  readonly provider: IdentityProvider;
  readonly person: ProvenPerson;
  readonly named: string;
  /** How long ago the trial began. */
  readonly elapsedMs: number;
  /** The groups and the department that the service may not give. */
  readonly withheld: readonly string[];
  /** Whether the person is recognised by their id in a cloud that is a source, whatever their name. */
  readonly isCloudAccount: boolean;
  /** Whether a service with these settings would find a user by this name. */
  readonly findsUser: (provider: IdentityProvider, named: string) => boolean;
}

/** Lists what is still wrong or missing after a trial in which the provider proved somebody. */
export function* adviseOnPerson(trial: TrialFacts): Generator<Advice> {
  const { provider, person, named, elapsedMs } = trial;
  if (!trial.isCloudAccount) yield* adviseOnName(trial);
  const outsider = findOutsiderSign(provider, { ...person, named });
  if (outsider !== undefined) yield { code: "outsider", value: outsider.slice(0, maxValueLength) };
  const isShared =
    isGoogleSignIn(provider) || Object.keys(person.facts).some((name) => /^(hd|tid)$|\/tenantid$/.test(name));
  if (isShared && (provider.domain === undefined || provider.fence === "off")) yield { code: "no-fence" };
  // An adult's trial cannot show whether Google lets pupils in.
  if (isGoogleSignIn(provider)) yield { code: "under-18" };
  yield* adviseOnGroups(trial);
  yield* person.advice ?? [];
  if (provider.kind === "cas") return;
  if (person.authenticationAgeMs === undefined) yield { code: "no-authentication-time" };
  else if (person.authenticationAgeMs > elapsedMs + authenticationSlackMs) yield { code: "no-new-password" };
}

/** Looks for a setting with which the person would be found. */
function* adviseOnName({ provider, person, named, findsUser }: TrialFacts): Generator<Advice> {
  if (named !== "" && findsUser(provider, named)) return;
  const attribute = provider.attribute ?? person.usual;
  const domain = /@([^@]{1,253})$/.exec(named)?.[1];
  const better = Object.entries(person.facts)
    .slice(0, 100)
    .find(([, [value]]) => value && findsUser(provider, value))?.[0];
  if (domain !== undefined && provider.finds === "login" && findsUser({ ...provider, domain }, named))
    yield { code: "choose-domain", value: domain };
  else if (better !== undefined) yield { code: "choose-attribute", value: better.slice(0, maxValueLength) };
  else if (named === "" && attribute === "email" && person.unverifiedEmail)
    yield { code: "email-unverified" };
  else if (named === "") yield { code: "no-name", value: attribute };
}

function* adviseOnGroups({ provider, person: { facts }, withheld }: TrialFacts): Generator<Advice> {
  const { groupsAttribute, departmentAttribute } = provider;
  const { brought, unusable } = readMemberships(provider, facts);
  const list = (names: readonly string[]): string => names.join(", ").slice(0, maxValueLength);
  if (groupsAttribute !== undefined && valuesOf(facts, groupsAttribute).length === 0)
    yield hasTooManyGroups(facts)
      ? { code: "too-many-groups" }
      : { code: "no-groups", value: groupsAttribute };
  if (departmentAttribute !== undefined && valuesOf(facts, departmentAttribute).length === 0)
    yield { code: "no-department", value: departmentAttribute };
  if (brought.groups?.some((name) => /^[\da-f]{8}-[\da-f-]{27}$/i.test(name))) yield { code: "group-ids" };
  if (unusable.length > 0) yield { code: "unusable-names", value: list(unusable) };
  if (withheld.length > 0) yield { code: "withheld", value: list(withheld) };
}
