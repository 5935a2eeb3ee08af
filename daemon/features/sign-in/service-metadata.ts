// Fills in a SAML service's settings from metadata that an administrator pastes, or names by its address.

import type { IdentityProvider, ProviderKind } from "#domain/access/identity-provider.ts";
import { defined } from "#domain/defined.ts";
import { badInput, type Refusal } from "#domain/refusal.ts";
import { metadataDetailOf } from "#words/problems/metadata-problem.ts";
import { downloadMetadata, isMetadataAddress } from "./providers/metadata-download.ts";
import { type MetadataFailure, parseCertificates, readSamlMetadata } from "./providers/metadata-reader.ts";
import type { SignInContext } from "./service.ts";

type Described = Partial<
  Pick<
    IdentityProvider,
    | "address"
    | "issuer"
    | "certificate"
    | "signOut"
    | "signOutAnswer"
    | "metadataAddress"
    | "metadataCertificate"
    | "metadataRead"
  >
>;
type Typed = Described & { readonly metadata?: string };

export const refuseMetadata = (failure: MetadataFailure, field = "metadataAddress"): Refusal =>
  badInput(field, metadataDetailOf(failure), { told: failure.told });

/** Returns the settings that metadata decides. They take precedence over those that were typed. */
export async function describeByMetadata(
  context: SignInContext,
  kind: ProviderKind,
  before: IdentityProvider | undefined,
  typed: Typed,
): Promise<Described | Refusal> {
  if (typed.metadata && typed.metadataAddress) return badInput("metadata", "metadata-twice");
  if (typed.metadata) return describePasted(typed.metadata, typed, before);
  const address = typed.metadataAddress ?? before?.metadataAddress ?? "";
  if (kind !== "saml" && typed.metadataAddress) return badInput("kind", "options", { options: "saml" });
  if (kind !== "saml" && address !== "") return { metadataAddress: "", metadataCertificate: "" };
  if (address !== "") return describeAddress(context, address, before, typed);
  if (typed.metadataCertificate) return badInput("metadataAddress", "missing");
  // The address for answers belongs to the sign-out page with which it came.
  const hasOtherSignOut = (typed.signOut ?? before?.signOut) !== before?.signOut;
  return {
    ...(before?.signOutAnswer && hasOtherSignOut ? { signOutAnswer: "" } : {}),
    ...(before?.metadataCertificate ? { metadataCertificate: "" } : {}),
  };
}

async function describePasted(
  metadata: string,
  typed: Typed,
  before: IdentityProvider | undefined,
): Promise<Described | Refusal> {
  const signers = typed.metadataCertificate || undefined;
  const only = await readSamlMetadata([metadata], { signers });
  const issuer = typed.issuer || before?.issuer;
  const read =
    "problem" in only && only.problem === "needs-choice"
      ? await readSamlMetadata([metadata], { issuer, signers })
      : only;
  if ("problem" in read) return refuseMetadata(read, "metadata");
  const { signOut, signOutAnswer, ...described } = read.described;
  const cleared = before?.metadataAddress || signers ? { metadataAddress: "", metadataCertificate: "" } : {};
  const takesSignOut = (typed.signOut ?? signOut) === signOut;
  return {
    ...described,
    ...cleared,
    ...defined(takesSignOut ? { signOut, signOutAnswer } : { signOutAnswer: before?.signOutAnswer && "" }),
  };
}

async function describeAddress(
  context: SignInContext,
  metadataAddress: string,
  before: IdentityProvider | undefined,
  typed: Typed,
): Promise<Described | Refusal> {
  const signers = (typed.metadataCertificate ?? before?.metadataCertificate) || undefined;
  const issuer = (typed.issuer ?? before?.issuer) || undefined;
  // Other settings can be saved while the metadata's server is unreachable.
  if (
    metadataAddress === before?.metadataAddress &&
    signers === before.metadataCertificate &&
    issuer === before.issuer
  )
    return defined({ address: before.address, certificate: before.certificate });
  if (!isMetadataAddress(metadataAddress, signers !== undefined)) return badInput("metadataAddress", "https");
  if (signers !== undefined && parseCertificates(signers).length === 0)
    return badInput("metadataCertificate", "certificate");
  const read = await downloadMetadata(context, metadataAddress, { issuer, signers });
  if ("problem" in read)
    return refuseMetadata(read, read.problem === "not-listed" ? "issuer" : "metadataAddress");
  return {
    // The sign-out page of another provider must not stay.
    ...(read.described.issuer === before?.issuer ? {} : { signOut: typed.signOut ?? "" }),
    ...read.described,
    metadataRead: { at: context.clock.now(), ...defined({ validUntil: read.validUntil }) },
  };
}
