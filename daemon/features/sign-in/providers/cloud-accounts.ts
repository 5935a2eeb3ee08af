// Recognises a person who came from Microsoft Entra ID or Google Workspace when they sign in at that cloud. The
// cloud's id of the account decides, because names and addresses change and are given again.
import type { Accounting } from "#accounting.ts";
import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { isGoogleSignIn } from "#domain/access/provider-fence.ts";
import type { SourceName, UserId } from "#domain/ids.ts";
import type { User } from "#domain/people/user.ts";
import type { ProvenPerson } from "./protocol.ts";

export interface CloudAccountParts {
  readonly accounting: Pick<Accounting, "query">;
  /** Returns the user id that a source's own id of a person leads to. */
  readonly deriveUserId: (source: SourceName, personId: string) => UserId;
}

/**
 * Returns the user who has the proven account. Otherwise returns the user found by name, unless the same cloud
 * knows that one under another id.
 */
export function preferCloudAccount(
  { accounting, deriveUserId }: CloudAccountParts,
  provider: IdentityProvider,
  person: Pick<ProvenPerson, "facts" | "subject">,
  byName: User | undefined,
): User | undefined {
  const { preset, id } = readCloudAccount(provider, person) ?? {};
  if (id === undefined) return byName;
  const sources = accounting
    .query({ name: "sources" })
    .flatMap(({ name, kind, options }) => (kind === "cloud" && options["preset"] === preset ? name : []));
  const byId = sources
    .map((source) => accounting.query({ name: "person-of-source", user: deriveUserId(source, id) }))
    .find((user) => user && !user.closed);
  return byId ?? (byName?.sources?.some(({ name }) => sources.includes(name)) ? undefined : byName);
}

/** Microsoft's `sub` differs for each application. Its `oid` is the id in the directory, as Google's `sub` is. */
function readCloudAccount(
  provider: IdentityProvider,
  { facts, subject }: Pick<ProvenPerson, "facts" | "subject">,
): { readonly preset: string; readonly id: string | undefined } | undefined {
  if (isGoogleSignIn(provider)) return { preset: "google", id: subject };
  const origin = URL.parse(provider.address)?.origin;
  if (origin !== "https://login.microsoftonline.com" && origin !== "https://sts.windows.net")
    return undefined;
  const [id] = facts["oid"] ?? facts["http://schemas.microsoft.com/identity/claims/objectidentifier"] ?? [];
  return { preset: "entra", id };
}
