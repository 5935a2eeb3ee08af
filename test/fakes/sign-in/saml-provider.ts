// A fake SAML 2.0 identity provider on loopback. It answers a browser's request with a signed assertion in a
// self-posting form. It writes all signed XML in canonical form, so it needs no canonicalizer.
import "reflect-metadata";
import { createHash, KeyObject, sign, webcrypto, X509Certificate } from "node:crypto";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { inflateRawSync } from "node:zlib";
import { X509CertificateGenerator } from "@peculiar/x509";
import { type Encryption, encryptXml } from "./xml-encryption.ts";

/** Ways to corrupt a response so that the box must reject it. */
export interface AnswerFlaws {
  /** Name written into the assertion after it was signed. */
  readonly renamed?: string;
  readonly unsigned?: boolean;
  /** Backdates the assertion, or a request to sign out, by this many ms. */
  readonly age?: number;
  /** The person's authentication is this many ms older than the assertion. */
  readonly authenticationAge?: number;
  readonly audience?: string;
  /** The address that the assertion, or a request to sign out, says it is for. */
  readonly recipient?: string;
  readonly inResponseTo?: string;
}

export interface SamlProvider {
  readonly address: string;
  readonly metadata: string;
  flaws: AnswerFlaws;
  /** With `signsResponse`, the response is signed in place of the assertion. */
  habits: { readonly encryption?: Encryption; readonly encryptsNames?: true; readonly signsResponse?: true };
  /** The certificate, in base64, for which assertions are encrypted. */
  encryptsFor: string | undefined;
  /** Signs with a new key from now on, and publishes it at `ADDRESS/metadata`. */
  changeKey(): Promise<void>;
  /** Builds the response to the request in this URL, as the form would post it. */
  answer(
    url: URL,
    user: string,
  ): {
    readonly action: string;
    readonly form: { readonly SAMLResponse: string; readonly RelayState: string };
  };
  /** Builds a signed request that ends the user's session, or all their sessions. */
  logoutRequest(user: string, sessions?: "all"): string;
  close(): Promise<void>;
}

const dayMs = 24 * 60 * 60_000;
const protocol = "urn:oasis:names:tc:SAML:2.0:protocol";
const assertionNamespace = 'xmlns:saml="urn:oasis:names:tc:SAML:2.0:assertion"';
const canonical = "http://www.w3.org/2001/10/xml-exc-c14n#";
const signatures = 'xmlns:ds="http://www.w3.org/2000/09/xmldsig#"';

const toIsoTime = (at: number): string => new Date(at).toISOString();
const attributeOf = (document: string, name: string): string =>
  new RegExp(`${name}="([^"]*)"`).exec(document)?.[1] ?? "";

/** Enveloped signature of an element that is written in canonical form. */
function signatureOf(element: string, id: string, key: KeyObject): string {
  const digest = createHash("sha256").update(element).digest("base64");
  const info = (namespace: string): string =>
    `<ds:SignedInfo${namespace}><ds:CanonicalizationMethod Algorithm="${canonical}"></ds:CanonicalizationMethod><ds:SignatureMethod Algorithm="http://www.w3.org/2001/04/xmldsig-more#rsa-sha256"></ds:SignatureMethod><ds:Reference URI="#${id}"><ds:Transforms><ds:Transform Algorithm="http://www.w3.org/2000/09/xmldsig#enveloped-signature"></ds:Transform><ds:Transform Algorithm="${canonical}"></ds:Transform></ds:Transforms><ds:DigestMethod Algorithm="http://www.w3.org/2001/04/xmlenc#sha256"></ds:DigestMethod><ds:DigestValue>${digest}</ds:DigestValue></ds:Reference></ds:SignedInfo>`;
  const value = sign("sha256", Buffer.from(info(` ${signatures}`)), key).toString("base64");
  return `<ds:Signature ${signatures}>${info("")}<ds:SignatureValue>${value}</ds:SignatureValue></ds:Signature>`;
}

