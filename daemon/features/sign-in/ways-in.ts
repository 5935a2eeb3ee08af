// Says who has no way to sign in, on the pages or at a printer.
import type { Core } from "#core.ts";
import { hasPassword, listPasswordSources } from "#domain/people/password-sources.ts";
import { patronOf } from "#domain/people/patron.ts";
import { hasWorkingCode } from "#domain/people/slip.ts";
import { isUserActive, type User } from "#domain/people/user.ts";
import type { SessionService } from "./service.ts";
import { listOfferedProviders } from "./sign-in-services.ts";

/** Whether the sign-in page offers a service that is not known to fail. */
export const hasWorkingProvider = (context: Core & SessionService): boolean =>
  listOfferedProviders(context).some((provider) => !context.providers.health.findProblem(provider));

const listDirectories = ({ accounting }: Core): readonly string[] =>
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
    providers.every(({ operators }) => operators === "refused") &&
    !hasPassword(user, listDirectories(context), context.clock.now())
  );
}

/** Names the sign-in service whose passwords no terminal can check, since no directory knows them. */
export function findServiceWithOwnPasswords(core: Core): string | undefined {
  const provider = core.accounting.query({ name: "providers" }).find(({ offered }) => offered);
  return provider && listDirectories(core).length === 0 ? (provider.title ?? provider.name) : undefined;
}
