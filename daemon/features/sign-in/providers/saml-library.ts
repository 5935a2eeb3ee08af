// Gives the SAML library with the box's decryption in place of its own, which knows neither Keycloak's default nor
// AES-192, and would try RSA 1.5. Import this file lazily, because most boxes never use SAML.
import libraryXml from "@node-saml/node-saml/lib/xml.js";
import { SignInRejected } from "./protocol.ts";
import { decryptXml } from "./xml-decryption.ts";

export { SAML, ValidateInResponseTo } from "@node-saml/node-saml";

const { getNameIdAsync, parseDomFromString, promiseWithNameId, xpath } = libraryXml;

// The library has no option for this. A message cannot be decrypted beforehand, since its signature covers the
// encrypted form. saml-library.test.ts fails when the library changes.
Object.assign(libraryXml, {
  decryptXml: async (xml, key) => decryptXml(xml, key),
  // In a request to sign out, the library would drop a key that stands beside the encrypted name.
  getNameIdAsync: async (request, key) => {
    const name = await decryptElement(String(request), ["EncryptedID"], key?.toString());
    if (name === "") return getNameIdAsync(request, key);
    const [nameId] = xpath.selectElements(await parseDomFromString(name), "/*[local-name()='NameID']");
    if (!nameId) throw new SignInRejected("the request to sign out names nobody");
    return promiseWithNameId(nameId);
  },
} satisfies Partial<typeof libraryXml>);

/**
 * Decrypts the element at a path below the root. The library's own parser finds it, so that the result is what the
 * library will read. Returns "" if there is no such element.
 */
export async function decryptElement(
  xml: string,
  path: readonly string[],
  key: string | undefined,
): Promise<string> {
  const steps = path.map((name) => `/*[local-name()='${name}']`).join("");
  const [element, another] = xpath.selectElements(await parseDomFromString(xml), `/*${steps}`);
  if (!element) return "";
  if (another) throw new SignInRejected(`the message has more than one ${path.at(-1)}`);
  if (key === undefined)
    throw new SignInRejected("the answer is encrypted, and the boxes have no key", "other-key");
  return decryptXml(String(element), key);
}
