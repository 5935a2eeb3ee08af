// Serves the simulated services of Microsoft and Google over HTTPS on loopback, directly and through a proxy
// under their public names. Mail servers check tokens at an introspection endpoint (RFC 7662), in the form that
// the example configuration of Dovecot's `oauth2` describes.
//
// Error messages are worded differently from the real ones, so a client has to go by status and code. Graph's
// `$expand`, `$orderby` and filters other than `eq`, `and` and `or` are refused, as is Google's search for
// groups. Google's `orderBy` is ignored.
import { once } from "node:events";
import { createServer as createProxy, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer } from "node:https";
import { type AddressInfo, connect, type Server, type Socket } from "node:net";
import { text } from "node:stream/consumers";
import { type Clock, systemClock } from "#runtime/clock.ts";
import { EntraDirectory } from "./entra-directory.ts";
import { type Answer, type CloudRequest, type MailProtocol, Refused } from "./exchange.ts";
import { GoogleAdmin } from "./google-admin.ts";
import { GoogleIdentity } from "./google-identity.ts";
import { Graph } from "./graph.ts";
import { MicrosoftIdentity, type Tenant } from "./microsoft-identity.ts";
import { createSelfSigned, type KeyAndCertificate } from "./self-signed.ts";
import { WorkspaceDirectory } from "./workspace-directory.ts";

export interface Clouds extends AsyncDisposable {
  /** `https://localhost:PORT`, which stands in for each of the public hosts. */
  readonly origin: string;
  /** HOST:PORT of a proxy that leads the public host names here, and refuses all others. */
  readonly proxy: string;
  /** `cert` is the authority to trust. It also covers localhost and the names of both makers' mail servers. */
  readonly tls: KeyAndCertificate;
  readonly microsoft: {
    readonly tenant: Tenant;
    readonly identity: MicrosoftIdentity;
    readonly directory: EntraDirectory;
    readonly graph: Graph;
  };
  readonly google: {
    readonly identity: GoogleIdentity;
    readonly directory: WorkspaceDirectory;
    readonly admin: GoogleAdmin;
  };
  /** All requests so far, with the status of each answer. */
  readonly requests: readonly (CloudRequest & { readonly status: number })[];
  /** Is called before each request is answered, so that a test can change things between two pages. */
  beforeRequest: ((request: CloudRequest) => void) | undefined;
  /** Tells whether Exchange Online or Gmail would accept the token in XOAUTH2 for this mailbox. */
  opensMailbox(token: string, mailbox: string, protocol: MailProtocol): boolean;
  /** The address at which a mail server asks the same. Microsoft's tokens name no mailbox, so the address does. */
  introspectionUrl(mailbox: string, protocol: MailProtocol): string;
}

const hosts = {
  microsoftIdentity: "login.microsoftonline.com",
  graph: "graph.microsoft.com",
  googleIdentity: "oauth2.googleapis.com",
  googleAdmin: "admin.googleapis.com",
};
const publicHosts: readonly string[] = Object.values(hosts);
const mailHosts = ["outlook.office365.com", "smtp.office365.com", "imap.gmail.com", "smtp.gmail.com"];

/** Starts both clouds for a school with the domain `school.example`: empty, and without any application. */
export async function startClouds(clock: Pick<Clock, "now"> = systemClock): Promise<Clouds> {
  const tls = createSelfSigned("ec", ["localhost", "127.0.0.1", ...publicHosts, ...mailHosts]);
  const requests: (CloudRequest & { status: number })[] = [];
  const server = createServer(tls, async (incoming, response) => {
    const request = await readRequest(incoming);
    if (!request) return void response.destroy();
    clouds.beforeRequest?.(request);
    const answer = answerOrRefuse(clouds, request);
    requests.push({ ...request, status: answer.status });
    send(response, answer);
  });
  const proxy = createProxy((_, response) => void response.writeHead(403).end());
  const sockets = new Set<Socket>();
  const [port, proxyPort] = [await listen(server, sockets), await listen(proxy, sockets)];
  proxy.on("connect", ({ url }: IncomingMessage, client: Socket) => {
    if (!publicHosts.some((host) => url === `${host}:443`))
      return void client.end("HTTP/1.1 403 Forbidden\r\n\r\n");
    const service = connect(port, "127.0.0.1", () => {
      client.write("HTTP/1.1 200 OK\r\n\r\n");
      client.pipe(service).pipe(client);
    });
    service.on("error", () => client.destroy());
    client.on("close", () => service.destroy());
  });
  const clouds: Clouds = {
    origin: `https://localhost:${port}`,
    proxy: `127.0.0.1:${proxyPort}`,
    tls,
    microsoft: createMicrosoft(clock),
    google: createGoogle(clock),
    requests,
    beforeRequest: undefined,
    opensMailbox: (token, mailbox, protocol) =>
      [clouds.microsoft, clouds.google].some(({ identity }) =>
        identity.opensMailbox(token, mailbox, protocol),
      ),
    introspectionUrl: (mailbox, protocol) => `${clouds.origin}/introspect/${protocol}/${mailbox}`,
    [Symbol.asyncDispose]: async () => {
      const closed = [server, proxy].map((one) => once(one.close(), "close"));
      for (const socket of sockets) socket.destroy();
      await Promise.all(closed);
    },
  };
  return clouds;
}