/** Generates a new key and certificate for the provider. */
export async function createIdentity(): Promise<{ readonly key: KeyObject; readonly certificate: string }> {
  const algorithm = {
    name: "RSASSA-PKCS1-v1_5",
    hash: "SHA-256",
    modulusLength: 2048,
    publicExponent: new Uint8Array([1, 0, 1]),
  };
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const notBefore = new Date(Date.now() - dayMs);
  const notAfter = new Date(Date.now() + dayMs);
  const made = await X509CertificateGenerator.createSelfSigned({
    name: "CN=Identity provider",
    keys,
    signingAlgorithm: algorithm,
    notBefore,
    notAfter,
  });
  return { key: KeyObject.from(keys.privateKey), certificate: made.toString("pem") };
}

function encryptFor({ encryptsFor = "", habits }: SamlProvider, xml: string): string {
  const { publicKey } = new X509Certificate(Buffer.from(encryptsFor, "base64"));
  return encryptXml(xml, String(publicKey.export({ type: "spki", format: "pem" })), habits.encryption ?? {});
}

/** `namespace` is the declaration that the canonical form needs at this place. */
const writeName = (provider: SamlProvider, user: string, namespace = ""): string =>
  provider.habits.encryptsNames
    ? `<saml:EncryptedID${namespace}>${encryptFor(provider, `<saml:NameID ${assertionNamespace}>${user}</saml:NameID>`)}</saml:EncryptedID>`
    : `<saml:NameID${namespace}>${user}</saml:NameID>`;

type Attributes = Readonly<Record<string, string | readonly string[]>>;

/** Repeats an attribute for each of its values, as Keycloak does. */
const writeAttributes = (attributes: Attributes = {}): string[] =>
  Object.entries(attributes).flatMap(([name, values]) =>
    [values]
      .flat()
      .map(
        (value) =>
          `<saml:Attribute Name="${name}"><saml:AttributeValue>${value}</saml:AttributeValue></saml:Attribute>`,
      ),
  );

/** Describes a provider as its metadata does, without an XML declaration. */
export const describeSamlProvider = (address: string, certificate: string): string =>
  `<md:EntityDescriptor xmlns:md="urn:oasis:names:tc:SAML:2.0:metadata" entityID="${address}">
  <md:IDPSSODescriptor protocolSupportEnumeration="${protocol}">
    <md:KeyDescriptor use="signing"><ds:KeyInfo ${signatures}><ds:X509Data><ds:X509Certificate>${certificate.replaceAll(/-.*-|\s/g, "")}</ds:X509Certificate></ds:X509Data></ds:KeyInfo></md:KeyDescriptor>
    <md:SingleLogoutService Binding="urn:oasis:names:tc:SAML:2.0:bindings:HTTP-Redirect" Location="${address}/out"/>
    <md:SingleSignOnService Binding="urn:oasis:names:tc:SAML:2.0:bindings:HTTP-Redirect" Location="${address}"/>
  </md:IDPSSODescriptor>
</md:EntityDescriptor>`;

