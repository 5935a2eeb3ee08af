// Sign-in with SAML 2.0: the browser returns from the identity provider with a signed response.
import { defined } from "#domain/defined.ts";
import type { Advice } from "./advice-codes.ts";
import { toUsualName } from "./attributes.ts";
import {
  type PersonFacts,
  type ProvenPerson,
  type SignInProtocol,
  SignInRejected,
  type SignInRequest,
} from "./protocol.ts";
import { createSamlClient, type SamlSubject } from "./saml-client.ts";
import { verifyAnswerWithinLimits } from "./saml-limits.ts";
import { buildSignOutAddress, readSignOutMessage } from "./saml-sign-out.ts";

export const saml: SignInProtocol = {
  begin: async (request) => (await createSamlClient(request)).getAuthorizeUrlAsync(request.state, {}),

  check: async (request, { form: { SAMLResponse = "" } }) => {
    if (SAMLResponse === "") throw new SignInRejected("no answer came back");
    return describePerson(request, await verifyAnswerWithinLimits(request, SAMLResponse));
  },

  signOut: buildSignOutAddress,
  ended: readSignOutMessage,
};

const transientFormat = /:transient$|^urn:mace:shibboleth:1\.0:nameIdentifier$/;

function describePerson({ provider }: SignInRequest, answer: SamlSubject): ProvenPerson {
  const { name, issuer, sessionIndex, authenticationAgeMs } = answer;
  const { nameID, nameIDFormat = "" } = name ?? {};
  const facts = factsOf(nameID, answer.attributes);
  const isLasting = nameID !== undefined && !transientFormat.test(nameIDFormat);
  // Shibboleth and SimpleSAMLphp make up a new NameID for each sign-in unless they are told otherwise.
  const others = provider.finds === "email" ? ["mail"] : ["eduPersonPrincipalName", "uid"];
  const advice: Advice[] = [
    ...(provider.signOut === undefined || !name ? [{ code: "no-sign-out" } as const] : []),
    ...(provider.metadataAddress === undefined ? [{ code: "fixed-keys" } as const] : []),
    ...(answer.hasEncryptedAttributes ? [{ code: "encrypted-attributes" } as const] : []),
  ];
  return {
    usual: isLasting ? "nameID" : (others.find((each) => each in facts) ?? others[0] ?? ""),
    facts,
    advice,
    ...defined({ issuer, ticket: sessionIndex ?? nameID, account: nameID }),
    // Only a persistent id is opaque. Any other may be a name as it was typed.
    ...(isLasting ? { subject: nameIDFormat.endsWith(":persistent") ? nameID : nameID.toLowerCase() } : {}),
    ...(name ? { signOutHint: JSON.stringify({ ...name, sessionIndex }) } : {}),
    ...(Number.isFinite(authenticationAgeMs) ? { authenticationAgeMs } : {}),
  };
}

function factsOf(nameID: string | undefined, attributes: SamlSubject["attributes"]): PersonFacts {
  const facts = new Map(nameID === undefined ? [] : [["nameID", [nameID]]]);
  for (const [name, values] of attributes)
    if (name !== "nameID" && values.length > 0) facts.set(toUsualName(name), [...values]);
  return Object.fromEntries(facts);
}

/** Whether a form holds a SAML answer that no request has asked for, as a provider's portal sends it. */
export function isUnaskedSamlAnswer({ SAMLResponse }: Readonly<Record<string, string>>): boolean {
  if (SAMLResponse === undefined) return false;
  return !/InResponseTo=["'][^"']/.test(Buffer.from(SAMLResponse, "base64").toString());
}
