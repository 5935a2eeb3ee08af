// Listens for LDAP, and closes every connection that does not come from a copier before it reads a byte.
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import type { Listen } from "#config/index.ts";
import { peerAddressOf } from "#runtime/network/client-address.ts";
import { ConnectionLimiter } from "#runtime/network/connection-limiter.ts";
import { type ConnectionParts, LdapConnection } from "./connection.ts";
import type { PanelClient } from "./conversation.ts";

interface ListenerParts extends ConnectionParts {
  /** True for LDAPS. Otherwise clients switch to TLS with StartTLS. */
  readonly isEncrypted: boolean;
  /** Returns undefined if no copier has this address. */
  readonly admit: (address: string) => PanelClient | undefined;
}

export interface LdapListener {
  readonly port: number;
  close(): Promise<void>;
}

/** A sign-in takes two or three connections, which a copier may leave open until they are idle. */
export const maxConnectionsPerAddress = 16;
const maxConnections = 1_024;

export async function startLdapListener({ host, port }: Listen, parts: ListenerParts): Promise<LdapListener> {
  const connections = new Set<LdapConnection>();
  const limiter = new ConnectionLimiter(maxConnectionsPerAddress);
  const server = createServer({ noDelay: true }, (socket) => {
    const address = peerAddressOf(socket);
    const client = parts.admit(address);
    if (!client || !limiter.count(address, socket)) return void socket.destroy();
    const connection = new LdapConnection(socket, client, parts);
    connections.add(connection);
    socket.once("close", () => connections.delete(connection));
    connection.start(parts.isEncrypted);
  });
  server.maxConnections = maxConnections;
  await once(server.listen(port, host), "listening");
  server.on("error", (error) => parts.log.warn("an LDAP connection was not accepted", { error }));
  return {
    port: (server.address() as AddressInfo).port,
    close: async () => {
      const closed = once(server.close(), "close");
      for (const connection of connections) connection.close();
      await closed;
    },
  };
}
