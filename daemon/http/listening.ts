// Creates the HTTPS and Unix-socket servers. Neither builds its own copy of the routes at startup, because
// each fastify instance costs 70 ms and 6 MB.
import { once } from "node:events";
import { chmod, rm } from "node:fs/promises";
import { createServer, type Server } from "node:http";
import { createServer as createSafeServer } from "node:https";
import type { Socket } from "node:net";
import { type FastifyInstance, fastify } from "fastify";
import { Fault } from "#runtime/faults.ts";
import { pageAddress } from "#runtime/network/addresses.ts";
import { acceptTls, type HandshakeParts } from "#runtime/network/tls.ts";

export interface WebAddress {
  readonly host: string;
  readonly port: number;
}

/** sun_path holds 108 bytes including the terminating zero, and a longer path would be silently truncated. */
const maxSocketPathBytes = 107;

/** The same timeouts as fastify's own server. Requests have none, because uploads can be slow. */
const timeouts = { requestTimeout: 0, keepAliveTimeout: 72_000 };

/**
 * Creates a server that builds its routes on the first request, because many boxes never get one on their
 * Unix socket.
 */
export function createLazyServer(build: () => FastifyInstance): Server {
  let app: Promise<FastifyInstance> | undefined;
  const buildApp = async (): Promise<FastifyInstance> => {
    const built = build();
    await built.ready();
    return built;
  };
  return createServer(timeouts, (request, response) => {
    app ??= buildApp();
    void app.then((built) => built.routing(request, response));
  });
}

/**
 * Creates the HTTPS server, which forwards every request to `web`. It has no routes of its own, and uses
 * fastify only to listen and close.
 */
export function createTlsServer(web: FastifyInstance, parts: HandshakeParts): FastifyInstance {
  // Fastify calls this factory once for each address that a host name such as `localhost` resolves to.
  const serverFactory = (): Server => {
    const server = createSafeServer(timeouts, (request, response) => web.routing(request, response));
    // The handshake is run here, so that the certificate can depend on the client.
    server
      .removeAllListeners("connection")
      .on("connection", (socket: Socket) =>
        acceptTls(socket, { ...parts, protocols: ["http/1.1"] }, (secured) =>
          server.emit("secureConnection", secured),
        ),
      );
    return server.on("upgrade", (...connection) => web.server.emit("upgrade", ...connection));
  };
  const options: object = { https: {}, serverFactory, forceCloseConnections: true };
  return fastify(options);
}

/** Starts listening and returns the URL of the web pages. Throws Fault config-invalid if it cannot listen. */
export async function listen(app: FastifyInstance, { host, port }: WebAddress): Promise<string> {
  const address = await app.listen({ host, port }).catch((cause: unknown) => {
    throw new Fault("config-invalid", `cannot listen on ${host}:${port}`, { retry: "never", cause });
  });
  return pageAddress(address, host);
}

/**
 * Listens on the Unix socket, which only its owner may open. An existing socket file is stale and is removed,
 * because only one box uses a data directory at a time.
 */
export async function listenLocally(server: Server, path: string): Promise<void> {
  if (Buffer.byteLength(path) > maxSocketPathBytes) {
    throw new Fault("config-invalid", `the path of the data directory is too long for a socket: ${path}`, {
      retry: "never",
    });
  }
  await rm(path, { force: true });
  server.listen({ path });
  await once(server, "listening");
  await chmod(path, 0o600);
}
