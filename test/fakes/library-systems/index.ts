// The SIP2 servers of seven library systems, on loopback. Each is written from the sources that its file
// names, without knowledge of the box's client.
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { createCertificate, createSelfSigned, type KeyAndCertificate } from "../clouds/self-signed.ts";
import { alma } from "./alma.ts";
import { evergreen } from "./evergreen.ts";
import { folio } from "./folio.ts";
import { koha } from "./koha.ts";
import { account, type Patron, type PatronKind, patrons } from "./patrons.ts";
import { polaris } from "./polaris.ts";
import { sierra } from "./sierra.ts";
import { symphony } from "./symphony.ts";
import type { Conversation, SiteSwitches, System } from "./system.ts";

const systems = { koha, evergreen, folio, alma, polaris, sierra, symphony };

export type LibrarySystemName = keyof typeof systems;

export interface LibrarySystem extends AsyncDisposable {
  readonly port: number;
  readonly account: { readonly user: string; readonly password: string };
  readonly institution: string;
  readonly location: string;
  /** The category of every patron, if the system tells it. */
  readonly category: System["category"];
  readonly expiryField: string | undefined;
  /** `name` is as the system writes it, before the encoding loses what it lacks. */
  readonly patrons: Readonly<Record<PatronKind, Patron & { readonly name: string }>>;
  /** The lines of all connections, as Latin-1 and without their carriage return. */
  readonly received: readonly string[];
  /** In PEM. The server's certificate names `localhost` and `127.0.0.1`. */
  readonly tls: { readonly authority: string; readonly client: KeyAndCertificate } | undefined;
}

function serve(socket: Socket, answer: Conversation, received: string[]): void {
  let unfinished = "";
  socket.setEncoding("latin1").on("error", () => undefined);
  socket.on("data", (part: string) => {
    const lines = (unfinished + part).split("\r");
    unfinished = lines.pop() ?? "";
    for (const line of lines) {
      if (socket.writableEnded) return;
      received.push(line);
      const { bytes, closes } = answer(line);
      if (bytes) socket.write(bytes, "latin1");
      if (closes) socket.end();
    }
  });
}

function makeCertificates() {
  const issuer = createSelfSigned("ec", ["authority.library.example"]);
  const issue = (...names: string[]) => createCertificate("ec", names, { issuer, isAuthority: false });
  return {
    authority: issuer.cert,
    server: issue("localhost", "127.0.0.1"),
    client: issue("desk.library.example"),
  };
}

export async function startLibrarySystem(
  name: LibrarySystemName,
  switches: SiteSwitches = {},
): Promise<LibrarySystem> {
  const system = systems[name];
  const received: string[] = [];
  const accept = (socket: Socket) => serve(socket, system.converse(switches), received);
  const tls = system.needsClientCertificate ? makeCertificates() : undefined;
  const server = tls
    ? createTlsServer({ ...tls.server, ca: tls.authority, requestCert: true }, accept)
    : createServer(accept);
  const sockets = new Set<Socket>();
  server.on("connection", (socket: Socket) => sockets.add(socket.on("close", () => sockets.delete(socket))));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const named = Object.entries(patrons).map(([kind, one]) => [kind, { ...one, name: system.nameOf(one) }]);
  return {
    port: (server.address() as AddressInfo).port,
    account,
    institution: system.institution,
    location: system.location,
    category: system.category,
    expiryField: system.expiryField,
    patrons: Object.fromEntries(named),
    received,
    tls: tls && { authority: tls.authority, client: tls.client },
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy();
      await once(server.close(), "close");
    },
  };
}
