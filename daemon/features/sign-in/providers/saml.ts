// SAML 2.0: the browser brings a signed answer from the provider's page.
import type { Profile, SAML } from "@node-saml/node-saml";
import { defined } from "../../../domain/defined.ts";
import type { IdentityProvider } from "../../../domain/identity-provider.ts";
import { dateOf } from "../../../runtime/clock.ts";
import { elementsNamed, readXml } from "../../../runtime/xml.ts";
import {
  AnswerRefused,
  type OwnAddresses,
  type PersonFacts,
  type ProviderRequest,
  type SignInProtocol,
  type SignInRequest,
  type SignOutMessage,
} from "./protocol.ts";

/** Difference of clocks that is forgiven. */
const skewMs = 3 * 60_000;

/** Ids begin with no digit. */
const requestId = (state: string): string => `_${state}`;

/** Settings of the provider and the box, whatever is asked. */
const serviceOptions = ({ provider, own }: ProviderRequest) => ({
  callbackUrl: own.answer,
  issuer: own.entity,
  audience: own.entity,
  entryPoint: provider.address,
  idpCert: certificatesIn(provider.certificate ?? ""),
  ...defined({ idpIssuer: provider.issuer }),
  acceptedClockSkewMs: skewMs,
});

/** Loaded with the first sign-in: most boxes need none. */
async function serviceOf({ state, at, ...request }: SignInRequest): Promise<SAML> {
  const { SAML, ValidateInResponseTo } = await import("@node-saml/node-saml");
  // Only an answer to this very request is one; the store remembers that it came.
  const isAsked = async (id: string): Promise<string | null> =>
    id === requestId(state) ? dateOf(at).toISOString() : null;
  return new SAML({
    ...serviceOptions(request),
    identifierFormat: null,
    disableRequestedAuthnContext: true,
    signatureAlgorithm: "sha256",
    digestAlgorithm: "sha256",
    // Providers sign the answer, or the assertion in it, or both. Without either none is believed.
    wantAssertionsSigned: false,
    wantAuthnResponseSigned: false,
    validateInResponseTo: ValidateInResponseTo.always,
    generateUniqueId: () => requestId(state),
    cacheProvider: {
      saveAsync: async () => null,
      getAsync: isAsked,
      removeAsync: async (id) => id,
      consumeAsync: isAsked,
    },
  });
}

export const saml: SignInProtocol = {
  begin: async (request) => (await serviceOf(request)).getAuthorizeUrlAsync(request.state, {}),

  check: async (request, { form }) => {
    const { SAMLResponse = "" } = form;
    if (SAMLResponse === "") throw new AnswerRefused("no answer came back");
    const { profile } = await (await serviceOf(request)).validatePostResponseAsync({ SAMLResponse });
    if (!profile?.nameID) throw new AnswerRefused("the answer names nobody");
    const { sessionIndex } = profile;
    return {
      usual: "nameID",
      facts: factsOf(profile.nameID, (profile["attributes"] ?? {}) as Readonly<Record<string, unknown>>),
      ticket: sessionIndex ?? profile.nameID,
    };
  },

  signOut: async ({ provider }) => provider.signOut,

  ended: async (request, message) => {
    const { SAML } = await import("@node-saml/node-saml");
    const { signOut } = request.provider;
    const service = new SAML({ ...serviceOptions(request), ...defined({ logoutUrl: signOut }) });
    const profile = await endedProfile(service, message);
    if (!profile) return undefined;
    const { sessionIndex, nameID } = profile;
    const tickets = [sessionIndex, nameID].filter((each) => each !== undefined);
    if (message.document !== undefined)
      return { tickets, document: soapAnswer(request, String(profile["ID"]), message.at) };
    const relay = message.form["RelayState"] ?? new URLSearchParams(message.query).get("RelayState") ?? "";
    return signOut === undefined
      ? { tickets }
      : { tickets, back: await service.getLogoutResponseUrlAsync(profile, relay, {}, true) };
  },
};

/** Person of a signed request to sign out: by the browser's address, by a form, or from server to server. undefined: no such request. */
async function endedProfile(
  service: SAML,
  { query, form, document = "" }: SignOutMessage,
): Promise<Profile | undefined> {
  const [sent = ""] =
    /<(?:[\w-]+:)?LogoutRequest[\s>][\s\S]*<\/(?:[\w-]+:)?LogoutRequest>/.exec(document) ?? [];
  const SAMLRequest = sent === "" ? form["SAMLRequest"] : Buffer.from(sent).toString("base64");
  const asked = new URLSearchParams(query);
  if (SAMLRequest === undefined && !asked.has("SAMLRequest")) return undefined;
  if (SAMLRequest === undefined && !asked.get("Signature"))
    throw new AnswerRefused("the request to sign out is not signed");
  const read = await (SAMLRequest === undefined
    ? service.validateRedirectAsync(query)
    : service.validatePostRequestAsync({ SAMLRequest }));
  return read.profile ?? undefined;
}

