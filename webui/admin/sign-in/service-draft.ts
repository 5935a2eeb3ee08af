// The values of the form for a sign-in service, and the request that saves them.
import type { SignInServiceView } from "#features/sign-in/routes/sign-in-services.ts";
import { splitList } from "../parts/lists/split-list.ts";

/** Where a SAML provider's settings come from: its own address, a federation's list, or what is pasted or typed. */
export const metadataSources = ["address", "list", "file"] as const;

function sourceOf(service: SignInServiceView | undefined): (typeof metadataSources)[number] {
  if (service?.metadataCertificate) return "list";
  return !service || service.metadataAddress ? "address" : "file";
}

const toSamlDraft = (service: SignInServiceView | undefined) => ({
  source: sourceOf(service),
  metadata: "",
  metadataAddress: service?.metadataAddress ?? "",
  savedMetadataAddress: service?.metadataAddress ?? "",
  metadataCertificate: service?.metadataCertificate ?? "",
  issuer: service?.issuer ?? "",
  certificate: service?.certificate ?? "",
  signOut: service?.signOut ?? "",
  signsRequests: service?.signsRequests,
});

export const toDraft = (service: SignInServiceView | undefined) => ({
  ...toSamlDraft(service),
  naming: { name: service?.name ?? "", title: service?.title ?? "" },
  kind: service?.kind ?? "cas",
  address: service?.address ?? "",
  client: service?.client ?? "",
  secret: "",
  attribute: service?.attribute ?? "",
  finds: service?.finds ?? "login",
  domain: service?.domain ?? "",
  fenced: service?.fenced,
  otherDomains: service?.otherDomains?.join(", ") ?? "",
  groupsAttribute: service?.groupsAttribute ?? "",
  departmentAttribute: service?.departmentAttribute ?? "",
  addsPeople: service?.addsPeople ?? false,
  offered: service?.offered ?? false,
  // Undefined until it is switched, since saving an older service must not shut out the administrators who use it.
  forOperators: service?.onlyLinkedOperators ? undefined : (service?.forOperators ?? false),
});
export type Draft = ReturnType<typeof toDraft>;

export const plainTextProps = { autoComplete: "off", spellCheck: false, withAsterisk: false } as const;

/** Builds the request body with only the fields that the chosen protocol uses. */
export function toRequestBody(draft: Draft) {
  const { kind, address, client, secret, fenced, signsRequests } = draft;
  const {
    attribute,
    finds,
    domain,
    groupsAttribute,
    departmentAttribute,
    addsPeople,
    offered,
    forOperators,
  } = draft;
  const common = {
    kind,
    attribute,
    finds,
    domain,
    groupsAttribute,
    departmentAttribute,
    addsPeople,
    offered,
    ...(forOperators === undefined ? {} : { forOperators }),
    otherDomains: splitList(draft.otherDomains),
    ...(fenced === undefined ? {} : { fenced }),
  };
  if (kind === "cas") return { ...common, address };
  if (kind === "oidc") return { ...common, address, client, ...(secret === "" ? {} : { secret }) };
  return { ...common, ...toSamlFields(draft), ...(signsRequests === undefined ? {} : { signsRequests }) };
}

function toSamlFields(draft: Draft) {
  const { source, metadata, metadataAddress, metadataCertificate, issuer, address, certificate, signOut } =
    draft;
  if (source === "list") return { metadataAddress, metadataCertificate, issuer };
  // A new address may be that of another provider.
  if (source === "address")
    return {
      metadataAddress,
      metadataCertificate: "",
      issuer: metadataAddress === draft.savedMetadataAddress ? issuer : "",
    };
  return metadata === ""
    ? { metadataAddress: "", metadataCertificate: "", address, certificate, signOut }
    : { metadata };
}
