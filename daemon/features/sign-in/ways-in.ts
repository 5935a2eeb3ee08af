// Says who has no way to sign in, on the pages or at a printer.
import type { Core } from "#core.ts";
import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { isTrustedWithRole } from "#domain/access/provider-trust.ts";
import { hasPassword, listPasswordSources } from "#domain/people/password-sources.ts";
import { patronOf } from "#domain/people/patron.ts";
import { hasWorkingCode } from "#domain/people/slip.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import type { Advice } from "./providers/advice-codes.ts";
import type { SessionService } from "./service.ts";
import { listOfferedProviders } from "./sign-in-services.ts";

export type FindServiceProblem = (provider: IdentityProvider) => Advice | undefined;

/**
 * Returns the lookup of why a service lets nobody in at this box. A voter checks the answers that an observer
 * receives, so only that voter learns that a service refuses the secret.
 */
export async function fetchServiceProblems(context: Core & SessionService): Promise<FindServiceProblem> {
  const { providers, voterSignIn } = context;
  const atVoter = listOfferedProviders(context).length > 0 ? await voterSignIn.listProblems() : undefined;
  return (provider) =>
    providers.health.findProblem(provider) ??
    atVoter?.find(({ service }) => service === provider.name)?.advice;
}

/** Whether the sign-in page offers a service that is not known to fail. */
export async function hasWorkingProvider(context: Core & SessionService): Promise<boolean> {
  const findProblem = await fetchServiceProblems(context);
  return listOfferedProviders(context).some((provider) => !findProblem(provider));
}

export const listDirectories = ({ accounting }: Core): readonly string[] =>
  listPasswordSources(accounting.query({ name: "sources" }));

/** Returns the test of whether a person can get in only through a sign-in service. */
export function createServiceNeedCheck(core: Core): (user: User) => boolean {
  const now = core.clock.now();
  const directories = listDirectories(core);
  const codeCutoff = core.accounting.query({ name: "slip-code-cutoff" });
  const hasTerminal = core.accounting.query({ name: "terminals" }).length > 0;
  return (user) =>
    isUserActive(user, now) &&
    user.visit === undefined &&
    patronOf(user) === undefined &&
    !hasPassword(user, directories, now) &&
    !(hasTerminal && (user.cards.length > 0 || hasWorkingCode(user, codeCutoff)));
}

/** Whether a person has no password, and every sign-in service refuses people with a role. */
export function isShutOutByRole(context: Core & SessionService, user: User): boolean {
  const providers = listOfferedProviders(context);
  return (
    providers.length > 0 &&
    !providers.some((provider) => isTrustedWithRole(provider, user)) &&
    !hasPassword(user, listDirectories(context), context.clock.now())
  );
}

/** Names the sign-in service whose passwords no terminal can check, since no directory knows them. */
export function findServiceWithOwnPasswords(core: Core): string | undefined {
  const provider = core.accounting.query({ name: "providers" }).find(({ offered }) => offered);
  return provider && listDirectories(core).length === 0 ? (provider.title ?? provider.name) : undefined;
}