/** Starts the provider. `people` maps each login to its attributes. */
export async function startSamlProvider(people: Readonly<Record<string, Attributes>>): Promise<SamlProvider> {
  let { key, certificate } = await createIdentity();
  const answer: SamlProvider["answer"] = (url, user) => {
    const request = inflateRawSync(
      Buffer.from(url.searchParams.get("SAMLRequest") ?? "", "base64"),
    ).toString();
    const { age = 0, unsigned = false, renamed, ...flaws } = provider.flaws;
    const now = Date.now() - age;
    const inResponseTo = flaws.inResponseTo ?? attributeOf(request, " ID");
    const action = attributeOf(request, "AssertionConsumerServiceURL");
    const audience = flaws.audience ?? /<saml:Issuer[^>]*>([^<]*)/.exec(request)?.[1] ?? "";
    const id = `_a${now}`;
    const until = toIsoTime(now + 5 * 60_000);
    const attributes = writeAttributes(people[user]);
    const head = `<saml:Assertion ${assertionNamespace} ID="${id}" IssueInstant="${toIsoTime(now)}" Version="2.0"><saml:Issuer>${provider.address}</saml:Issuer>`;
    const body = `<saml:Subject>${writeName(provider, user)}<saml:SubjectConfirmation Method="urn:oasis:names:tc:SAML:2.0:cm:bearer"><saml:SubjectConfirmationData InResponseTo="${inResponseTo}" NotOnOrAfter="${until}" Recipient="${flaws.recipient ?? action}"></saml:SubjectConfirmationData></saml:SubjectConfirmation></saml:Subject><saml:Conditions NotBefore="${toIsoTime(now - 1000)}" NotOnOrAfter="${until}"><saml:AudienceRestriction><saml:Audience>${audience}</saml:Audience></saml:AudienceRestriction></saml:Conditions><saml:AuthnStatement AuthnInstant="${toIsoTime(now - (flaws.authenticationAge ?? 0))}" SessionIndex="s-${user}"><saml:AuthnContext><saml:AuthnContextClassRef>urn:oasis:names:tc:SAML:2.0:ac:classes:Password</saml:AuthnContextClassRef></saml:AuthnContext></saml:AuthnStatement>${attributes.length > 0 ? `<saml:AttributeStatement>${attributes.join("")}</saml:AttributeStatement>` : ""}</saml:Assertion>`;
    const signature = unsigned || provider.habits.signsResponse ? "" : signatureOf(head + body, id, key);
    const sentBody = renamed === undefined ? body : body.replaceAll(`>${user}<`, `>${renamed}<`);
    const plain = head + signature + sentBody;
    const assertion = provider.encryptsFor
      ? `<saml:EncryptedAssertion ${assertionNamespace}>${encryptFor(provider, plain)}</saml:EncryptedAssertion>`
      : plain;
    const response = `<samlp:Response xmlns:samlp="${protocol}" Destination="${action}" ID="_r${now}" InResponseTo="${inResponseTo}" IssueInstant="${toIsoTime(now)}" Version="2.0"><saml:Issuer ${assertionNamespace}>${provider.address}</saml:Issuer><samlp:Status><samlp:StatusCode Value="urn:oasis:names:tc:SAML:2.0:status:Success"></samlp:StatusCode></samlp:Status>${assertion}</samlp:Response>`;
    const outer = provider.habits.signsResponse && !unsigned ? signatureOf(response, `_r${now}`, key) : "";
    return {
      action,
      form: {
        SAMLResponse: Buffer.from(response.replace("<samlp:Status>", `${outer}$&`)).toString("base64"),
        RelayState: url.searchParams.get("RelayState") ?? "",
      },
    };
  };

  const page = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const url = new URL(request.url ?? "/", "http://localhost");
    if (url.pathname === "/sso/metadata") return void response.end(provider.metadata);
    response.setHeader("content-type", "text/html; charset=utf-8");
    if (request.method !== "POST")
      return void response.end(
        '<!doctype html><title>SAML</title><form method="post"><label>User <input name="user"></label><button>Log in</button></form>',
      );
    const { action, form } = answer(url, new URLSearchParams(await text(request)).get("user") ?? "");
    const fields = Object.entries(form).map(
      ([name, value]) => `<input type="hidden" name="${name}" value="${value}">`,
    );
    response.end(
      `<!doctype html><body onload="document.forms[0].submit()"><form method="post" action="${action}">${fields.join("")}</form>`,
    );
  };

  const server = createServer((request, response) => void page(request, response));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = `http://localhost:${(server.address() as AddressInfo).port}/sso`;
  const provider: SamlProvider = {
    address,
    get metadata() {
      return `<?xml version="1.0"?>\n${describeSamlProvider(address, certificate)}`;
    },
    encryptsFor: undefined,
    changeKey: async () => {
      ({ key, certificate } = await createIdentity());
    },
    flaws: {},
    habits: {},
    answer,
    logoutRequest: (user, sessions) => {
      const id = `_l${Date.now()}`;
      const { age = 0, recipient } = provider.flaws;
      const destination = recipient === undefined ? "" : ` Destination="${recipient}"`;
      const head = `<samlp:LogoutRequest xmlns:samlp="${protocol}"${destination} ID="${id}" IssueInstant="${toIsoTime(Date.now() - age)}" Version="2.0"><saml:Issuer ${assertionNamespace}>${address}</saml:Issuer>`;
      const body = `${writeName(provider, user, ` ${assertionNamespace}`)}${sessions ? "" : `<samlp:SessionIndex>s-${user}</samlp:SessionIndex>`}</samlp:LogoutRequest>`;
      return `${head}${signatureOf(head + body, id, key)}${body}`;
    },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
  return provider;
}
