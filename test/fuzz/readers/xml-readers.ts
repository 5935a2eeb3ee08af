// The readers of XML, with their samples and costly shapes.
import { deflateRawSync } from "node:zlib";
import { makeAuthority } from "#features/network/certificates/authority.ts";
import { parseScannerCapabilities, parseScannerStatus } from "#features/scans/escl/escl-messages.ts";
import { parseCasValidation } from "#features/sign-in/providers/cas.ts";
import { readSamlMetadata } from "#features/sign-in/providers/metadata-reader.ts";
import { SignInRejected, type SignInRequest } from "#features/sign-in/providers/protocol.ts";
import { saml } from "#features/sign-in/providers/saml.ts";
import { systemClock } from "#runtime/clock.ts";
import { inSlices } from "#runtime/event-loop.ts";
import { readXml } from "#runtime/formats/xml.ts";
import { systemRandom } from "#runtime/random.ts";
import { signList } from "#test/fakes/sign-in/federation.ts";
import { createIdentity } from "#test/fakes/sign-in/saml-provider.ts";
import { numbered, type Reader, repeated, type Shape } from "./shapes.ts";

/** Costly shapes of XML, as the content of an element. */
export const xmlShapes = (open: string, close: string): Record<string, Shape> => ({
  "empty elements": repeated(open, "<a/>", close),
  "elements with text": repeated(open, `<a>${"x".repeat(70)}</a>`, close),
  nesting: repeated(open, "<a>", close),
  "nested groups": repeated(open, `${"<a>".repeat(30)}${"x".repeat(2_000)}${"</a>".repeat(30)}`, close),
  attributes: numbered(`${open}<a`, (n) => ` a${n}="1"`, `/>${close}`),
  namespaces: numbered(open, (n) => `<p${n}:a xmlns:p${n}="urn:${"x".repeat(50)}"/>`, close),
  "one namespace used everywhere": repeated(
    `${open}<b xmlns:p="${"x".repeat(2_000)}">`,
    `<p:a>${"x".repeat(990)}</p:a>`,
    `</b>${close}`,
  ),
  comments: repeated(open, "x<!---->", close),
  "open comments": repeated(open, "<!--", close),
  instructions: repeated(open, "<?a ?>", close),
  entities: repeated(open, "&amp;", close),
  "white space in tags": repeated(open, `<a${" ".repeat(250)}/>`, close),
  "long values": repeated(open, `<a b="${" ".repeat(16_000)}"/>`, close),
  "root repeated": repeated("", open),
});

const dsig = "http://www.w3.org/2000/09/xmldsig#";
const exclusive = "http://www.w3.org/2001/10/xml-exc-c14n#";
/** A signature that is wrong, but which the library has to work through to find that out. */
const signature = `<Signature xmlns="${dsig}"><SignedInfo><CanonicalizationMethod Algorithm="${exclusive}"/><SignatureMethod Algorithm="http://www.w3.org/2001/04/xmldsig-more#rsa-sha256"/><Reference URI="#a"><Transforms><Transform Algorithm="${dsig}enveloped-signature"/><Transform Algorithm="${exclusive}"/></Transforms><DigestMethod Algorithm="http://www.w3.org/2001/04/xmlenc#sha256"/><DigestValue>AAAA</DigestValue></Reference></SignedInfo><SignatureValue>AAAA</SignatureValue></Signature>`;
const openSigned = (name: string): string =>
  `<${name} xmlns="urn:oasis:names:tc:SAML:2.0:protocol" ID="a" InResponseTo="_s"><Issuer>idp</Issuer>${signature}`;

const { chain: certificate } = await makeAuthority("provider", { clock: systemClock, random: systemRandom });
const request = {
  provider: { kind: "saml", address: "https://provider.example/", certificate },
  own: { answer: "https://box.example/answer", entity: "box", signOut: "https://box.example/out" },
  state: "s",
  at: systemClock.now(),
} as SignInRequest;
const base64 = (bytes: string | Buffer): string => Buffer.from(bytes).toString("base64");

/** A reader of SAML messages. None is signed correctly, so each is rejected. */
function samlReader(root: string, size: number, prepare: (xml: string) => () => Promise<unknown>): Reader {
  const open = openSigned(root);
  const close = `</${root}>`;
  return {
    size,
    samples: [`${open}<Assertion ID="b"><NameID Format="x">amelie</NameID></Assertion>${close}`],
    shapes: {
      ...xmlShapes(open, close),
      signatures: repeated(open, signature, close),
      "elements in the signature": repeated(
        open.replace("</Signature>", ""),
        `<a>${"x".repeat(70)}</a>`,
        `</Signature>${close}`,
      ),
    },
    prepare: (xml) => {
      const read = prepare(xml);
      return () => read().catch(() => undefined);
    },
  };
}

