// CAS 3.0: the browser brings a ticket, and the server says whose it is.
import type { HttpClient } from "../../../runtime/outgoing/http-client.ts";
import { childNamed, elementsNamed, readXml } from "../../../runtime/xml.ts";
import { AnswerRefused, type PersonFacts, type ProvenPerson, type SignInProtocol } from "./protocol.ts";

/** The same text at the server's page and at the check of the ticket, or the server refuses. */
const serviceOf = (answer: string, state: string): string => `${answer}?state=${encodeURIComponent(state)}`;

const at = (address: string, path: string): URL => new URL(`${address.replace(/\/+$/, "")}/${path}`);

export const cas = (http: HttpClient): SignInProtocol => ({
  begin: async ({ provider, own, state }) => {
    const url = at(provider.address, "login");
    url.searchParams.set("service", serviceOf(own.answer, state));
    return url.href;
  },

  check: async ({ provider, own, state }, { query }) => {
    const ticket = new URLSearchParams(query).get("ticket") ?? "";
    if (!/^[\x21-\x7e]{1,512}$/.test(ticket)) throw new AnswerRefused("no ticket came back");
    const url = at(provider.address, "p3/serviceValidate");
    url.searchParams.set("service", serviceOf(own.answer, state));
    url.searchParams.set("ticket", ticket);
    const { status, text } = await http.send(url.href, { method: "GET" });
    if (status >= 300) throw new AnswerRefused(`the server answered ${status}`);
    return personIn(text, ticket);
  },

  signOut: async ({ provider }, back) => {
    const url = at(provider.address, "logout");
    url.searchParams.set("service", back);
    return url.href;
  },

  ended: async (_request, { form }) => {
    const ticket = form["logoutRequest"] === undefined ? undefined : endedTicket(form["logoutRequest"]);
    return form["logoutRequest"] === undefined
      ? undefined
      : { tickets: ticket === undefined ? [] : [ticket] };
  },
});

/** Person in the answer to a ticket. Throws AnswerRefused with the server's own words. */
export function personIn(document: string, ticket: string): ProvenPerson {
  const response = readXml(document);
  const success =
    response?.name === "serviceResponse" ? childNamed(response, "authenticationSuccess") : undefined;
  const user = success && childNamed(success, "user")?.text.trim();
  if (!success || !user) {
    const failure = response && childNamed(response, "authenticationFailure");
    throw new AnswerRefused(
      failure ? `${failure.attributes["code"] ?? ""} ${failure.text.trim()}` : "no answer of a CAS server",
    );
  }
  const facts: Record<string, string[]> = { user: [user] };
  for (const { name, text, attributes } of childNamed(success, "attributes")?.children ?? []) {
    // Old servers write <attribute name="mail" value="…"/>.
    const [key, value] =
      name === "attribute" ? [attributes["name"] ?? "", attributes["value"] ?? ""] : [name, text.trim()];
    if (key !== "user" && value !== "") facts[key] = [...(facts[key] ?? []), value];
  }
  return { usual: "user", facts: facts as PersonFacts, ticket };
}

/** Ticket whose session the server ends; undefined: no such request. */
export function endedTicket(document: string): string | undefined {
  const request = readXml(document);
  const [index] = request?.name === "LogoutRequest" ? elementsNamed(request, "SessionIndex") : [];
  return index?.text.trim() || undefined;
}