const escaped = (text: string): string =>
  text.replaceAll(/[<>&"']/g, (character) => `&#${character.codePointAt(0)};`);

/** Says between servers that the sessions are ended. */
const soapAnswer = ({ own }: ProviderRequest, request: string, at: number): string =>
  `<soap:Envelope xmlns:soap="http://schemas.xmlsoap.org/soap/envelope/"><soap:Body><samlp:LogoutResponse xmlns:samlp="urn:oasis:names:tc:SAML:2.0:protocol" ID="_answer-${escaped(request)}" InResponseTo="${escaped(request)}" IssueInstant="${dateOf(at).toISOString()}" Version="2.0"><saml:Issuer xmlns:saml="urn:oasis:names:tc:SAML:2.0:assertion">${escaped(own.entity)}</saml:Issuer><samlp:Status><samlp:StatusCode Value="urn:oasis:names:tc:SAML:2.0:status:Success"/></samlp:Status></samlp:LogoutResponse></soap:Body></soap:Envelope>`;

/** Attributes under their usual names, where they come under numbers. */
const named: Readonly<Record<string, string>> = {
  "urn:oid:0.9.2342.19200300.100.1.1": "uid",
  "urn:oid:0.9.2342.19200300.100.1.3": "mail",
  "urn:oid:1.3.6.1.4.1.5923.1.1.1.6": "eduPersonPrincipalName",
  "urn:oid:1.3.6.1.4.1.5923.1.1.1.1": "eduPersonAffiliation",
  "urn:oid:2.16.840.1.113730.3.1.241": "displayName",
  "urn:oid:2.5.4.3": "cn",
  "urn:oid:2.5.4.4": "sn",
  "urn:oid:2.5.4.42": "givenName",
};

function factsOf(nameID: string, attributes: Readonly<Record<string, unknown>>): PersonFacts {
  const facts: Record<string, string[]> = { nameID: [nameID] };
  for (const [name, value] of Object.entries(attributes)) {
    const values = (Array.isArray(value) ? value : [value]).filter((each) => typeof each === "string");
    if (name !== "nameID" && values.length > 0) facts[named[name] ?? name] = values;
  }
  return facts;
}

/** Certificates in PEM, or as bare base64 of metadata. */
export function certificatesIn(text: string): string[] {
  const blocks = [...text.matchAll(/-----BEGIN CERTIFICATE-----([^-]+)-----END CERTIFICATE-----/g)].map(
    ([, block = ""]) => block,
  );
  return (blocks.length > 0 ? blocks : [text])
    .map((block) => block.replaceAll(/\s/g, ""))
    .filter((block) => block !== "");
}

/** Description of the box for a provider. */
export const describeBox = async (own: OwnAddresses): Promise<string> => {
  const { generateServiceProviderMetadata } = await import("@node-saml/node-saml");
  return generateServiceProviderMetadata({
    issuer: own.entity,
    callbackUrl: own.answer,
    logoutCallbackUrl: own.signOut,
    identifierFormat: null,
    wantAssertionsSigned: true,
  });
};

export type DescribedProvider = Pick<IdentityProvider, "address" | "issuer" | "certificate"> &
  Partial<Pick<IdentityProvider, "signOut">>;

/** Settings out of a provider's metadata; undefined: it is none, or of several providers. */
export function readMetadata(document: string): DescribedProvider | undefined {
  const root = readXml(document);
  const [provider, another] =
    root?.name === "EntityDescriptor" ? elementsNamed(root, "IDPSSODescriptor") : [];
  if (!root || !provider || another) return undefined;
  const addressOf = (service: string): string | undefined =>
    [...elementsNamed(provider, service)].find(({ attributes }) =>
      attributes["Binding"]?.endsWith(":HTTP-Redirect"),
    )?.attributes["Location"];
  const address = addressOf("SingleSignOnService");
  const certificates = [...elementsNamed(provider, "KeyDescriptor")]
    .filter(({ attributes }) => attributes["use"] !== "encryption")
    .flatMap((key) =>
      [...elementsNamed(key, "X509Certificate")].map(({ text }) => text.replaceAll(/\s/g, "")),
    );
  const issuer = root.attributes["entityID"];
  if (address === undefined || issuer === undefined || certificates.length === 0) return undefined;
  const pem = [...new Set(certificates)].map(
    (one) =>
      `-----BEGIN CERTIFICATE-----\n${one.replaceAll(/(.{64})(?=.)/g, "$1\n")}\n-----END CERTIFICATE-----`,
  );
  return { address, issuer, certificate: pem.join("\n") };
}
