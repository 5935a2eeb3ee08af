// Servers that share the routes of one fastify instance: building all routes costs a starting box 70 ms and 6 MB for each instance.
import { once } from "node:events";
import { chmod, rm } from "node:fs/promises";
import { createServer, type Server } from "node:http";
import { createServer as createSafeServer } from "node:https";
import { fastify, type FastifyInstance } from "fastify";
import type { Tls } from "../runtime/tls.ts";
import { Fault } from "../runtime/faults.ts";
import { pageAddress } from "../runtime/addresses.ts";

export interface WebAddress {
  readonly host: string;
  readonly port: number;
}

/** sun_path holds 108 bytes with the last one 0: a longer name would be cut off in silence. */
const longestSocketPath = 107;

/** Same times as fastify's own server: documents may take as long as they like. */
const times = { requestTimeout: 0, keepAliveTimeout: 72_000 };

/** Creates a server whose routes are built at its first request: many boxes never see one on their own socket. */
export function lateServer(build: () => FastifyInstance): Server {
  let app: Promise<FastifyInstance> | undefined;
  const ready = async (): Promise<FastifyInstance> => {
    const built = build();
    await built.ready();
    return built;
  };
  return createServer(times, (request, response) => {
    app ??= ready();
    void app.then((built) => built.routing(request, response));
  });
}

/** Creates the server that answers over TLS what `web` answers without it. It has no routes, only fastify's way to listen and to close. */
export function serverOverTls(web: FastifyInstance, { follow, ...tls }: Tls): FastifyInstance {
  // Called once for each address that a name such as `localhost` resolves to.
  const serverFactory = (): Server => {
    const server = createSafeServer({ ...tls, ...times }, (request, response) =>
      web.routing(request, response),
    );
    follow?.(server);
    return server.on("upgrade", (...connection) => web.server.emit("upgrade", ...connection));
  };
  const options: object = { https: tls, serverFactory, forceCloseConnections: true };
  return fastify(options);
}

/** Listens, and answers the address of the pages. Throws Fault config-invalid where it cannot. */
export async function listen(app: FastifyInstance, { host, port }: WebAddress): Promise<string> {
  const heard = await app.listen({ host, port }).catch((cause: unknown) => {
    throw new Fault("config-invalid", `cannot listen on ${host}:${port}`, { retry: "never", cause });
  });
  return pageAddress(heard, host);
}

/** Opens the box's own socket, for its owner alone. The data directory belongs to one box at a time, so a socket left there is a dead one's. */
export async function listenLocally(server: Server, path: string): Promise<void> {
  if (Buffer.byteLength(path) > longestSocketPath) {
    throw new Fault("config-invalid", `the path of the data directory is too long for a socket: ${path}`, {
      retry: "never",
    });
  }
  await rm(path, { force: true });
  server.listen({ path });
  await once(server, "listening");
  await chmod(path, 0o600);
}