const signOut = (message: { query?: string; form?: Record<string, string>; document?: string }) => () =>
  saml.ended(request, { query: "", form: {}, at: request.at, ...message });

const openCas =
  '<cas:serviceResponse xmlns:cas="urn:cas"><cas:authenticationSuccess><cas:user>a</cas:user><cas:attributes>';
const closeCas = "</cas:attributes></cas:authenticationSuccess></cas:serviceResponse>";
const openMetadata = '<EntityDescriptor entityID="a"><IDPSSODescriptor>';
const closeMetadata = "</IDPSSODescriptor></EntityDescriptor>";

const federation = await createIdentity();
/** A list with a right signature, so that whatever is put into it is hashed before the list is refused. */
const signedList = {
  open: signList("<EntitiesDescriptor></EntitiesDescriptor>", federation.key).replace(
    "</EntitiesDescriptor>",
    "",
  ),
  close: "</EntitiesDescriptor>",
};

async function* slicesOf(xml: string): AsyncGenerator<string> {
  for await (const slice of inSlices(Buffer.from(xml))) yield slice.toString();
}

export const xmlReaders: Record<string, Reader> = {
  "XML of clouds and payment providers": {
    size: 1024 * 1024,
    samples: [
      '<?xml version="1.0"?><d:a xmlns:d="DAV:"><d:b c="1">x &amp; y<![CDATA[z]]><!-- c --></d:b></d:a>',
    ],
    shapes: xmlShapes("<r>", "</r>"),
    prepare: (xml) => () => readXml(xml),
  },
  "XML of scanners": {
    size: 256 * 1024,
    samples: [
      "<ScannerStatus><State>Idle</State><Jobs><JobInfo><JobUri>/a/b</JobUri><JobState>Completed</JobState></JobInfo></Jobs></ScannerStatus>",
    ],
    shapes: xmlShapes("<ScannerCapabilities><Platen>", "</Platen></ScannerCapabilities>"),
    prepare: (xml) => () => [parseScannerStatus(xml), parseScannerCapabilities(xml)],
  },
  "CAS answers": {
    size: 512 * 1024,
    samples: [`${openCas}<cas:mail>a@b</cas:mail>${closeCas}`],
    shapes: { "values of one attribute": repeated(openCas, "<a>1</a>", closeCas) },
    prepare: (xml) => () => {
      try {
        parseCasValidation(xml, "ticket");
      } catch (error) {
        if (!(error instanceof SignInRejected)) throw error;
      }
    },
  },
  "SAML metadata": {
    size: 512 * 1024,
    samples: [
      `${openMetadata}<KeyDescriptor><X509Certificate>AAAA</X509Certificate></KeyDescriptor><SingleSignOnService Binding="a:HTTP-Redirect" Location="b"/>${closeMetadata}`,
    ],
    shapes: {
      keys: repeated(
        openMetadata,
        "<KeyDescriptor><X509Certificate>A</X509Certificate></KeyDescriptor>",
        closeMetadata,
      ),
    },
    prepare: (xml) => () => readSamlMetadata(slicesOf(xml)),
  },
  "signed SAML metadata": {
    size: 2 * 1024 * 1024,
    samples: [
      `${signedList.open}<EntityDescriptor entityID="a"><IDPSSODescriptor a:b="c"/></EntityDescriptor>${signedList.close}`,
    ],
    shapes: {
      ...xmlShapes(signedList.open, signedList.close),
      "a namespace repeated": repeated(
        `${signedList.open}<b xmlns:p="${"x".repeat(250)}">`,
        `<p:a>${"x".repeat(40)}</p:a>`,
        `</b>${signedList.close}`,
      ),
      providers: numbered(
        signedList.open,
        (n) => `<EntityDescriptor entityID="${n}"><IDPSSODescriptor/></EntityDescriptor>`,
        signedList.close,
      ),
    },
    prepare: (xml) => () => readSamlMetadata(slicesOf(xml), { issuer: "a", signers: federation.certificate }),
  },
  "SAML answers": {
    startsThread: true,
    ...samlReader(
      "Response",
      180 * 1024,
      (xml) => () => saml.check(request, { query: "", form: { SAMLResponse: base64(xml) } }),
    ),
  },
  "SAML sign-outs by form": samlReader("LogoutRequest", 180 * 1024, (xml) =>
    signOut({ form: { SAMLRequest: base64(xml) } }),
  ),
  "SAML sign-outs by SOAP": samlReader("LogoutRequest", 256 * 1024, (document) => signOut({ document })),
  "SAML sign-outs by redirect": samlReader("LogoutRequest", 240 * 1024, (xml) =>
    signOut({
      query: `${new URLSearchParams({ SAMLRequest: base64(deflateRawSync(xml)), SigAlg: "a", Signature: "a" })}`,
    }),
  ),
};
