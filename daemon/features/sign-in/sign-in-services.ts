// Sets up and removes sign-in services.

import type { Core } from "#core.ts";
import type { Actor } from "#domain/access/actor.ts";
import type { IdentityProvider } from "#domain/access/identity-provider.ts";
import { defined } from "#domain/defined.ts";
import type { ProviderName } from "#domain/ids.ts";
import { badInput, isRefusal, notFound, type Refusal, refuse } from "#domain/refusal.ts";
import { boxOrigin } from "#features/network/index.ts";
import type { Importing } from "#http/previews.ts";
import type { HandlerInput } from "#http/route.ts";
import type { Outcome } from "#state/commands.ts";
import { ensureSamlKey } from "./providers/own-key.ts";
import { isSafeAddress } from "./providers/protocol.ts";
import { extractSamlCertificates } from "./providers/saml-client.ts";
import type { signInServiceRoutes } from "./routes/sign-in-services.ts";
import type { SessionService, SignInContext } from "./service.ts";
import { describeByMetadata, refuseMetadata } from "./service-metadata.ts";

/** Validates a service's settings, and returns a refusal if nobody could sign in with them. */
function validateProvider({
  kind,
  address,
  client = "",
  certificate = "",
}: Pick<IdentityProvider, "kind" | "address" | "client" | "certificate">): Refusal | undefined {
  if (!isSafeAddress(address)) return badInput("address", "https");
  // These addresses of Microsoft stand for all its tenants, and name none as the issuer of their tokens.
  if (kind === "oidc" && /^https:\/\/login\.microsoftonline\.com\/(common|organizations)\b/i.test(address))
    return badInput("address", "one-tenant");
  if (kind === "oidc" && client === "") return badInput("client", "missing");
  const isCertificate = extractSamlCertificates(certificate).some((text) => /^[\w+/]{100,}=*$/.test(text));
  return kind === "saml" && !isCertificate ? badInput("certificate", "certificate") : undefined;
}

type ProviderChange = HandlerInput<
  (typeof signInServiceRoutes)["PUT /api/v1/sign-in-services/{service}"]
>["body"];

/**
 * Adds or changes an external sign-in service. Values from its SAML metadata take precedence over those that
 * the administrator typed.
 */
export async function setProvider(
  context: SignInContext,
  name: ProviderName,
  change: ProviderChange,
  by: Actor,
): Promise<IdentityProvider | Refusal> {
  const before = context.accounting.query({ name: "provider", provider: name });
  // A stored service that says nothing of operators admits them, so a new one must say no.
  const { forOperators = before ? undefined : false, ...others } = change;
  const { metadata: _metadata, secret, version, fenced, kind: typedKind, ...typed } = others;
  const kind = typedKind ?? before?.kind;
  if (kind === undefined) return badInput("kind", "missing");
  const described = await describeByMetadata(context, kind, before, change);
  if (isRefusal(described)) return described;
  const changes = { ...typed, ...described };
  const origin = boxOrigin(context, "outside");
  const candidate = {
    ...before,
    ...changes,
    kind,
    name,
    address: changes.address ?? before?.address ?? "",
  };
  const refused =
    validateProvider(candidate) ??
    (changes.offered && origin === undefined ? refuse("public-name-needed") : undefined) ??
    // The actor is copied so that creating the key does not count as this request's change. The request can
    // then still wait for approval.
    (kind === "saml" ? await ensureSamlKey(context, { ...by }) : undefined);
  if (refused) return refused;
  const saved = await context.accounting.execute({
    name: "set-provider",
    by,
    provider: {
      ...changes,
      kind,
      name,
      address: candidate.address,
      ...(forOperators === undefined ? {} : { operators: forOperators ? "trusted" : "refused" }),
      ...(fenced === undefined ? {} : { fence: fenced ? "on" : "off" }),
      ...(secret === undefined ? {} : { secret: secret && context.secrets.encrypt(secret) }),
    },
    ...defined({ version }),
  });
  if (!isRefusal(saved)) await context.providers.health.retest([saved]);
  return saved;
}

/** Reads a service's metadata from its address now. */
export async function refreshProvider(
  context: SignInContext,
  name: ProviderName,
): Promise<IdentityProvider | Refusal> {
  const before = context.accounting.query({ name: "provider", provider: name });
  if (!before) return notFound("provider", name);
  if (!before.metadataAddress) return badInput("metadataAddress", "missing");
  const provider = await context.providers.metadata.refresh(before);
  return isRefusal(provider) || !provider.metadataRead?.failed
    ? provider
    : refuseMetadata(provider.metadataRead.failed);
}

/** Removes a service, and ends the sessions that were opened through it. */
export async function removeProvider(
  { accounting, providers, isRehearsal }: SignInContext & Importing,
  provider: ProviderName,
  by: Actor,
): Promise<Outcome<"remove-provider">> {
  if (!accounting.query({ name: "provider", provider })) return notFound("provider", provider);
  const removed = await accounting.execute({ name: "remove-provider", by, provider });
  if (isRefusal(removed)) return removed;
  if (!isRehearsal) providers.health.clear(provider);
  for (const { id } of accounting.query({ name: "provider-sessions", provider }))
    await accounting.execute({ name: "end-session", by, hash: id });
  return removed;
}

/** Lists the services that the sign-in page offers: none while the box has no public name. */
export const listOfferedProviders = (context: Core & SessionService): IdentityProvider[] =>
  boxOrigin(context, "outside") === undefined
    ? []
    : context.accounting.query({ name: "providers" }).filter(({ offered }) => offered);
