// A fake CAS 3.0 server on loopback. It has a sign-in page, issues single-use tickets, and ends sessions with
// a POST to each service.

import { randomUUID } from "node:crypto";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";

export interface CasServer {
  readonly address: string;
  /** Ticket validation requests received. */
  readonly checks: URL[];
  /**
   * Sends a logout request for each of the user's tickets, as when the user signs out of CAS. Returns the
   * HTTP status of each.
   */
  endSession(user: string): Promise<number[]>;
  close(): Promise<void>;
}

interface Ticket {
  readonly user: string;
  readonly service: string;
  used: boolean;
}

const namespace = 'xmlns:cas="http://www.yale.edu/tp/cas"';
const escapeXml = (value: string): string =>
  value.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");

/** Starts the server. `people` maps each login to its attributes; any password is accepted. */
export async function startCasServer(
  people: Readonly<Record<string, Readonly<Record<string, string>>>>,
): Promise<CasServer> {
  const tickets = new Map<string, Ticket>();
  const checks: URL[] = [];

  const validate = (url: URL): string => {
    checks.push(url);
    const id = url.searchParams.get("ticket") ?? "";
    const ticket = tickets.get(id);
    const failure = (code: string): string =>
      `<cas:serviceResponse ${namespace}><cas:authenticationFailure code="${code}">Ticket ${escapeXml(id)} not recognized</cas:authenticationFailure></cas:serviceResponse>`;
    if (!ticket || ticket.used) return failure("INVALID_TICKET");
    ticket.used = true;
    if (ticket.service !== url.searchParams.get("service")) return failure("INVALID_SERVICE");
    const attributes = Object.entries(people[ticket.user] ?? {}).map(
      ([name, value]) => `<cas:${name}>${escapeXml(value)}</cas:${name}>`,
    );
    return `<cas:serviceResponse ${namespace}>
  <cas:authenticationSuccess>
    <cas:user>${escapeXml(ticket.user)}</cas:user>
    <cas:attributes>${attributes.join("")}</cas:attributes>
  </cas:authenticationSuccess>
</cas:serviceResponse>`;
  };

  const login = async (request: IncomingMessage, response: ServerResponse, url: URL): Promise<void> => {
    const service = url.searchParams.get("service") ?? "";
    if (request.method !== "POST") {
      response.setHeader("content-type", "text/html; charset=utf-8");
      return void response.end(
        '<!doctype html><title>CAS</title><form method="post"><label>User <input name="username"></label><label>Password <input name="password" type="password"></label><button>Log in</button></form>',
      );
    }
    const user = new URLSearchParams(await text(request)).get("username") ?? "";
    const ticket = `ST-${tickets.size + 1}-${randomUUID()}`;
    tickets.set(ticket, { user, service, used: false });
    const back = new URL(service);
    back.searchParams.set("ticket", ticket);
    response.writeHead(302, { location: back.href }).end();
  };

  const server = createServer((request, response) => {
    const url = new URL(request.url ?? "/", "http://localhost");
    if (url.pathname === "/cas/login") return void login(request, response, url);
    if (url.pathname === "/cas/p3/serviceValidate") return void response.end(validate(url));
    if (url.pathname === "/cas/logout") return void response.end("Logged out of CAS");
    response.writeHead(404).end();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    address: `http://localhost:${(server.address() as AddressInfo).port}/cas`,
    checks,
    endSession: (user) =>
      Promise.all(
        [...tickets].flatMap(([id, ticket]) => {
          if (ticket.user !== user) return [];
          const request = `<samlp:LogoutRequest xmlns:samlp="urn:oasis:names:tc:SAML:2.0:protocol" ID="LR-${id}" Version="2.0"><saml:NameID xmlns:saml="urn:oasis:names:tc:SAML:2.0:assertion">@NOT_USED@</saml:NameID><samlp:SessionIndex>${id}</samlp:SessionIndex></samlp:LogoutRequest>`;
          return [
            fetch(ticket.service, {
              method: "POST",
              body: new URLSearchParams({ logoutRequest: request }),
            }).then(({ status }) => status),
          ];
        }),
      ),
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
