// A fake federation: it signs its list of providers with the SAML library, and serves it on loopback.
import type { KeyObject } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { TestContext } from "node:test";
import { signXml } from "@node-saml/node-saml/lib/xml.js";

export const listOf = (entities: readonly string[], attributes = ""): string =>
  `<EntitiesDescriptor xmlns="urn:oasis:names:tc:SAML:2.0:metadata" ID="list"${attributes}>${entities.join("\n")}</EntitiesDescriptor>`;

export const signList = (list: string, key: KeyObject, algorithm: "sha1" | "sha256" = "sha256"): string =>
  signXml(
    list.includes(' ID="') ? list : list.replace(">", ' ID="list">'),
    "/*",
    { reference: "/*", action: "prepend" },
    {
      privateKey: key.export({ type: "pkcs8", format: "pem" }),
      signatureAlgorithm: algorithm,
      digestAlgorithm: algorithm,
    },
  );

/** Serves `served.text`, or status 503 while that is undefined. */
export async function serveList(
  t: TestContext,
): Promise<{ readonly address: string; text: string | undefined }> {
  const server = createServer((_request, response) =>
    response.writeHead(served.text ? 200 : 503).end(served.text),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}/list.xml`;
  const served = { address, text: undefined as string | undefined };
  return served;
}