function createMicrosoft(clock: Pick<Clock, "now">): Clouds["microsoft"] {
  const tenant = {
    id: "5d1c7a3e-92b4-4f60-8e17-c3a9b04d6f28",
    name: "Example School",
    domains: ["school.example", "schoolexample.onmicrosoft.com"],
  };
  const identity = new MicrosoftIdentity(tenant, clock);
  const directory = new EntraDirectory(tenant);
  return { tenant, identity, directory, graph: new Graph(directory, identity, clock) };
}

function createGoogle(clock: Pick<Clock, "now">): Clouds["google"] {
  const directory = new WorkspaceDirectory(["school.example", "pupils.school.example"]);
  const identity = new GoogleIdentity(directory, clock);
  return { identity, directory, admin: new GoogleAdmin(directory, identity, clock) };
}

async function listen(server: Server, sockets: Set<Socket>): Promise<number> {
  server.on("connection", (socket) => {
    sockets.add(socket);
    socket.on("error", () => undefined).once("close", () => sockets.delete(socket));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

/** Returns undefined if the client went away before the end of its request. */
async function readRequest(incoming: IncomingMessage): Promise<CloudRequest | undefined> {
  const { method = "GET", url = "/", headers } = incoming;
  const body = await text(incoming).catch(() => undefined);
  if (body === undefined) return undefined;
  const isForm = headers["content-type"]?.startsWith("application/x-www-form-urlencoded");
  const form = new URLSearchParams(isForm ? body : "");
  return { method, url: new URL(`https://${headers.host}${url}`), headers, form };
}

function answerOrRefuse(clouds: Clouds, request: CloudRequest): Answer {
  try {
    return route(clouds, request);
  } catch (error) {
    if (error instanceof Refused) return error.answer;
    if (error instanceof URIError) return { status: 400, body: "" };
    throw error;
  }
}

function route(clouds: Clouds, request: CloudRequest): Answer {
  const { hostname, pathname } = request.url;
  const [, protocol, mailbox] = /^\/introspect\/(imap|smtp)\/(.+)$/.exec(pathname) ?? [];
  if (mailbox) {
    const email = decodeURIComponent(mailbox);
    const active = clouds.opensMailbox(request.form.get("token") ?? "", email, protocol as MailProtocol);
    return { status: 200, body: { active, email } };
  }
  const services = [
    [hosts.graph, /^\/v1\.0\//, clouds.microsoft.graph],
    [hosts.googleAdmin, /^\/admin\//, clouds.google.admin],
    [hosts.googleIdentity, /^\/token$/, clouds.google.identity],
    [hosts.microsoftIdentity, /^\/[^/]+\/(oauth2|v2\.0)\//, clouds.microsoft.identity],
  ] as const;
  const isDirect = !publicHosts.includes(hostname);
  const found = services.find(([host, path]) => (isDirect || host === hostname) && path.test(pathname));
  return found?.[2].answer(request) ?? { status: 404, body: "" };
}

function send(response: ServerResponse, { status, headers, body, damage }: Answer): void {
  if (damage === "silent") return;
  if (damage === "html")
    return void response
      .writeHead(200, { "content-type": "text/html" })
      .end("<!doctype html><title>Blocked</title>");
  const bytes = Buffer.from(typeof body === "string" ? body : JSON.stringify(body));
  const type = typeof body === "string" ? "text/html" : "application/json";
  response.writeHead(status, { "content-type": `${type}; charset=utf-8`, ...headers });
  const half = bytes.subarray(0, bytes.length >> 1);
  if (damage === "broken") response.write(half, () => response.destroy());
  else response.end(damage === "truncated" ? half : bytes);
}
