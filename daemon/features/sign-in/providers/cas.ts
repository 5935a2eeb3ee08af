// Sign-in with CAS 3.0: the browser returns with a ticket, which the CAS server validates and maps to a user.

import { childNamed, elementsNamed, readXml } from "#runtime/formats/xml.ts";
import { type HttpClient, sendForData } from "#runtime/outgoing/http-client.ts";
import { type ProvenPerson, type SignInProtocol, SignInRejected } from "./protocol.ts";

/**
 * The service URL. It must be identical at login and at ticket validation, or the server rejects the ticket.
 */
const serviceOf = (callbackUrl: string, state: string): string =>
  `${callbackUrl}?state=${encodeURIComponent(state)}`;

const endpointUrl = (address: string, path: string): URL => new URL(`${address.replace(/\/+$/, "")}/${path}`);

export const createCasProtocol = (http: HttpClient): SignInProtocol => ({
  begin: async ({ provider, own, state, asksAgain }) => {
    const url = endpointUrl(provider.address, "login");
    url.searchParams.set("service", serviceOf(own.answer, state));
    if (asksAgain) url.searchParams.set("renew", "true");
    return url.href;
  },

  check: async ({ provider, own, state, asksAgain }, { query }) => {
    const ticket = new URLSearchParams(query).get("ticket") ?? "";
    if (!/^[\x21-\x7e]{1,512}$/.test(ticket)) throw new SignInRejected("no ticket came back");
    const question = { service: serviceOf(own.answer, state), ticket, ...(asksAgain && { renew: "true" }) };
    const text = await validateTicket(http, provider.address, question);
    return parseCasValidation(text, ticket);
  },

  signOut: async ({ provider, own }) => {
    const url = endpointUrl(provider.address, "logout");
    url.searchParams.set("service", own.afterSignOut);
    return url.href;
  },

  ended: async (_request, { form }) => {
    const ticket =
      form["logoutRequest"] === undefined ? undefined : parseCasLogoutTicket(form["logoutRequest"]);
    return form["logoutRequest"] === undefined
      ? undefined
      : { tickets: ticket === undefined ? [] : [ticket] };
  },
});

async function validateTicket(
  http: HttpClient,
  address: string,
  question: Readonly<Record<string, string>>,
): Promise<string> {
  const url = endpointUrl(address, "p3/serviceValidate");
  for (const [name, value] of Object.entries(question)) url.searchParams.set(name, value);
  const { status, text } = await sendForData(http, url.href, { method: "GET" });
  if (status >= 300) throw new SignInRejected(`the server answered ${status}`);
  return text;
}

/** Throws unless the server answers a made-up ticket as a CAS server does. */
export async function tryCasServer(http: HttpClient, address: string, service: string): Promise<void> {
  const text = await validateTicket(http, address, { service, ticket: "ST-test" });
  if (readXml(text)?.name !== "serviceResponse") throw new SignInRejected("no answer of a CAS server");
}

/**
 * Parses the user from a ticket validation response. Throws `SignInRejected` with the server's message on
 * failure.
 */
export function parseCasValidation(document: string, ticket: string): ProvenPerson {
  const response = readXml(document);
  const success =
    response?.name === "serviceResponse" ? childNamed(response, "authenticationSuccess") : undefined;
  const user = success && childNamed(success, "user")?.text.trim();
  if (!success || !user) {
    const failure = response && childNamed(response, "authenticationFailure");
    throw new SignInRejected(
      failure ? `${failure.attributes["code"] ?? ""} ${failure.text.trim()}` : "no answer of a CAS server",
    );
  }
  const facts = new Map([["user", [user]]]);
  for (const { name, text, attributes } of childNamed(success, "attributes")?.children ?? []) {
    // Old servers write <attribute name="mail" value="…"/>.
    const [key, value] =
      name === "attribute" ? [attributes["name"] ?? "", attributes["value"] ?? ""] : [name, text.trim()];
    if (key === "user" || value === "") continue;
    const values = facts.get(key) ?? [];
    values.push(value);
    facts.set(key, values);
  }
  return { usual: "user", subject: user.toLowerCase(), facts: Object.fromEntries(facts), ticket };
}

/** Returns the ticket named in a CAS logout request, or undefined if the document is not one. */
export function parseCasLogoutTicket(document: string): string | undefined {
  const request = readXml(document);
  const [index] = request?.name === "LogoutRequest" ? elementsNamed(request, "SessionIndex") : [];
  return index?.text.trim() || undefined;
}
